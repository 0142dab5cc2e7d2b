#include "app/front_ends/pages/slider.h"

#include <algorithm>

#include "app/export/svg.h"
#include "app/front_ends/pages/html.h"

namespace pages {
namespace {

using Kind = lesson::SentencePart::Kind;

std::string sentence_html(const lesson::Slider& slider, std::size_t value,
                          const lesson::Totals& totals) {
  lesson::Text text;
  for (const lesson::SentencePart& piece : slider.sentence) {
    text.push_back(piece.span);
    if (piece.kind == Kind::kText) continue;
    text.back().strong = true;
    text.back().text = piece.kind == Kind::kValue ? sim::short_text(slider.values[value])
                                                  : lesson::result_text(totals[piece.measure]);
  }
  return element("p",
                 attribute("data-value", std::to_string(value)) +
                     (value == slider.at ? attribute("class", "chosen") : ""),
                 inline_html(text));
}

// One bar for each value. The bars of a result share a scale that starts at 0.
std::string bars_html(const lesson::Slider& slider, const lesson::Curve& curve,
                      std::size_t measure) {
  constexpr float kHeight = 100, kColumn = 10;
  std::uint64_t most = 1;
  for (const auto& totals : curve) most = std::max(most, (*totals)[measure]);
  std::string bars;
  for (std::size_t i = 0; i < curve.size(); ++i) {
    const float height = std::max(
        1.0f, kHeight * static_cast<float>((*curve[i])[measure]) / static_cast<float>(most));
    bars += element("rect",
                    exporter::box_attributes({kColumn * static_cast<float>(i) + 1, kHeight - height,
                                              kColumn - 2, height}) +
                        attribute("data-value", std::to_string(i)) +
                        (i == slider.at ? attribute("class", "chosen") : ""),
                    "");
  }
  const std::string box = "0 0 " + std::to_string(10 * curve.size()) + " 100";
  return text_in(
             "small", "",
             slider.measures[measure].name + ": 0–" + lesson::result_text(most == 1 ? 0 : most)) +
         element("svg",
                 attribute("viewBox", box) + R"( preserveAspectRatio="none" aria-hidden="true")",
                 bars);
}

}  // namespace

Result<std::string> slider_html(const lesson::Slider& slider) {
  RAFT_TRY_ASSIGN(const lesson::Curve curve, lesson::play_all(slider));
  std::string sentences, bars;
  for (std::size_t i = 0; i < curve.size(); ++i) sentences += sentence_html(slider, i, *curve[i]);
  for (std::size_t i = 0; i < slider.measures.size(); ++i) bars += bars_html(slider, curve, i);
  const std::string range = R"(<input type="range" autocomplete="off")" +
                            attribute("max", std::to_string(curve.size() - 1)) +
                            attribute("value", std::to_string(slider.at)) +
                            attribute("aria-label", slider.name) + ">";
  const std::string ends = text_in("small", "", sim::short_text(slider.values.front())) +
                           text_in("small", "", slider.name) +
                           text_in("small", "", sim::short_text(slider.values.back()));
  return element("div", attribute("class", "slider"),
                 element("div", attribute("role", "status"), sentences) + bars + range +
                     element("div", attribute("class", "ends"), ends));
}

}  // namespace pages
