// The puzzles that come with the program, in the lesson's place, with those that were solved.
#include <algorithm>

#include "app/front_ends/window/learning/learning.h"
#include "app/front_ends/window/learning/puzzle_run.h"
#include "app/front_ends/window/learning/puzzling.h"
#include "app/front_ends/window/panels/lessons/lessons.h"

namespace ui {

void draw_puzzle_list(PanelContext& c) {
  Pane s(c.gui, "###puzzles", c.layout.lesson, c.gui.theme->panel, true);
  const scene::Theme& t = s.t();
  const float x = guide_margin(c.layout), w = s.w() - 2 * x;
  float y = draw_list_head(c, s, "puzzles", tr("Puzzles"), Action::kPuzzles);
  y = paragraph(s, x, y,
                tr("You are the fault: you hold network, crashes and timers of a small "
                   "cluster. In most of them one rule is broken. In some none is."),
                w, {.size = 14, .color = t.ink2}, 20);
  if (c.puzzles->empty()) {
    y = paragraph(
        s, x, y + 16,
        tr("None are found, neither beside the source tree nor in share/raftarium/puzzles. A "
           "puzzle is a file: File, Open… takes it."),
        w, {.size = 14, .color = t.ink2}, 20);
  }
  const auto solved = [&c](const PuzzleEntry& entry) {
    return c.learning.memory().solved(entry.name);
  };
  const auto next = std::find_if_not(c.puzzles->begin(), c.puzzles->end(), solved);
  const auto done = std::count_if(c.puzzles->begin(), c.puzzles->end(), solved);
  if (done > 0) {
    s.list().text(x, y + 14, tr("{1} of {2} solved", std::to_string(done), c.puzzles->size()),
                  {.size = 14, .color = t.ink, .weight = 600});
    y += 30;
  }
  for (const PuzzleEntry& entry : *c.puzzles) {
    const bool follows = next != c.puzzles->end() && &entry == &*next;
    const scene::Box box{x - 10, y, w + 20, 34};
    const std::string name = "puzzle.open:" + entry.name;
    const bool here = c.puzzle != nullptr && c.puzzle->path() == entry.path;
    const Touch touch = draw_list_row(s, name, box, entry.number, here);
    const scene::Style small{.size = 13, .color = t.ink3, .anchor = scene::Anchor::kEnd};
    std::string moves =
        tr(entry.fewest == 1 ? "{1} move" : "{1} moves", std::to_string(entry.fewest));
    const auto best = c.learning.memory().best(entry.name);
    // Whoever has needed more can do better.
    if (best && *best > entry.fewest) moves = tr("{1}, you took {2}", moves, *best);
    const float taken = s.list().width(moves, small) + (best ? 28.0f : 12.0f);
    s.list().text_within(x + 36, y + 22, entry.title, w - 36 - taken,
                         {.size = 15, .color = t.ink, .weight = follows ? 600 : 400});
    s.list().text(x + w, y + 22, moves, small);
    if (best) scene::draw_icon(s.pen(), scene::Icon::kCheck, x + w - taken + 12, y + 17, t.accent);
    if (touch.clicked && here) {
      c.state.puzzles_open = c.state.pane_open = false;  // its moves stay
    } else if (touch.clicked) {
      c.out.emplace_back(OpenFile{entry.path});
    }
    y += 35;
  }
  end_guide_pane(c, s, y + 12);
}

}  // namespace ui
