// The buttons from Write to Compact, beside or above the time controls. Their places depend only on
// the room. The menu More has those that do not fit, and in Step some other actions.
#include <algorithm>
#include <cmath>
#include <cstddef>
#include <string>
#include <variant>
#include <vector>

#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/panels/bar.h"
#include "app/front_ends/window/features/watch/watch_state.h"

namespace ui {
namespace {

using presenting::BarButton;

struct QuickButton {
  BarButton which = BarButton::kWrite;
  presenting::Choice choice{};
  float label_width = 0;

  std::string name() const { return "quick." + choice.name; }
  bool has_arrow() const { return which != BarButton::kHeal && which != BarButton::kCompact; }
  bool begins_group() const {
    return which == BarButton::kCrash || which == BarButton::kPartition ||
           which == BarButton::kCompact;
  }
};

// The room around the labels. `ease` is 1 in a wide window, and falls to 0 in the narrowest.
struct QuickSpacing {
  float ease = 1;

  float padding() const { return 8 + 18 * ease; }
  float arrow(const QuickButton& one) const { return one.has_arrow() ? 16 + 9 * ease : 0; }
  float gap(const QuickButton& next) const {
    return 2 + (next.begins_group() ? 22.0F : 4.0F) * ease;
  }
  float width(const std::vector<QuickButton>& buttons) const {
    float sum = -gap(buttons.front());
    for (const QuickButton& one : buttons)
      sum += gap(one) + one.label_width + padding() + arrow(one);
    return sum;
  }
};

std::vector<QuickButton> quick_buttons(const PanelContext& c, Surface& s) {
  using enum BarButton;
  std::vector<QuickButton> all;
  for (const BarButton which : {kWrite, kRead, kCrash, kRestart, kPartition, kHeal, kCompact}) {
    QuickButton& one = all.emplace_back(QuickButton{which, presenting::bar_button(c.view, which)});
    if (which == kCrash && c.layout.narrow) one.choice.label = tr("Crash");
    one.label_width = bar_label_width(s, one.choice.label);
  }
  return all;
}

// Removes buttons from `shown` until the others fit. Returns the removed ones, in their order.
std::vector<QuickButton> take_spare_buttons(std::vector<QuickButton>& shown, float room) {
  using enum BarButton;
  std::vector<QuickButton> spare;
  for (const BarButton which : {kCompact, kHeal, kRestart, kPartition, kRead}) {
    if (QuickSpacing{0}.width(shown) <= room) break;
    const auto found = std::find_if(shown.begin(), shown.end(),
                                    [which](const QuickButton& one) { return one.which == which; });
    spare.insert(spare.begin(), *found);
    shown.erase(found);
  }
  return spare;
}

void press_quick_button(PanelContext& c, const presenting::Choice& choice) {
  for (const sim::Command& command : choice.commands) c.out.emplace_back(command);
  c.state.own<WatchState>().request_menu.open.reset();
}

// Draws the arrow `box` at the right end of a button. Returns true if it was clicked.
bool draw_menu_arrow(Surface& s, const QuickButton& one, const scene::Box& box,
                     const ButtonOptions& options) {
  const bool clicked = bar_part(s, one.name() + ".more", box, options);
  s.list().line({box.x, box.y}, {box.x, box.bottom()},
                {.stroke = s.t().control.faded(0.45F), .width = 1});
  draw_bar_arrow(s, {box.x + box.w / 2, box.y + box.h / 2},
                 options.kind == ButtonKind::kChosen ? BarArrow::kUp : BarArrow::kDown,
                 options.enabled);
  return clicked;
}

ButtonKind kind_of_opener(bool open) { return open ? ButtonKind::kChosen : ButtonKind::kPlain; }

// The menu of Write or Read begins with the button's request.
void draw_request_arrow(PanelContext& c, Surface& s, const QuickButton& one,
                        const scene::Box& whole, const scene::Box& box) {
  const auto& request = std::get<sim::Request>(one.choice.commands.front());
  RequestMenu& form = c.state.own<WatchState>().request_menu;
  const bool open = form.open == request.operation && form.frame + 1 == ImGui::GetFrameCount();
  const bool clicked = draw_menu_arrow(
      s, one, box,
      {.kind = kind_of_opener(open),
       .tip = {sim::is_read(request.operation) ? tr("Choose the key, the node and the kind of read")
                                               : tr("Choose the key, the value and the node")}});
  if (open == clicked) return;
  form.frame = ImGui::GetFrameCount();
  form.button = {whole.x + c.layout.time.x, whole.y + c.layout.time.y, whole.w, whole.h};
  form.fresh = clicked;
  if (open) return;
  form.open = request.operation;
  form.key = request.key;
  form.value = request.value;
  form.via = request.via;
}

// Partition is one part, because it only opens its menu.
void draw_partition_button(PanelContext& c, Surface& s, const QuickButton& one,
                           const scene::Box& whole, const scene::Box& arrow) {
  const bool open = shows_choices_of(c, one.name());
  const bool enabled = presenting::has_choices(c.view, one.which);
  if (bar_part(s, one.name(), whole,
               {.kind = kind_of_opener(open), .enabled = enabled, .tip = {one.choice.what}}))
    open_choices(c, one.name(), whole, one.which);
  const float cy = whole.y + whole.h / 2;
  s.list().text((whole.x + arrow.x - one.label_width) / 2, cy + 5, one.choice.label,
                {.size = 14, .color = enabled ? s.t().ink : s.t().ink.faded(0.42F)});
  draw_bar_arrow(s, {arrow.right() - arrow.w / 2 - 3, cy}, open ? BarArrow::kUp : BarArrow::kDown,
                 enabled);
}

void draw_quick_button(PanelContext& c, Surface& s, const QuickButton& one, const scene::Box& whole,
                       float arrow_width) {
  const scene::Box part{whole.x, whole.y, whole.w - arrow_width, whole.h};
  const scene::Box arrow{part.right(), whole.y, arrow_width, whole.h};
  draw_bar_frame(s, whole);
  if (one.which == BarButton::kPartition) return draw_partition_button(c, s, one, whole, arrow);
  if (bar_part(s, one.name(), part,
               {.label = one.choice.label,
                .enabled = one.choice.possible(),
                .tip = {one.choice.what, lines_of(one.choice)}}))
    press_quick_button(c, one.choice);
  if (!one.has_arrow()) return;
  if (one.which == BarButton::kWrite || one.which == BarButton::kRead)
    return draw_request_arrow(c, s, one, whole, arrow);
  if (draw_menu_arrow(s, one, arrow,
                      {.kind = kind_of_opener(shows_choices_of(c, one.name())),
                       .enabled = presenting::has_choices(c.view, one.which),
                       .tip = {tr("Choose a node")}}))
    open_choices(c, one.name(), whole, one.which);
}

// A button whose arrow lists nodes or cuts leads to that list.
void draw_more_actions(PanelContext& c, Surface& s, const scene::Box& box,
                       const std::vector<QuickButton>& spare) {
  constexpr const char* kMenu = "menu.more_actions";
  draw_bar_frame(s, box);
  if (bar_part(s, "quick.more", box, {})) ImGui::OpenPopup(kMenu);
  s.list().text(box.x + 8, box.y + box.h / 2 + 5, tr("More"), {.size = 14, .color = s.t().ink});
  draw_bar_arrow(s, {box.right() - 11, box.y + box.h / 2}, BarArrow::kDown);
  if (!ImGui::IsPopupOpen(kMenu)) return;
  std::vector<MenuItem> items;
  std::vector<Callback> effects;
  for (const QuickButton& one : spare) {
    const bool lists = one.which == BarButton::kRestart || one.which == BarButton::kPartition;
    items.push_back(
        {.name = "more." + one.choice.name,
         .label = one.which == BarButton::kRestart ? tr("Restart") : one.choice.label,
         .key = lists ? "›" : "",
         .enabled = lists ? presenting::has_choices(c.view, one.which) : one.choice.possible(),
         .why_off = one.choice.what,
         .line = lists ? "" : lines_of(one.choice)});
    effects.emplace_back([&c, &one, &box, lists] {
      lists ? open_choices(c, "quick.more", box, one.which) : press_quick_button(c, one.choice);
    });
  }
  const auto add = [&](Action action, const std::string& label) {
    const std::string why_off = c.why_off(action);
    items.push_back({"more." + std::string(action.name), label, key_of(info(action)),
                     why_off.empty(), false, why_off});
    effects.push_back(c.sends(action));
  };
  for (const Action action : {action::kFaults, action::kOptions})
    add(action, tr(info(action).label));
  if (!c.state.shown.has(Show::kStep)) add(action::kWhatIf, tr(info(action::kWhatIf).label));
  add(action::kPropose, tr("Type a command"));
  if (c.state.shown.has(Show::kStep))
    add(action::kNextAtNode, c.part<StepInWatch>().next_at_node_label(c));
  const int chosen = menu(c.gui, kMenu, s.at(box.x, box.y), "", items, MenuPlace::kAbove);
  if (chosen >= 0) effects[static_cast<std::size_t>(chosen)]();
}

// A check takes no commands, so the row has the two ways to a run that does.
float draw_ways_out_of_check(PanelContext& c, Surface& s, const scene::Box& room) {
  const QuickSpacing spacing;
  float x = room.x;
  for (const Action action : {action::kEditCheck, action::kLeaveCheck}) {
    const std::string label = tr(info(action).label);
    const scene::Box box{std::round(x), room.y,
                         std::floor(bar_label_width(s, label) + spacing.padding()), room.h};
    draw_bar_frame(s, box);
    if (bar_part(s, "quick." + std::string(action.name), box,
                 {.label = label, .tip = bar_tip(action)}))
      c.out.emplace_back(action);
    x = box.right() + spacing.gap({});
  }
  return x;
}

}  // namespace

float draw_quick_row(PanelContext& c, Surface& s, const scene::Box& room) {
  if (c.view.nodes.empty()) return room.x;
  if (c.state.shown.has(Show::kCheck)) return draw_ways_out_of_check(c, s, room);
  std::vector<QuickButton> buttons = quick_buttons(c, s);
  const bool has_more = c.state.shown.has(Show::kStep) || QuickSpacing{0}.width(buttons) > room.w;
  const float more = has_more ? std::round(bar_label_width(s, tr("More"))) + 33 : 0;
  const std::vector<QuickButton> spare = take_spare_buttons(buttons, room.w - more);
  const float least = QuickSpacing{0}.width(buttons), most = QuickSpacing{1}.width(buttons);
  const QuickSpacing spacing{std::clamp((room.w - more - least) / (most - least), 0.0F, 1.0F)};
  float x = room.x - spacing.gap(buttons.front());
  for (const QuickButton& one : buttons) {
    const float gap = spacing.gap(one), arrow = std::floor(spacing.arrow(one));
    if (gap > 12) draw_bar_divider(s, {std::round(x + gap / 2) + 0.5F, room.y + room.h / 2});
    const scene::Box whole{std::round(x + gap), room.y,
                           std::floor(one.label_width + spacing.padding()) + arrow, room.h};
    draw_quick_button(c, s, one, whole, arrow);
    x = whole.right();
  }
  if (has_more) draw_more_actions(c, s, {x + 3, room.y, more - 3, room.h}, spare);
  draw_choice_menu(c, s);
  return x + more;
}

}  // namespace ui
