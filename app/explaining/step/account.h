// An account of one event: its input, and for each node in it the rules, the changes, the Readies,
// the SQL and the log. It is collected by running that event again on a copy (README.md).
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/step/rerun.h"
#include "app/explaining/step/rules.h"
#include "app/explaining/step/snapshot_rows.h"
#include "app/simulation/teller/narrate.h"
#include "storage/sql_watcher.h"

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

// A change as people read it.
struct ShownChange {
  words::Phrase name, before, after;
  std::string value{};      // its name in JSON
  std::uint64_t entry = 0;  // the index, if it is an entry that has changed
  bool operator==(const ShownChange&) const = default;
};
// JSON has the last compacted index, "snapshot". People get the first index instead.
ShownChange on_screen(Change change);
// "commit 2 → 3"
words::Phrase change_words(const Change& change);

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

  bool comes() const { return kind == Kind::kAt || kind == Kind::kExpected; }
};

// A write that the node's database has taken.
struct StoreWrite {
  struct Table {
    const char* name;    // "hard_state"
    words::Phrase what;  // "commit 2 → 3"
  };
  std::uint64_t event = 0;
  std::vector<std::string> sql = {};
  std::vector<Table> changes = {};
  bool raises_commit = false;
};

struct TakenReady {
  raft::Ready ready;
  std::uint64_t round = 0;
  When durable = {}, applied = {};
  When sent = {}, sent_after_sync = {};  // for its two lists of messages
  bool disk_lies = false;                // so `durable` is only when the disk confirmed the write
  When reported = {};                    // the core hears that the write is durable
  // The rest may happen in later events.
  std::optional<StoreWrite> save = {}, apply = {};
  std::optional<Change> new_stabled = {}, new_applied = {};  // an own core reports no `stabled`
  // The followers that get none of a leader's new entries, by what they wait for.
  enum class Pause : std::uint8_t { kProbe, kSnapshot, kInflight, kReply };
  std::map<Pause, std::vector<raft::NodeId>> paused = {};

  // Returns its parts that have a time.
  std::array<When*, 5> parts() { return {&durable, &reported, &applied, &sent, &sent_after_sync}; }
  std::array<When, 5> times() const { return {durable, reported, applied, sent, sent_after_sync}; }
};

// The node's RaftLog after the event. A marker is empty if a trace does not report it.
struct LogState {
  raft::Index snapshot;
  raft::Term snapshot_term;
  std::optional<raft::Index> applied, committed, stabled, last;
  std::vector<raft::EntryPtr> entries;  // the newest ones, oldest first
  bool tells_snapshot = true;           // a trace need not report compactions
};

struct Marker {      // NOLINT(*-member-init): always built with all its fields
  const char* name;  // as in the table
  raft::Index index;
};
// Returns the markers that are known, from first to last.
std::vector<Marker> markers_of(const LogState& log);

// A message that the event makes. It may leave later, when a write is durable.
struct Outgoing {
  std::uint64_t message = 0;       // 0: it does not leave, or not soon
  words::Phrase title = {};        // "append m47 to n3"
  std::vector<Field> fields = {};  // as its sender wrote them
  // "arrives in event 160", or its loss. With the built-in core, that may be after the run's end.
  std::optional<Link> end = {};
  std::uint64_t round = 0;                         // of its Ready; 0: none of this event
  std::shared_ptr<const raft::Message> content{};  // null unless Raft sends it, and it leaves
};

// A node's Readies from an earlier event.
struct EarlierReadies {
  sim::Position made;
  std::vector<TakenReady> readies;
  std::vector<Outgoing> outgoing;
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
  std::vector<std::string> printed = {};     // by an own core
  std::vector<EarlierReadies> earlier = {};  // those of which this event ends a stage
  raft::Dialect dialect = raft::Dialect::kEtcd;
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
  bool own_core = false;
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
  // The Readies of an event, kept for the later events that carry them on.
  struct Kept {
    BranchId branch;
    std::uint64_t work = 0, end = 0;  // Session::work(), and the branch's last event
    raft::NodeId node;
    EarlierReadies readies;
  };
  void keep(const session::Session& session, raft::NodeId node, EarlierReadies readies);
  // Runs the event again unless its Readies are kept.
  EarlierReadies readies_of(const session::Session& session, raft::NodeId node,
                            std::uint64_t event);
  // Finds the Readies that the latest event carries on. `facts` are those of that event.
  void link_readies(const session::Session& session, const std::deque<sim::Fact>& facts,
                    NodeAccount& node);

  Rerun before_;
  Rerun at_send_;   // for the event in which a message has left
  Rerun at_ready_;  // for the event of an earlier Ready
  std::deque<Kept> kept_;
};

}  // namespace step
