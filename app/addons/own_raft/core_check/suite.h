// All that `core check` tries on a user's own core: the behaviours, and the groups of small cases.
// Each is a row with a verdict. The command line and the window check one row at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/addons/own_raft/core_check/behaviour.h"
#include "app/simulation/session/session.h"
#include "app/support/words/phrase.h"

namespace core_check {

enum class Verdict : std::uint8_t { kNotTried, kHolds, kFails, kNotChecked };

// The situations that a core has not come into, for one reason. Their cases were not tried.
struct LeftOut {
  std::uint64_t situations = 0;
  words::Phrase why{};
};

struct Row {
  std::string name{};  // "one-vote"; its recording has this name, too
  std::string part{};  // "2AA"
  words::Phrase title{};
  bool group = false;  // it is a group of small cases, and no behaviour
  // A group has one only while it fails. That scenario leads to its smallest failed case.
  std::string scenario{};

  Verdict verdict = Verdict::kNotTried;
  words::Phrase why{};        // empty if it holds
  words::Phrase suspicion{};  // it fails nothing
  std::string stopped_by{};   // the row whose failure explains why this one is not checked
  std::string difference{};   // the name of the broken rule, if it has one
  words::Phrase rule{};       // for a behaviour: what that rule demands
  bool timed_out = false;
  std::uint64_t event = 0;  // the deciding event of its run
  raft::NodeId node{};      // the node whose code decides there; 0 if that is not known

  // The rest is for a group.
  std::uint64_t cases = 0;  // how many were tried
  std::vector<LeftOut> left_out{};
  std::vector<words::Phrase> smallest{};  // the failed case: both logs, the message and the answer
  // If no scenario leads to that case: the calls to its node, as `core calls` writes them.
  std::string calls{};

  bool is_group() const { return group; }
};

class Suite {
 public:
  // It is called often, also during the wait for an answer. It gets the number of small cases that
  // the row has tried so far, and returns false to cancel.
  using Progress = std::function<bool(std::uint64_t cases)>;

  // Starts no program yet. With `thorough`, the groups try all their cases.
  Suite(std::string command, Course course, bool thorough = false);
  Suite(Suite&& other) noexcept;
  Suite& operator=(Suite&& other) noexcept;
  ~Suite();

  // The rows are in the order in which you would build a core, and keep their places.
  const std::vector<Row>& rows() const;

  // Checks a row; any order will do. Each cause is reported by the first row that has it, so this
  // may change the verdicts of later rows, too. Returns the run of a behaviour, or of a group's
  // smallest failed case. It stands at its end, and its program may run. Errors:
  // - kInvalidArgument: the command is empty, or has an unclosed quote.
  // - kIo: the program does not answer as a core, so no row can be checked.
  // - kUnavailable: it was cancelled, and no verdict has changed.
  Result<std::optional<session::Session>> check(std::size_t row, const Progress& progress);

  // Returns an untried row that may explain why this one could not be checked.
  std::optional<std::size_t> untried_basis(std::size_t row) const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

// The verdict on these rows has two sentences. The first says how many small cases were tried, and
// how much was left out. It is empty if there is no group.
words::Phrase cases_summary_of(const std::vector<Row>& rows);
// The second says how many behaviours hold, and whether a group fails. It is empty if there is no
// behaviour.
words::Phrase summary_of(const std::vector<Row>& rows);

}  // namespace core_check
