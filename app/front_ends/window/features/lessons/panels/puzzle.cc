// The pane of an open puzzle: its introduction, the task, the possible moves, and how Raft reacted
// to the last move.
#include <algorithm>
#include <utility>

#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/drawings/marks.h"
#include "app/front_ends/window/features/lessons/panels/guide_pane.h"
#include "app/front_ends/window/features/lessons/panels/lessons.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/front_ends/window/widgets/rich_text.h"
#include "app/pictures/scene/target.h"
#include "app/simulation/teller/orders.h"
#include "app/simulation/teller/reason.h"
#include "app/teaching/puzzle/standing.h"

namespace ui {
namespace {

bool is_dead_end(const PuzzleRun& run) { return run.outlook().dead_end(); }

class PuzzlePane {
 public:
  PuzzlePane(PanelContext& c, PuzzleRun& run, Column& column)
      : c_(c),
        run_(run),
        game_(run.game()),
        puzzle_(game_.puzzle()),
        column_(column),
        type_(column.type()),
        guide_(c) {}

  void draw() {
    if (std::exchange(run_.to_top, false)) ImGui::SetScrollY(0);
    run_.hovered = {};
    if (game_.solved()) return add_solution();
    add_prose(column_, puzzle_.intro, guide_.prose, run_.path());
    column_.gap(Gap::kMedium);
    column_.accented([&](Column& task) {
      task.text(tr("Your task"), type_.small);
      add_prose(task, puzzle_.task, guide_.lead, run_.path());
    });
    add_moves_left();
    add_hints();
    add_moves();
  }

 private:
  // A puzzle limits some kinds of move, such as crashes. Shows how many of each kind remain.
  void add_moves_left() {
    const explore::Bounds& bounds = puzzle_.bounds;
    column_.gap(Gap::kMedium);
    column_.text(puzzle::left_words(game_), type_.small);
    // Without a crash, a slow disk cannot lose anything.
    if (bounds.crashes > 0 && game_.left().crashes == 0 && !bounds.sure_disks)
      column_.text(tr("No crash is left, so disks store at once."), type_.small);
  }

  // Shows the hints that the player has asked for. After the puzzle's own hints, a final hint says
  // how many moves are still needed.
  void add_hints() {
    for (std::size_t i = 0; i < std::min(run_.hints, puzzle_.hints.size()); ++i) {
      column_.gap(Gap::kMedium);
      column_.between({piece::label(tr("Hint"), bold(type_.faint))}, [&](Column& hint) {
        add_prose(hint, puzzle_.hints[i].blocks, guide_.remark, run_.path());
      });
    }
    if (run_.hints <= puzzle_.hints.size() || is_dead_end(run_)) return;
    column_.paragraph(puzzle::outlook_words(run_.outlook()), type_.soft);
  }

  void add_moves() {
    session::Session* session = c_.run.session();
    if (session == nullptr) return;
    column_.gap(Gap::kLarge);
    column_.heading(tr("Choose a move. A message arrives only if you choose it"));
    const auto moves = game_.moves(*session);
    column_.long_list(moves.size(),
                      [&](Column& row, std::size_t i) { add_move(row, moves[i], i); });
    if (moves.empty()) column_.paragraph(tr("No moves are left."), type_.soft);
  }

  void add_move(Column& row, const puzzle::Move& move, std::size_t number) {
    const sim::MessageView* message = find_message(c_.view, move.message);
    const std::string text = words::move_words(move.command, message, puzzle_.bounds.lost_disks);
    const ItemOptions options{.paint = {.fill = row.theme().raised, .stroke = row.theme().control}};
    const std::string name = "puzzle.move:" + std::to_string(number);
    const Touch touch = row.tile(name, options, [&](Column& item) {
      item.line({drawing::move_sign(c_.view, message), piece::text(text, guide_.row), piece::fill(),
                 piece::label(message ? tr("term {1}", message->term.value) : "", type_.faint)});
    });
    row.gap(Gap::kSmall);
    if (touch.hovered) {
      run_.hovered = move.message == 0 ? scene::Target::of_node(move.node)
                                       : scene::Target::of_message(move.message);
    }
    if (touch.clicked) once(c_, move.command)();
  }

  void add_solution() {
    const std::string verdict = puzzle::verdict_words(puzzle_);
    column_.beside(piece::icon(scene::Icon::kCheck, column_.theme().accent),
                   [&](Column& text) { text.text(verdict, guide_.lead); });
    column_.paragraph(puzzle::score_words(game_), colored(guide_.row, column_.theme().ink2));
    if (puzzle_.holds()) add_rule_that_holds();
    for (const raft::Mistake mistake : puzzle_.bounds.mistakes.list())
      column_.paragraph(tr("The broken rule: {1}", tr(raft::mistake_rule(mistake))), guide_.row);
    column_.gap(Gap::kMedium);
    add_prose(column_, puzzle_.behind, guide_.prose, run_.path());
    column_.rule();
    column_.paragraph(puzzle_.point, bold(guide_.row));
  }

  void add_rule_that_holds() {
    const std::vector<puzzle::Refusal>& refusals = game_.made().back().refusals;
    if (refusals.empty()) return;
    const sim::Fact& fact = refusals.back().fact;
    const std::string what = c_.run.words(fact).what.text();
    const std::string reason = words::describe(fact.core).text();
    column_.paragraph(reason.empty() ? what : what + ": " + reason, guide_.row);
    column_.paragraph(tr("All that can happen with these moves was searched, and nothing breaks."),
                      type_.soft);
  }

  PanelContext& c_;
  PuzzleRun& run_;
  const puzzle::Game& game_;
  const puzzle::Puzzle& puzzle_;
  Column& column_;
  const Type& type_;
  const GuideType guide_;
};

// Returns null if no node refused anything in the last move.
const sim::Fact* last_refusal(const puzzle::Game& game) {
  if (game.count() == 0 || game.made().back().refusals.empty()) return nullptr;
  return &game.made().back().refusals.back().fact;
}

// Names the rule that made a node refuse, and says whether the puzzle can still be solved.
void add_puzzle_news(const PanelContext& c, Column& column, const PuzzleRun& run) {
  const scene::Style strong = bold(GuideType(c).row);
  if (const sim::Fact* fact = last_refusal(run.game())) {
    const std::string reason = words::describe(fact->core).text();
    const std::string rule(words::rule(fact->core));
    column.text(tr("Raft holds: {1}", c.run.words(*fact).what.text()), strong);
    if (!reason.empty())
      column.text(rule.empty() ? reason : reason + " (" + rule + ")", column.type().soft);
  }
  if (is_dead_end(run)) {
    column.text(tr("The goal can no longer be reached from here."), strong);
  } else if (run.outlook().known) {
    column.text(tr("The goal can still be reached from here."), column.type().soft);
  }
  if (run.game().count() == 0) return;
  column.flow({piece::button("puzzle.back_here",
                             {.label = tr("One move back"), .tip = {tr("Take the last move back")}},
                             c.sends(action::kPuzzleBack))});
}

GuideStrip puzzle_footer(const PanelContext& c, const PuzzleRun& run) {
  const bool begun = run.game().count() > 0, solved = run.game().solved();
  const bool last = run.next_path().empty();
  const auto quiet = [&](const char* id, const std::string& label, bool enabled, Action action,
                         const std::string& tip) {
    return footer_button(c, id, {.label = label, .enabled = enabled, .tip = {tip}}, action);
  };
  const ButtonOptions next{.label = last ? tr("Puzzles") : tr("Next puzzle"),
                           .kind = solved ? ButtonKind::kPrimary : ButtonKind::kPlain,
                           .tip = {tr("All puzzles are open; this one can be solved later, too")}};
  return guide_footer(
      c, "###puzzle_footer",
      {quiet("puzzle.back", tr("Back"), begun, action::kPuzzleBack,
             tr("Take the last move back [Page Up]")),
       solved ? piece::none()
              : quiet("puzzle.hint", tr("Hint"), run.hints <= run.game().puzzle().hints.size(),
                      action::kPuzzleHint,
                      tr("Show the next hint. The last one says how many moves are left")),
       quiet("puzzle.again", tr("Start again"), begun, action::kPuzzleAgain,
             tr("Take all moves back")),
       solved ? quiet("puzzle.copy", tr("Copy the moves"), true, action::kPuzzleCopy,
                      tr("Copy the moves so far as text"))
              : piece::none(),
       piece::fill(),
       footer_button(c, "puzzle.next", next, last ? action::kLessons : action::kPuzzleNext)});
}

}  // namespace

void draw_puzzle(PanelContext& c, PuzzleRun& run) {
  std::vector<GuideStrip> strips;
  add_rules_strip(c, run.path(), run.game().puzzle().bounds.rules, run.outdated, strips);
  // This strip is below the list of moves, so the moves stay in place when it appears.
  if (!run.game().solved() && (is_dead_end(run) || last_refusal(run.game()) != nullptr)) {
    strips.push_back({"###puzzle_news", c.gui.theme->sunken,
                      [&](Column& column) { add_puzzle_news(c, column, run); }, Gap::kMedium});
  }
  strips.push_back(puzzle_footer(c, run));
  show_guide_pane(
      c, "###puzzle", [&](Column& column) { PuzzlePane(c, run, column).draw(); },
      std::move(strips));
}

}  // namespace ui
