// Reads and writes a lesson's block `raft step`.
#pragma once

#include <cstdint>
#include <string>

#include "app/teaching/story/document/source.h"

namespace story {

// Null if the lesson has none.
const Piece* way_in_block(const Source& source);
// Here and below, a sentence is Markdown.
std::string way_in_sentence(const Piece& block);
// REQUIRES: the lesson has the block.
Change reworded_way_in(const Source& source, const std::string& sentence);
// Replaces the block, or adds one to the last step. REQUIRES: the lesson has a step.
Change with_way_in(const Source& source, const std::string& stop, std::uint64_t hit,
                   const std::string& sentence);

}  // namespace story
