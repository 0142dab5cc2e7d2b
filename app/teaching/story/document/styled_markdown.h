// Writes styled text as Markdown, and finds which lines of a lesson an edit of it changes.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "app/teaching/story/document/source.h"
#include "app/teaching/story/document/styled_text.h"

namespace story {

// Returns Markdown that shows exactly these letters. A blank at the edge of a style loses that
// style. REQUIRES: no blank is first or last.
std::string markdown_of(Letters letters);

// A paragraph, list item or heading of a file.
struct FiledParagraph {
  Piece piece{};
  StyledParagraph text{};
  bool heading = false;
  std::string lead{};  // what stands before its first word: "- ", "> " or "### "
};

// Returns those of the blocks that have words. The blocks' lines are lines of `source`, and the
// last one ends before the line `end`.
std::vector<FiledParagraph> paragraphs_of(const Source& source,
                                          const std::vector<lesson::Block>& blocks,
                                          std::size_t end);
// Each paragraph's origin is its place in `filed`.
StyledText styled_of(const std::vector<FiledParagraph>& filed);
// Returns the changes that turn the paragraphs into `edited`, which came from styled_of().
// Unchanged paragraphs keep their bytes, and all that stands between them stays. REQUIRES: `filed`
// has some.
std::vector<Change> changes_to(const StyledText& edited, const std::vector<FiledParagraph>& filed,
                               const Source& source);
// Returns the lines of a text that is not in the file yet.
Lines new_lines_of(const StyledText& text);

}  // namespace story
