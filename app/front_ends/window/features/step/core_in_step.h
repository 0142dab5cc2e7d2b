// What the user's own core adds to Step's panes. The add-on own_raft implements it, and offers it
// as a part.
#pragma once

#include <optional>

#include "app/front_ends/window/features/step/verdict.h"
#include "app/front_ends/window/features/watch/pages/pages.h"

namespace ui {

struct ScriptPane;

// A behaviour or a small case of `core check`.
struct ShownCheck {
  bool is_small_case = false;
  bool was_tried = false;
  bool fails = false;
  words::Phrase why{};
};

// By itself, it adds nothing.
class CoreInStep {
 public:
  virtual ~CoreInStep() = default;

  // The check whose run is shown.
  virtual std::optional<ShownCheck> opened_check() const { return std::nullopt; }
  // True if that check fails in the latest event.
  virtual bool fails_here() const { return false; }
  // True if the shown run has an own core, and this window can start programs.
  virtual bool has_checks(const PanelContext& /*c*/) const { return false; }
  // True while the core is built again, or after that has failed.
  virtual bool is_out_of_date() const { return false; }
  // REQUIRES: a check is open.
  virtual ShownVerdict verdict_of_check(const PanelContext& /*c*/) const { return {}; }
  // The user has typed in the editor.
  virtual void notice_typing(PanelContext& /*c*/) const {}

  // The head of the tab Result: the core's last round, and the result of an open check.
  virtual void draw_result(PanelContext& /*c*/, Column& /*page*/) const {}
  // REQUIRES: fails_here().
  virtual void draw_failed_case(Column& /*page*/) const {}
  // The list of checks, as a tab and as a fold below the editor.
  virtual void draw_checks(PanelContext& /*c*/, const scene::Box& /*box*/) const {}
  virtual void draw_fold(PanelContext& /*c*/, ScriptPane& /*pane*/, scene::Box& /*rest*/) const {}
};

}  // namespace ui
