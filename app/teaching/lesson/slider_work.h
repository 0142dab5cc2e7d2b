// The runs of a slider beside a window that goes on drawing.
#pragma once

#include <optional>
#include <string>

#include "app/simulation/session/child.h"
#include "app/teaching/lesson/slider.h"

namespace lesson {

// So many runs a process of its own plays. Where there are none the window stands still meanwhile,
// so they are few.
#ifdef __EMSCRIPTEN__
inline constexpr std::uint64_t kRunsAtATime = 5;
#else
inline constexpr std::uint64_t kRunsAtATime = kMostRuns;
#endif

class SliderWork {
 public:
  explicit SliderWork(Slider slider, std::uint64_t runs_at_a_time = kRunsAtATime);

  // Takes over what has come, and goes on; where a value is done, with the one that is nearest to
  // `near`.
  void follow(std::size_t near);
  // Plays all that is left, here and now.
  void finish();

  bool done() const { return !error_.empty() || known() == curve_.size(); }
  const Curve& curve() const { return curve_; }
  std::size_t known() const;  // values
  // Why there is no result; empty: nothing has failed.
  const std::string& error() const { return error_; }

 private:
  void hear(const std::string& line);
  void choose(std::size_t near);
  void start();

  Slider slider_;
  std::uint64_t at_a_time_;
  Curve& curve_;  // known_results()
  std::string error_;
  std::optional<session::Child> child_;
  bool heard_ = false;                // it has told what it came to
  std::optional<std::size_t> value_;  // that is being played
  std::uint64_t played_ = 0;          // its runs so far,
  Totals sums_;                       // and what they come to
};

}  // namespace lesson
