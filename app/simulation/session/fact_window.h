// The latest facts of a run, oldest first. A sim::Fact is large and most facts are never read, so
// they are stored compactly until list() is called. A reserve of older facts keeps the list full
// when the run steps back.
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
  void add(const sim::Fact& fact);
  // Appends the facts of `later`, which must follow this window's facts without a gap.
  void add_all(FactWindow later);
  // Prepends the facts of `earlier`, which must precede this window's facts without a gap.
  void add_before(FactWindow earlier);
  // Returns a copy that ends with this world event.
  FactWindow up_to(std::uint64_t event) const;
  // Returns the latest kFactWindow facts. The list is valid until the window changes.
  const std::deque<sim::Fact>& list() const;

  bool empty() const { return expanded_.empty() && compact_.empty(); }
  // True if list() lacks facts that the run has produced. That happens after a seek.
  bool lacks_facts() const;
  // The id and the world event of the oldest fact, also of the reserve. REQUIRES: !empty().
  std::uint64_t first_id() const;
  std::uint64_t first_event() const;
  // Drops all facts. The facts that are added next need not be the first of the run.
  void clear();
  // Drops the facts after this world event.
  void cut_after(std::uint64_t event);

 private:
  // The fields that most facts about messages leave empty.
  struct More {
    raft::Event core;
    bool has_core = false;
    std::vector<raft::EntryPtr> entries;
    sim::Detail detail;
    std::string text;
    raft::Term durable_term;
    raft::NodeId durable_vote;
    raft::Index durable_commit, durable_applied, read_index;
  };
  struct Compact {
    explicit Compact(const sim::Fact& fact);
    sim::Fact fact() const;

    std::uint64_t id = 0;
    std::uint64_t event = 0;
    std::unique_ptr<sim::Fact> whole;  // set for rare facts that fit in neither Compact nor More
    std::unique_ptr<More> more;
    std::uint64_t cause = 0;
    sim::Instant at;
    std::uint64_t message = 0, request = 0;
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

  bool from_boot_ = true;  // no fact is missing before the oldest one
  // Oldest first: the reserve, the expanded facts, the compact ones. The reserve is empty unless
  // the other two are full.
  std::deque<Compact> reserve_;
  mutable std::deque<sim::Fact> expanded_;
  mutable std::deque<Compact> compact_;
};

}  // namespace session
