// The menus of Crash leader, Restart all and Partition.
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "app/front_ends/window/features/watch/panels/bar.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/pictures/signs/signs.h"
#include "app/simulation/scenario/print.h"

namespace ui {
namespace {

using presenting::CutShape;

constexpr const char* kChoiceMenu = "menu.choices";

// Draws a zigzag, with a dot for each node of a usual cluster on its two sides.
void draw_cut_shape(const scene::Pen& pen, scene::Point centre, CutShape shape) {
  constexpr float kScale = 0.35F;
  const picture::Brush brush(pen, centre, kScale);
  const scene::Color ink = pen.t.ink2;
  const auto zigzag = [&](float x) {
    picture::draw_zigzag(picture::Brush(pen, centre, 2 * kScale), {x / 2, -14}, {x / 2, 14}, 6);
  };
  const auto dot = [&](float x, float y) { brush.disc({x, y}, 9, ink); };
  if (shape == CutShape::kLink || shape == CutShape::kOneWay) {
    brush.line({{-44, 0}, {shape == CutShape::kLink ? 44.0F : -14.0F, 0}}, {ink, 3});
    if (shape == CutShape::kOneWay) brush.line({{-23, -9}, {-14, 0}, {-23, 9}}, {ink, 3});
    for (const float x : {-44.0F, 44.0F}) dot(x, 0);
    return zigzag(0);
  }
  const bool has_follower = shape == CutShape::kMinority;
  const float y = has_follower ? -13 : 0;
  if (shape == CutShape::kNode) {
    dot(-42, y);
  } else {
    picture::draw_crown(brush, {-42, y + 9}, 26);
  }
  dot(has_follower ? -42 : 44, 13);
  dot(44, has_follower ? 0 : -13);
  for (const float row : {-13.0F, 13.0F}) dot(19, row);
  zigzag(-10);
}

// A phone has no room for the picture and the nodes.
MenuItem row_of_choice(const presenting::Choice& choice, bool narrow) {
  MenuItem item{.name = choice.name,
                .label = choice.label,
                .key = choice.more.empty() ? choice.nodes : "›",
                .enabled = choice.possible(),
                .why_off = choice.what,
                .line = lines_of(choice)};
  if (narrow && choice.more.empty()) item.key = item.key.substr(0, item.key.find(" |"));
  if (narrow || choice.shape == CutShape::kNone) return item;
  item.sign = [shape = choice.shape](const scene::Pen& pen, scene::Point centre) {
    draw_cut_shape(pen, centre, shape);
  };
  return item;
}

void draw_drag_sign(const scene::Pen& pen, scene::Point at) {
  pen.list.line({at.x - 16, at.y + 6}, {at.x + 16, at.y - 6}, pen.dotted(pen.t.danger, 2, 5));
}

}  // namespace

std::string lines_of(const presenting::Choice& choice) {
  std::string lines;
  for (const sim::Command& command : choice.commands)
    lines += (lines.empty() ? "" : " · ") + scenario::print(command);
  return lines;
}

void open_choices(PanelContext& c, const std::string& name, const scene::Box& box,
                  presenting::BarButton button) {
  const bool can_drag = button == presenting::BarButton::kPartition && !c.layout.narrow &&
                        !c.layout.class_stage && c.state.stage_view == StageView::kRing;
  c.state.own<WatchState>().choice_menu = {
      .button = name,
      .corner = {box.x, box.y},
      .choices = presenting::choices_of(c.view, button),
      .hint = can_drag ? tr("Or drag across links in the picture to cut them.") : "",
      .opens = true};
}

bool shows_choices_of(const PanelContext& c, const std::string& name) {
  return c.state.own<WatchState>().choice_menu.button == name && ImGui::IsPopupOpen(kChoiceMenu);
}

void draw_choice_menu(PanelContext& c, Surface& s) {
  ChoiceMenu& open = c.state.own<WatchState>().choice_menu;
  if (std::exchange(open.opens, false)) ImGui::OpenPopup(kChoiceMenu);
  if (!ImGui::IsPopupOpen(kChoiceMenu)) return;
  std::vector<MenuItem> items;
  items.reserve(open.choices.size() + 2);
  for (const presenting::Choice& choice : open.choices)
    items.push_back(row_of_choice(choice, c.layout.narrow));
  if (!open.hint.empty()) {
    items.emplace_back();
    items.push_back({.name = "cut.hint",
                     .label = open.hint,
                     .enabled = false,
                     .is_hint = true,
                     .sign = draw_drag_sign});
  }
  const int chosen =
      menu(c.gui, kChoiceMenu, s.at(open.corner.x, open.corner.y), "", items, MenuPlace::kAbove);
  if (chosen < 0) return;
  presenting::Choice choice = std::move(open.choices[static_cast<std::size_t>(chosen)]);
  for (const sim::Command& command : choice.commands) c.out.emplace_back(command);
  open.opens = !choice.more.empty();
  open.choices = std::move(choice.more);
  open.hint.clear();
}

}  // namespace ui
