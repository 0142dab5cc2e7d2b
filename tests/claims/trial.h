// Answers questions about a moment by trying: it plays a copy of the cluster on, or crashes it. It
// has no idea of links, majorities or disks, so it cannot share a wrong one with the program.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tests/claims/record.h"

namespace claims {

// A trial waits this long. What takes longer does not happen, as far as a viewer can see.
inline constexpr sim::Duration kTrialPatience = sim::ticks(100);

// A copy of a cluster to play with. The questions below are made of it.
class Trial : private sim::FactSink {
 public:
  explicit Trial(const sim::Cluster& original);
  Trial(const Trial&) = delete;
  Trial& operator=(const Trial&) = delete;

  // Returns false if the cluster refuses the command.
  bool give(const sim::Command& command) { return static_cast<bool>(copy_.execute(command)); }
  // From now on, no election timer runs out. An own core ignores this.
  void stop_election_timers() { timers_stopped_ = true; }
  // Restores all links and disks, and lets all nodes run.
  void repair();
  // Plays to the end of the event with the next fact that fits. The facts of commands count, too.
  std::optional<Fact> play_until(const std::function<bool(const Fact&)>& fits,
                                 sim::Duration patience = kTrialPatience);
  void play(sim::Duration time);

  const sim::Cluster& cluster() const { return copy_; }
  // The result is valid until the next event. Throws std::out_of_range if there is no such node.
  const sim::NodeView& node(NodeId id) const;

 private:
  void on_fact(const Fact& fact) override { unread_.push_back(fact); }
  void step();

  sim::Cluster copy_;
  std::vector<Fact> unread_;
  bool timers_stopped_ = false;
};

namespace trial {

// Gives the leader a new write. True if it commits a new entry in its term, while no other node
// starts an election.
bool commits(const sim::Cluster& now, NodeId leader, sim::Duration patience = kTrialPatience);
// True if the node wins an election when it alone campaigns, again and again.
bool can_win(const sim::Cluster& now, NodeId node);
// True if some node wins an election: by itself, or as in can_win().
bool elects(const sim::Cluster& now);

// Makes the node send to the others. For each node that it sends to, says whether that node
// receives anything. A node that may neither lead nor campaign only answers.
std::map<NodeId, bool> receivers(const sim::Cluster& now, NodeId sender);
// Gives two new nodes a link with these settings. True if a message ever crosses it.
bool carries(const sim::LinkView& link);
// True if its receiver gets the message, false if it is dropped, nullopt if it still waits.
std::optional<bool> arrives(const sim::Cluster& now, std::uint64_t message);

// Repairs everything, and plays on under the present leader, if there is one. Returns the indexes
// of the entries that the node's log then loses to other entries.
std::set<std::uint64_t> loses(const sim::Cluster& now, NodeId node);
// True if no node commits the entry after a repair, whichever node campaigns first.
// REQUIRES: no node has committed it yet.
bool is_lost(const sim::Cluster& now, EntryName entry);

// Returns when the client sends its open request again if no answer reaches it; nullopt: never.
std::optional<sim::Instant> retry(const sim::Cluster& now, std::uint64_t request);

// What a node has right after a crash and a restart.
struct Kept {
  bool starts = false;
  std::uint64_t term = 0, applied = 0, first = 1, last = 0;
  NodeId vote;
  std::map<std::string, std::string> values;
};
Kept crash_keeps(const sim::Cluster& now, NodeId node, sim::Lose lose = sim::Lose::kUnsynced);

// Plays the run again, with the other commands at their old times, and checks its history.
// `left_out` has the events of commands. A command that has become impossible is left out, too.
session::Session replay_without(const session::Recording& recording,
                                const std::set<Event>& left_out);
// The same, but `edit` may change each command, and returns false to leave it out.
using Edit = std::function<bool(Event, sim::Command&)>;
struct Variation {
  sim::Instant end{};                   // the replay lasts at least until then
  std::optional<std::uint64_t> seed{};  // from `seed_from` on, chance draws from this seed
  sim::Instant seed_from{};
};
session::Session replay_edited(const session::Recording& recording, const Edit& edit,
                               const Variation& variation = {});
bool violates(const session::Session& run, check::Property property);

}  // namespace trial
}  // namespace claims
