// Runs one statement, or the check of the clients' history, a little at a time. Session::execute()
// and Session::check_linearizability() do the same at once.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "app/simulation/checks/linearizability_check.h"
#include "app/simulation/session/session.h"

namespace session {

// Long work asks this after each small piece, and pauses if it returns false. If it is empty, the
// work never pauses.
using More = std::function<bool()>;
inline bool must_pause(const More& more) { return more && !more(); }

class AnswersCheck {
 public:
  // Returns null if it has paused. The session must not change between calls.
  const check::LinearizabilityReport* go_on(Session& session, const More& more);

 private:
  check::History history_;
  std::optional<check::LinearizabilityCheck> check_;
};

class Execution {
 public:
  // The statement must outlive this object.
  explicit Execution(const scenario::Statement& statement) : statement_(statement) {}

  // Returns nullopt if it has paused, or else what Session::execute() returns. The session must not
  // change between calls.
  std::optional<Status> go_on(Session& session, const More& more);
  // True if the statement has checked the history, and the check ran out of steps.
  bool is_undecided() const { return undecided_; }
  // After an error: the statement that has failed, with the nodes that words such as `leader`
  // meant.
  const scenario::Statement& failed() const { return resolved_ ? (*resolved_)[done_] : statement_; }
  // True if its condition was not as wanted. A wait can also fail for a trap that has expired.
  bool has_condition_failed() const { return condition_failed_; }

 private:
  struct Executor;
  Status resolve(Session& session);

  const scenario::Statement& statement_;
  std::optional<std::vector<scenario::Statement>> resolved_;  // what an unresolved line means
  std::size_t done_ = 0;                                      // how many of those have run
  std::optional<sim::Instant> begin_;                         // of the one that is running
  std::uint64_t steps_ = 0;                                   // the events that a `step` has run
  AnswersCheck answers_;
  bool undecided_ = false, condition_failed_ = false;
};

}  // namespace session
