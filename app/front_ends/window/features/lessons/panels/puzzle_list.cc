// The list of the puzzles that come with the program. Solved ones have a check mark.
#include <algorithm>

#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/lessons/panels/guide_pane.h"
#include "app/front_ends/window/features/lessons/panels/lessons.h"
#include "app/front_ends/window/features/lessons/puzzling.h"
#include "app/front_ends/window/state/puzzle_run.h"

namespace ui {
namespace {

void add_puzzle_row(PanelContext& c, Column& column, const PuzzleEntry& entry, bool is_next) {
  const scene::Theme& t = column.theme();
  const scene::Style title = GuideType(c).row;
  const bool open = c.puzzle != nullptr && c.puzzle->path() == entry.path;
  const auto best = c.part<Learning>().memory().best(entry.name);
  std::string moves = tr(entry.fewest == 1 ? "{1} move" : "{1} moves", entry.fewest);
  if (best && *best > entry.fewest) moves = tr("{1}, you took {2}", moves, *best);
  const ItemOptions options{.paint = {open ? t.select : scene::Color{}}};
  const Touch touch = column.item("puzzle.open:" + entry.name, options, [&](Column& item) {
    item.line({list_number(item, entry.number),
               piece::text(entry.title, is_next ? bold(title) : title), piece::fill(),
               best ? piece::icon(scene::Icon::kCheck, t.accent) : piece::none(),
               piece::label(moves, item.type().faint)});
  });
  if (touch.clicked && open) {
    // Opening the file again would lose the player's moves.
    c.state.pane_open = false;
    c.out.emplace_back(action::kPuzzles);
  } else if (touch.clicked) {
    c.out.emplace_back(OpenFile{entry.path});
  }
}

}  // namespace

void draw_puzzle_list(PanelContext& c) {
  const std::vector<PuzzleEntry>& puzzles = c.part<Puzzling>().puzzles();
  const auto solved = [&c](const PuzzleEntry& entry) {
    return c.part<Learning>().memory().solved(entry.name);
  };
  const auto next = std::find_if_not(puzzles.begin(), puzzles.end(), solved) - puzzles.begin();
  const auto done = std::count_if(puzzles.begin(), puzzles.end(), solved);
  show_guide_pane(c, "###puzzles", [&](Column& column) {
    add_list_head(c, column, "puzzles", tr("Puzzles"), action::kPuzzles);
    column.paragraph(tr("You are the fault: you control the network, crashes and timers of a small "
                        "cluster. Most puzzles have one broken rule. Some have none."),
                     column.type().soft);
    if (puzzles.empty()) {
      column.paragraph(tr("No puzzles were found in the source tree or in share/raftarium/puzzles. "
                          "A puzzle is a file: open one with File, Open…"),
                       column.type().soft);
    }
    if (done > 0) column.heading(tr("{1} of {2} solved", done, puzzles.size()));
    column.long_list(puzzles.size(), [&](Column& row, std::size_t i) {
      add_puzzle_row(c, row, puzzles[i], i == static_cast<std::size_t>(next));
    });
  });
}

}  // namespace ui
