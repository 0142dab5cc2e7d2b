// Session > Search: everything that can happen, within bounds.
#include "app/front_ends/window/panels/panels.h"

namespace ui {
namespace {

using scene::Box;

void draw_searching(PanelContext& c, Surface& s, const Box& box) {
  const scene::Theme& t = s.t();
  const SearchState& state = c.state.search;
  s.list().text(
      box.x + 24, box.y + 96,
      tr("{1} states, {2} moves deep", std::to_string(state.states), std::to_string(state.depth)),
      {.size = 16, .color = t.ink, .face = scene::Face::kMono});
  paragraph(s, box.x + 24, box.y + 126,
            tr("What is found first is the shortest way to it, and opens as a run."), box.w - 48,
            {.size = 13, .color = t.ink2}, 18);
  const std::string no = tr("Cancel");
  const float cancel = button_width(s, no, "Esc");
  if (button(s, "dialog.no", {box.right() - 24 - cancel, box.bottom() - 50, cancel, 30},
             {.label = no, .key = "Esc"}))
    c.out.emplace_back(Action::kEscape);
}

}  // namespace

void draw_search(PanelContext& c, Surface& s, const Box& box) {
  SearchState& state = c.state.search;
  if (state.running) return draw_searching(c, s, box);
  const scene::Theme& t = s.t();
  const scene::Style small{.size = 13, .color = t.ink2};
  const float x = box.x + 24, w = box.w - 48;
  float y = paragraph(s, x, box.y + 68,
                      tr("Tries everything that can happen to cores and disks, in every order: "
                         "messages late or never, crashes between any two steps."),
                      w, small, 18);
  const int from = segmented(s, "search.from", x, y, {tr("Three new nodes"), tr("From here")},
                             state.from_here ? 1 : 0, 30);
  state.from_here = from == 1;
  y += 48;
  const float third = (w - 24) / 3;
  const auto field = [&](int place, const char* label, const char* id, std::string& value) {
    const float at = x + static_cast<float>(place) * (third + 12);
    s.list().text(at, y + 12, tr(label), small);
    return input(s, id, {at, y + 20, third, 32}, value,
                 {.focus = place == 0 && c.state.dialog.fresh});
  };
  bool entered = field(0, state.from_here ? tr_later("More terms") : tr_later("Terms"),
                       "search.terms", state.terms);
  entered |= field(1, state.from_here ? tr_later("More entries") : tr_later("Entries"),
                   "search.entries", state.entries);
  entered |= field(2, tr_later("Crashes"), "search.crashes", state.crashes);
  y += 66;
  s.list().text(x, y + 12, tr("Look for"), small);
  entered |= input(s, "search.goal", {x, y + 20, w, 32}, state.goal,
                   {.hint = tr("a broken rule; or a predicate: leader n1")});
  y += 74;
  const std::string& error = c.state.dialog.error;
  if (!error.empty() || !state.told.empty()) {
    paragraph(s, x, y, error.empty() ? state.told : error, w,
              {.size = 13, .color = error.empty() ? t.ink : t.danger}, 18);
  }
  const std::string yes = tr("Search"), no = tr("Cancel");
  const float yes_w = button_width(s, yes, "Enter"), no_w = button_width(s, no, "Esc");
  const float foot = box.bottom() - 50;
  const bool pressed = button(s, "dialog.yes", {box.right() - 24 - yes_w, foot, yes_w, 30},
                              {.label = yes, .key = "Enter", .kind = ButtonKind::kPrimary});
  if (button(s, "dialog.no", {box.right() - 34 - yes_w - no_w, foot, no_w, 30},
             {.label = no, .key = "Esc"}))
    c.out.emplace_back(Action::kEscape);
  if (pressed || entered) c.out.emplace_back(StartSearch{});
}

}  // namespace ui
