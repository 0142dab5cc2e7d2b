// Every panel function takes a PanelContext, and requests changes through `out`. Most types here
// are only declared, so each panel includes the headers for the members that it uses.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/common/requests.h"
#include "app/presenting/pictures.h"

namespace ui {

class LessonRun;
class PuzzleRun;
struct Layout;

struct PanelContext {
  PanelContext(Common& app, const Layout& within, const explain::ChecksView& all_checks,
               Outbox& outbox);

  Gui& gui;
  UiState& state;
  const Layout& layout;
  const ShownRun& run;
  const sim::ClusterView& view;
  const explain::ChecksView& checks;
  const presenting::Stage& stage;
  Readings& readings;            // what is derived from the run so far, such as its tape
  presenting::Motion& motion;    // of this window's picture
  explain::Comparison* compare;  // null unless two branches are compared
  LessonRun* lesson;             // null unless the learner is in a lesson
  PuzzleRun* puzzle;             // null: none is open
  Outbox& out;

  // Returns an object that a feature has offered, such as Storytelling.
  template <class Part>
  Part& part() const {
    return app_.part<Part>();
  }
  // Returns why the action is disabled, or an empty string if it is enabled.
  std::string why_off(Action action) const { return app_.why_off(action); }
  // Returns the scenario command that does the same as the action.
  std::string line_of(Action action) const { return app_.line_of(action); }
  // A callback for a button, which puts the request into `out`.
  std::function<void()> sends(Request request) const;

 private:
  Common& app_;
};

// Returns the open lesson, unless it is presented as slides.
LessonRun* lesson_of_learner(Playback& playback);

}  // namespace ui
