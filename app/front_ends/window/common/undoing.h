// Lets Undo and Redo work on another history than that of the run, such as a story's.
#pragma once

#include "app/front_ends/window/common/action_names.h"
#include "app/front_ends/window/common/common.h"

namespace ui {

// For Feature::adapt(). `history(app)` returns an object with undo(), redo(), can_undo() and
// can_redo().
template <auto history>
void undo_in(Action action, OnWindow& effect) {
  if (action == action::kUndo) {
    effect.act = [](Common& app) { history(app).undo(); };
    effect.why_off = [](Common& app) {
      return history(app).can_undo() ? "" : words::tr("Nothing to undo");
    };
  } else if (action == action::kRedo) {
    effect.act = [](Common& app) { history(app).redo(); };
    effect.why_off = [](Common& app) {
      return history(app).can_redo() ? "" : words::tr("Nothing to redo");
    };
  }
}

}  // namespace ui
