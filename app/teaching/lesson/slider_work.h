// Plays a slider's runs in the background, so that the window keeps drawing.
#pragma once

#include <optional>
#include <string>

#include "app/simulation/session/child.h"
#include "app/support/os/system.h"
#include "app/teaching/lesson/slider.h"

namespace lesson {

// How many runs one child process plays. In a browser there are no child processes and the runs
// block the window, so it plays only a few at a time.
inline constexpr std::uint64_t kRunsAtATime = os::kWebAssembly ? 5 : kMostRuns;

class SliderWork {
 public:
  explicit SliderWork(Slider slider, std::uint64_t runs_at_a_time = kRunsAtATime);

  // Collects finished runs and starts more. Values closest to `near` are played first.
  void follow(std::size_t near);
  // Plays all remaining runs in this process.
  void finish();

  bool done() const { return !error_.empty() || known() == curve_.size(); }
  const Curve& curve() const { return curve_; }
  std::size_t known() const;  // number of values with results
  // Returns why the runs failed, or an empty string.
  const std::string& error() const { return error_; }

 private:
  void choose(std::size_t near);
  void start();

  Slider slider_;
  std::uint64_t at_a_time_;
  Curve& curve_;  // the cache from known_results()
  std::string error_;
  std::optional<session::Child> child_;
  std::optional<std::size_t> value_;  // index of the value being played
  std::uint64_t played_ = 0;          // runs of that value so far
  Totals sums_;                       // sums of those runs
};

}  // namespace lesson
