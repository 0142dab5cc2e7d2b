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

Status Movement::begin(session::Session& session, const sim::Position& from,
                       const sim::Position& to, double most) {
  RAFT_TRY(session.seek(session::AtPosition{to}));
  pace_.emplace(session.facts(), from, to);
  seconds_ = std::min(pace_->seconds(), most);
  return go_to(session, seconds_ > 0 ? 0 : 1);
}

sim::Position Movement::position() const {
  return over() ? pace_->end() : pace_->at(share_ * pace_->seconds());
}

void Movement::pass(session::Session& session, double seconds) {
  if (over()) return;
  share_ = std::min(1.0, share_ + seconds / seconds_);
  const sim::Position to = position();
  session.run_until(to.at);
  while (session.position().events < to.events && session.step_event()) {
  }
}

Status Movement::go_to(session::Session& session, double share) {
  if (!pace_) return ok();
  share_ = seconds_ > 0 ? std::clamp(share, 0.0, 1.0) : 1;
  // Between two notable events the pace knows the time, but not how many events have passed.
  const sim::Position to = position();
  RAFT_TRY(session.seek(over() ? session::Target{session::AtPosition{to}}
                               : session::Target{session::AtEvent{to.events}}));
  session.run_until(to.at);
  return ok();
}

}  // namespace pages
