// Prints a slider's results as text.
#include <algorithm>

#include "app/support/characters/line_breaks.h"
#include "app/teaching/lesson/slider.h"
#include "app/teaching/lesson/terminal_text.h"

namespace lesson {

std::string result_text(std::uint64_t thousandths) {
  const std::uint64_t tenths = (thousandths + 50) / 100;
  const std::string whole = std::to_string(tenths / 10);
  return tenths % 10 == 0 ? whole : whole + "." + std::to_string(tenths % 10);
}

std::vector<std::string> for_terminal(const Slider& slider, std::size_t width) {
  const auto played = play_all(slider);
  if (!played) return wrapped(played.error().message, width);
  const Curve& curve = *played;
  Text sentence;
  for (const SentencePart& part : slider.sentence) {
    Span span = part.span;
    if (part.kind == SentencePart::Kind::kValue) {
      span.text = sim::short_text(slider.values[slider.at]);
    } else if (part.kind == SentencePart::Kind::kResult) {
      span.text = result_text((*curve[slider.at])[part.measure]);
    }
    sentence.push_back(std::move(span));
  }
  std::vector<std::string> out = wrapped(for_terminal(sentence), width);
  out.emplace_back();
  std::vector<std::vector<std::string>> rows(1);
  rows[0].push_back(slider.name);
  for (const Measure& measure : slider.measures) rows[0].push_back(measure.name);
  for (std::size_t i = 0; i < slider.values.size(); ++i) {
    rows.push_back({sim::short_text(slider.values[i])});
    for (std::size_t k = 0; k < slider.measures.size(); ++k) {
      rows.back().push_back(result_text((*curve[i])[k]));
    }
  }
  for (std::size_t i = 0; i < rows.size(); ++i) {
    // Mark the row that the sentence describes.
    std::string line = i == slider.at + 1 ? "  >" : "   ";
    for (std::size_t k = 0; k < rows[i].size(); ++k) {
      const std::size_t room = std::max<std::size_t>(rows[0][k].size(), 6);
      line += std::string(room + 2 - std::min(room + 1, characters::columns_of(rows[i][k])), ' ') +
              rows[i][k];
    }
    out.push_back(std::move(line));
  }
  return out;
}

}  // namespace lesson
