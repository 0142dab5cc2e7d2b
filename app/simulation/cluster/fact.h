// What an observer is told. Event list, sequence diagram, narration, checkers and traces read the
// same facts. Kinds are those of the trace format (docs/trace-your-own.md).
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "app/simulation/cluster/command.h"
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
  kCommand,  // somebody acted: `text` is the scenario line
  kRequest,  // a client called or got an answer: `text`
  kNote,     // a decision of the core without a kind of its own: `core`; else a kv::Note
};

// "vote", "send", …: the trace's word.
std::string_view fact_kind_name(FactKind kind);

enum class Outcome : std::uint8_t { kPending, kOk, kRefused, kDropped, kUnknown };
std::string_view outcome_name(Outcome outcome);

// Why a message was lost.
enum class Loss : std::uint8_t {
  kCut,              // its link was cut when it was sent
  kCutMeanwhile,     // while it was under way
  kOnTheWay,         // the network lost it
  kReceiverDown,     //
  kReceiverHalted,   //
  kReceiverCrashed,  // before handling what had arrived
  kCopyOfEnded,      // of a request that is over at its receiver
  kCopyOfOpen,       // of one that waits there
  kByHand,
};
// How a request ended.
struct Ending {
  Outcome outcome = Outcome::kPending;
  kv::ErrorKind refusal{};
  bool operator==(const Ending&) const = default;
};
// "ok", "refused not-leader".
std::string ending_text(const Ending& ending);
// A crash took the disk along.
struct DiskLost {
  bool operator==(const DiskLost&) const = default;
};

// What facts tell that no event of the core tells: kDrop a Loss, kRequest an Ending once it has
// one, kCrash perhaps DiskLost, kCommand of a node what its disk does, kNote without `core` a Note.
using Detail = std::variant<std::monostate, Loss, Ending, DiskLost, DiskFault, kv::Note>;

struct Fact {
  std::uint64_t id = 0;     // from 1
  std::uint64_t cause = 0;  // id of the fact that led to this one; 0: none
  std::uint64_t event = 0;  // world event in which it happened
  Instant at;
  NodeId node;               // where; 0: at a client or the network
  std::uint64_t client = 0;  // kRequest, and sends and receives of clients
  FactKind kind = FactKind::kNote;
  raft::Event core;  // what the core said; kind kHalted… see raft/observer.h
  bool has_core = false;
  // kAppend: what was appended; kApply: what was applied; kDurable: those of the write; kStart and
  // kRestart: the whole log as read from the disk.
  std::vector<raft::EntryPtr> entries;
  std::uint64_t message = 0;                     // kSend, kReceive, kDrop, kDuplicate: id
  std::string_view message_type;                 // their scenario name (static storage)
  std::shared_ptr<const raft::Message> content;  // what it says; null for client traffic
  Endpoint from, to;                             // of the message
  std::uint64_t chunk = 0;                       // it is or answers this chunk of a snapshot
  std::uint64_t chunks = 0;                      // of so many; 0: an answer does not say
  Detail detail;
  // As it was typed, or as the run keeps it: kCommand, kRequest, kCrash and kHalt (why).
  std::string text;
  // kDurable: what the node's disk now holds for sure, besides entries up to core.index.
  raft::Term durable_term;
  raft::NodeId durable_vote;
  raft::Index durable_applied;
  // kStart, kRestart: the last entry before the log that was read back: 0, or what a compaction or
  // a snapshot has left.
  raft::Index base;
  raft::Term base_term;
  raft::ConfState config;  // kStart, kRestart, kConfig: who its members are now
  // The node after the fact.
  raft::Term term;
  raft::Role role = raft::Role::kFollower;
  raft::NodeId vote;
  raft::Index commit, applied, last;
  // It has been told that something is durable, and its disk does not hold it.
  bool disk_lied = false;
};

// A decision of the node's core as a fact; what surrounds it is left to the caller.
Fact core_fact(NodeId node, const raft::Event& event);

}  // namespace sim
