#include "app/teaching/puzzle/text_play.h"

#include <string>
#include <utility>

#include "app/simulation/cluster/dialect.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/narrate.h"
#include "app/support/characters/meant.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/older_rules.h"
#include "app/teaching/lesson/terminal_text.h"
#include "app/teaching/lesson/typed.h"
#include "app/teaching/puzzle/game.h"
#include "raft/config.h"

namespace puzzle {
namespace {

using words::tr;

class Player {
 public:
  Player(const Puzzle& puzzle, session::Session session, Game game, std::istream& in,
         const std::function<void(std::string_view)>& out, std::size_t width)
      : puzzle_(puzzle),
        session_(std::move(session)),
        game_(std::move(game)),
        in_(in),
        out_(out),
        width_(width) {}

  Result<bool> run() {
    say(puzzle_.title);
    say(sim::dialect_words(raft::Dialect::kEtcd).text());
    if (const words::Phrase old = lesson::old_rules_words(puzzle_.bounds.rules); !old.empty())
      say(old.text());
    say(puzzle_.intro);
    say(tr("Your task"));
    say(puzzle_.task);
    say(tr("Type the number of a move, or a command; back, again and hint help."));
    while (!game_.solved()) {
      if (std::exchange(moved_, false)) show_moves();
      const auto line = in_.line();
      if (!line && !in_.ended()) return in_.ended().error();
      if (!line) return false;
      take(characters::as_meant(lesson::trimmed(*line)));
    }
    const std::uint64_t count = game_.count(), fewest = puzzle_.fewest;
    out_("");
    out_(count > fewest ? tr("Solved with {1} moves; it can be done with {2}.", count, fewest)
                        : tr("Solved with {1} moves. There are no fewer.", count));
    say(puzzle_.behind);
    say(puzzle_.point);
    return true;
  }

 private:
  void say(const std::string& text) {
    out_("");
    for (const std::string& line : lesson::wrapped(text, width_)) out_(line);
  }
  void say(const std::vector<lesson::Block>& blocks) {
    out_("");
    for (const std::string& line : lesson::for_terminal(blocks, width_)) out_(line);
  }

  void show_moves() {
    out_("");
    shown_ = game_.moves(session_);
    for (std::size_t i = 0; i < shown_.size(); ++i) {
      out_((i < 9 ? "  " : " ") + std::to_string(i + 1) + "  " +
           scenario::print(shown_[i].command));
    }
    if (shown_.empty()) out_(tr("No moves are left."));
  }

  void take(const std::string& text) {
    if (text.empty()) return;
    if (text == "hint") return show_hint();
    if (text == "back" || text == "again") {
      while (game_.step_back(session_) && text == "again") {
      }
      moved_ = true;
      return;
    }
    if (const auto number = scenario::to_number(text)) {
      if (*number >= 1 && *number <= shown_.size()) return make(shown_[*number - 1].command);
      return out_(tr("There is no move {1}", text));
    }
    const auto command = scenario::parse_command(text);
    if (!command) return out_(command.error().message);
    make(*command);
  }

  void show_hint() {
    if (hints_ < puzzle_.hints.size()) return say(puzzle_.hints[hints_++].blocks);
    out_(tr("There is no further hint"));
  }

  // Makes the move, and prints the cores' decisions with their reasons.
  void make(const sim::Command& command) {
    const std::uint64_t before = session_.facts().empty() ? 0 : session_.facts().back().id;
    if (const Status made = game_.make(session_, command); !made) return out_(made.error().message);
    moved_ = true;
    for (const sim::Fact& fact : session_.facts()) {
      if (fact.id <= before || !fact.has_core) continue;
      const words::Narration told = words::narrate(fact);
      const std::string reason = told.reason.text();
      if (reason.empty()) continue;
      for (const std::string& line : lesson::wrapped(told.what.text() + ": " + reason, width_ - 4))
        out_("    " + line);
    }
  }

  const Puzzle& puzzle_;
  session::Session session_;
  Game game_;
  lesson::Typed in_;
  const std::function<void(std::string_view)>& out_;
  std::size_t width_;
  std::vector<Move> shown_;
  std::size_t hints_ = 0;
  bool moved_ = true;  // the list of moves must be printed again
};

}  // namespace

Result<bool> play_as_text(const Puzzle& puzzle, std::istream& in,
                          const std::function<void(std::string_view line)>& out,
                          std::size_t width) {
  Game game(puzzle);
  RAFT_TRY_ASSIGN(session::Session session, game.begin());
  return Player(puzzle, std::move(session), std::move(game), in, out, width).run();
}

}  // namespace puzzle
