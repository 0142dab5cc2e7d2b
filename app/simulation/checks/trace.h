// A trace describes a run of any Raft implementation, with one JSON object per line
// (docs/trace-your-own.md). We write our own traces from facts. We read, show and check the traces
// of other programs.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/simulation/checks/violation.h"
#include "app/simulation/cluster/fact.h"
#include "raft/result.h"

namespace check {

// A log entry in a trace. `text` is its content, or a hash of the content.
struct TraceEntry {
  raft::Index index;
  raft::Term term;  // 0: unknown
  std::string text;
  bool text_unknown = false;
  bool operator==(const TraceEntry&) const = default;
};

// Links that are cut, each from one node to another.
using TraceCuts = std::vector<std::pair<raft::NodeId, raft::NodeId>>;

// One line of a trace. Only line, at, node and kind are always set.
struct TraceRecord {
  std::uint64_t line = 0;  // the line number; with several files, the position in the merged trace
  std::shared_ptr<const std::string> file;  // the file's name; null if the trace has only one file
  std::uint64_t file_line = 0;
  sim::Instant at;
  sim::NodeId node;  // 0: a client, or the network
  std::string kind;
  std::optional<sim::FactKind> known;  // nullopt: a custom kind, which is shown but not checked
  raft::Term term;
  std::optional<std::uint64_t> id, cause, event;
  std::string reason;
  // The state of the node after this line.
  std::optional<std::string> role;  // "leader", "follower" and so on
  std::optional<raft::NodeId> vote;
  std::optional<raft::Index> commit, applied, last;
  // Fields that only some kinds have. The comments name the kinds.
  std::optional<raft::NodeId> candidate;  // vote
  std::optional<bool> granted, pre_vote;  // vote
  std::optional<bool> under_lease;  // vote: it has ignored the request, since its leader may live
  std::vector<TraceEntry> entries;  // append, apply, send; restart: the entries that were read back
  std::optional<raft::Index> from_index;  // truncate
  // For a snapshot, this is its last index. For a sent append, it is the index before the new
  // entries. For an append-reply, it is the acknowledged index. For a vote request, it is the
  // candidate's last index.
  std::optional<raft::Index> index;
  std::optional<raft::Term> entry_term;      // the term at `index`; not set for an append-reply
  std::optional<raft::Index> leader_commit;  // send of an append or a heartbeat
  std::optional<std::uint64_t> message;      // send, receive, drop, duplicate
  std::string type;
  std::optional<sim::Endpoint> from, to;
  std::optional<bool> reject;              // replies
  std::optional<raft::Term> message_term;  // if unset, the node's term is used
  // durable: the term on the disk; if unset, the node's term is used.
  std::optional<raft::Term> stored_term;
  std::optional<raft::NodeId> stored_vote;
  std::optional<raft::ConfState> config;  // start, restart, config: the node's members from now on
  std::vector<raft::NodeId> holders;      // commit by a leader: the nodes that hold the entry
  std::optional<raft::NodeId> counted;  // note: the node whose granted vote a candidate has counted
  std::optional<std::uint64_t> first_server;  // the number by which the program calls node 1
  std::string source;                         // send: the line of code that sent the message
  bool of_tester = false;                     // `reason` says what the test does
  bool bookmark = false;                      // from a tester: the line is one of the run's moments
  std::optional<TraceCuts> cuts;              // from a tester: all links that are cut from now on
  std::string group;                          // the cluster, if one trace has several
  std::string json;                           // the original line
  bool term_guessed = false;     // `term` is the last known one, and the node may have left it
  bool term_unknown = false;     // no line gives the node's term; `term` is 0 and means nothing
  bool indexes_shifted = false;  // the indexes are one higher than in `json`
  bool plain_names = false;      // the field names were converted by with_plain_names()
};

// Returns "line 7", or "n2.jsonl line 7" if the trace has several files.
std::string place_of(const TraceRecord& record);

struct NotChecked {
  Property property = Property::kElectionSafety;
  words::Phrase why;  // one sentence: which kinds or fields are missing
};

struct TraceReport {
  std::vector<Violation> violations;
  std::vector<Property> checked;  // empty if the trace has nothing to check
  std::vector<NotChecked> not_checked;
  // Notes for the user, for example about a line that contradicts other lines.
  std::vector<std::string> remarks;
  // The first remark about a line that could not be understood. Empty if there is none.
  std::string unread;
};

}  // namespace check
