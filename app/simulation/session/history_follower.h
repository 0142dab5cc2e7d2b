// Checks the clients' history for linearizability while the active branch plays. Going back in time
// needs no new check. After a switch to another branch the check starts over, and the results for
// the shared past stay available meanwhile.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "app/simulation/checks/history_watch.h"
#include "app/simulation/session/history_known.h"
#include "app/simulation/session/line.h"

namespace session {

class HistoryFollower {
 public:
  explicit HistoryFollower(const std::vector<check::Operation>& held) : held_(held), watch_(held) {}

  // Continues the check for about `steps` steps. `event` and `requests` describe the current
  // position. Returns true once everything up to `event` is checked.
  bool follow(const Recording& recording, const Line& line, std::uint64_t event,
              const sim::Requests& requests, std::uint64_t steps);
  const HistoryKnown& known() const { return known_; }
  // Call this when a branch is deleted. The numbers of later branches decrease by one.
  void forget_branch(std::size_t branch);

 private:
  void begin_again(std::uint64_t shared);

  std::vector<check::Operation> held_;
  check::HistoryWatch watch_;
  std::optional<std::size_t> branch_;  // the branch being checked, unless it was deleted
  // The results from before the check started over, used until the new check catches up.
  struct Before {
    std::uint64_t upto = 0;
    std::vector<check::Unexplained> unexplained;
    std::vector<check::Undecided> undecided;
  };
  Before before_;
  HistoryKnown known_;
};

}  // namespace session
