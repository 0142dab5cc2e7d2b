#include "app/front_ends/window/features/lectures/panels/detours.h"

#include <string>
#include <utility>
#include <vector>

#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lectures/panels/class_view.h"
#include "app/front_ends/window/features/lectures/requests.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/widgets/keys.h"
#include "app/teaching/lesson/library.h"

namespace ui {
namespace {

using lesson::WordSearch;

constexpr float kDetourMargin = 20;

// Up, Down and Enter in the field choose a row.
void add_detour_field(PanelContext& c, Column& column, DetourList& list) {
  const std::string before = list.words;
  bool enter = false, typing = false;
  // On a phone, the keyboard would cover the list.
  const InputOptions options{.hint = tr("Type a word of the question, or pick a lesson"),
                             .focus = list.fresh && !c.layout.narrow,
                             .mono = false,
                             .active = &typing};
  column.line({piece::input("detour.words", list.words, options, [&enter] { enter = true; })});
  if (list.words != before) list = {.open = true, .words = list.words, .reveals = true};
  // Enter ends the typing, and the next letters would then be shortcuts.
  list.fresh = enter;
  if (list.words.empty()) return;
  const WordSearch& lessons = c.part<Guide>().search();
  const std::vector<WordSearch::Found> found = lessons.find(list.words);
  const std::size_t chosen = list.chosen;
  if (typing && key_pressed(key::kDown) && chosen + 1 < found.size()) ++list.chosen;
  if (typing && key_pressed(key::kUp) && chosen > 0) --list.chosen;
  list.reveals = list.reveals || list.chosen != chosen;
  if (enter && chosen < found.size())
    c.out.emplace_back(TakeDetour{lessons.entries()[found[chosen].entry].path, found[chosen].step});
}

void add_detour_steps(PanelContext& c, Column& column, const WordSearch::Entry& entry) {
  column.padded(kDetourMargin, Gap::kNone, [&](Column& steps) {
    for (std::size_t i = 0; i < entry.steps.size(); ++i) {
      const auto row = [&](Column& item) {
        item.line({piece::icon(scene::Icon::kPlay, item.theme().accent),
                   piece::text(entry.steps[i].title, item.type().body)});
      };
      if (steps.item("detour.step:" + std::to_string(i + 1), {}, row).clicked)
        c.out.emplace_back(TakeDetour{entry.path, i});
    }
  });
}

// A lesson that words have found shows its step at once. Any other unfolds its steps.
void add_detour_row(PanelContext& c, Column& column, const WordSearch::Found& found, bool chosen) {
  DetourList& list = c.state.own<HallState>().detours;
  const WordSearch::Entry& entry = c.part<Guide>().search().entries()[found.entry];
  const bool searched = !list.words.empty();
  const float top = column.used().bottom();
  const ItemOptions options{.chosen = chosen};
  const Touch touch =
      column.item("detour.lesson:" + lesson::name_of(entry.path), options, [&](Column& item) {
        const Type& type = item.type();
        item.line({piece::label(entry.number, type.soft, "00"),
                   piece::text(entry.head.title, type.heading)});
        if (searched)
          item.line({piece::icon(scene::Icon::kPlay, item.theme().accent),
                     piece::text(entry.steps[found.step].title, type.body)});
        item.text(found.excerpt.empty() ? entry.goal : found.excerpt, type.small);
      });
  if (touch.clicked && searched) c.out.emplace_back(TakeDetour{entry.path, found.step});
  if (!searched && list.unfolded == entry.path) add_detour_steps(c, column, entry);
  if (chosen && std::exchange(list.reveals, false))
    column.surface().scroll_into_sight({0, top, 1, column.used().bottom() - top});
  if (touch.clicked && !searched) list.unfolded = list.unfolded == entry.path ? "" : entry.path;
}

void draw_detour_rows(PanelContext& c, const scene::Box& box, const DetourList& list) {
  Pane s(c.gui, "###detours", box, c.gui.theme->raised, true, true);
  Column column(s, kDetourMargin, Gap::kSmall);
  const std::vector<WordSearch::Found> found = c.part<Guide>().search().find(list.words);
  if (found.empty() || !found.front().answers)
    column.paragraph(lesson::not_covered_words(), column.type().soft);
  for (std::size_t i = 0; i < found.size(); ++i)
    add_detour_row(c, column, found[i], !list.words.empty() && i == list.chosen);
  column.scroll_if_needed();
}

}  // namespace

void draw_detours(PanelContext& c) {
  constexpr float kHead = 98;
  DetourList& list = c.state.own<HallState>().detours;
  scene::Box box = side_of_lecturer_screen(c.layout);
  const scene::Box head = cut_top(box, kHead);
  // A pane that appears takes the keyboard, so the one with the field comes last.
  draw_detour_rows(c, box, list);
  Pane s(c.gui, "###detour_head", head, c.gui.theme->raised, false, true);
  Column column(s, kDetourMargin, Gap::kMedium);
  column.line({piece::text(tr("Show a lesson"), column.type().subtitle), piece::fill(),
               piece::button("detour.close", {.label = tr("Close"), .key = "Esc"},
                             c.sends(action::kLessons))});
  column.gap(Gap::kMedium);
  add_detour_field(c, column, list);
}

}  // namespace ui
