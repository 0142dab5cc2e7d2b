// Finds the event that a lesson's block `raft step` names, and writes that block.
#pragma once

#include <cstdint>
#include <string>

#include "app/explaining/step/stops.h"
#include "app/simulation/session/session.h"
#include "app/teaching/lesson/lesson.h"
#include "app/teaching/story/document/source.h"

namespace story {

struct WayIn {
  std::uint64_t event = 0;
  step::NamedStop stop;
  std::uint64_t hit = 0;  // counted from 1
};

// REQUIRES: the lesson has a way in, and `run` is its whole run with the model answers. Errors
// begin with the file and the line.
Result<WayIn> find_way_in(const lesson::Lesson& lesson, const session::Session& run);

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
