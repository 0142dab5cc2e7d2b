#include "app/front_ends/window/features/lectures/panels/class_view.h"

#include <optional>
#include <string>

#include "app/front_ends/window/features/lectures/audience.h"
#include "app/front_ends/window/features/lectures/classroom.h"
#include "app/front_ends/window/features/lectures/panels/class_controls.h"
#include "app/front_ends/window/features/lectures/panels/hall.h"
#include "raft/node_name.h"

namespace ui {
namespace {

using class_picture::Mark;
using class_picture::MarkKind;

void pick_class_option(PanelContext& c, std::size_t place) {
  if (!c.audience->board().question.open) return;
  if (c.audience->sees_lecture()) {
    c.out.emplace_back(Action::kNextBookmark);
  } else {
    c.out.emplace_back(AnswerProblem{place});
  }
}

Acting::Screen screen_of(const PanelContext& c) {
  if (c.gui.picture) return Acting::Screen::kSecondWindow;
  return c.layout.notes ? Acting::Screen::kLecturerPicture : Acting::Screen::kDemo;
}

}  // namespace

void touch_class_marks(PanelContext& c, Surface& s, const class_picture::Marks& marks) {
  UiState& state = c.state;
  const bool acts = !state.shown.hides_run();
  for (const Mark& mark : marks) {
    if (mark.kind == MarkKind::kOption && c.audience->board().question.open &&
        s.touch("question.answer:" + std::to_string(mark.number + 1), mark.box).clicked)
      pick_class_option(c, static_cast<std::size_t>(mark.number));
    if (mark.kind != MarkKind::kNode || !acts) continue;
    const scene::Target target = scene::Target::of_node(mark.node);
    const Touch touch = s.touch("node:" + raft::node_name(mark.node), mark.box, true, false);
    // In a puzzle or a game, a node has no buttons.
    if (touch.right_clicked || (touch.clicked && (c.layout.class_picture || c.layout.notes))) {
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
  Acting& acting = c.audience->acting();
  // A slide makes room for the bar only on the screen that shows the bar.
  std::optional<presenting::Sight> raised;
  if (acting.is_on() && acting.overlay(screen_of(c)).needs_room() &&
      !c.audience->sight().words.above_bar)
    raised.emplace(c.audience->sight()).words.above_bar = true;
  const presenting::Sight& sight = raised ? *raised : c.audience->sight();
  const class_picture::Marks& marks = c.audience->draw(
      c.gui.picture ? Audience::Place::kSecondWindow : Audience::Place::kThisWindow, pen, all,
      sight);
  s.flush();
  // In a light theme, the picture has the colour of the lecturer's screen around it.
  if (c.layout.notes) s.list().rect(all, 0, {.stroke = s.t().divider, .width = 2});
  if (acting.is_on()) {
    const auto option = draw_class_controls(c, s, theme, screen_of(c),
                                            {class_picture::slide_frame(all), sight, marks});
    if (option) pick_class_option(c, *option);
    // A button lights up by itself, and the pointer's ring would cover its label.
    if (acting.overlay(screen_of(c)).has_pointer_on_buttons()) {
      c.state.presenter.pointing.seconds = 0;
      return;
    }
  } else if (!c.gui.picture) {
    touch_class_marks(c, s, marks);
  }
  point_for_class(c, s);
}

}  // namespace ui
