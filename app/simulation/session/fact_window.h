// The latest facts of a run, oldest first. A sim::Fact has room for all that any kind of fact may
// say, and mostly nobody looks: until somebody does, each is kept as what it says.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/fact.h"

namespace session {

class FactWindow {
 public:
  // The oldest goes where there are more than kFactWindow.
  void add(const sim::Fact& fact);
  // `later` go on where these end.
  void add_all(FactWindow later);
  // All of them. Valid until the window's next change.
  const std::deque<sim::Fact>& list() const;

  bool empty() const { return looked_at_.empty() && kept_.empty(); }
  // World event of the oldest one. REQUIRES: !empty().
  std::uint64_t first_event() const;
  void clear();
  // Forgets what happened behind this world event.
  void cut_behind(std::uint64_t event);

 private:
  // What facts say that tell of more than a message on its way.
  struct More {
    raft::Event core;
    bool has_core = false;
    std::vector<raft::EntryPtr> entries;
    sim::Detail detail;
    std::string text;
    raft::Term durable_term;
    raft::NodeId durable_vote;
    raft::Index durable_applied;
  };
  struct Kept {
    explicit Kept(const sim::Fact& fact);
    sim::Fact fact() const;

    std::uint64_t id = 0;
    std::uint64_t event = 0;
    std::unique_ptr<sim::Fact> whole;  // of the few that say still more; then the rest is empty
    std::unique_ptr<More> more;
    std::uint64_t cause = 0;
    sim::Instant at;
    std::uint64_t message = 0;
    std::string_view message_type;
    std::shared_ptr<const raft::Message> content;
    std::uint64_t client = 0, from_client = 0, to_client = 0;
    raft::Term term;
    raft::Index commit, applied, last;
    std::uint8_t node = 0, from_node = 0, to_node = 0, vote = 0;
    sim::FactKind kind = sim::FactKind::kNote;
    raft::Role role = raft::Role::kFollower;
    bool disk_lied = false;
  };
  void limit();

  // Together they are the window: first those that somebody has looked at.
  mutable std::deque<sim::Fact> looked_at_;
  mutable std::deque<Kept> kept_;
};

}  // namespace session
