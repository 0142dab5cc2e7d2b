#include "app/teaching/lesson/lecturer_notes.h"

#include <algorithm>
#include <iterator>

#include "app/teaching/lesson/node_names.h"

namespace lesson {
namespace {

std::vector<SlideId> slides_in_step(const Step& step) {
  std::vector<SlideId> slides;
  for (const Block& block : step.wall) {
    if (block.kind == BlockKind::kHeading) slides.push_back({block.line});
  }
  for (const Predict* question : parts_of<Predict>(step))
    slides.insert(slides.end(), {{question->line, false}, {question->line, true}});
  if (step.wall.empty() || slides.empty()) slides.emplace_back();
  std::stable_sort(slides.begin(), slides.end(),
                   [](const SlideId& one, const SlideId& other) { return one.line < other.line; });
  return slides;
}

// The slide's own notes come first.
std::vector<Block> written_notes_of(const Step& step, SlideId slide) {
  const std::vector<SlideId> slides = slides_in_step(step);
  std::vector<Block> own, shared;
  for (const Block& block : step.notes) {
    if (block.notes_for == NotesFor::kStep) {
      shared.push_back(block);
    } else if (slide_of_notes(slides, block.line, block.notes_for) == slide) {
      own.push_back(block);
    }
  }
  own.insert(own.end(), shared.begin(), shared.end());
  return own;
}

}  // namespace

std::optional<NotesFor> notes_for(std::string_view info) {
  if (info == "raft notes") return NotesFor::kStep;
  if (info == "raft notes slide") return NotesFor::kSlide;
  if (info == "raft notes answer") return NotesFor::kAnswer;
  return std::nullopt;
}

SlideId slide_of_notes(const std::vector<SlideId>& slides, std::size_t line, NotesFor kind) {
  SlideId found = slides.front();
  for (const SlideId& one : slides) {
    if (one.line <= line && (kind == NotesFor::kAnswer || !one.is_answer)) found = one;
  }
  return found;
}

std::vector<Block> notes_of(const Step& step, SlideId slide) {
  std::vector<Block> blocks = written_notes_of(step, slide);
  if (!blocks.empty()) return blocks;
  // The lecturer's screen has none of the panes that `raft window` speaks of.
  for (const Prose* prose : parts_of<Prose>(step))
    std::copy_if(prose->blocks.begin(), prose->blocks.end(), std::back_inserter(blocks),
                 [](const Block& block) { return !block.at_desk; });
  return blocks;
}

std::vector<std::string> plain_notes_of(const Step& step, const std::vector<std::string>& names,
                                        SlideId slide) {
  const bool is_prose = written_notes_of(step, slide).empty();
  std::vector<std::string> paragraphs;
  for (Block& block : notes_of(step, slide)) {
    for (Span& span : block.text) {
      // A command in the notes is meant to be typed.
      if (!span.code) span.text = with_names(span.text, names);
    }
    // A bold beginning such as "Point at" is a heading, as on the lecturer's screen.
    if (!is_prose && block.kind == BlockKind::kParagraph && block.depth == 0 &&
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
