#include "app/front_ends/window/features/watch/panels/expect_this.h"

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/watch/watch_state.h"

namespace ui {

bool offers_expectations(const PanelContext& c) {
  return c.state.shown.has(Show::kStep) && c.run.why_not(Needs::kActing).empty() &&
         !c.run.covers().any();
}

void offer_expectation(PanelContext& c, const Touch& touch, raft::NodeId node,
                       const std::string& predicate, Tip& tip) {
  if (predicate.empty() || !offers_expectations(c)) return;
  std::string& hint = tip.what.empty() ? tip.what : tip.more;
  hint += (hint.empty() ? "" : " · ") + tr("Right-click to expect this");
  if (!touch.right_clicked) return;
  open_menu_on(c.state, scene::Target::of_node(node));
  c.state.own<WatchState>().menu_predicate = predicate;
  // The value must not change while the menu is open.
  c.state.playing = false;
}

}  // namespace ui
