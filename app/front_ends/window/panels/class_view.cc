#include "app/front_ends/window/panels/class_view.h"

#include <algorithm>
#include <string>
#include <vector>

#include "app/front_ends/window/learning/audience.h"
#include "app/front_ends/window/learning/classroom.h"
#include "app/front_ends/window/learning/lecture.h"
#include "app/front_ends/window/panels/hall.h"
#include "app/presenting/quick_offers.h"
#include "raft/node_name.h"

namespace ui {
namespace {

using class_picture::Mark;
using class_picture::MarkKind;

// A strip of buttons beside the node. They take their clicks before what lies below them.
void offer_node_actions(PanelContext& c, Surface& s, const Mark& mark) {
  constexpr float kHeight = 34, kRim = 5;
  const sim::NodeView* node = c.view.node(mark.node);
  if (node == nullptr || !c.run.why_not(Needs::kActing).empty() || c.puzzle != nullptr) return;
  const presenting::Lecture* lecture = c.audience->sees_lecture() ? c.lecture.now() : nullptr;
  const std::vector<presenting::QuickOffer> offers = presenting::node_offers(
      c.view, *node, lecture == nullptr ? std::vector<std::string>{} : lecture->names());
  float wide = kRim;
  for (const presenting::QuickOffer& offer : offers)
    wide += button_width(s, offer.label, "") + kRim;
  float x = mark.box.right() + 2 * kRim;
  if (x + wide > s.w()) x = std::max(0.0F, mark.box.x - 2 * kRim - wide);
  const float y = mark.box.y + (mark.box.h - kHeight) / 2;
  s.list().rect({x, y - kRim, wide, kHeight + 2 * kRim}, 9,
                {.fill = s.t().panel, .stroke = s.t().control});
  for (const presenting::QuickOffer& offer : offers) {
    const scene::Box box{x + kRim, y, button_width(s, offer.label, ""), kHeight};
    if (button(s, std::string("class.") + offer.name, box, {.label = offer.label}) &&
        offer.command) {
      c.out.emplace_back(*offer.command);
      c.state.selected = {};
    }
    x = box.right();
  }
}

}  // namespace

void touch_class_marks(PanelContext& c, Surface& s, const class_picture::Marks& marks) {
  UiState& state = c.state;
  const bool acts = !state.shown.hides_run();
  for (const Mark& mark : marks) {
    // In demo mode the class would see the buttons, and in Step they would cover the message. The
    // node's keys and its menu work there, too.
    if (acts && mark.kind == MarkKind::kNode && mark.node == state.selected_node() &&
        !state.shown.has(Show::kDemo) && !state.shown.has(Show::kStep))
      offer_node_actions(c, s, mark);
  }
  for (const Mark& mark : marks) {
    if (mark.kind == MarkKind::kOption && c.audience->board().question.open &&
        s.touch("question.answer:" + std::to_string(mark.number + 1), mark.box).clicked) {
      if (c.audience->sees_lecture()) {
        c.out.emplace_back(Action::kNextBookmark);
      } else {
        c.out.emplace_back(AnswerProblem{static_cast<std::size_t>(mark.number)});
      }
    }
    if (mark.kind != MarkKind::kNode || !acts) continue;
    const scene::Target target = scene::Target::of_node(mark.node);
    const Touch touch = s.touch("node:" + raft::node_name(mark.node), mark.box, true, false);
    if (touch.right_clicked || (touch.clicked && state.shown.has(Show::kDemo))) {
      open_menu_on(state, target);
    } else if (touch.clicked) {
      state.selected = state.selected == target ? scene::Target{} : target;
      if (state.shown.has(Show::kStep) && state.selected == target) show_selection(state);
    }
  }
  if (s.touch("stage", {0, 0, s.w(), s.h()}, true, false).clicked) state.selected = {};
}

void draw_class_view(PanelContext& c, const scene::Box& box, const scene::Theme& theme) {
  Pane s(c.gui, "###class", box, {});
  const scene::Box all{0, 0, s.w(), s.h()};
  const scene::Pen pen{s.list(), theme};
  if (wall::invites(c.classroom.host()))
    return wall::draw_invitation(pen, all, *c.classroom.host());
  const class_picture::Marks& marks = c.audience->draw(
      c.gui.picture ? Audience::Place::kSecondWindow : Audience::Place::kThisWindow, pen, all,
      c.audience->sight());
  s.flush();
  // In a light theme, the picture has the colour of the lecturer's screen around it.
  if (c.layout.notes) s.list().rect(all, 0, {.stroke = s.t().divider, .width = 2});
  if (!c.gui.picture) touch_class_marks(c, s, marks);
  point_for_class(c, s);
}

}  // namespace ui
