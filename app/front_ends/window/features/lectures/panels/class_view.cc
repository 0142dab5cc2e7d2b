#include "app/front_ends/window/features/lectures/panels/class_view.h"

#include <string>

#include "app/front_ends/window/features/draw_logs/requests.h"
#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lectures/audience.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lectures/panels/class_controls.h"
#include "app/front_ends/window/features/lectures/panels/hall.h"
#include "app/front_ends/window/features/lectures/phones.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "raft/node_name.h"

namespace ui {
namespace {

using picture::Mark;
using picture::MarkKind;

void pick_class_option(PanelContext& c, std::size_t place) {
  if (!c.part<Audience>().board().question.open) return;
  if (c.part<Audience>().sees_lecture()) {
    c.out.emplace_back(action::kNextBookmark);
  } else {
    c.out.emplace_back(AnswerProblem{place});
  }
}

Acting::Screen screen_of(const PanelContext& c) {
  if (c.gui.picture) return Acting::Screen::kSecondWindow;
  return c.layout.notes ? Acting::Screen::kLecturerPicture : Acting::Screen::kDemo;
}

}  // namespace

namespace {

void touch_options_and_nodes(PanelContext& c, Surface& s, const picture::Marks& marks) {
  for (const Mark& mark : marks) {
    if (mark.kind == MarkKind::kOption && c.part<Audience>().board().question.open &&
        s.touch("question.answer:" + std::to_string(mark.number + 1), mark.box).clicked)
      pick_class_option(c, static_cast<std::size_t>(mark.number));
  }
  touch_class_marks(c, s, marks);
}

}  // namespace

void draw_class_view(PanelContext& c, const scene::Box& box, const scene::Theme& theme) {
  Pane s(c.gui, "###class", box, {});
  const scene::Box all{0, 0, s.w(), s.h()};
  const scene::Pen pen{s.list(), theme};
  if (c.part<Phones>().wall() == Phones::Wall::kCode) return c.part<Phones>().draw_code(pen, all);
  Acting& acting = c.part<Audience>().acting();
  const presenting::Sight& sight = c.part<Audience>().sight();
  const picture::Marks& marks = c.part<Audience>().draw(
      c.gui.picture ? Audience::Place::kSecondWindow : Audience::Place::kThisWindow, pen, all,
      sight);
  s.flush();
  // In a light theme, the picture has the colour of the lecturer's screen around it.
  if (c.layout.notes) s.list().rect(all, 0, {.stroke = s.t().divider, .width = 2});
  if (acting.is_on()) {
    const auto option =
        draw_class_controls(c, s, theme, screen_of(c), {picture::slide_frame(all), sight, marks});
    if (option) pick_class_option(c, *option);
    // A button lights up by itself, and the pointer's ring would cover its label.
    if (acting.overlay(screen_of(c)).has_pointer_on_buttons()) {
      c.state.own<HallState>().pointing.seconds = 0;
      return;
    }
  } else if (!c.gui.picture) {
    touch_options_and_nodes(c, s, marks);
  }
  point_for_class(c, s);
}

}  // namespace ui
