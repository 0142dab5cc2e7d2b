#include "app/simulation/analysis/past.h"

#include <algorithm>
#include <cstddef>
#include <variant>

namespace analysis {
namespace {

bool is_deciding_note(const Fact& fact) {
  using enum raft::EventKind;
  if (const auto* note = std::get_if<kv::Note>(&fact.detail))
    return note->kind == kv::NoteKind::kCompacted || note->kind == kv::NoteKind::kDoesNotChange;
  if (!fact.has_core) return false;
  const raft::Event& event = fact.core;
  if (event.kind == kMessageIgnored)
    return event.reason == raft::Reason::kNotPromotable || denies_vote(fact);
  return event.kind == kSnapshotSent || event.kind == kProposalDropped ||
         event.kind == kTransferAborted;
}

bool is_deciding(const Fact& fact) {
  switch (fact.kind) {
    case FactKind::kSend:
      return std::holds_alternative<sim::TriesAgain>(fact.detail);
    case FactKind::kReceive:
      return fact.message_type == "timeout-now" ||
             std::holds_alternative<sim::IgnoresRedirect>(fact.detail);
    case FactKind::kDrop:
      return fact.from.client != 0 || fact.to.client != 0;
    case FactKind::kCommit:
      return fact.role == raft::Role::kLeader;
    case FactKind::kNote:
      return is_deciding_note(fact);
    case FactKind::kApply:
    case FactKind::kDurable:
    case FactKind::kDuplicate:
      return false;
    default:
      return true;
  }
}

}  // namespace

bool starts_campaign(const Fact& fact) {
  return fact.kind == FactKind::kRole &&
         (fact.core.role == raft::Role::kCandidate || fact.core.role == raft::Role::kPreCandidate);
}

bool wins_election(const Fact& fact) {
  return fact.kind == FactKind::kRole && fact.core.role == raft::Role::kLeader;
}

bool denies_vote(const Fact& fact) {
  return fact.has_core && (fact.core.kind == raft::EventKind::kVoteRefused ||
                           (fact.core.kind == raft::EventKind::kMessageIgnored &&
                            fact.core.reason == raft::Reason::kLeaseNotExpired));
}

void Past::begin(const ClusterView& view) {
  if (const raft::ConfState* members = view.members()) first_members_ = *members;
}

void Past::on_fact(const Fact& fact) {
  constexpr std::size_t kMostFacts = 20000;
  if (fact.kind == FactKind::kReceive &&
      (fact.message_type == "heartbeat" || fact.message_type == "append"))
    heard_[fact.node] = {fact.from.node, {fact.at, fact.event}};
  if (wins_election(fact)) heard_.erase(fact.node);
  if (starts_campaign(fact) && heard_.contains(fact.node))
    heard_before_[fact.id] = heard_[fact.node];
  if (!is_deciding(fact)) return;
  facts_.push_back(fact);
  if (facts_.size() <= kMostFacts) return;
  heard_before_.erase(facts_.front().id);
  facts_.pop_front();
  whole_ = false;
}

const Fact* Past::latest(const Fits& fits, std::uint64_t before) const {
  const auto found = std::find_if(facts_.rbegin(), facts_.rend(),
                                  [&](const Fact& fact) { return fact.id < before && fits(fact); });
  return found != facts_.rend() ? &*found : nullptr;
}

const Fact* Past::latest(NodeId node, FactKind kind, std::uint64_t before) const {
  return latest([&](const Fact& fact) { return fact.node == node && fact.kind == kind; }, before);
}

const Fact* Past::first(const Fits& fits, std::uint64_t after) const {
  const auto found = std::find_if(facts_.begin(), facts_.end(),
                                  [&](const Fact& fact) { return fact.id > after && fits(fact); });
  return found != facts_.end() ? &*found : nullptr;
}

std::vector<const Fact*> Past::all(const Fits& fits, std::uint64_t after) const {
  std::vector<const Fact*> found;
  for (const Fact& fact : facts_) {
    if (fact.id > after && fits(fact)) found.push_back(&fact);
  }
  return found;
}

const Fact* Past::win_of(raft::Term term) const {
  return latest([&](const Fact& fact) { return wins_election(fact) && fact.term == term; });
}

const Fact* Past::end_of(const Fact& win) const {
  return first(
      [&](const Fact& fact) {
        return fact.node == win.node &&
               (fact.kind == FactKind::kRole || fact.kind == FactKind::kCrash ||
                fact.kind == FactKind::kHalt);
      },
      win.id);
}

std::vector<const Fact*> Past::tries_up_to(const Fact& start) const {
  const Fact* calm = latest(
      [&](const Fact& fact) {
        return fact.node == start.node &&
               (fact.kind == FactKind::kRestart || wins_election(fact) ||
                (fact.kind == FactKind::kRole && fact.core.leader != raft::kNoNode));
      },
      start.id);
  return all(
      [&](const Fact& fact) {
        return fact.node == start.node && starts_campaign(fact) && fact.id <= start.id;
      },
      calm != nullptr ? calm->id : 0);
}

const Fact* Past::append_of(EntryId entry, NodeId node) const {
  const auto is_it = [&](const raft::EntryPtr& one) {
    return one != nullptr && one->index == entry.index && one->term == entry.term;
  };
  return first([&](const Fact& fact) {
    const bool is_its_node = node != raft::kNoNode
                                 ? fact.node == node
                                 : fact.role == raft::Role::kLeader && fact.term == entry.term;
    return fact.kind == FactKind::kAppend && is_its_node &&
           std::any_of(fact.entries.begin(), fact.entries.end(), is_it);
  });
}

const raft::ConfState* Past::members_before(const Fact& fact) const {
  const Fact* change =
      latest([&](const Fact& one) { return one.node == fact.node && !one.config.voters.empty(); },
             fact.id);
  if (change != nullptr) return &change->config;
  return whole_ ? &first_members_ : nullptr;
}

std::optional<Past::Heard> Past::last_heard(const Fact& start) const {
  const auto found = heard_before_.find(start.id);
  return found != heard_before_.end() ? std::optional(found->second) : std::nullopt;
}

}  // namespace analysis
