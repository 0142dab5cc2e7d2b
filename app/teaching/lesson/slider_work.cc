#include "app/teaching/lesson/slider_work.h"

#include <algorithm>
#include <sstream>
#include <utility>

namespace lesson {
namespace {

// The child process reports "is" followed by the sum of each measure, or "failed WHY".
constexpr std::string_view kIs = "is", kFailed = "failed ";

}  // namespace

SliderWork::SliderWork(Slider slider, std::uint64_t runs_at_a_time)
    : slider_(std::move(slider)), at_a_time_(runs_at_a_time), curve_(known_results(slider_)) {}

std::size_t SliderWork::known() const {
  return static_cast<std::size_t>(std::count_if(
      curve_.begin(), curve_.end(), [](const auto& totals) { return totals.has_value(); }));
}

void SliderWork::hear(const std::string& line) {
  heard_ = true;
  if (line.starts_with(kFailed)) {
    error_ = line.substr(kFailed.size());
    return;
  }
  std::istringstream words(line.substr(kIs.size()));
  for (std::uint64_t& sum : sums_) words >> sum;
  played_ += std::min(at_a_time_, slider_.runs - played_);
}

void SliderWork::choose(std::size_t near) {
  const auto distance = [near](std::size_t i) { return i < near ? near - i : i - near; };
  for (std::size_t i = 0; i < curve_.size(); ++i) {
    if (!curve_[i] && (!value_ || distance(i) < distance(*value_))) value_ = i;
  }
  played_ = 0;
  sums_.assign(slider_.measures.size(), 0);
}

void SliderWork::start() {
  heard_ = false;
  auto child = session::Child::start([this](const session::Child::Parent& parent) {
    Totals sums = sums_;
    const std::uint64_t runs = std::min(at_a_time_, slider_.runs - played_);
    const Status played = play_runs(slider_, *value_, played_ + 1, runs, sums, parent.wants_more);
    if (!played) return parent.tell(std::string(kFailed) + played.error().message);
    std::string line(kIs);
    for (const std::uint64_t sum : sums) line += " " + std::to_string(sum);
    parent.tell(line);
  });
  if (child) {
    child_ = *std::move(child);
  } else {
    error_ = child.error().message;
  }
}

void SliderWork::follow(std::size_t near) {
  if (done()) return;
  if (child_) {
    bool runs = false;
    for (const std::string& line : child_->poll(runs)) hear(line);
    if (runs) return;
    child_.reset();
    if (!heard_ && error_.empty()) {
      error_ = "the runs ended without a word; there may be too little memory";
    }
    if (played_ == slider_.runs) {
      curve_[*value_] = totals_of(slider_, std::move(sums_));
      value_.reset();
    }
    if (done()) return;
  }
  if (!value_) choose(near);
  start();
}

void SliderWork::finish() {
  child_.reset();
  if (const auto played = play_all(slider_); !played) error_ = played.error().message;
}

}  // namespace lesson
