#include "app/teaching/puzzle/check.h"

#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/older_rules.h"
#include "app/teaching/puzzle/game.h"

namespace puzzle {
namespace {

std::string moves(std::uint64_t count) {
  return std::to_string(count) + (count == 1 ? " move" : " moves");
}

class Check {
 public:
  Check(const Puzzle& puzzle, const explore::Limits& limits)
      : puzzle_(puzzle), limits_(limits), game_(puzzle) {}

  Checked run() && {
    auto session = game_.begin();
    if (!session) return {{session.error().message}, ""};
    if (game_.solved()) complain("the goal is reached before the player has done anything");
    const explore::Question question = game_.question();
    if (!puzzle_.solution.empty()) play(*session);
    if (!out_.errors.empty()) return std::move(out_);
    look_for_less(question);
    if (puzzle_.holds()) look_for_a_way(question);
    return std::move(out_);
  }

 private:
  void complain(const std::string& what) { complain(puzzle_.goal_line, what); }
  void complain(std::size_t line, const std::string& what) {
    out_.errors.push_back(lesson::at_line(puzzle_.file, line, what));
  }

  void play(session::Session& session) {
    for (const MoveLine& move : puzzle_.solution) {
      if (const Status made = game_.make(session, move.command); !made)
        return complain(move.line, "the solution cannot go on: " + made.error().message);
    }
    if (!game_.solved()) {
      return complain(puzzle_.solution.back().line,
                      "the solution does not reach the goal " + puzzle_.goal.source);
    }
    if (game_.count() != puzzle_.fewest) {
      complain("the solution has " + moves(game_.count()) + ", and fewest says " +
               std::to_string(puzzle_.fewest));
    }
  }

  // Searches for a solution with fewer moves than the file claims. The search is breadth first, so
  // it finds a shortest one.
  void look_for_less(const explore::Question& question) {
    const auto outcome = explore::search(question, limits_);
    if (!outcome) return complain(outcome.error().message);
    const std::uint64_t found = outcome->schedule.size();
    if (found > 0 && (found < puzzle_.fewest || puzzle_.solution.empty())) {
      complain("a shortest way has " + moves(found));
      out_.shortest = told(*outcome);
    } else if (found == 0 && outcome->end == explore::End::kWhole) {
      complain(puzzle_.solution.empty() ? "the player cannot reach the goal with any moves"
                                        : "bare cores never reach the goal, though whole nodes do");
    } else if (found == 0 && puzzle_.proven) {
      complain("ways of " + moves(outcome->survey.depth) +
               " were searched and no more, so the fewest moves are not proven: write fewest " +
               std::to_string(puzzle_.fewest) + " known, or allow fewer kinds of moves");
    } else if (found > 0 && !puzzle_.proven) {
      complain("the fewest are proven; leave `known` out");
    }
  }

  // For a puzzle whose goal is a refusal: checks that no sequence of moves violates a property.
  void look_for_a_way(explore::Question question) {
    question.bounds.refused.reset();
    question.bounds.ends = explore::kEveryProperty;
    const auto outcome = explore::search(question, limits_);
    if (!outcome) return complain(outcome.error().message);
    if (outcome->broken) {
      complain("it does not hold: " + std::string(check::property_name(*outcome->broken)) +
               " breaks after " + moves(outcome->schedule.size()));
    } else if (outcome->end != explore::End::kWhole) {
      complain("the search did not cover all moves; allow fewer kinds of moves");
    }
  }

  // Returns the moves that the search found, as the text of a `solution` block.
  std::string told(const explore::Outcome& outcome) {
    Game game(puzzle_);
    auto session = game.begin();
    for (const explore::Step& step : outcome.schedule) {
      const auto command = game.command_of(*session, step);
      const Status made = command ? game.make(*session, *command) : Status(command.error());
      if (!made) return game.solution() + "# and then " + made.error().message;
    }
    return game.solution();
  }

  const Puzzle& puzzle_;
  const explore::Limits& limits_;
  Game game_;
  Checked out_;
};

}  // namespace

Checked check_puzzle(const Puzzle& puzzle, const explore::Limits& limits) {
  Checked checked = Check(puzzle, limits).run();
  if (checked.errors.empty() || puzzle.solution.empty()) return checked;
  Puzzle older = puzzle;
  const auto rules = lesson::find_older_rules(puzzle.bounds.rules, [&](std::uint64_t tried) {
    older.bounds.rules = tried;
    return Check(older, limits).run().errors.empty();
  });
  if (rules) {
    checked.notes.push_back(lesson::at_line(puzzle.file, puzzle.goal_line,
                                            lesson::older_rules_note("a puzzle", *rules)));
  }
  return checked;
}

}  // namespace puzzle
