// A bare core over a disk that is written when the search says so: what a node of the simulation
// is, without server, time and chance. Every call runs the Ready loop until nothing is left, as the
// simulation does.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/checking/checks/violation.h"
#include "app/checking/explore/bounds.h"
#include "app/checking/explore/offer.h"
#include "raft/driver.h"
#include "raft/memory_storage.h"
#include "raft/raw_node.h"

namespace explore {

// What happened in a call, as far as others have to do with it.
struct Effects {
  Properties heeded = kEveryProperty;
  std::vector<raft::Message> sent;
  std::vector<raft::ReadState> reads;  // that are answered
  // A rule that the member broke by itself; what takes two to break is for the search to see.
  std::optional<check::Property> broken;
};

// What a read of a search is called; those of servers have numbers.
inline std::string read_name(std::uint64_t number) {
  return std::string(1, static_cast<char>('a' + number - 1));
}

class Member {
 public:
  // A new node. REQUIRES: the bounds are valid. `nowhere` outlives all members; it is what cores
  // read once they run.
  Member(raft::NodeId id, const Bounds& bounds, const raft::MemoryStorage& nowhere);
  // Goes on with a core whose writes are all durable.
  Member(raft::RawNode core, const Bounds& bounds, const raft::MemoryStorage& nowhere);
  // `observer`: is told what the copy's core decides, until it crashes; null: nobody.
  Member clone(raft::Observer* observer = nullptr) const;

  // False: the core refused.
  bool campaign(Effects& out);
  bool propose(Effects& out);
  // A leader removes the member, or takes it back.
  bool change(raft::NodeId member, Effects& out);
  bool transfer(raft::NodeId to, Effects& out);
  bool read(std::uint64_t number, Effects& out);
  // A leader proposes that all drop the entries that it has applied.
  bool compact(Effects& out);
  void step(const raft::Message& message, Effects& out);
  // The oldest write becomes durable. REQUIRES: writes() > 0.
  void sync(Effects& out);
  // What is not durable is gone, and the core starts again from the rest.
  void crash(Effects& out);

  std::size_t writes() const { return driver_.pending().size(); }
  // A snapshot is on its way to the disk or into the log.
  bool receives_state() const;
  const raft::RawNode& core() const { return core_; }
  raft::Term durable_term() const { return disk_.state.term; }
  raft::Index applied() const { return applied_; }
  raft::Term term_at(raft::Index index) const;
  // The last write of a client that this leader has answered in its term; 0: none.
  raft::Index answered() const;
  // All that decides what it does next and what may be said against it. `settled`: it will not
  // crash any more, so that its disk says nothing new.
  void append_conduct(const raft::NodeNames& names, bool settled, std::string& out) const;

 private:
  struct Disk {
    raft::HardState state;
    raft::EntryList log;
    raft::Term before;  // of the entry before the first: the log was compacted
    raft::Index applied;
    raft::ConfState members;  // as of `applied`
  };
  struct Write {
    std::optional<raft::HardState> state;
    std::vector<raft::EntryPtr> entries;
    raft::Index applied;  // written since the write before
    raft::ConfState members;
    raft::Index compacted;                // up to here
    raft::SnapshotPtr snapshot;           // in the place of all before
    std::optional<raft::Message> staged;  // a snapshot that the core hears of once it is here
  };
  using Driver = raft::Driver<Write>;
  struct Host;
  // The vote that it has spoken of, or had on its disk, last.
  struct Ballot {
    raft::Term term;
    raft::NodeId candidate;
  };

  Member(const Member& other, std::unique_ptr<Offer> offer, raft::Observer* observer);
  static Disk new_disk(const Bounds& bounds);
  raft::Config config() const;
  raft::RawNode start() const;
  void drain(Effects& out);
  void start_write(raft::Ready& ready);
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

  // What may not fall or be rewritten within a call.
  struct Before {
    raft::Role role;
    raft::Term term;
    raft::Index commit;
    raft::Index applied;
    raft::Index last;
    raft::Index first;
    std::vector<raft::Term> log;                                // a leader's
    std::vector<std::pair<raft::NodeId, raft::Index>> matches;  // a leader's
  };
  Before before() const;
  void compare(const Before& before, Effects& out) const;

  const Bounds* bounds_;
  const raft::MemoryStorage* nowhere_;
  raft::NodeId id_;
  Disk disk_;
  Driver driver_;
  raft::Index applied_;
  std::string history_;           // the term of each entry that it has applied, a byte each
  raft::Index goal_;              // the log shall be compacted up to here
  std::unique_ptr<Offer> offer_;  // null while nothing was compacted
  Ballot ballot_;
  raft::RawNode core_;
};

}  // namespace explore
