#include "app/addons/own_raft/trace_run/trace_facts.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "app/explaining/explain/causes.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/analysis/moment.h"

namespace explain {
namespace {

using analysis::kUnreportedIndex;
using analysis::kUnreportedTerm;
using check::TraceRecord;
using sim::Fact;
using sim::FactKind;

std::optional<raft::MessageType> type_named(std::string_view name) {
  using enum raft::MessageType;
  for (const raft::MessageType type :
       {kAppend, kAppendReply, kHeartbeat, kHeartbeatReply, kVote, kVoteReply, kPreVote,
        kPreVoteReply, kSnapshot, kTimeoutNow}) {
    if (raft::scenario_name(type) == name) return type;
  }
  return std::nullopt;
}

// A reply without `reject` accepts if it acknowledges an index, or if its sender has voted that
// way.
std::optional<bool> is_rejection(const TraceRecord& line, const Fact& fact) {
  if (line.reject) return line.reject;
  if (line.type == "append-reply") return line.index ? std::optional(false) : std::nullopt;
  if (line.type == "heartbeat-reply") return false;
  const bool voted = fact.kind == FactKind::kSend && line.type == "vote-reply" &&
                     fact.vote != raft::kNoNode && fact.vote == fact.to.node;
  return voted ? std::optional(false) : std::nullopt;
}

// Returns nullopt if the line does not report the message's type or term, or the answer of a reply.
std::optional<raft::Message> message_in_line(const TraceRecord& line, const Fact& fact) {
  const auto type = type_named(line.type);
  const bool sender_tells_term = fact.kind == FactKind::kSend && check::is_term_certain(line);
  if (!type || (!line.message_term && !sender_tells_term)) return std::nullopt;
  raft::Message message{*type, fact.to.node, fact.from.node, line.message_term.value_or(line.term)};
  if (raft::is_reply(*type)) {
    const std::optional<bool> rejects = is_rejection(line, fact);
    if (!rejects) return std::nullopt;
    message.reject = *rejects;
    message.index = line.index.value_or(raft::Index{});
  } else {
    message.index = line.index.value_or(
        line.entries.empty() ? kUnreportedIndex : raft::previous_index(line.entries.front().index));
    message.log_term = line.entry_term.value_or(kUnreportedTerm);
    message.commit = line.leader_commit.value_or(kUnreportedIndex);
    for (const check::TraceEntry& entry : line.entries) message.entries.push_back(entry_of(entry));
  }
  return message;
}

// True if the `durable` line names a term and a vote, and shows the same log as the disk had
// before.
bool stores_only_term(const std::vector<TraceRecord>& records, std::size_t place) {
  const TraceRecord& record = records[place];
  if (!record.stored_term || !record.stored_vote) return false;
  while (place-- > 0) {
    const TraceRecord& before = records[place];
    if (before.node != record.node) continue;
    if (before.known == FactKind::kTruncate) return false;
    if (before.known == FactKind::kDurable || before.known == FactKind::kStart ||
        before.known == FactKind::kRestart) {
      const bool same =
          before.stored_term == record.stored_term && before.stored_vote == record.stored_vote;
      return before.last == record.last && !same;
    }
  }
  return false;
}

// Fills the fields that both forms of a fact have in common.
Fact begun_fact(const TraceRecord& line, std::uint64_t id, std::uint64_t cause) {
  Fact fact;
  fact.id = fact.event = id;
  fact.cause = cause;
  fact.at = line.at;
  fact.node = line.node;
  fact.kind = line.known.value_or(FactKind::kNote);
  if (is_about_message(fact.kind)) {
    fact.message = line.message.value_or(0);
    fact.message_type = line.type;
    const bool arrives = fact.kind == FactKind::kReceive;
    const sim::Endpoint here{line.node, 0};
    fact.from = line.from.value_or(arrives ? sim::Endpoint{} : here);
    fact.to = line.to.value_or(arrives ? here : sim::Endpoint{});
  } else if (!line.entries.empty()) {
    fact.core.index = line.entries.front().index;
    fact.core.other_index = line.entries.back().index;
  }
  if (fact.kind == FactKind::kSnapshot) fact.core.index = line.index.value_or(raft::Index{});
  return fact;
}

}  // namespace

Fact fact_of_line(const std::vector<TraceRecord>& lines, std::size_t place, std::uint64_t cause) {
  const TraceRecord& line = lines[place];
  Fact fact = begun_fact(line, place + 1, cause);
  fact.term = fact.core.term = line.term;
  fact.core.peer = line.candidate.value_or(raft::NodeId{});
  fact.core.kind =
      line.granted == false ? raft::EventKind::kVoteRefused : raft::EventKind::kVoteGranted;
  if (line.role) fact.role = fact.core.role = core_role(*line.role);
  fact.commit = line.commit.value_or(raft::Index{});
  fact.applied = line.applied.value_or(raft::Index{});
  fact.last = line.last.value_or(raft::Index{});
  if (fact.kind == FactKind::kCommit) fact.core.index = fact.commit;
  if (fact.kind == FactKind::kDurable) fact.core.index = fact.last;
  if (fact.kind == FactKind::kDurable && stores_only_term(lines, place)) {
    fact.core.kind = raft::EventKind::kDurable;
    fact.durable_term = *line.stored_term;
    fact.durable_vote = *line.stored_vote;
  }
  if (fact.kind == FactKind::kTruncate) fact.core.index = line.from_index.value_or(raft::Index{});
  if (fact.kind == FactKind::kSnapshot) fact.core.term = line.entry_term.value_or(raft::Term{});
  if (!is_about_message(fact.kind)) return fact;
  fact.core.term = line.message_term.value_or(line.term);
  fact.core.granted = !line.reject.value_or(false);
  fact.has_core = line.reject.has_value();
  return fact;
}

Fact fact_for_record(const std::vector<TraceRecord>& lines, std::size_t place, std::uint64_t cause,
                     std::size_t send, const TraceNode& node) {
  Fact fact = fact_of_line(lines, place, cause);
  if (is_about_message(fact.kind)) {
    if (auto message = message_in_line(lines[send], fact_of_line(lines, send, 0)))
      fact.content = std::make_shared<const raft::Message>(*std::move(message));
    return fact;
  }
  if (node.role) fact.role = core_role(sim::role_name(*node.role));
  if (lines[place].kind == "compact" && lines[place].index)
    fact.detail = kv::Note{.kind = kv::NoteKind::kCompacted, .entry = *lines[place].index};
  if (fact.kind == FactKind::kCommit) fact.core.other_index = {node.commit_before};
  fact.core.pre_vote = lines[place].pre_vote == true;
  for (check::TraceEntry entry : lines[place].entries) {
    if (entry.text.empty()) entry.text = "?";  // or it would be called a no-op
    fact.entries.push_back(entry_of(entry));
  }
  return fact;
}

std::optional<raft::Message> whole_request(const TraceRecord& line, const Fact& fact) {
  const bool beats = line.type == "heartbeat", leads = beats || line.type == "append";
  if (leads ? !line.leader_commit : line.type != "vote" && line.type != "pre-vote")
    return std::nullopt;
  if (!beats && !(line.index && line.entry_term)) return std::nullopt;
  std::optional<raft::Message> request = message_in_line(line, fact);
  if (!request) return std::nullopt;
  // The fields that are still missing are those that this type of request does not use.
  if (!line.index) request->index = {};
  if (!line.entry_term) request->log_term = {};
  if (!line.leader_commit) request->commit = {};
  return request;
}

void TraceFacts::update(const TraceRun& trace) {
  const std::size_t first = trace.position() - trace.facts().size();
  if (done_ < first) {
    done_ = first;
    nodes_ = trace.nodes_after(first);
  }
  for (; done_ < trace.position(); ++done_) {
    const TraceRecord& line = trace.line(done_ + 1);
    TraceNode& node = nodes_[line.node];
    // The fact of a crash has the state that the node loses.
    const bool crashes = line.known == FactKind::kCrash;
    if (crashes) add_fact(trace, done_ + 1, node);
    if (line.node != raft::kNoNode) node.take(line);
    if (!crashes) add_fact(trace, done_ + 1, node);
  }
  while (!facts_.empty() && facts_.front().id <= first) facts_.pop_front();
}

void TraceFacts::add_fact(const TraceRun& trace, std::size_t id, const TraceNode& node) {
  const TraceRecord& line = trace.line(id);
  Fact fact = begun_fact(line, id, analysis::find_fact(trace.facts(), id)->cause);
  // Without numbers, a line belongs to the event of its cause at the same node.
  const Fact* cause = analysis::find_fact(facts_, fact.cause);
  const bool follows = cause != nullptr && cause->node == fact.node;
  fact.event = line.event.value_or(follows ? cause->event : id);
  fact.term = fact.core.term =
      fact.kind == FactKind::kCrash ? std::max(node.term, line.term) : node.term;
  if (node.role) fact.role = fact.core.role = core_role(sim::role_name(*node.role));
  fact.vote = node.vote.value_or(node.vote_before_crash);
  // A snapshot holds only entries that are committed and applied.
  fact.commit =
      line.commit.value_or(raft::Index{std::max(node.commit.value_or(0), node.snapshot_index)});
  fact.applied =
      line.applied.value_or(raft::Index{std::max(node.applied.value_or(0), node.snapshot_index)});
  fact.last = {node.last.value_or(0)};
  if (is_about_message(fact.kind)) {
    add_message(line, trace.links(id), fact);
  } else {
    const std::size_t count = line.entries.size();
    for (std::size_t i = count - std::min(count, most_entries_); i < count; ++i)
      fact.entries.push_back(entry_of(line.entries[i]));
  }
  if (fact.kind == FactKind::kVote && line.candidate && line.granted) {
    fact.has_core = true;
    fact.core.kind = *line.granted ? raft::EventKind::kVoteGranted : raft::EventKind::kVoteRefused;
    fact.core.peer = *line.candidate;
    fact.core.granted = *line.granted;
    fact.core.pre_vote = line.pre_vote == true;
    if (line.under_lease == true) fact.core.reason = raft::Reason::kLeaseNotExpired;
  } else if (line.counted) {
    fact.has_core = fact.core.granted = true;
    fact.core.kind = raft::EventKind::kVoteCounted;
    fact.core.peer = *line.counted;
  } else if (fact.kind == FactKind::kCommit) {
    fact.core.index = fact.commit;
    fact.core.other_index = {node.commit_before};
    fact.core.members = line.holders;
  } else if (fact.kind == FactKind::kTruncate) {
    fact.core.index = line.from_index.value_or(kUnreportedIndex);
  }
  facts_.push_back(std::move(fact));
}

// The line that sends a message reports the most about it.
void TraceFacts::add_message(const TraceRecord& line, const LineLinks& links, Fact& fact) {
  if (links.request != 0) fact.cause = links.request;
  if (const Fact* sent = analysis::find_fact(facts_, links.send)) {
    fact.cause = sent->id;
    fact.content = sent->content;
  }
  if (fact.content == nullptr) {
    std::optional<raft::Message> message = message_in_line(line, fact);
    if (!message) return;
    fact.content = std::make_shared<const raft::Message>(*std::move(message));
  }
  if (fact.from == sim::Endpoint{}) fact.from.node = fact.content->from;
  if (fact.to == sim::Endpoint{}) fact.to.node = fact.content->to;
}

}  // namespace explain
