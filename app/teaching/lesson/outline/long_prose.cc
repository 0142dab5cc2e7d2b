#include "app/teaching/lesson/outline/long_prose.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "app/support/characters/line_breaks.h"

namespace story {
namespace {

constexpr std::size_t kLineColumns = 66, kMostLines = 4;

std::size_t lines_in(const std::vector<lesson::Text>& paragraphs) {
  std::size_t lines = 0;
  for (const lesson::Text& paragraph : paragraphs)
    lines += (characters::columns_of(lesson::plain(paragraph)) + kLineColumns - 1) / kLineColumns;
  return lines;
}

// A table stays whole.
std::vector<lesson::Text> sentences_in(const lesson::Text& paragraph) {
  if (paragraph.front().cell != characters::CellStart{}) return {paragraph};
  std::vector<lesson::Text> all(1);
  for (lesson::Span span : paragraph) {
    for (std::string rest = span.text; !rest.empty(); rest.erase(0, span.text.size())) {
      std::size_t end = std::string::npos;
      for (const std::string_view stop : {". ", "? ", "! ", ".\" ", "。", "？"}) {
        // The number of a list's item is no sentence.
        const std::size_t at = rest.find(stop, all.back().empty() ? 3 : 0);
        if (!span.code && at != std::string::npos) end = std::min(end, at + stop.size());
      }
      span.text = rest.substr(0, end);
      all.back().push_back(span);
      if (end != std::string::npos) all.emplace_back();
    }
  }
  if (all.back().empty()) all.pop_back();
  return all;
}

// Returns the text of each press. A paragraph that fits a press of its own is not torn.
std::vector<std::vector<lesson::Text>> portions_of(const std::vector<lesson::Text>& text) {
  std::vector<std::vector<lesson::Text>> presses(1);
  for (const lesson::Text& paragraph : text) {
    if (!presses.back().empty() && lines_in(presses.back()) + lines_in({paragraph}) > kMostLines)
      presses.emplace_back();
    presses.back().emplace_back();
    for (const lesson::Text& sentence : sentences_in(paragraph)) {
      lesson::Text longer = presses.back().back();
      longer.insert(longer.end(), sentence.begin(), sentence.end());
      if (longer.size() > sentence.size() && lines_in({longer}) > kMostLines) {
        presses.push_back({sentence});
      } else {
        presses.back().back() = std::move(longer);
      }
    }
  }
  return presses;
}

}  // namespace

void split_long_prose(Outline& outline) {
  for (Scene& scene : std::exchange(outline.scenes, {})) {
    std::vector<std::vector<lesson::Text>> presses = portions_of(scene.text);
    // An answer has its reason already, so more prose follows it.
    if (scene.kind == SceneKind::kAnswer && lines_in(scene.text) > kMostLines / 2)
      presses.emplace(presses.begin());
    for (std::size_t i = 0; i < presses.size(); ++i) {
      Scene& press = outline.scenes.emplace_back(scene);
      press.text = std::move(presses[i]);
      // A question is asked on its last press, and an answer is given on its first.
      if (i == (scene.kind == SceneKind::kQuestion ? presses.size() - 1 : 0)) continue;
      press.kind = SceneKind::kStep;
      press.options.clear();
      press.added = true;
    }
  }
}

}  // namespace story
