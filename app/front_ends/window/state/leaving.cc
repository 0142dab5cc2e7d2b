#include "app/front_ends/window/state/leaving.h"

#include <algorithm>
#include <utility>

#include "app/front_ends/window/state/ui_state.h"
#include "app/front_ends/window/state/work.h"
#include "app/support/characters/shortened.h"

namespace ui {
namespace {

std::string question_about(const Work& work) {
  const std::string name = shown_name(work.name());
  if (work.kind() == Writing::kStory) return words::tr("Save the story “{1}”?", name);
  if (work.kind() == Writing::kLecture) return words::tr("Save the lecture “{1}”?", name);
  if (work.kind() == Writing::kDrawing) return words::tr("Save the drawing “{1}”?", name);
  if (work.kind() == Writing::kScenario) return words::tr("Save the scenario “{1}”?", name);
  if (work.has_scenario_file())
    return words::tr("Save all branches of “{1}” as a recording?", name);
  return words::tr("Save the run “{1}”?", name);
}

}  // namespace

std::string shown_name(const std::string& name) {
  constexpr std::size_t kMostBytes = 60;
  if (name.empty()) return words::tr("Untitled");
  return characters::shortened(name, kMostBytes);
}

Work* Leaving::work_of(Writing kind) const {
  for (Work* work : guarded_) {
    if (work->kind() == kind) return work;
  }
  return nullptr;
}

void Leaving::leave(std::vector<Work*> given_up, std::function<Status()> next) {
  undecided_ = std::move(given_up);
  // A run's scenario goes with it. The text comes first, since saving it may save all of the run.
  if (Work* scenario = work_of(Writing::kScenario)) {
    std::erase(undecided_, scenario);
    const auto run = std::find(undecided_.begin(), undecided_.end(), work_of(Writing::kRun));
    if (run != undecided_.end()) undecided_.insert(run, scenario);
  }
  next_ = std::move(next);
  for (Work* work : undecided_) work->catch_up();
  go_on();
}

void Leaving::go_on() {
  if (!next_) return;
  // Work may be unsaved even after a save: a lesson holds only one branch of a run.
  std::erase_if(undecided_, [](const Work* work) { return !work->would_be_lost(); });
  if (undecided_.empty()) return close_dialog_if(state_, std::exchange(next_, nullptr)());
  state_.playing = false;
  state_.tour.reset();
  state_.dialog.unsaved_question = question_about(*undecided_.front());
  show_dialog(state_, Dialog::kUnsaved);
}

void Leaving::answer(bool save) {
  if (!next_) return;
  if (save) {
    const Result<bool> saved = undecided_.front()->save_or_ask();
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
