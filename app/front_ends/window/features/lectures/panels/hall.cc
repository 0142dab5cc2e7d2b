#include "app/front_ends/window/features/lectures/panels/hall.h"

#include <algorithm>
#include <string>

#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/pictures/class_picture/picture.h"

namespace ui {
namespace {

ButtonOptions wall_switch(const std::string& label, bool on) {
  return {.label = label, .kind = on ? ButtonKind::kChosen : ButtonKind::kPlain};
}

Piece wall_warning(const Column& column, const std::string& text) {
  return piece::text(text, colored(column.type().heading, column.theme().warn));
}

Piece show_here_button(PanelContext& c) {
  return piece::button("notes.show_here",
                       {.label = tr("Show it here"), .key = key_of(info(action::kDemo))},
                       c.sends(action::kDemo));
}

void add_open_wall(PanelContext& c, Column& column) {
  auto& hall = c.state.own<HallState>();
  const bool projects = hall.projector == Projector::kSeparate;
  Piece says = piece::text(tr(projects ? "The class sees" : "No projector: this is in a window"),
                           column.type().heading);
  if (hall.frozen) says = wall_warning(column, tr("The class sees an earlier picture"));
  if (hall.black) says = wall_warning(column, tr("The class sees a black screen"));
  ButtonOptions freeze = wall_switch(tr("Freeze"), hall.frozen);
  freeze.enabled = !hall.black;
  column.line({says, piece::fill(),
               projects ? piece::button("notes.swap", {.label = tr("Swap screens")},
                                        c.sends(action::kSwapScreens))
                        : piece::none(),
               piece::button("notes.freeze", freeze, [&hall] { hall.frozen = !hall.frozen; }),
               piece::button("notes.black", wall_switch(tr("Black"), hall.black),
                             c.sends(action::kBlack))});
}

void add_closed_wall(PanelContext& c, Column& column) {
  const ButtonOptions open{.label = tr("Open a window for the class"),
                           .kind = ButtonKind::kChosen,
                           .tip = {tr("On the second screen if there is one; else a window to be "
                                      "dragged there, or shared in a call")}};
  const bool two_windows = c.why_off(action::kSecondWindow).empty();
  column.line(
      {c.layout.narrow ? piece::none() : piece::text(tr("For the class"), column.type().heading),
       piece::fill(), two_windows && c.layout.narrow ? piece::none() : show_here_button(c),
       two_windows ? piece::button("notes.open_wall", open, c.sends(action::kSecondWindow))
                   : piece::none()});
}

}  // namespace

void add_wall_buttons(PanelContext& c, Column& column) {
  const auto& hall = c.state.own<HallState>();
  const bool lost = hall.projector == Projector::kLost;
  if (lost || hall.projector == Projector::kShared) {
    const std::string text = lost ? tr("The projector is gone. Check its cable")
                                  : tr("The class sees this screen, with your notes");
    column.line({wall_warning(column, text), piece::fill(), show_here_button(c)});
  } else if (c.state.presenter.wall) {
    add_open_wall(c, column);
  } else {
    add_closed_wall(c, column);
  }
}

scene::Box shaped_like_wall(const UiState& state, const scene::Box& box) {
  const ImVec2 wall = state.presenter.size;
  if (wall.x <= 0 || wall.y <= 0) return box;
  const float scale = std::min(box.w / wall.x, box.h / wall.y);
  const float w = scale * wall.x, h = scale * wall.y;
  return {box.x + (box.w - w) / 2, box.y + (box.h - h) / 2, w, h};
}

void point_for_class(PanelContext& c, Surface& s) {
  constexpr double kStays = 5;  // seconds, after the mouse has stopped
  auto& hall = c.state.own<HallState>();
  if (!c.state.presenter.wall && !c.state.shown.has(Show::kDemo)) return;
  HallState::Pointing& pointing = hall.pointing;
  const scene::Point at{s.mouse().x / s.w(), s.mouse().y / s.h()};
  const ImGuiIO& io = ImGui::GetIO();
  const bool over = ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem);
  if (over && (io.MousePos.x != pointing.mouse.x || io.MousePos.y != pointing.mouse.y)) {
    pointing = {at, io.MousePos, kStays, c.gui.picture};
  } else if (!over && pointing.on_wall == c.gui.picture) {
    pointing.seconds = 0;
  }
  if (pointing.seconds <= 0 || hall.frozen || hall.black) return;
  // The mark is a ring, so that it does not hide what the lecturer points at.
  const float scale = picture::slide_frame({0, 0, s.w(), s.h()}).scale;
  const float radius = 44 * scale;
  const scene::Box ring{pointing.at.x * s.w() - radius, pointing.at.y * s.h() - radius, 2 * radius,
                        2 * radius};
  constexpr scene::Color kRing{255, 0, 144, 255}, kInside{255, 0, 144, 28};
  s.flush();
  s.list().rect(ring, radius, {.fill = kInside, .stroke = kRing, .width = 5 * scale});
}

}  // namespace ui
