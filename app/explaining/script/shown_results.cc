#include "app/explaining/script/shown_results.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace script {

ShownResults::ShownResults(Outcome outcome, const std::string& text)
    : outcome_(std::move(outcome)) {
  for (std::size_t i = 0; i < outcome_.run.lines.size(); ++i) {
    if (outcome_.run.lines[i].from && outcome_.run.lines[i].to) reached_.push_back(i + 1);
  }
  lay_beside(text);
}

void ShownResults::lay_beside(const std::string& text) {
  changed_.clear();
  map_ = {};
  first_edited_ = 0;
  const std::string& ran = outcome_.text;
  if (ran == text) return;
  map_ = LineMap(ran, text);
  const auto differs = std::mismatch(text.begin(), text.end(), ran.begin(), ran.end()).first;
  first_edited_ = 1 + static_cast<std::size_t>(std::count(text.begin(), differs, '\n'));
}

const Line* ShownResults::line(std::size_t number) const {
  const std::size_t was = map_.was(number);
  return was == 0 || was > outcome_.run.lines.size() ? nullptr : &outcome_.run.lines[was - 1];
}

void ShownResults::compare_with(const ShownResults& before) {
  for (const std::size_t ran : reached_) {
    const std::size_t number = map_.now(ran);
    if (number == 0) continue;
    const Line *old = before.line(number), &now = outcome_.run.lines[ran - 1];
    changed_.resize(number + 1);
    changed_[number] = old == nullptr || old->state != now.state || old->result != now.result;
  }
}

void ShownResults::continue_from(const ShownResults& before) {
  changed_ = before.changed_;
  chosen = before.map_.now(before.chosen);
}

std::size_t ShownResults::ran_line_at(const sim::Position& at) const {
  const std::vector<Line>& lines = outcome_.run.lines;
  if (chosen > 0 && chosen <= lines.size() && lines[chosen - 1].to == at) return chosen;
  const auto next = std::partition_point(reached_.begin(), reached_.end(), [&](std::size_t number) {
    return !session::is_before(at, *lines[number - 1].to);
  });
  if (next != reached_.end() && session::is_before(*lines[*next - 1].from, at)) return *next;
  return next == reached_.begin() ? 0 : *std::prev(next);
}

std::size_t ShownResults::line_at(const sim::Position& at) const {
  return moved({ran_line_at(at)}, map_).line;
}

std::size_t ShownResults::line_after(const sim::Position& at) const {
  const std::size_t current = ran_line_at(at);
  if (current > 0) {
    const Line& here = outcome_.run.lines[current - 1];
    if (here.state == LineState::kFailed || session::is_before(at, *here.to))
      return map_.now(current);
  }
  const auto next = std::upper_bound(reached_.begin(), reached_.end(), current);
  return next == reached_.end() ? 0 : map_.now(*next);
}

Spot ShownResults::spot(const session::Session& session, const sim::Position& at) const {
  return moved(spot_at({outcome_.run.lines, &session}, at, chosen), map_);
}

}  // namespace script
