// The interface from a server to its consensus core. The core is either the built-in one or the
// user's own program (app/simulation/own_core). The functions are documented in raft::RawNode. The
// user's program returns an error for those that its protocol lacks.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "kv/note.h"
#include "raft/raw_node.h"

namespace kv {

class Core {
 public:
  Core() = default;
  Core(const Core&) = delete;
  Core& operator=(const Core&) = delete;
  virtual ~Core() = default;
  // Copies the core. `storage` must have the same content as the original's.
  virtual std::unique_ptr<Core> clone(const raft::Storage& storage,
                                      raft::Observer* observer) const = 0;

  virtual void tick() = 0;
  virtual Status campaign() = 0;
  virtual Status propose(std::string data) = 0;
  virtual Status propose_conf_change(const raft::ConfChange& change, bool first_version) = 0;
  virtual Result<raft::ConfState> apply_conf_change(const raft::ConfChange& change) = 0;
  virtual Status read_index(std::string context, std::optional<raft::ReadMode> mode) = 0;
  virtual Status transfer_leader(raft::NodeId to) = 0;
  virtual Status forget_leader() = 0;
  virtual Status step(const raft::Message& message) = 0;
  virtual void report_snapshot(raft::NodeId peer, bool delivered) = 0;

  virtual bool has_ready() const = 0;
  virtual raft::Ready ready() = 0;
  virtual void persisted(const raft::ReadyId& id) = 0;
  virtual void applied(raft::Index index) = 0;

  virtual Status set_timer(std::uint64_t ticks) = 0;
  virtual void set_may_lead(bool may_lead, raft::Reason reason) = 0;
  virtual void reconfigure(const raft::Config& config) = 0;

  virtual raft::NodeId id() const = 0;
  virtual raft::Role role() const = 0;
  virtual raft::Term term() const = 0;
  virtual raft::NodeId vote() const = 0;
  virtual raft::NodeId leader() const = 0;
  virtual raft::Index commit() const = 0;
  virtual raft::Index last_index() const = 0;
  virtual raft::Index first_index() const = 0;
  virtual raft::EntryPtr entry(raft::Index index) const = 0;
  virtual Result<raft::Term> term_at(raft::Index index) const = 0;
  virtual raft::NodeStatus status() const = 0;
  virtual const char* halted() const = 0;
  virtual const raft::MistakeSet& mistakes() const = 0;
  // Returns a hash of the state that status() omits but that affects the future. Digests use it.
  virtual std::uint64_t hidden_state() const = 0;

  // Returns the last committed entry that the log has. A damaged log lacks committed entries, and
  // may need a snapshot for them.
  raft::Index held_commit() const { return std::min(commit(), last_index()); }

  // The user's program reports no rules.
  virtual void watch(raft::RuleWatcher* /*watcher*/) {}
  // Returns null for the user's program.
  virtual const raft::RawNode* built_in() const { return nullptr; }

  // --- Only the user's program overrides the functions below.
  // True if reads must go through the log, because the core has no ReadIndex.
  virtual bool reads_by_log() const { return false; }
  // True if the core can handle step() and propose() now. Otherwise incoming messages must wait.
  virtual bool takes_calls() const { return true; }
  // Reports that the server has compacted the log through this applied entry.
  virtual void compacted(raft::Index /*through*/, raft::Term /*term*/) {}
  // Returns the core's own bytes, to be stored with the Ready that it just gave. Null: no change.
  virtual std::shared_ptr<const std::string> take_disk() { return nullptr; }
  // Returns what happened since the last call, apart from events.
  virtual std::vector<Note> take_notes() { return {}; }
  // Returns why the core must restart from its disk, or an empty string.
  virtual std::string restart_due() const { return {}; }
  // Names the last call, such as "call 14 (step)", for error messages.
  virtual std::string last_call() const { return {}; }
  // Reports that the node has crashed or restarts.
  virtual void ended() {}
  // The votes that the node has sent, by term. They stay binding even if its disk has lost them.
  using Votes = std::map<raft::Term, raft::NodeId>;
  virtual Votes told_votes() const { return {}; }
  // The values that the core does not report.
  struct Untold {
    bool role = false, leader = false, timer = false, progress = false;
  };
  virtual Untold untold() const { return {}; }
};

}  // namespace kv
