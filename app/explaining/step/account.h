// An account of one event: its input, and for each node in it the rules, the changes, the Readies,
// the SQL and the log. It is collected by running that event again on a copy (README.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/step/rerun.h"
#include "app/explaining/step/rules.h"
#include "app/explaining/step/snapshot_rows.h"
#include "app/simulation/teller/narrate.h"
#include "storage/sql_watcher.h"

namespace explain {
class TraceRun;
}

namespace step {

struct Value {
  // A word is translated, and a text is not. kNone is no vote, no leader, or no such key.
  // kEntries is a text with the names of entries, which JSON spells in its own way.
  enum class Kind : std::uint8_t { kNone, kNumber, kFlag, kNode, kWord, kText, kEntries };
  Kind kind = Kind::kNone;
  std::uint64_t number = 0;
  std::string text = {};
  std::string in_json = {};  // only for kEntries

  static Value of(std::uint64_t count) { return {Kind::kNumber, count}; }
  static Value of(raft::Term term) { return of(term.value); }
  static Value of(raft::Index index) { return of(index.value); }
  static Value of(raft::NodeId node) {
    return {node.value == 0 ? Kind::kNone : Kind::kNode, node.value};
  }
  static Value flag(bool on) { return {Kind::kFlag, on ? 1U : 0U}; }
  static Value word(std::string_view english) { return {Kind::kWord, 0, std::string(english)}; }
  static Value as_is(std::string bytes) { return {Kind::kText, 0, std::move(bytes)}; }

  words::Phrase shown() const;
  bool operator==(const Value&) const = default;
};

struct Field {
  std::string name;
  Value value;
};

// Another event that the user can go to.
struct Link {
  sim::Position at{};  // just after it
  words::Phrase text{};
};

struct Input {
  enum class Kind : std::uint8_t { kMessage, kRequest, kTimer, kWrite, kCommand, kLine, kApply };
  Kind kind = Kind::kCommand;
  words::Phrase title = {};
  std::vector<Field> fields = {};  // those of a Raft message have the paper's names
  // For a message or a request.
  std::uint64_t message = 0;
  std::string type = {};
  sim::Endpoint from = {}, to = {};
  // For an own core or a trace: the fields that the sender wrote, under its own names.
  std::vector<Field> written = {};
  std::optional<Link> sent = {};     // "n3 in event 146"
  std::optional<Link> answers = {};  // for a reply: "m43, the append after entry 2"
};
std::string_view kind_name(Input::Kind kind);

struct Change {
  std::string name;  // "term", "match n2", "key x"
  Value before, after;
  bool minor = false;  // a timer or a count of syncs, which most events change
};

// When a part of a Ready was carried out.
struct When {
  enum class Kind : std::uint8_t {
    kNotNeeded,
    kAt,
    kExpected,   // after the end of the recorded run, if the user does nothing
    kNever,      // the node stopped first
    kNotSoon,    // not within the events that were looked at
    kOvertaken,  // a snapshot took the place of the entries before they were applied
  };
  Kind kind = Kind::kNotNeeded;
  sim::Position at = {};
};

struct TakenReady {
  raft::Ready ready;
  std::uint64_t round = 0;
  When durable = {}, applied = {};
  When sent = {}, sent_after_sync = {};  // for its two lists of messages
  bool disk_lies = false;                // so `durable` is only when the disk confirmed the write
};

// The node's RaftLog after the event. A marker is empty if a trace does not report it.
struct LogState {
  raft::Index snapshot;
  raft::Term snapshot_term;
  std::optional<raft::Index> applied, committed, stabled, last;
  std::vector<raft::EntryPtr> entries;  // the newest ones, oldest first
  bool changed = false;
  bool tells_snapshot = true;  // a trace need not report compactions
};

struct Marker {      // NOLINT(*-member-init): always built with all its fields
  const char* name;  // as in TinyKV's RaftLog
  raft::Index index;
};
// Returns the markers that are known, from snapshot to last.
std::vector<Marker> markers_of(const LogState& log);

// A message that the event makes. It may leave later, when a write is durable.
struct Outgoing {
  std::uint64_t message = 0;       // 0: it does not leave, or not soon
  words::Phrase title = {};        // "append m47 to n3"
  std::vector<Field> fields = {};  // as its sender wrote them
  // "arrives in event 160", or its loss. With the built-in core, that may be after the run's end.
  std::optional<Link> end = {};
};

// What a leader notes about another node. A value is missing if it is not reported.
struct PeerState {
  raft::NodeId node;
  std::optional<raft::Index> match, next;
};

struct NodeAccount {
  raft::NodeId node;
  std::vector<CheckedRule> rules = {};
  std::vector<Change> changes = {};
  std::vector<TakenReady> readies = {};
  std::vector<storage::Transaction> transactions = {};
  LogState log = {};
  std::vector<Outgoing> outgoing = {};
  // After the event: role, term, vote and commit, as far as they are reported.
  std::vector<Field> state = {};
  std::vector<PeerState> progress = {};
  std::vector<std::string> printed = {};  // by an own core
};

// What the built-in core would do with the input of an own core or a trace.
struct Reference {
  std::vector<CheckedRule> rules;
  words::Phrase unknown;  // why there are no rules
};

struct Account {
  sim::Position at;  // just after the event
  Input input;
  words::Phrase what, why;  // the event in one sentence, and its reason
  // The node that got the input comes first. A few commands involve several nodes, or none.
  std::vector<NodeAccount> nodes;
  // Only for an own core or a trace, which report no rules.
  std::vector<words::Narration> reported;
  std::optional<Reference> reference;
  SnapshotRows snapshot_rows = {};
};

// Keeps a copy of the cluster between calls, so that a step forward runs few events again.
class Accountant {
 public:
  // Accounts for the session's latest event. Errors: kNotFound before the first event, and those of
  // Rerun::go_to().
  Result<Account> latest(const session::Session& session);
  // Others may move the copy, too. latest() brings it to the moment before the event.
  Rerun& copy() { return before_; }

 private:
  Rerun before_;
  Rerun at_send_;  // for the event in which a message has left
};

// Accounts for the trace's latest line. The trace moves back by one line and then returns. Errors:
// kNotFound before the first line.
Result<Account> latest_line(explain::TraceRun& trace);

// --- A Ready in words

struct ReadyLine {
  const char* name;     // as in etcd and TinyKV
  words::Phrase value;  // empty: none
};
std::string_view role_name(raft::Role role);
std::vector<ReadyLine> ready_lines(const TakenReady& taken);
// Returns texts such as "on the disk at tick 13.227", for those parts that the Ready has.
std::vector<words::Phrase> ready_times(const TakenReady& taken);
// Returns the statements of the committed transactions.
std::vector<std::string> stored_sql(const NodeAccount& node);

}  // namespace step
