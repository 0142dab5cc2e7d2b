// The one place that asks before unsaved work is lost. It asks about each piece of work in turn,
// and then goes on with what the user wanted.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "raft/result.h"

namespace ui {

class Work;
enum class Writing : std::uint8_t;
struct UiState;

// Returns a work's name as dialogs show it: short, and never empty.
std::string shown_name(const std::string& name);

class Leaving {
 public:
  // `state` must outlive this object.
  explicit Leaving(UiState& state) : state_(state) {}

  // leave_all() will ask about this work. It must outlive this object's use.
  void guard(Work& work) { guarded_.push_back(&work); }
  const std::vector<Work*>& guarded() const { return guarded_; }
  // Returns null if the Save dialog writes something else, such as an export.
  Work* work_of(Writing kind) const;

  // Calls `next`, which drops `given_up`, once the user has saved or discarded each of them. Errors
  // appear in the dialog or below the stage.
  void leave(std::vector<Work*> given_up, std::function<Status()> next);
  void leave_all(std::function<Status()> next) { leave(guarded_, std::move(next)); }

  void answer(bool save);
  // Does nothing unless a leave() waits.
  void go_on();
  // Cancels leave(): everything stays.
  void stay();

 private:
  UiState& state_;
  std::vector<Work*> guarded_;
  std::vector<Work*> undecided_;  // the dialog asks about the first
  std::function<Status()> next_;
};

}  // namespace ui
