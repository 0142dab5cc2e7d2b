#include "app/front_ends/window/state/leaving.h"

#include <utility>

#include "app/front_ends/window/state/ui_state.h"

namespace ui {

void Leaving::leave(std::vector<Work*> given_up, std::function<Status()> next) {
  undecided_ = std::move(given_up);
  next_ = std::move(next);
  go_on();
}

void Leaving::go_on() {
  if (!next_) return;
  // Work may be unsaved even after a save: a lesson holds only one branch of a run.
  std::erase_if(undecided_, [](const Work* work) { return !work->would_be_lost(); });
  if (undecided_.empty()) return close_dialog_if(state_, std::exchange(next_, nullptr)());
  state_.playing = false;
  state_.tour.reset();
  state_.dialog.unsaved_question = undecided_.front()->question();
  show_dialog(state_, Dialog::kUnsaved);
}

void Leaving::answer(bool save) {
  if (!next_) return;
  if (save) {
    const Result<bool> saved = undecided_.front()->save_or_ask_where();
    if (!saved) return close_dialog_if(state_, saved.error());
    if (!*saved) return;
  } else {
    undecided_.erase(undecided_.begin());
  }
  state_.dialog.open = Dialog::kNone;
  go_on();
}

void Leaving::stay() {
  undecided_.clear();
  next_ = nullptr;
}

}  // namespace ui
