// What running a scenario's text has shown: each line's place and result, and the verdict. A Run is
// a plain value that does not depend on a session. runner.h and live_text.h make one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/explain/failure.h"
#include "app/explaining/explain/line_parts.h"
#include "app/simulation/cluster/compiled_once.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/words/phrase.h"

namespace script {

enum class LineState : std::uint8_t {
  kNothing,     // a blank line, a comment or a header line
  kWaiting,     // the run has not come this far yet
  kRunning,     // `to` says how far it is
  kDone,        // a command, `tick`, `step`, `say` or `bookmark`, or an idle or undecided check
  kHeld,        // an `until`, `never` or `expect` that succeeded
  kFailed,      // the run stopped at this line
  kNotReached,  // an earlier line failed
  kLeftOut,     // see Options::left_out
};

struct Line {
  LineState state = LineState::kNothing;
  // Where the line began and ended. Empty if it has not run.
  std::optional<sim::Position> from{}, to{};
  // The numbers of the requests that the line's own commands made: 2 stands for r2.
  std::vector<std::uint64_t> requests{};
  // How many requests had been made when the line began, including those of `clients`.
  std::uint64_t requests_before = 0;
  words::Phrase result{};  // such as "n3 leads", "r2 refused later" or "not reached"; may be empty
  bool operator==(const Line&) const = default;
};

struct Verdict {
  RAFTARIUM_COMPILED_ONCE(Verdict);

  // These three are what `raftarium run` reports.
  session::Exit exit = session::Exit::kOk;
  std::string message{}, note{};
  // False if nothing ran, because the text does not parse or the cluster cannot boot.
  bool began = false;
  // The line during which `violation` happened, or else the line of `failed`. 0 if there is none.
  std::size_t line = 0;
  std::optional<check::Violation> violation{};  // the first unexpected one
  std::optional<scenario::Statement> failed{};  // the statement at which the run stopped
  explain::Failure failure{};                   // `failed` in words
  words::Phrase refusal{};  // the brief form of its error, such as "n2 is down"; may be empty
  std::vector<explain::LinePart> parts{};  // the parts of its condition, if it has one
  std::vector<std::size_t> idle_lines{};   // checks that could not have failed
  bool undecided = false;                  // the check of linearizability ran out of steps
  sim::Position end{};
  sim::Digest digest{};  // at `end`
  // An own core was asked the same calls again, and gave other answers.
  bool core_differs = false;
};

struct Checkpoints;

struct Run {
  std::vector<Line> lines{};         // [0] is line 1. A last line without any character has none.
  std::optional<Verdict> verdict{};  // empty until the run has ended
  // The bookmarks, captions and expected violations that the text's lines made.
  std::vector<session::Mark> marks{};
  // Lets a later Runner skip the statements that have not changed. It may be null. It takes much
  // memory, so reset it in a Run that is only kept for its results.
  std::shared_ptr<const Checkpoints> checkpoints{};
};

// Returns the number of the line that ran this event, from 1. After the last event of all lines,
// that is the last line that ran any. Returns 0 if there is none.
std::size_t line_of_event(const std::vector<Line>& lines, std::uint64_t event);

}  // namespace script
