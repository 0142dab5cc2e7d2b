// Facts are what the cluster reports to observers. The event list, the sequence diagram, the
// narration, the checkers and traces all read them. Their kinds match the trace format
// (docs/trace-your-own.md).
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/compiled_once.h"
#include "app/simulation/cluster/time.h"
#include "kv/note.h"
#include "raft/message.h"
#include "raft/observer.h"

namespace kv {
enum class ErrorKind : std::uint8_t;
}

namespace sim {

enum class FactKind : std::uint8_t {
  kStart,
  kCrash,
  kRestart,
  kPause,
  kResume,
  kHalt,
  kTerm,
  kRole,
  kVote,
  kAppend,
  kApply,
  kTruncate,
  kCommit,
  kDurable,
  kSnapshot,
  kSend,
  kReceive,
  kDrop,
  kDuplicate,
  kConfig,
  kCommand,  // a command ran; `text` is its scenario line
  kRequest,  // a client sent a request or got an answer; see `text`
  kNote,     // any other event of the core (see `core`), or a kv::Note (see `detail`)
};

// Returns the kind's name in traces, such as "vote" or "send".
std::string_view fact_kind_name(FactKind kind);

enum class Outcome : std::uint8_t { kPending, kOk, kRefused, kDropped, kUnknown };
std::string_view outcome_name(Outcome outcome);

enum class Loss : std::uint8_t {
  kCut,           // its link was cut when it was sent
  kCutMeanwhile,  // its link was cut while it was in flight
  kOnTheWay,      // the network lost it
  kReceiverDown,
  kReceiverHalted,
  kReceiverCrashed,  // the receiver crashed before it handled the message
  kCopyOfEnded,      // it duplicates a request that has already ended at the receiver
  kCopyOfOpen,       // it duplicates a request that is still open at the receiver
  kByHand,
};
struct Ending {
  Outcome outcome = Outcome::kPending;
  kv::ErrorKind refusal{};
  bool operator==(const Ending&) const = default;
};
// Returns a text such as "ok" or "refused not-leader".
std::string ending_text(const Ending& ending);
struct DiskLost {
  bool operator==(const DiskLost&) const = default;
};
struct AsksAgain {
  bool operator==(const AsksAgain&) const = default;
};
struct IgnoresRedirect {
  NodeId silent;  // the leader that the refusal names; it did not answer in time
  bool operator==(const IgnoresRedirect&) const = default;
};
struct TriesAgain {
  std::uint64_t request = 0;
  NodeId silent;  // the node that did not answer in time
  bool operator==(const TriesAgain&) const = default;
};

// A fact's extra data that does not come from the core. A kDrop fact has a Loss, and the kRequest
// fact that ends a request has an Ending. A kCommand at a node has a DiskFault. A kCrash may have
// DiskLost. A kHalt has either one if it explains the halt. A kNote without `core` has a kv::Note.
// A client's kReceive has AsksAgain if its entry was replaced, and it will repeat the request. It
// has IgnoresRedirect if the client will not ask the leader that the refusal names. A client's
// kSend has TriesAgain if it repeats a request after a timeout.
using Detail = std::variant<std::monostate, Loss, Ending, DiskLost, DiskFault, kv::Note, AsksAgain,
                            IgnoresRedirect, TriesAgain>;

struct Fact {
  RAFTARIUM_COMPILED_ONCE(Fact);

  std::uint64_t id = 0;     // from 1
  std::uint64_t cause = 0;  // id of the fact that led to this one; 0: none
  std::uint64_t event = 0;  // the number of the event in which it happened
  Instant at;
  NodeId node;               // where it happened; 0: at a client or in the network
  std::uint64_t client = 0;  // for kRequest, and for a client's kSend and kReceive
  FactKind kind = FactKind::kNote;
  raft::Event core;  // the core's event (raft/observer.h), if has_core is set
  bool has_core = false;
  // The entries that were appended (kAppend), applied (kApply) or stored (kDurable). For kStart and
  // kRestart, the whole log as read from the disk.
  std::vector<raft::EntryPtr> entries;
  std::uint64_t message = 0;      // the id of the message, or of the request for a kRequest
  std::uint64_t request = 0;      // the request that a client's message or its answer is about
  std::string_view message_type;  // the message's type name (static storage)
  std::shared_ptr<const raft::Message> content;  // the message; null for client traffic
  Endpoint from, to;                             // the message's sender and receiver
  std::uint64_t chunk = 0;   // the snapshot chunk that the message carries or answers
  std::uint64_t chunks = 0;  // the snapshot's number of chunks; 0 in a reply
  Detail detail;
  // The line of a kCommand, the description of a kRequest, or the reason for a kCrash or kHalt.
  std::string text;
  // For kDurable: the state on the disk. The log is durable up to core.index.
  raft::Term durable_term;
  raft::NodeId durable_vote;
  raft::Index durable_commit, durable_applied;
  raft::Index read_index;  // for the kRequest that ends a `read-index`: its answer
  // For kStart and kRestart: the entry just before the log that was read. Its index and term are 0
  // unless the log was compacted or a snapshot was installed.
  raft::Index base;
  raft::Term base_term;
  raft::ConfState config;  // the node's members, for kStart, kRestart and kConfig
  // The node's state after the fact.
  raft::Term term;
  raft::Role role = raft::Role::kFollower;
  raft::NodeId vote;
  raft::Index commit, applied, last;
  // True if the node's disk has reported data as durable without storing it.
  bool disk_lied = false;
};

// Turns an event of the node's core into a fact. The caller fills in the remaining fields.
Fact core_fact(NodeId node, const raft::Event& event);

}  // namespace sim
