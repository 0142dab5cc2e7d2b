// The one place that asks before unsaved work is lost. It asks about each piece of work in turn,
// and then goes on with what the user wanted.
#pragma once

#include <functional>
#include <vector>

#include "raft/result.h"

namespace ui {

struct UiState;

// Something that the user has made, and can lose.
class Work {
 public:
  virtual ~Work() = default;

  virtual bool would_be_lost() const = 0;
  // The title of the dialog, such as "Save this run?". Pass it to tr().
  virtual const char* question() const = 0;
  // Saves to the work's own file, and returns true. Without such a file it opens the Save dialog
  // and returns false; call Leaving::go_on() when that dialog has saved.
  virtual Result<bool> save_or_ask_where() = 0;
};

class Leaving {
 public:
  // `state` must outlive this object.
  explicit Leaving(UiState& state) : state_(state) {}

  // leave_all() will ask about this work. It must outlive this object's use.
  void guard(Work& work) { guarded_.push_back(&work); }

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
