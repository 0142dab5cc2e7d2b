// One node of a search: a Raft core, and a disk whose writes finish when the search decides. It
// behaves like a node of the simulation, but has no server, no time and no randomness. Each call
// handles Readies until the core has no more.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/checking/explore/bounds.h"
#include "app/checking/explore/offer.h"
#include "app/simulation/checks/violation.h"
#include "raft/driver.h"
#include "raft/hard_state_writer.h"
#include "raft/memory_storage.h"
#include "raft/raw_node.h"

namespace explore {

// The effects of one call that matter outside the member.
struct Effects {
  Properties heeded = kEveryProperty;
  std::vector<raft::Message> sent;
  std::vector<raft::ReadState> reads;  // reads that were answered
  bool has_won = false;  // an election, even if a change of members has ended its office at once
  // A violation that can be detected from this member alone. The class Rules checks the properties
  // that involve several members.
  std::optional<check::Property> broken;
};

// Returns a read's ReadIndex context: "a", "b", … Servers use numbers as contexts, so the two
// cannot collide.
inline std::string read_name(std::uint64_t number) {
  return std::string(1, static_cast<char>('a' + number - 1));
}

class Member {
 public:
  // Creates a new node. `nowhere` is an empty placeholder storage, which is enough because a
  // running core keeps its log in memory. It must outlive all members. REQUIRES: the bounds are
  // valid.
  Member(raft::NodeId id, const Bounds& bounds, const raft::MemoryStorage& nowhere);
  // Creates a member from a running core. All of that core's writes must be durable.
  Member(raft::RawNode core, const Bounds& bounds, const raft::MemoryStorage& nowhere);
  // Copies the member. `observer` may be null. It receives the events of the copy's core until the
  // copy crashes.
  Member clone(raft::Observer* observer = nullptr) const;

  // Makes the move, and returns false if the core refuses it. A delivery needs `message`. For the
  // other kinds, `with` is the move's argument.
  bool act(MoveKind kind, std::uint32_t with, const raft::Message* message, Effects& out);
  // Makes the oldest pending write durable. REQUIRES: writes() > 0.
  void sync(Effects& out);

  std::size_t writes() const { return driver_.pending().size(); }
  // True while a write with a snapshot is pending.
  bool receives_state() const;
  const raft::RawNode& core() const { return core_; }
  raft::Term durable_term() const { return disk_.state.term; }
  raft::Index applied() const { return applied_; }
  raft::Term term_at(raft::Index index) const;
  // Returns the index of the last client write that this leader has applied in its term, or 0.
  raft::Index answered() const;
  // Serializes into `out` all state that can affect later behaviour or a later check
  // (raft/conduct.h). What only a restart would read is left out, unless `may_crash` is true.
  void append_conduct(const raft::NodeNames& names, bool may_crash, std::string& out) const;

 private:
  struct Disk {
    raft::HardState state;
    raft::EntryList log;
    raft::Term before;  // term of the last compacted entry
    raft::Index applied;
    raft::ConfState members;  // the configuration at `applied`
  };
  struct Write {
    std::optional<raft::HardState> state;
    std::vector<raft::EntryPtr> entries;
    raft::Index applied;  // the applied index when the write started
    raft::ConfState members;
    raft::Index compacted;                // the log is compacted up to here
    raft::SnapshotPtr snapshot;           // replaces the whole log
    std::optional<raft::Message> staged;  // a snapshot message to give to the core after this write
  };
  using Driver = raft::Driver<Write>;
  struct Host;
  // The last vote that the member has sent or stored.
  struct Ballot {
    raft::Term term;
    raft::NodeId candidate;
  };

  Member(const Member& other, std::unique_ptr<Offer> offer, raft::Observer* observer);
  static Disk new_disk(const Bounds& bounds);
  raft::Config config() const;
  raft::RawNode start() const;
  // Proposes to remove `member` if it is a voter, and to add it otherwise.
  Status propose_change(raft::NodeId member);
  // The leader proposes that all members compact their logs up to its applied index.
  bool compact(Effects& out);
  // Loses all writes that are not durable, and restarts the core from the disk.
  void crash(Effects& out);
  // Runs `call` on the core, handles the Readies, and checks how the state has changed.
  bool checked(const std::function<Status()>& call, Effects& out);
  void drain(Effects& out);
  void start_write(raft::Ready& ready);
  // Returns the hard state that has waited for a write, and that the next one will store.
  std::optional<raft::HardState> delayed_state() const;
  void apply(const std::vector<raft::EntryPtr>& entries, Effects& out);
  static raft::Index compaction_in(const raft::Entry& entry);
  void compact_through(raft::Index index);
  void receive_snapshot(const raft::Message& message);
  void install(const raft::Snapshot& snapshot);
  void put_on_disk(const Write& write);
  const raft::Storage& storage() const;
  void compare_changes(raft::Index last_before, Effects& out) const;
  void look_at(const raft::Message& message, Effects& out);
  void voted(raft::Term term, raft::NodeId candidate, Effects& out);
  bool holds(raft::Index index, raft::Term term) const;
  void append_disk(const raft::NodeNames& names, std::string& out) const;

  // The state before a call to the core. compare() checks that no value went backwards.
  struct Before {
    raft::Role role;
    raft::Term term;
    raft::Index commit;
    raft::Index applied;
    raft::Index last;
    raft::Index first;
    std::vector<raft::Term> log{};                                // only on a leader
    std::vector<std::pair<raft::NodeId, raft::Index>> matches{};  // only on a leader
  };
  Before before() const;
  void compare(const Before& before, Effects& out) const;

  const Bounds* bounds_;
  const raft::MemoryStorage* nowhere_;
  raft::NodeId id_;
  Disk disk_;
  Driver driver_;
  raft::HardStateWriter hard_state_writer_;
  raft::Index applied_;
  std::string history_;           // the term of each applied entry, one byte each
  raft::Index goal_;              // compact the log up to here
  std::unique_ptr<Offer> offer_;  // null while nothing was compacted
  Ballot ballot_;
  raft::RawNode core_;
};

}  // namespace explore
