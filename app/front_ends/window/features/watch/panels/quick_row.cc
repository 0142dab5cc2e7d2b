// Write, Read, Crash, Partition, Compact, Restart, Resume and Heal: a row of buttons beside or
// above the time controls. Each works without a selected node. Step has less room, and adds the
// menu More.
#include <algorithm>
#include <cmath>
#include <vector>

#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/panels/bar.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/presenting/offers.h"
#include "app/simulation/scenario/print.h"

namespace ui {
namespace {

struct QuickButton {
  const presenting::QuickOffer* offer = nullptr;
  float label_width = 0;
  bool begins_group = false;

  // Returns null unless the button sends a request, and so has a menu.
  const sim::Request* request() const {
    return offer->command ? std::get_if<sim::Request>(&*offer->command) : nullptr;
  }
};

// The room around the labels. `ease` is 1 in a wide window, and falls to 0 in the narrowest.
struct QuickSpacing {
  float ease = 1;

  float padding() const { return 6 + 20 * ease; }
  float arrow() const { return 16 + 9 * ease; }
  float gap(const QuickButton& next) const { return 2 + (next.begins_group ? 22.0F : 4.0F) * ease; }
  float width(const std::vector<QuickButton>& buttons) const {
    float sum = -gap(buttons.front());
    for (const QuickButton& one : buttons)
      sum += gap(one) + one.label_width + padding() + (one.request() != nullptr ? arrow() : 0);
    return sum;
  }
};

std::vector<QuickButton> quick_buttons(PanelContext& c, Surface& s,
                                       const presenting::BarOffers& offers, float room) {
  // A button keeps its width when it names another node, so that its neighbours stay put.
  const QuickButton crash{&offers.crash, bar_label_width(s, tr("Crash {1}", "n0")), true},
      restart{&offers.restart, bar_label_width(s, tr("Restart {1}", "n0")), true};
  const auto plain = [&s](const presenting::QuickOffer& offer, bool begins_group = false) {
    return QuickButton{&offer, bar_label_width(s, offer.label), begins_group};
  };
  std::vector<QuickButton> all = {plain(offers.write), plain(offers.read), crash,
                                  plain(offers.partition), plain(offers.compact)};
  if (offers.restart.command) all.push_back(restart);
  if (offers.resume.command) all.push_back(plain(offers.resume, !offers.restart.command));
  if (offers.heal.command)
    all.push_back(plain(offers.heal, !offers.restart.command && !offers.resume.command));
  if (c.state.shown.has(Show::kStep)) {
    // The menu More has those that find no room.
    for (const presenting::QuickOffer* spare :
         {&offers.compact, &offers.partition, &offers.read, &offers.resume, &offers.heal}) {
      if (QuickSpacing{0.25F}.width(all) <= room) break;
      std::erase_if(all, [spare](const QuickButton& one) { return one.offer == spare; });
    }
    return all;
  }
  if (QuickSpacing{0}.width(all) <= room) return all;
  // On a phone, Restart, Heal and Resume take the places of Crash, Partition and Compact.
  const sim::NodeView* const chosen = c.view.node(c.state.selected_node());
  const bool restarts =
      offers.restart.command && (chosen == nullptr || presenting::is_stopped(*chosen));
  return {plain(offers.write), plain(offers.read), restarts ? restart : crash,
          plain(offers.heal.command ? offers.heal : offers.partition),
          plain(offers.resume.command ? offers.resume : offers.compact)};
}

// Draws the arrow at the right end of the button `whole`. Its menu begins with the button's
// request.
void draw_menu_arrow(PanelContext& c, Surface& s, const std::string& name, const scene::Box& whole,
                     float width, const sim::Request& request) {
  RequestMenu& form = c.state.own<WatchState>().request_menu;
  const scene::Box box{whole.right() - width, whole.y, width, whole.h};
  const bool open = form.open == request.operation && form.frame + 1 == ImGui::GetFrameCount();
  const bool clicked = bar_part(
      s, name, box,
      {.kind = open ? ButtonKind::kChosen : ButtonKind::kPlain,
       .tip = {sim::is_read(request.operation) ? tr("Choose the key, the node and the kind of read")
                                               : tr("Choose the key, the value and the node")}});
  s.list().line({box.x, box.y}, {box.x, box.bottom()},
                {.stroke = s.t().control.faded(0.45F), .width = 1});
  draw_bar_arrow(s, {box.x + box.w / 2, box.y + box.h / 2}, BarArrow::kDown);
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

void draw_more_actions(PanelContext& c, Surface& s, const scene::Box& box,
                       const presenting::BarOffers& offers, const std::vector<QuickButton>& shown) {
  constexpr const char* kMenu = "menu.more_actions";
  draw_bar_frame(s, box);
  if (bar_part(s, "quick.more", box, {})) ImGui::OpenPopup(kMenu);
  s.list().text(box.x + 9, box.y + box.h / 2 + 5, tr("More"), {.size = 14, .color = s.t().ink});
  draw_bar_arrow(s, {box.right() - 12, box.y + box.h / 2}, BarArrow::kDown);
  if (!ImGui::IsPopupOpen(kMenu)) return;
  std::vector<MenuItem> items;
  std::vector<Request> requests;
  for (const presenting::QuickOffer* offer :
       {&offers.read, &offers.partition, &offers.compact, &offers.resume, &offers.heal}) {
    const auto is_it = [offer](const QuickButton& one) { return one.offer == offer; };
    if (!offer->command || std::any_of(shown.begin(), shown.end(), is_it)) continue;
    items.push_back({.name = std::string("more.") + offer->name,
                     .label = offer->label,
                     .line = scenario::print(*offer->command)});
    requests.emplace_back(*offer->command);
  }
  const auto add = [&](Action action, const std::string& label) {
    const std::string why_off = c.why_off(action);
    items.push_back({"more." + std::string(action.name), label, key_of(info(action)),
                     why_off.empty(), false, why_off});
    requests.emplace_back(action);
  };
  for (const Action action : {action::kFaults, action::kOptions})
    add(action, tr(info(action).label));
  add(action::kPropose, tr("Type a command"));
  add(action::kNextAtNode, c.part<StepInWatch>().next_at_node_label(c));
  const float height = 30 * static_cast<float>(items.size()) + 24;
  const int chosen = menu(c.gui, kMenu, s.at(box.x, box.y - height), "", items);
  if (chosen >= 0) c.out.push_back(requests[static_cast<std::size_t>(chosen)]);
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
  const bool steps = c.state.shown.has(Show::kStep);
  const float more = steps ? std::round(bar_label_width(s, tr("More"))) + 37 : 0;
  const presenting::BarOffers offers = presenting::bar_offers(c.view, c.state.selected_node());
  const std::vector<QuickButton> buttons = quick_buttons(c, s, offers, room.w - more);
  const float least = QuickSpacing{0}.width(buttons), most = QuickSpacing{1}.width(buttons);
  const QuickSpacing spacing{std::clamp((room.w - more - least) / (most - least), 0.0F, 1.0F)};
  float x = room.x - spacing.gap(buttons.front());
  for (const QuickButton& one : buttons) {
    const presenting::QuickOffer& offer = *one.offer;
    const float gap = spacing.gap(one), arrow = one.request() != nullptr ? spacing.arrow() : 0;
    if (gap > 12) draw_bar_divider(s, {std::round(x + gap / 2) + 0.5F, room.y + room.h / 2});
    const scene::Box part{std::round(x + gap), room.y,
                          std::floor(one.label_width + spacing.padding()), room.h};
    const scene::Box whole{part.x, part.y, part.w + arrow, part.h};
    const std::string name = std::string("quick.") + offer.name;
    draw_bar_frame(s, whole);
    const ButtonOptions options{
        .label = offer.label,
        .enabled = offer.command.has_value(),
        .tip = {offer.what, offer.command ? scenario::print(*offer.command) : ""}};
    if (bar_part(s, name, part, options) && offer.command) {
      c.out.emplace_back(*offer.command);
      c.state.own<WatchState>().request_menu.open.reset();
    }
    if (arrow > 0) draw_menu_arrow(c, s, name + ".more", whole, arrow, *one.request());
    x = whole.right();
  }
  if (steps) draw_more_actions(c, s, {x + 5, room.y, more - 5, room.h}, offers, buttons);
  return x + more;
}

}  // namespace ui
