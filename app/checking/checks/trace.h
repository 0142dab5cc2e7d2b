// Traces: what happened in a run of any Raft, one JSON object a line (docs/trace-your-own.md). Ours
// are written from facts; others' are read, shown and checked.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/checking/checks/violation.h"
#include "app/simulation/cluster/fact.h"
#include "raft/result.h"

namespace check {

// An entry as a trace tells it; `text` is its content, or a hash of it.
struct TraceEntry {
  raft::Index index;
  raft::Term term;
  std::string text;
  bool operator==(const TraceEntry&) const = default;
};

// One line. Only line, at, node, kind and term are always there.
struct TraceRecord {
  std::uint64_t line = 0;  // of its file; of several files: its place among the lines of all
  std::shared_ptr<const std::string> file;  // of several files: its name
  std::uint64_t file_line = 0;
  sim::Instant at;
  sim::NodeId node;  // 0: a client, or the network
  std::string kind;
  std::optional<sim::FactKind> known;  // nullopt: a kind of somebody's own, shown and not checked
  raft::Term term;
  std::optional<std::uint64_t> id, cause, event;
  std::string reason;
  // The node after it.
  std::optional<std::string> role;  // a word of the scenario language
  std::optional<raft::NodeId> vote;
  std::optional<raft::Index> commit, applied, last;
  // Of single kinds.
  std::optional<raft::NodeId> candidate;  // vote
  std::optional<bool> granted, pre_vote;  // of it
  std::vector<TraceEntry> entries;        // append, apply, send; restart: what was read back
  std::optional<raft::Index> from_index;  // truncate
  // Snapshot. Send of an append-reply: what it acknowledges; of an append: the entry before those
  // that it sends; of a vote: the last of the log.
  std::optional<raft::Index> index;
  std::optional<raft::Term> entry_term;      // of that entry; not of an append-reply
  std::optional<raft::Index> leader_commit;  // send of an append or a heartbeat
  std::optional<std::uint64_t> message;      // send, receive, drop, duplicate
  std::string type;
  std::optional<sim::Endpoint> from, to;
  std::optional<bool> reject;              // of replies
  std::optional<raft::Term> message_term;  // of replies; else the node's term
  std::optional<raft::Term> stored_term;   // durable: what the disk holds; else the node's
  std::optional<raft::NodeId> stored_vote;
  std::optional<raft::ConfState> config;  // start, restart, config: the node's members from now on
  std::vector<raft::NodeId> holders;      // a leader's commit: who holds the entry
  std::optional<raft::NodeId> counted;    // note: whose granted vote a candidate has counted
  std::string group;                      // of several clusters in one trace: which one
  std::string json;                       // the line as it stands
  bool term_guessed = false;              // rules have filled it in: it may be an older one
  bool indexes_shifted = false;           // they are one higher than in `json`
  bool plain_names = false;               // read as with_plain_names() has it
};

// "line 7"; of several files "n2.jsonl line 7".
std::string place_of(const TraceRecord& record);

// The node says that it is a candidate or the leader, so it has voted for itself in that term.
bool implies_own_vote(const TraceRecord& record);

struct NotChecked {
  Property property = Property::kElectionSafety;
  words::Phrase why;  // one sentence: which kinds or fields are missing
};

struct TraceReport {
  std::vector<Violation> violations;
  std::vector<Property> checked;  // as far as the trace tells; empty: no line says anything
  std::vector<NotChecked> not_checked;
  std::vector<std::string> remarks;  // lines that contradict those before, "line N: …", and others
  // The first of the remarks that is about a line which could not be understood; empty: none.
  std::string unread;
};

// Runs the properties over the trace, in the order of its lines. What an implementation does not
// tell is taken as harmless: without `durable` lines everything counts as stored at once.
TraceReport check_trace(const std::vector<TraceRecord>& trace);

}  // namespace check
