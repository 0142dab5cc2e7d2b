// Keeps the account that the tab Tick shows, and makes a new one when the run has moved.
#pragma once

#include <optional>
#include <string>

#include "app/explaining/step/tick.h"

namespace ui {

class Run;

// Always use it with the same run.
class ShownTick {
 public:
  // Call it each frame in which the tab is in sight. If the position is `opened_event`, the tick
  // that has this event stays.
  void follow(Run& run, std::optional<std::uint64_t> opened_event, step::TickOptions options);
  // Call it before a step forward, so that the tick leaves out what the user has already seen.
  void step_from(const sim::Position& here);
  void drop(std::string why);

  const step::TickAccount* account() const { return account_ ? &*account_ : nullptr; }
  const std::string& why_none() const { return why_none_; }

 private:
  step::Rerun rerun_;
  std::optional<step::TickAccount> account_;
  std::string why_none_;
  std::optional<sim::Position> end_;
  sim::Position stepped_from_;
  step::BranchId branch_;
};

}  // namespace ui
