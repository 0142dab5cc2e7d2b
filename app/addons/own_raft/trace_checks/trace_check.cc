// Converts the lines of a trace to facts, so that the same checks can run on them. Missing fields
// are filled in from earlier lines.
#include <algorithm>
#include <memory>
#include <utility>

#include "app/addons/own_raft/trace_checks/packed_trace.h"
#include "app/addons/own_raft/trace_checks/trace_causes.h"
#include "app/addons/own_raft/trace_checks/trace_check.h"
#include "app/addons/own_raft/trace_checks/trace_differences.h"
#include "app/addons/own_raft/trace_checks/trace_doubts.h"
#include "app/addons/own_raft/trace_checks/trace_seen.h"
#include "app/simulation/checks/checker_set.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/server_names.h"

namespace check {

namespace {

using sim::FactKind;

// The content of an entry that changes the members begins with "conf-change".
bool changes_members(const std::string& text) { return text.starts_with("conf-change"); }

raft::EntryPtr entry_from(const TraceEntry& entry) {
  raft::Entry made;
  made.index = entry.index;
  made.term = entry.term;
  made.data = entry.text_unknown ? std::string(kUnknownContent) : entry.text;
  if (changes_members(entry.text)) made.type = raft::EntryType::kConfChangeV2;
  return std::make_shared<const raft::Entry>(std::move(made));
}

std::optional<Role> role_of(std::string_view word) {
  if (word == "pre-candidate") return Role::kPreCandidate;
  if (word == "candidate") return Role::kCandidate;
  if (word == "leader") return Role::kLeader;
  if (word == "follower" || word == "learner" || word == "none") return Role::kFollower;
  return std::nullopt;
}

class Adapter {
 public:
  Adapter(const Seen& seen, TraceReport& report)
      : seen_(seen), report_(report), causes_(seen, checkers_) {
    checkers_.without_replay();
  }

  const TraceDifferences& differences() { return causes_.differences(); }

  void take(const TraceRecord& record) {
    causes_.differences().count(record);
    if (!record.known || record.node == raft::kNoNode) return;
    see_whether_it_runs(record);
    Node& node = nodes_[record.node];
    if (!std::exchange(node.seen, true) && !is_start(*record.known)) {
      node.past_unknown = past_unknown_ = true;
      if (record.term.value > 1) node.midway = record.term;
    }
    if (is_start(*record.known) && !record.applied) forget_stored_applied(record);
    sim::Fact fact = base(record);
    if (shows_longer_log(record) && !is_start(fact.kind)) extend_log(fact, *record.last);
    switch (*record.known) {
      case FactKind::kCrash:
        // A crash loses a vote that was only in memory.
        node.vote = node.stored_vote;
        break;
      case FactKind::kApply:
        if (!record.applied && !fact.entries.empty()) fact.applied = fact.entries.back()->index;
        begin_applying(fact);
        break;
      case FactKind::kCommit:
        fact.core.index = fact.commit;
        break;
      case FactKind::kAppend:
        if (!check_gap(record, fact)) return;
        break;
      case FactKind::kTruncate:
        if (!record.from_index) return remark_unread(record, "a truncate line without 'from'");
        fact.core.index = *record.from_index;
        if (fact.core.index.value > 0) {
          node.last = std::min(node.last, raft::previous_index(fact.core.index));
        }
        break;
      case FactKind::kSnapshot:
        if (!record.index) return remark_unread(record, "a snapshot line without 'index'");
        fact.core.index = *record.index;
        fact.core.term = record.entry_term.value_or(Term{});
        // Raise the commit and applied indexes only if the line does not state them. The log and
        // the state machine may install a snapshot at different times, as in our server.
        if (!record.commit) fact.commit = std::max(fact.commit, *record.index);
        if (!record.applied) fact.applied = std::max(fact.applied, *record.index);
        node.snapshot = *record.index;
        node.last = std::max(node.last, *record.index);
        break;
      case FactKind::kDurable:
        make_durable(record, fact);
        break;
      case FactKind::kSend:
        fact.content = message(record, fact);
        if (fact.content) excuse_unknown_disk(fact);
        break;
      case FactKind::kNote:
        if (!record.counted || !is_term_certain(record)) break;
        fact.has_core = true;
        fact.core.kind = raft::EventKind::kVoteCounted;
        fact.core.granted = true;
        fact.core.peer = *record.counted;
        if (*record.counted == record.node && !(seen_.durable && seen_.vote)) {
          node.vote = fact.vote = record.node;
          suppose_stored(fact);
        }
        break;
      default:
        break;
    }
    causes_.look(record, fact);
    hand_over(fact);
    if (is_start(fact.kind) && shows_longer_log(record)) {
      extend_log(fact, *record.last);
      node.stored_last = node.last;
      suppose_stored(fact);
    }
    // If the trace has no durable lines, assume that every change is stored at once.
    const bool changes = fact.kind == FactKind::kVote || fact.kind == FactKind::kTerm ||
                         fact.kind == FactKind::kRole || fact.kind == FactKind::kAppend ||
                         fact.kind == FactKind::kTruncate || fact.kind == FactKind::kSnapshot;
    if (!seen_.durable && changes) suppose_stored(fact);
  }

  std::vector<Violation> finish() {
    causes_.finish();
    std::vector<Violation> found = checkers_.violations();
    // A client may have asked before the trace begins.
    std::erase_if(found, [this](const Violation& violation) {
      return past_unknown_ && violation.property == Property::kOneOutcome;
    });
    return found;
  }

 private:
  struct Node {
    Term term;
    Role role = Role::kFollower;
    NodeId vote, stored_vote;
    Index commit, applied, last, stored_last;
    Index snapshot;                        // the last index of the snapshot that replaced its log
    bool applies = false;                  // it has had an apply line since it started
    std::optional<Index> checked_applied;  // the applied index that the checks last saw
    std::string crash_line;                // where it crashed, such as "line 7"; empty if up
    bool seen = false;                     // it has had a line
    bool past_unknown = false;             // its first line is no start
    bool disk_shown = false;               // it has had a durable line
    bool voted = false;                    // it has had a line that grants a vote
    bool log_shown = false;                // a line has said where its log begins or ends
    // If the trace begins in the middle of a run, the term of the node's first line. It is reset
    // when a line shows the disk.
    std::optional<Term> midway;
  };

  // Returns true if the line's `last` proves entries that no line shows. Other lines may state the
  // `last` of an append line that is still to come.
  bool shows_longer_log(const TraceRecord& record) {
    Node& node = nodes_[record.node];
    const FactKind kind = *record.known;
    const bool lists_entries = kind == FactKind::kAppend && !record.entries.empty();
    const bool proves = is_start(kind) || kind == FactKind::kAppend || !node.log_shown;
    if (lists_entries || kind == FactKind::kSnapshot || is_start(kind)) node.log_shown = true;
    if (!record.last || lists_entries || kind == FactKind::kSnapshot ||
        kind == FactKind::kDurable) {
      return false;
    }
    return proves && *record.last > checkers_.model().node(record.node).log.last();
  }

  // Adds entries of unknown term and content to the node's log, up to `last`.
  void extend_log(const sim::Fact& fact, Index last) {
    constexpr std::uint64_t kMostAdded = 64;
    const Index known = checkers_.model().node(fact.node).log.last();
    sim::Fact more = fact;
    more.entries.clear();
    more.last = last;
    // A snapshot also stands for unknown entries, but it hides the known ones.
    if (known.value == 0 || last.value - known.value > kMostAdded) {
      more.kind = FactKind::kSnapshot;
      more.core.index = last;
      more.core.term = {};
    } else {
      more.kind = FactKind::kAppend;
      for (Index index = known; index < last;) {
        index = raft::next_index(index);
        more.entries.push_back(entry_from({index, {}, {}, true}));
      }
    }
    nodes_[fact.node].last = last;
    hand_over(more);
  }

  // A start line without `applied` does not say that the applied index fell to 0.
  void forget_stored_applied(const TraceRecord& start) {
    const NodeModel& before = checkers_.model().node(start.node);
    if (before.durable_applied.value == 0) return;
    sim::Fact stored;
    stored.id = before.durable_source.fact;
    stored.at = before.durable_source.at;
    stored.node = start.node;
    stored.kind = FactKind::kDurable;
    stored.term = before.term;
    stored.commit = before.commit;
    stored.applied = before.applied;
    stored.durable_term = before.durable_term;
    stored.durable_vote = before.durable_vote;
    checkers_.on_fact(stored);
  }

  // If a trace begins in the middle of a run, a reply may rest on a write before its first line.
  void excuse_unknown_disk(sim::Fact& reply) {
    const Node& node = nodes_[reply.node];
    if (!seen_.durable || !node.midway || reply.content->term > *node.midway) return;
    if (reply.content->type == raft::MessageType::kVoteReply) {
      if (reply.content->reject || node.voted) return;
      sim::Fact vote = reply;
      vote.term = reply.content->term;
      vote.core.peer = reply.content->to;
      checkers_.count_vote(vote);
    } else if (checkers_.model().node(reply.node).log.has(reply.content->index)) {
      return;
    }
    reply.content = nullptr;
  }

  void remark(const TraceRecord& record, const std::string& text) {
    if (report_.remarks.size() < 100) report_.remarks.push_back(place_of(record) + ": " + text);
  }

  void remark_unread(const TraceRecord& record, const std::string& text) {
    remark(record, text);
    if (report_.unread.empty()) report_.unread = place_of(record) + ": " + text;
  }

  // Adds a remark if a crashed node keeps acting. It does so once per crash, because such a server
  // prints many lines.
  void see_whether_it_runs(const TraceRecord& record) {
    std::string& crash_line = nodes_[record.node].crash_line;
    switch (*record.known) {
      case FactKind::kCrash:
        crash_line = place_of(record);
        return;
      case FactKind::kStart:
      case FactKind::kRestart:
        crash_line.clear();
        return;
      case FactKind::kTerm:
      case FactKind::kRole:
      case FactKind::kVote:
      case FactKind::kAppend:
      case FactKind::kTruncate:
      case FactKind::kCommit:
      case FactKind::kApply:
      case FactKind::kSnapshot:
      case FactKind::kSend:
        if (crash_line.empty()) return;
        remark(record, words::short_name(record.node) + " goes on although it crashed in " +
                           crash_line +
                           "; a start or restart is not told, or what was killed still runs");
        crash_line.clear();
        return;
      default:
        return;
    }
  }

  void take_state(const TraceRecord& record, Node& node) {
    // Without a term, assume the best: the node is still in its last one, or in that of its disk.
    Term term = record.term;
    if (record.term_unknown) {
      term = is_start(*record.known) ? checkers_.model().node(record.node).durable_term : node.term;
    }
    const bool certain = is_term_certain(record);
    if (term != node.term && !(record.vote && certain)) node.vote = raft::kNoNode;
    if (record.known == FactKind::kVote && record.candidate && record.granted == true &&
        record.pre_vote != true && certain) {
      node.vote = *record.candidate;
      node.voted = true;
    }
    if (implies_own_vote(record)) node.vote = record.node;
    if (record.role) {
      if (const auto role = role_of(*record.role)) {
        node.role = *role;
      } else {
        remark_unread(record, "'" + characters::shortened(*record.role, 40) + "' is no role");
      }
    }
    // Some programs do not report that a leader steps down. In a later term it is a follower until
    // it wins again. The checks cannot use a leader whose term is unknown, either.
    if ((record.role ? !certain : term > node.term || record.term_unknown) &&
        node.role == Role::kLeader) {
      node.role = Role::kFollower;
    }
    node.term = term;
    if (certain) node.vote = record.vote.value_or(node.vote);
    node.commit = record.commit.value_or(node.commit);
    node.applied = record.applied.value_or(node.applied);
  }

  sim::Fact base(const TraceRecord& record) {
    Node& node = nodes_[record.node];
    const bool starts = is_start(*record.known);
    if (starts) {
      node.role = Role::kFollower;
      node.vote = node.stored_vote;
      node.commit = {};
      node.applied = {};
      node.applies = false;
      node.snapshot = {};
      node.midway.reset();
      if (seen_.durable) node.last = node.stored_last;
    }
    sim::Fact fact;
    fact.node = record.node;
    fact.kind = *record.known;
    if (tells_state(fact)) take_state(record, node);
    fact.id = record.id.value_or(record.line);
    fact.cause = record.cause.value_or(0);
    fact.event = record.event.value_or(record.line);
    fact.at = record.at;
    fact.term = node.term;
    // A leader that may be in a later term may have stepped down.
    fact.role = node.role == Role::kLeader && record.term_guessed ? Role::kFollower : node.role;
    fact.core.role = fact.role;
    fact.core.term = node.term;
    fact.core.granted = record.granted.value_or(false);
    if (fact.kind == FactKind::kVote) {
      fact.core.kind =
          fact.core.granted ? raft::EventKind::kVoteGranted : raft::EventKind::kVoteRefused;
    }
    fact.core.peer = record.candidate.value_or(raft::kNoNode);
    fact.vote = node.vote;
    fact.commit = node.commit;
    fact.applied = node.applied;
    if (record.config) fact.config = *record.config;
    fact.core.members = record.holders;
    // If a restart line does not say where the log ends, the node has kept all stored entries.
    fact.last = record.last.value_or(Index{UINT64_MAX / 2});
    for (const TraceEntry& entry : record.entries) {
      if (fact.kind == FactKind::kSend) break;  // the entries in a message are not added to any log
      fact.entries.push_back(entry_from(entry));
    }
    if (!fact.entries.empty()) {
      fact.core.index = fact.entries.front()->index;
      fact.core.other_index = fact.entries.back()->index;
    }
    if (starts && !fact.entries.empty()) node.last = fact.entries.back()->index;
    if (starts && record.last) node.last = std::min(node.last, *record.last);
    fact.message = record.message.value_or(0);
    if (record.from) fact.from = *record.from;
    if (record.to) fact.to = *record.to;
    return fact;
  }

  // Adds a durable fact that says that the node's current state is on its disk.
  void suppose_stored(const sim::Fact& fact) {
    Node& node = nodes_[fact.node];
    sim::Fact stored = fact;
    stored.kind = FactKind::kDurable;
    stored.entries.clear();
    stored.has_core = false;
    stored.core = {};
    stored.core.index = seen_.durable ? node.stored_last : node.last;
    stored.durable_term = fact.term;
    stored.durable_vote = fact.vote;
    node.stored_vote = fact.vote;
    hand_over(stored);
  }

  // Sets the applied index from a node's first apply line, because a trace may begin in the middle
  // of a run. Does the same for an apply line right after a snapshot, which shows that the state
  // machine has installed the snapshot.
  void begin_applying(const sim::Fact& fact) {
    Node& node = nodes_[fact.node];
    if (fact.entries.empty()) return;
    const bool after_snapshot =
        node.snapshot.value > 0 && fact.entries.front()->index == raft::next_index(node.snapshot);
    if (node.applies && !after_snapshot) return;
    node.applies = true;
    sim::Fact before = fact;
    before.kind = FactKind::kNote;
    before.entries.clear();
    before.applied = raft::previous_index(fact.entries.front()->index);
    if (node.checked_applied >= before.applied) return;
    hand_over(before);
  }

  bool check_gap(const TraceRecord& record, const sim::Fact& fact) {
    if (fact.entries.empty()) return true;
    Index& last = nodes_[record.node].last;
    const Index first = fact.entries.front()->index;
    if (last.value > 0 && first > raft::next_index(last)) {
      remark(record, words::short_name(record.node) + " appends entry " +
                         std::to_string(first.value) + ", but its log ended at " +
                         std::to_string(last.value) + "; the line is left out");
      return false;
    }
    last = fact.entries.back()->index;
    return true;
  }

  void make_durable(const TraceRecord& record, sim::Fact& fact) {
    Node& node = nodes_[record.node];
    fact.core.index = record.last.value_or(std::max(node.last, node.stored_last));
    node.midway.reset();
    node.disk_shown = true;
    fact.durable_term = record.stored_term.value_or(fact.term);
    fact.durable_vote = record.stored_vote.value_or(fact.vote);
    if (record.stored_term && *record.stored_term != fact.term && !record.stored_vote) {
      fact.durable_vote = raft::kNoNode;
    }
    node.stored_vote = fact.durable_vote;
    node.stored_last = fact.core.index;
  }

  std::shared_ptr<const raft::Message> message(const TraceRecord& record, const sim::Fact& fact) {
    const bool vote = sends(record, "vote-reply");
    if (!vote && !(sends(record, "append-reply") && record.index)) return nullptr;
    if (!is_term_certain(record) && !record.message_term) return nullptr;
    // Skip the reply if the trace says that these entries were stored but never shows them
    // appended.
    const Node& node = nodes_[record.node];
    if (!vote && *record.index > node.last && *record.index <= node.stored_last) return nullptr;
    // Entries from before the trace's first line may be on the disk.
    if (!vote && node.past_unknown && !checkers_.model().node(record.node).log.has(*record.index) &&
        (!node.disk_shown || *record.index <= node.stored_last)) {
      return nullptr;
    }
    raft::Message reply;
    reply.type = vote ? raft::MessageType::kVoteReply : raft::MessageType::kAppendReply;
    reply.from = record.node;
    reply.to = record.to->node;
    reply.term = record.message_term.value_or(fact.term);
    reply.index = record.index.value_or(Index{});
    // A vote reply without `reject` grants the vote if the node has voted for the receiver.
    const bool grants = fact.vote == reply.to && reply.term == fact.term;
    reply.reject = record.reject.value_or(vote && !grants);
    return std::make_shared<const raft::Message>(std::move(reply));
  }

  void hand_over(const sim::Fact& fact) {
    Node& node = nodes_[fact.node];
    node.applied = fact.applied;
    node.commit = fact.commit;
    node.checked_applied = fact.applied;
    checkers_.on_fact(fact);
  }

  const Seen& seen_;
  TraceReport& report_;
  CheckerSet checkers_;
  TraceCauses causes_;
  ByNode<Node> nodes_;
  bool past_unknown_ = false;  // some node's first line is no start
};

// look(each) must call `each` with every line, in order. `judged` gets the differences and the
// violations, unless the order of the lines is in doubt.
template <class Look, class Judged>
TraceReport check_lines(const Look& look, const Judged& judged) {
  Seen seen;
  TraceDoubts doubts;
  look([&](const TraceRecord& record) {
    seen.add(record);
    doubts.add(record);
  });
  const words::ServerNumbers numbers(seen.first_server);
  TraceReport report;
  Adapter adapter(seen, report);
  look([&](const TraceRecord& record) { adapter.take(record); });
  report.violations = adapter.finish();
  say_what_was_checked(seen, report);
  doubts.withdraw(report);
  if (!doubts.any()) judged(adapter.differences(), report.violations);
  if (seen.server && !seen.term) {
    report.remarks.emplace_back("no line gives a term: nothing that depends on terms was checked");
  } else if (seen.server && !seen.commit) {
    report.remarks.emplace_back("no line has 'commit': of monotonic, terms alone were checked");
  }
  return report;
}

}  // namespace

bool implies_own_vote(const TraceRecord& record) {
  // Only role lines count, because another line may show the new term with the old role.
  return record.known == sim::FactKind::kRole && is_term_certain(record) && record.term.value > 0 &&
         (record.role == "candidate" || record.role == "leader");
}

std::optional<std::uint64_t> first_server_of(const std::vector<TraceRecord>& trace) {
  for (const TraceRecord& record : trace) {
    if (record.first_server) return record.first_server;
  }
  return std::nullopt;
}

TraceReport check_trace(const std::vector<TraceRecord>& trace) {
  return check_lines([&](const auto& each) { std::for_each(trace.begin(), trace.end(), each); },
                     [](const auto&, const auto&) {});
}

TraceReport check_trace(const std::vector<TraceRecord>& trace,
                        std::vector<Difference>& differences) {
  return check_lines([&](const auto& each) { std::for_each(trace.begin(), trace.end(), each); },
                     [&](const TraceDifferences& found, const std::vector<Violation>& violations) {
                       differences = found.list(trace, violations);
                     });
}

TraceReport check_trace(const PackedTrace& trace) {
  return check_lines([&](const auto& each) { trace.look(each); }, [](const auto&, const auto&) {});
}

}  // namespace check
