// The running check of what clients heard, along the branch that is open: wherever one goes, what
// is known holds there. Going back costs nothing; another future is checked from the beginning of
// the run on, and what both have in common stays known meanwhile.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "app/checking/checks/history_watch.h"
#include "app/simulation/session/history_known.h"
#include "app/simulation/session/line.h"

namespace session {

class HistoryFollower {
 public:
  explicit HistoryFollower(const std::vector<check::Operation>& held) : held_(held), watch_(held) {}

  // Goes on for about so many steps; true: all is known up to `event`, where `line` stands now.
  // `requests` are those of this position.
  bool follow(const Recording& recording, const Line& line, std::uint64_t event,
              const sim::Requests& requests, std::uint64_t steps);
  const HistoryKnown& known() const { return known_; }
  // The branch is gone; those behind it move up.
  void forget_branch(std::size_t branch);

 private:
  void begin_again(std::uint64_t shared);

  std::vector<check::Operation> held_;
  check::HistoryWatch watch_;
  std::optional<std::size_t> branch_;  // that the watch has followed; nullopt: none that is there
  // What was known before the watch began again, as long as it knows less.
  struct Before {
    std::uint64_t upto = 0;
    std::vector<check::Unexplained> unexplained;
    std::vector<check::Undecided> undecided;
  };
  Before before_;
  HistoryKnown known_;
};

}  // namespace session
