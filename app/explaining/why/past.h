// Looks up in the record of decisions what a value was at one moment, and which decision made it
// so.
#pragma once

#include <cstdint>
#include <vector>

#include "app/simulation/analysis/entry_id.h"
#include "app/simulation/cluster/view.h"
#include "app/simulation/decisions/record.h"

namespace why {

using decisions::Decision;
using decisions::Value;
using decisions::ValueKind;

// Both pointers are null if nothing has written the value.
struct Written {
  const Decision* by = nullptr;
  const decisions::Write* write = nullptr;

  explicit operator bool() const { return by != nullptr; }
  std::uint64_t now() const { return write != nullptr ? write->now : 0; }
  std::uint64_t event() const { return by != nullptr ? by->id.event : 0; }
};

// One index of one node's log.
struct Cell {
  const Decision* by = nullptr;  // has put the entry there, or has removed it
  raft::EntryPtr entry{};        // null if there is none, or it is not known
  bool is_filled = false;        // with an entry or by a snapshot
};

class Past {
 public:
  using EntryFits = std::function<bool(const raft::Entry&)>;

  // It sees the decisions before `now`. The reader must outlive it.
  Past(decisions::Reader& reader, decisions::Id now) : reader_(&reader), now_(now) {}
  Past before(const Decision& decision) const { return {*reader_, decision.id}; }
  decisions::Reader& reader() const { return *reader_; }
  decisions::Id now() const { return now_; }

  Written last_write(const Value& value) const;
  std::uint64_t number(ValueKind kind, raft::NodeId node) const {
    return last_write({kind, node.value}).now();
  }
  // Passes over the writes that have only kept the value, such as that of a restart.
  Written last_change(const Value& value) const;
  // Returns the write by which a commit, applied or stored index has come to include `index`.
  Written reaching(ValueKind kind, raft::NodeId node, std::uint64_t index) const;
  Cell cell(raft::NodeId node, std::uint64_t index) const;
  // Returns the latest decision by which the node, or any node, has appended (kLog) or applied
  // (kApplied) an entry that fits.
  Cell last_entry(ValueKind kind, raft::NodeId node, const EntryFits& fits,
                  std::uint64_t index = 0) const;
  // Returns the latest decision by which the node, or any node, has appended the entry. Its term
  // may be 0.
  Cell last_copy(analysis::EntryId entry, raft::NodeId node = {}) const;
  // The same for an entry of this request, at any index if `index` is 0.
  Cell last_copy(const sim::RequestView& request, std::uint64_t index = 0) const;
  // Prefers an entry that some node has applied to a later one.
  Cell source_entry(const EntryFits& fits) const;
  // Returns the latest commands `set` for these options, which are named with spaces between.
  std::vector<const Decision*> settings(raft::NodeId node, std::string_view options) const;
  // Returns the latest decision of each rule and decider that has blocked this value.
  std::vector<const Decision*> blockers(ValueKind kind, raft::NodeId node,
                                        std::uint64_t since) const;
  // Prefers a message that carries something to a heartbeat.
  const Decision* last_loss(sim::Endpoint from, sim::Endpoint to, std::uint64_t since) const;

  bool runs(raft::NodeId node) const;
  bool leads(raft::NodeId node) const;

 private:
  decisions::Reader* reader_;
  decisions::Id now_;
};

// True if the write sets the value. It may do so for all nodes or all followers.
bool sets(const decisions::Write& write, const Value& value);

}  // namespace why
