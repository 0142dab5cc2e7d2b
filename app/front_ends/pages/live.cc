#include "app/front_ends/pages/live.h"

#include <algorithm>
#include <cmath>

#include "app/simulation/scenario/cursor.h"
#include "app/teaching/lesson/lines.h"

namespace pages {

std::string json_quoted(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') out += '\\';
    if (c == '\n') {
      out += "\\n";
    } else {
      out += static_cast<unsigned char>(c) < ' ' ? ' ' : c;
    }
  }
  return out + "\"";
}

std::string json_of(const Frame& frame) {
  std::string parts, state, veiled, chosen;
  for (const auto& [id, html] : frame.parts)
    parts += (parts.empty() ? "" : ",") + json_quoted(id) + ":" + json_quoted(html);
  for (const std::string& word : frame.state) state += (state.empty() ? "" : " ") + word;
  for (const std::size_t section : frame.veiled)
    veiled += (veiled.empty() ? "" : ",") + std::to_string(section);
  for (const std::string& answer : frame.chosen)
    chosen += (chosen.empty() ? "" : ",") + json_quoted(answer);
  return "{\"picture\":" + json_quoted(frame.picture) + ",\"parts\":{" + parts +
         "},\"state\":" + json_quoted(state) +
         ",\"permille\":" + std::to_string(std::lround(frame.share * 1000)) +
         ",\"moving\":" + (frame.moving ? "true" : "false") +
         ",\"section\":" + std::to_string(frame.section) + ",\"veiled\":[" + veiled +
         "],\"chosen\":[" + chosen + "]}";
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
