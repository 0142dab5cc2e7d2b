#include "app/front_ends/pages/live.h"

#include <algorithm>
#include <cmath>

#include "app/simulation/scenario/cursor.h"
#include "app/support/characters/json_writer.h"
#include "app/teaching/lesson/lines.h"

namespace pages {

std::string json_of(const Frame& frame) {
  json::Object parts;
  for (const auto& [id, html] : frame.parts) parts.add_verbatim(id, html);
  std::string state;
  for (const std::string& word : frame.state) state += (state.empty() ? "" : " ") + word;
  const json::Object out{{"picture", json::verbatim(frame.picture)},
                         {"parts", parts},
                         {"state", json::verbatim(state)},
                         {"permille", std::lround(frame.share * 1000)},
                         {"moving", frame.moving},
                         {"section", frame.section},
                         {"veiled", frame.veiled},
                         {"chosen", json::list_of(frame.chosen, json::verbatim)}};
  return out.text();
}

std::size_t take_number(std::string_view& line) {
  return static_cast<std::size_t>(scenario::to_number(lesson::take_word(line)).value_or(0));
}

scene::Point take_point(std::string_view& line) {
  const auto x = static_cast<float>(take_number(line));
  return {x, static_cast<float>(take_number(line))};
}

Error unknown_act(std::string_view word) {
  return {Code::kInvalidArgument, "this page cannot do that: " + std::string(word)};
}

}  // namespace pages
