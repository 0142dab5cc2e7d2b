#include "app/addons/own_raft/trace_checks/trace_differences.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "app/simulation/checks/reference_differences.h"

namespace check {
namespace {

using raft::MessageType;
using sim::FactKind;
using words::phrase;

Reported reported_by(const Seen& seen) {
  Reported out{.views = false,
               .simulated = seen.simulated,
               .append_arrivals = seen.append_arrives,
               .reply_arrivals = seen.answer_arrives,
               .append_indexes = seen.append_has_index,
               .commits = seen.leader_commit || seen.simulated || (seen.of_lab && seen.commit),
               .writes = seen.durable,
               .only_timers_campaign = seen.of_lab};
  if (seen.config) return out;
  std::set<NodeId> servers;
  for (const auto& [node, peers] : seen.peers) {
    servers.insert(node);
    servers.insert(peers.begin(), peers.end());
  }
  out.servers.assign(servers.begin(), servers.end());
  return out;
}

std::optional<MessageType> type_in(const TraceRecord& record) {
  if (record.known == FactKind::kNote) {
    // Our own traces send snapshots in chunks, and have such a note for each transfer.
    const bool begins = record.type == "snapshot" && record.to && record.index;
    return begins ? std::optional(MessageType::kSnapshot) : std::nullopt;
  }
  const bool of_message = record.known == FactKind::kSend || record.known == FactKind::kReceive ||
                          record.known == FactKind::kDrop || record.known == FactKind::kDuplicate;
  if (!of_message) return std::nullopt;
  if (record.type == "snapshot-chunk") return MessageType::kSnapshot;
  if (record.type == "snapshot-reply") return MessageType::kAppendReply;
  for (const MessageType type :
       {MessageType::kAppend, MessageType::kAppendReply, MessageType::kHeartbeat,
        MessageType::kHeartbeatReply, MessageType::kVote, MessageType::kVoteReply,
        MessageType::kSnapshot, MessageType::kTimeoutNow}) {
    if (raft::scenario_name(type) == record.type) return type;
  }
  return std::nullopt;
}

std::optional<Said> said_in(const TraceRecord& record, const sim::Fact& fact) {
  const auto type = type_in(record);
  if (!type) return std::nullopt;
  const bool arrives = record.known == FactKind::kReceive;
  const sim::Endpoint here{record.node, 0};
  Said said{.type = *type,
            .from = record.from.value_or(arrives ? sim::Endpoint{} : here).node,
            .to = record.to.value_or(arrives ? here : sim::Endpoint{}).node,
            .term = record.message_term.value_or(fact.term),
            .reject = record.reject,
            .index = record.index,
            .log_term = record.entry_term.value_or(Term{}),
            .last = record.index.value_or(Index{}),
            .answers_snapshot = record.type == "snapshot-reply"};
  if (said.from == raft::kNoNode || said.to == raft::kNoNode) return std::nullopt;
  if (*type == MessageType::kAppend && !record.entries.empty()) {
    said.last = record.entries.back().index;
    said.last_term = record.entries.back().term;
  }
  return said;
}

void set_rule(Difference& out, std::optional<BrokenRule> rule) {
  const auto set = [&out](std::string_view name, std::string_view cite, words::Phrase text) {
    out.name = name;
    out.cite = cite;
    out.rule = std::move(text);
  };
  if (!rule) return set("second-vote", "§5.2", phrase("A node votes once in a term."));
  switch (*rule) {
    case BrokenRule::kOlderLog:
      return set("vote-for-older-log", "§5.4.1",
                 phrase("Vote only for a log that is at least as up to date. The last term counts "
                        "first."));
    case BrokenRule::kCommitsOldTerm:
      return set("commits-old-term", "§5.4.2",
                 phrase("A leader counts copies only of an entry of its own term."));
    case BrokenRule::kCommitsWithoutMajority:
      return set("commits-without-majority", "§5.3",
                 phrase("A leader commits an entry only once a majority has it."));
    case BrokenRule::kRemovesEntry:
      return set("wrong-log-end", "§5.3",
                 phrase("A follower removes entries only from the first conflict on."));
    case BrokenRule::kOldLeader:
      return set("old-term-accepted", "§5.1", phrase("A node refuses a request of an older term."));
  }
}

}  // namespace

TraceDifferences::TraceDifferences(const Seen& seen, const ToldLogs& logs, const Model& model,
                                   Findings& findings)
    : seen_(seen),
      logs_(logs),
      model_(model),
      findings_(findings),
      reported_(reported_by(seen)),
      watch_(reported_) {}

void TraceDifferences::count(const TraceRecord& record) {
  position_ = {record.at, position_.events + 1};
}

void TraceDifferences::look(const TraceRecord& record, const sim::Fact& fact) {
  const auto sent = watch_.on_fact(fact, said_in(record, fact), position_);
  if (sent && is_term_certain(record)) check_acceptance(*sent, fact);
}

// Other traces may pair a `receive` with the wrong `send`, or print the log late.
void TraceDifferences::check_acceptance(const Flight& reply, const sim::Fact& fact) {
  const Said& said = reply.letter.said;
  if (!(seen_.simulated || seen_.of_lab) || !seen_.append || !reply.sure) return;
  if (said.type != MessageType::kAppendReply || said.reject != false) return;
  const Said& append = reply.request->said;
  if (append.type != MessageType::kAppend || !append.index || append.term != fact.term) return;
  if (reply.letter.copy || !logs_.end_of(fact.node, model_)) return;
  const NodeLog& log = model_.node(fact.node).log;
  kv::Difference step;
  step.peer = append.from;
  if (*append.index > fact.commit && !log.holds(*append.index, append.log_term)) {
    step.kind = kv::DifferenceKind::kAcceptsAppend;
    step.index = *append.index;
  } else if (said.index >= append.last && log.has(append.last) &&
             !log.holds(append.last, append.last_term)) {
    step.kind = kv::DifferenceKind::kLogHolds;
    step.index = append.last;
  } else {
    return;
  }
  Difference difference = difference_from(fact.node, step, reply.request->arrived);
  difference.evidence = position_;
  watch_.add(std::move(difference));
}

void TraceDifferences::report(BrokenRule rule, Violation violation) {
  // The findings keep only the first violations of a property, too.
  constexpr std::size_t kMostKept = 1000;
  if (broken_.size() < kMostKept) broken_.emplace_back(rule, violation);
  findings_.add(std::move(violation));
}

void TraceDifferences::finish() {
  std::set<std::pair<NodeId, NodeId>> links;
  for (const Refusals::Stall* stall : watch_.refusals().proven()) {
    if (stall->caught_up || !links.emplace(stall->leader, stall->follower).second) continue;
    const Index before = stall->proven_previous;
    findings_.add(
        Property::kLiveness, *stall->proof,
        phrase(
            "{1} has refused {2} times what follows entry {3}, and {4}, leader of term {5}, does "
            "not go back to an earlier one",
            stall->follower, Refusals::rounds_needed(reported_), before, stall->leader,
            stall->term),
        note_of(stall->first,
                phrase("{1} refuses what follows entry {2}", stall->follower, before)),
        {stall->leader, stall->follower});
  }
}

std::vector<Difference> TraceDifferences::list(const std::vector<TraceRecord>& trace,
                                               const std::vector<Violation>& violations) const {
  std::map<std::uint64_t, std::vector<Difference>> by_fact;
  const auto add = [&by_fact](std::optional<BrokenRule> rule, const Violation& violation) {
    Difference out{.node = violation.later.node, .text = violation.text};
    for (const NodeId other : violation.nodes) {
      if (other != out.node) out.peer = other;
    }
    out.deed = phrase("{1}.", violation.text.capitalised());
    set_rule(out, rule);
    by_fact[violation.later.id].push_back(std::move(out));
  };
  for (const auto& [rule, violation] : broken_) add(rule, violation);
  for (const Violation& violation : violations) {
    if (violation.property == Property::kVoteOnce) add(std::nullopt, violation);
  }
  RuleWatch all = watch_;
  for (std::size_t i = 0; i < trace.size() && !by_fact.empty(); ++i) {
    const auto here = by_fact.find(trace[i].id.value_or(trace[i].line));
    if (here == by_fact.end() || here->second.front().node != trace[i].node) continue;
    for (Difference& difference : here->second) {
      difference.at = difference.evidence = {trace[i].at, i + 1};
      all.add(std::move(difference));
    }
    by_fact.erase(here);
  }
  return all.list();
}

}  // namespace check
