#include "app/explaining/why/trace_facts.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/explaining/explain/causes.h"
#include "app/explaining/trace_run/trace_node.h"
#include "app/simulation/analysis/facts.h"

namespace why {

using check::TraceRecord;

namespace {

raft::Role role_named(const std::string& name) {
  if (name == "leader") return raft::Role::kLeader;
  if (name == "candidate") return raft::Role::kCandidate;
  return name == "pre-candidate" ? raft::Role::kPreCandidate : raft::Role::kFollower;
}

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

// Returns null if the line does not report the message's type or term, or the answer of a reply.
std::shared_ptr<const raft::Message> message_in_line(const TraceRecord& line, const Fact& fact) {
  const auto type = type_named(line.type);
  const bool sender_tells_term = fact.kind == FactKind::kSend && check::is_term_certain(line);
  if (!type || (!line.message_term && !sender_tells_term)) return nullptr;
  raft::Message message{*type, fact.to.node, fact.from.node, line.message_term.value_or(line.term)};
  if (raft::is_reply(*type)) {
    const std::optional<bool> rejects = is_rejection(line, fact);
    if (!rejects) return nullptr;
    message.reject = *rejects;
    message.index = line.index.value_or(raft::Index{});
  } else {
    message.index = line.index.value_or(
        line.entries.empty() ? kUnreportedIndex : raft::previous_index(line.entries.front().index));
    message.log_term = line.entry_term.value_or(kUnreportedTerm);
    message.commit = line.leader_commit.value_or(kUnreportedIndex);
    for (const check::TraceEntry& entry : line.entries)
      message.entries.push_back(explain::entry_of(entry));
  }
  return std::make_shared<const raft::Message>(std::move(message));
}

}  // namespace

void TraceFacts::Known::take(const TraceRecord& line) {
  if (!line.known || *line.known == FactKind::kCrash || *line.known == FactKind::kHalt ||
      *line.known == FactKind::kDuplicate || *line.known == FactKind::kCommand) {
    term = std::max(term, line.term);
    return;
  }
  const FactKind kind = *line.known;
  const bool boots = kind == FactKind::kStart || kind == FactKind::kRestart;
  if (boots) {
    role = raft::Role::kFollower;
    commit = applied = {};
    durable = line.last;
  }
  if (std::exchange(term, line.term) != line.term) vote = {};
  if (line.role) role = role_named(*line.role);
  if (kind == FactKind::kVote && line.granted == true && line.pre_vote != true)
    vote = line.candidate.value_or(vote);
  vote = line.vote.value_or(vote);
  if (kind == FactKind::kSnapshot && line.index) {
    commit = std::max(commit, *line.index);
    applied = std::max(applied, *line.index);
  }
  commit = line.commit.value_or(commit);
  applied = line.applied.value_or(applied);
  if (boots || kind == FactKind::kCommit) commit_before = std::exchange(commit_line, commit);
  if (line.config) config = &*line.config;
  take_log(line);
}

void TraceFacts::Known::take_log(const TraceRecord& line) {
  if (line.known == FactKind::kDurable) {
    if (line.last) durable = line.last;
    return;
  }
  std::optional<raft::Index> changed_from;
  if (line.known == FactKind::kTruncate && line.from_index && line.from_index->value != 0) {
    changed_from = line.from_index;
    last = raft::previous_index(*changed_from);
  } else if (line.known == FactKind::kAppend && !line.entries.empty()) {
    changed_from = line.entries.front().index;
    last = line.entries.back().index;
  }
  if (changed_from && durable) durable = std::min(*durable, raft::previous_index(*changed_from));
  last = line.last.value_or(last);
}

void TraceFacts::update(const explain::TraceRun& trace) {
  const std::size_t first = trace.position() - trace.facts().size();
  for (; done_ < trace.position(); ++done_) {
    const TraceRecord& line = trace.line(done_ + 1);
    Known& node = nodes_[line.node];
    if (line.node != raft::kNoNode) node.take(line);
    if (done_ >= first) add_fact(trace, done_ + 1, node);
  }
  while (!facts_.empty() && facts_.front().id <= first) facts_.pop_front();
}

void TraceFacts::add_fact(const explain::TraceRun& trace, std::size_t id, const Known& node) {
  const TraceRecord& line = trace.line(id);
  const Fact& plain = *analysis::find_fact(trace.facts(), id);
  Fact fact;
  fact.id = id;
  fact.cause = plain.cause;
  fact.at = line.at;
  fact.node = line.node;
  fact.kind = line.known.value_or(FactKind::kNote);
  // Without numbers, a line belongs to the event of its cause at the same node.
  const Fact* cause = analysis::find_fact(facts_, fact.cause);
  const bool follows = cause != nullptr && cause->node == fact.node;
  fact.event = line.event.value_or(follows ? cause->event : id);
  fact.term = fact.core.term = node.term;
  fact.role = fact.core.role = node.role;
  fact.vote = node.vote;
  fact.commit = node.commit;
  fact.applied = node.applied;
  fact.last = node.last;
  if (explain::is_about_message(fact.kind)) {
    fact.message = plain.message;
    fact.message_type = plain.message_type;
    fact.from = plain.from;
    fact.to = plain.to;
    add_message(line, trace.links(id), fact);
  } else if (!line.entries.empty()) {
    const std::size_t count = line.entries.size();
    for (std::size_t i = count - std::min(count, most_entries_); i < count; ++i)
      fact.entries.push_back(explain::entry_of(line.entries[i]));
    fact.core.index = line.entries.front().index;
    fact.core.other_index = line.entries.back().index;
  }
  if (fact.kind == FactKind::kVote && line.candidate && line.granted) {
    fact.has_core = true;
    fact.core.kind = *line.granted ? raft::EventKind::kVoteGranted : raft::EventKind::kVoteRefused;
    fact.core.peer = *line.candidate;
    fact.core.granted = *line.granted;
    fact.core.pre_vote = line.pre_vote == true;
  } else if (line.counted) {
    fact.has_core = fact.core.granted = true;
    fact.core.kind = raft::EventKind::kVoteCounted;
    fact.core.peer = *line.counted;
  } else if (fact.kind == FactKind::kCommit) {
    fact.core.index = node.commit;
    fact.core.other_index = node.commit_before;
    fact.core.members = line.holders;
  } else if (fact.kind == FactKind::kTruncate) {
    fact.core.index = line.from_index.value_or(kUnreportedIndex);
  } else if (fact.kind == FactKind::kSnapshot) {
    fact.core.index = line.index.value_or(raft::Index{});
  }
  facts_.push_back(std::move(fact));
}

// The line that sends a message reports the most about it.
void TraceFacts::add_message(const TraceRecord& line, const explain::LineLinks& links, Fact& fact) {
  if (links.request != 0) fact.cause = links.request;
  if (const Fact* sent = analysis::find_fact(facts_, links.send)) {
    fact.cause = sent->id;
    fact.content = sent->content;
  }
  if (fact.content == nullptr) fact.content = message_in_line(line, fact);
  if (fact.content == nullptr) return;
  if (fact.from == sim::Endpoint{}) fact.from.node = fact.content->from;
  if (fact.to == sim::Endpoint{}) fact.to.node = fact.content->to;
}

}  // namespace why
