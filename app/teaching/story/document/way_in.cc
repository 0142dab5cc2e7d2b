#include "app/teaching/story/document/way_in.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "app/support/characters/meant.h"
#include "app/teaching/lesson/lines.h"

namespace story {
namespace {

bool names_the_event(std::string_view line) {
  line = lesson::trimmed(line);
  return characters::take_label(line, "stop") || characters::take_label(line, "hit");
}

// A first letter that is written as its number keeps "Stop: look" from naming the event.
std::string sentence_line(const std::string& sentence) {
  if (!names_the_event(sentence)) return sentence;
  return "&#" + std::to_string(sentence.front()) + ";" + sentence.substr(1);
}

}  // namespace

const Piece* way_in_block(const Source& source) {
  for (const SourceStep& step : source.steps()) {
    for (const Piece& piece : step.pieces) {
      if (piece.info == "raft step") return &piece;
    }
  }
  return nullptr;
}

std::string way_in_sentence(const Piece& block) {
  std::string sentence;
  for (const std::string_view line : lesson::lines_of(block.text)) {
    if (!names_the_event(line)) sentence.append(lesson::trimmed(line)).append(" ");
  }
  return std::string(lesson::trimmed(sentence));
}

Change reworded_way_in(const Source& source, const std::string& sentence) {
  const Piece& block = *way_in_block(source);
  const std::size_t end = std::max(block.line + 1, block.end - 1);
  Lines lines = source.lines(block.line + 1, end);
  std::erase_if(lines, [](const std::string& line) { return !names_the_event(line); });
  lines.push_back(sentence_line(sentence));
  return {block.line + 1, end, std::move(lines)};
}

Change with_way_in(const Source& source, const std::string& stop, std::uint64_t hit,
                   const std::string& sentence) {
  Lines lines = {"```raft step", "stop: " + stop, "hit: " + std::to_string(hit),
                 sentence_line(sentence), "```"};
  if (const Piece* block = way_in_block(source)) return {block->line, block->end, std::move(lines)};
  lines.insert(lines.begin(), "");
  const std::size_t line = source.end_of_words(source.steps().size() - 1);
  return {line, line, std::move(lines)};
}

}  // namespace story
