// A run as far as it may be told.
#pragma once

#include <deque>
#include <vector>

#include "app/presenting/caption.h"

namespace explain {
class Trace;
}

namespace presenting {

// While time stands, a decision is news if it is at most this old, or if its messages still fly. In
// this time, a usual disk stores a vote.
inline constexpr sim::Duration kJustNow{250};

// At more ticks in a second, nobody sees messages any longer.
inline constexpr double kHighSpeed = 4;

// Who has the record of a run's decisions. At most one of the two is set.
struct RecordOwner {
  const session::Session* session = nullptr;
  const explain::Trace* trace = nullptr;
};

struct ToldRun {
  const sim::ClusterView& view;
  const std::deque<sim::Fact>& facts;
  const std::vector<session::Milestone>& milestones;
  session::Session* session = nullptr;  // null: the user's actions are not known
  Secrets secrets{};
  // Only events are told, because the situation could give away the answer of a lesson or puzzle.
  bool only_events = false;
  RecordOwner record{session};

  bool has_decisions() const { return record.session != nullptr || record.trace != nullptr; }
};

inline ToldRun told_run(session::Session& session) {
  return {session.view(), session.facts(), session.milestones(), &session};
}

}  // namespace presenting
