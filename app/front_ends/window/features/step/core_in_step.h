// What the user's own core adds to Step's panes. That feature implements it, and offers it as a
// part.
#pragma once

#include "app/addons/own_raft/core_check/suite.h"
#include "app/front_ends/window/features/step/verdict.h"
#include "app/front_ends/window/features/watch/pages/pages.h"

namespace ui {

struct ScriptPane;

class CoreInStep {
 public:
  virtual ~CoreInStep() = default;

  // The check whose run is shown, or null.
  virtual const core_check::Row* opened_check() const = 0;
  // The same, if it fails in the latest event.
  virtual const core_check::Row* failure_here() const = 0;
  // True if the shown run has an own core, and this window can start programs.
  virtual bool has_checks(const PanelContext& c) const = 0;
  // True while the core is built again, or after that has failed.
  virtual bool is_out_of_date() const = 0;
  // REQUIRES: a check is open.
  virtual ShownVerdict verdict_of_check(const PanelContext& c) const = 0;
  // The user has typed in the editor.
  virtual void notice_typing(PanelContext& c) const = 0;

  // The head of the tab Result: the core's last round, and the result of an open check.
  virtual void draw_result(PanelContext& c, Column& page) const = 0;
  virtual void draw_failed_case(Column& page, const core_check::Row& check) const = 0;
  // The list of checks, as a tab and as a fold below the editor.
  virtual void draw_checks(PanelContext& c, const scene::Box& box) const = 0;
  virtual void draw_fold(PanelContext& c, ScriptPane& pane, scene::Box& rest) const = 0;
};

}  // namespace ui
