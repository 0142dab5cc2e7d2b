#include "app/teaching/lesson/lecturer_notes.h"

#include <algorithm>
#include <iterator>

#include "app/teaching/lesson/node_names.h"

namespace lesson {

std::vector<Block> notes_of(const Step& step) {
  std::vector<Block> blocks = step.notes;
  if (!blocks.empty()) return blocks;
  // The lecturer's screen has none of the panes that `raft window` speaks of.
  for (const Prose* prose : parts_of<Prose>(step))
    std::copy_if(prose->blocks.begin(), prose->blocks.end(), std::back_inserter(blocks),
                 [](const Block& block) { return !block.at_desk; });
  return blocks;
}

std::vector<std::string> plain_notes_of(const Step& step, const std::vector<std::string>& names) {
  std::vector<std::string> paragraphs;
  for (Block& block : notes_of(step)) {
    for (Span& span : block.text) {
      // A command in the notes is meant to be typed.
      if (!span.code) span.text = with_names(span.text, names);
    }
    // A bold beginning such as "Point at" is a heading, as on the lecturer's screen.
    if (!step.notes.empty() && block.kind == BlockKind::kParagraph && block.depth == 0 &&
        block.text.size() > 1 && block.text[0].strong && block.text[1].text.starts_with(' '))
      block.text[1].text[0] = '\n';
    std::string text = block.kind == BlockKind::kCode ? block.code : plain(block.text);
    if (text.ends_with('\n')) text.pop_back();
    if (!text.empty())
      paragraphs.push_back(block.marker.empty() ? text : block.marker + " " + text);
  }
  return paragraphs;
}

}  // namespace lesson
