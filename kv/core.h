// The consensus core under a server, of which there are two kinds: the built-in one (raft::RawNode,
// whose contract this is) and a program of the user's own behind a pipe (app/simulation/own_core).
// What only the built-in one can do has a refusal as its answer here.
#pragma once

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
  // The same state over another storage with equal content.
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
  virtual std::uint64_t rules() const = 0;
  // For digests: what status() does not show of what it will do.
  virtual std::uint64_t hidden_state() const = 0;

  // Null: it is none.
  virtual const raft::RawNode* built_in() const { return nullptr; }

  // --- What a program of the user's own needs besides; the built-in core is always as said here.
  // It has no call for read indexes: reads are entries of the log.
  virtual bool reads_by_log() const { return false; }
  // Calls that need an answer (step, propose) can be made now. Else whatever arrives has to wait.
  virtual bool takes_calls() const { return true; }
  // The owner has compacted its log through this entry, which it has applied.
  virtual void compacted(raft::Index /*through*/, raft::Term /*term*/) {}
  // What it did since the last call that no event tells.
  virtual std::vector<Note> take_notes() { return {}; }
  // Why it has to be started anew from its disk; empty: it need not.
  virtual std::string restart_due() const { return {}; }
  // "call 14 (step)", for sentences about what it asks for and nobody can do.
  virtual std::string last_call() const { return {}; }
  // The node has crashed, or is started anew.
  virtual void ended() {}
  // The votes that others have heard of, by term: they bind its node whatever its disk holds.
  using Votes = std::map<raft::Term, raft::NodeId>;
  virtual Votes told_votes() const { return {}; }
  // What it does not tell of itself.
  struct Untold {
    bool role = false, leader = false, timer = false, progress = false;
  };
  virtual Untold untold() const { return {}; }
};

}  // namespace kv
