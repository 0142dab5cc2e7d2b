#include "tests/claims/why/reading.h"

#include <algorithm>

#include "app/simulation/scenario/parser.h"
#include "kv/command.h"

namespace claims {

using raft::MessageType;

bool goes(const Fact& fact, FactKind kind, NodeId from, NodeId to) {
  return fact.kind == kind && fact.from.node == from && fact.to.node == to;
}

const Fact* in_election(const Reading& r, const Ballot& ballot,
                        const std::function<bool(const Fact&)>& fits) {
  return r.last([&](const Fact& fact) { return fact.id > ballot.start->id && fits(fact); },
                ballot.start->event);
}

const Fact* reaction(const Reading& r, const Ballot& ballot, NodeId voter,
                     const std::function<bool(const Fact&)>& fits) {
  return in_election(r, ballot, [&](const Fact& fact) {
    if (fact.node != voter || !fact.has_core || !fits(fact)) return false;
    return r.record.last(fact.event, fact.event, [&](const Fact& arrival) {
      return arrival.id == fact.cause && ballot.is_request(arrival, voter);
    }) != nullptr;
  });
}

bool describes(const std::string& words, const raft::EntryPtr& entry) {
  const auto has = [&words](const std::string& part) {
    return words.find(part) != std::string::npos;
  };
  if (entry == nullptr) return false;
  if (entry->type != raft::EntryType::kNormal) return has("members") || has("joint");
  // A refused change of members leaves an empty entry, too.
  if (entry->data.empty()) return has("no-op") || words == "noop";
  const Result<kv::Command> command = kv::decode(entry->data);
  if (!command) return false;
  if (command->op == kv::Op::kCompact)
    return has("through " + std::to_string(command->compact_index.value)) ||
           words == "compact " + std::to_string(command->compact_index.value);
  return has(command->key) && has(command->value);
}

void condition(WhyBook& book, std::string_view key,
               const std::function<bool(const Reading&)>& is_so) {
  book.claim(key, [is_so](const Said&, Reading& r) { return is_so(r) == r.condition_holds; });
}

bool is_newer(EntryName a, EntryName b) {
  return std::pair(a.term, a.index) > std::pair(b.term, b.index);
}

bool falls_short(const raft::ConfState& members, const std::function<bool(NodeId)>& counts,
                 std::uint64_t have, std::uint64_t need) {
  const auto in = [&](const std::vector<NodeId>& half) {
    return !half.empty() && need == half.size() / 2 + 1 &&
           have == static_cast<std::uint64_t>(std::count_if(half.begin(), half.end(), counts));
  };
  return have < need && (in(members.voters) || in(members.outgoing));
}

bool Ballot::is_request(const Fact& fact, NodeId voter) const {
  return fact.content != nullptr && fact.from.node == candidate && fact.to.node == voter &&
         fact.content->term.value == term &&
         fact.content->type == (pre_vote ? MessageType::kPreVote : MessageType::kVote);
}

bool Ballot::is_reply(const Fact& fact, NodeId voter) const {
  return fact.content != nullptr && fact.from.node == voter && fact.to.node == candidate &&
         (fact.content->reject || fact.content->term.value == term) &&
         fact.content->type == (pre_vote ? MessageType::kPreVoteReply : MessageType::kVoteReply);
}

bool Reading::any_node(const std::function<bool(NodeId)>& is) const {
  const std::vector<NodeId> all = record.nodes(now);
  return std::any_of(all.begin(), all.end(), is);
}

bool Reading::is_committed(EntryName name) const {
  if (name.term == 0) return !record.commits(name.index, now).empty();
  return record.commit(name, now).has_value();
}

EntryName Reading::meant(EntryName name) const {
  if (name.term != 0) return name;
  if (name.index == entry.index && entry.term != 0) return entry;
  if (leader() != raft::kNoNode && node(leader()).last >= name.index)
    return {name.index, record.term_at(leader(), name.index, now)};
  const std::vector<Commit> commits = record.commits(name.index, now);
  return commits.empty() ? name : commits.back().name;
}

bool Reading::has_broken_rules() const {
  if (source != &kBuiltInCore) return true;
  const auto breaks = [this](const session::RecordedCommand& command) {
    if (command.at.events >= now) return false;
    const sim::Command typed = *scenario::parse_command(command.line);
    if (const auto* crash = std::get_if<sim::Crash>(&typed)) return crash->lose == sim::Lose::kDisk;
    if (const auto* fault = std::get_if<sim::DiskFault>(&typed))
      return fault->kind == sim::DiskFaultKind::kLie;
    return std::holds_alternative<sim::SetMistake>(typed);
  };
  const auto is_past = [this](const check::Violation& violation) {
    return violation.event <= now && violation.property != check::Property::kLiveness;
  };
  return std::any_of(record.commands().begin(), record.commands().end(), breaks) ||
         std::any_of(record.violations().begin(), record.violations().end(), is_past);
}

const Fact* Reading::at(sim::Instant tick, const std::function<bool(const Fact&)>& fits) const {
  return last([&](const Fact& fact) { return fact.at == tick && fits(fact); });
}

const sim::MessageView* Reading::in_flight(std::uint64_t id) const {
  const auto found = std::find_if(view.messages.begin(), view.messages.end(),
                                  [id](const sim::MessageView& one) { return one.id == id; });
  return found == view.messages.end() ? nullptr : &*found;
}

const sim::LinkView& Reading::link(NodeId from, NodeId to) const {
  for (const sim::LinkView& one : view.links) {
    if (one.from.node == from && one.to.node == to) return one;
  }
  throw std::invalid_argument("no such link");
}

bool Reading::is_open(NodeId from, NodeId to) const {
  return from == to || trial::carries(link(from, to));
}

bool Reading::counts(NodeId leader, NodeId id, std::uint64_t index) const {
  const sim::NodeView& counter = *view.node(leader);
  if (id != leader && (source->is_trace || (source->own_core && counter.progress.empty())))
    return has_acknowledgement(leader, id, index);
  // Without `durable` lines, each write counts as stored at once.
  const auto stores = [id](const check::TraceRecord* line) {
    return line->node == id && line->known == FactKind::kDurable;
  };
  if (id == leader && source->is_trace &&
      std::none_of(source->lines.begin(), source->lines.end(), stores))
    return counter.last.value >= index;
  if (id == leader)
    return counter.durable.value >= index ||
           counter.mistakes.has(raft::Mistake::kLeaderCountsUnsynced);
  return std::any_of(counter.progress.begin(), counter.progress.end(),
                     [&](const sim::ProgressView& peer) {
                       return peer.node == id && peer.progress.match.value >= index;
                     });
}

bool Reading::has_acknowledgement(NodeId leader, NodeId id, std::uint64_t index) const {
  return last([&](const Fact& fact) {
           return goes(fact, FactKind::kReceive, id, leader) &&
                  fact.message_type == "append-reply" && !fact.content->reject &&
                  fact.content->term.value == node(leader).term &&
                  fact.content->index.value >= index;
         }) != nullptr;
}

Ballot Reading::ballot_of(NodeId candidate) const {
  const Fact* start = last([candidate](const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.node == candidate &&
           (fact.role == raft::Role::kCandidate || fact.role == raft::Role::kPreCandidate);
  });
  if (start == nullptr) throw std::invalid_argument("it never stood for election");
  const bool pre_vote = start->role == raft::Role::kPreCandidate;
  return {candidate, start, pre_vote, start->term.value + (pre_vote ? 1 : 0)};
}

const raft::ConfState& Reading::newest_members() const {
  const NodeState* newest = nullptr;
  for (const NodeId id : record.nodes(now)) {
    const NodeState& one = node(id);
    if (!one.members.voters.empty() && (newest == nullptr || one.applied > newest->applied))
      newest = &one;
  }
  if (newest == nullptr) throw std::invalid_argument("no node knows the members");
  return newest->members;
}

bool Reading::reaches_majority(NodeId id) const {
  return runs(id) && is_majority(node(id).members, [&](NodeId other) {
           return runs(other) && is_open(id, other) && is_open(other, id);
         });
}

bool Reading::may_lead(NodeId id) const {
  return runs(id) && votes_in(node(id).members, id) && view.node(id)->reason.empty();
}

bool Reading::is_hopeless(NodeId id) const {
  const NodeState& own = node(id);
  const auto would_vote = [&](NodeId voter) {
    return !is_newer(node(voter).last_entry(), own.last_entry());
  };
  if (!has_broken_rules() && !is_majority(own.members, would_vote)) return true;
  if (!is_candidate(id)) return false;
  const auto is_no = [](const Fact& fact) {
    return fact.core.kind == raft::EventKind::kVoteRefused ||
           fact.core.kind == raft::EventKind::kMessageIgnored;
  };
  const auto is_yes = [](const Fact& fact) {
    return fact.core.kind == raft::EventKind::kVoteGranted;
  };
  const Ballot own_ballot = ballot_of(id);
  return !is_majority(own.members, [&](NodeId voter) {
    const bool said_no = reaction(*this, own_ballot, voter, is_no) != nullptr &&
                         reaction(*this, own_ballot, voter, is_yes) == nullptr;
    return !said_no && !lists(view.node(id)->votes.rejected, voter);
  });
}

bool Reading::is_best(NodeId id) const {
  const auto is_later = [&](NodeId other) { return node(other).last_entry().term > node(id).term; };
  return (leader() == id && !any_node(is_later)) || !any_node([&](NodeId other) {
           return is_newer(node(other).last_entry(), node(id).last_entry());
         });
}

bool Reading::is_candidate(NodeId id) const {
  const sim::RoleName role = node(id).role;
  return runs(id) && (role == sim::RoleName::kCandidate || role == sim::RoleName::kPreCandidate);
}

}  // namespace claims
