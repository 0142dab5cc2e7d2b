// Which values a fact shows to have changed. This is the same for the built-in core, an own core
// and a trace.
#include <algorithm>
#include <variant>

#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/decisions/recorder.h"
#include "kv/command.h"

namespace decisions {
namespace {

using enum ValueKind;
using raft::EventKind;
using sim::FactKind;

constexpr std::uint64_t kNoEnd = UINT64_MAX;

Write write_at(raft::NodeId node, ValueKind kind, std::uint64_t now, Span indexes = {}) {
  return {{kind, node.value}, now, indexes};
}

Write state_write(raft::NodeId node, sim::NodeState state) {
  return write_at(node, kRunning, static_cast<std::uint64_t>(state));
}

// What a node has after a start, or what its disk holds after it has stopped.
template <class State>
void add_stored_values(raft::NodeId node, const State& state, raft::Index first, raft::Index stored,
                       std::vector<Write>& writes) {
  writes.insert(writes.end(),
                {write_at(node, kTerm, state.term.value), write_at(node, kVote, state.vote.value),
                 write_at(node, kLog, state.last.value, {1, kNoEnd}),
                 write_at(node, kStored, stored.value, {1, stored.value}),
                 write_at(node, kCommit, state.commit.value, {1, state.commit.value}),
                 write_at(node, kApplied, state.applied.value, {1, state.applied.value}),
                 write_at(node, kFirst, first.value, {1, first.value - 1}),
                 write_at(node, kMembers, members_number(state.config))});
}

void add_end_of_office(raft::NodeId node, std::vector<Write>& writes) {
  writes.insert(writes.end(),
                {write_at(node, kRole, static_cast<std::uint64_t>(raft::Role::kFollower)),
                 write_at(node, kLeader, 0), write_at(node, kTransfer, 0)});
}

Shown start_of(const sim::Fact& fact) {
  Shown shown{fact.kind == FactKind::kStart ? WorldRule::kBoots : WorldRule::kShowsRestart};
  // The server's rule for a start is the only one that declares this write.
  if (fact.kind == FactKind::kRestart) shown.kind = kRunning;
  shown.writes = {state_write(fact.node, sim::NodeState::kUp)};
  add_end_of_office(fact.node, shown.writes);
  add_stored_values(fact.node, fact, raft::next_index(fact.base), fact.last, shown.writes);
  return shown;
}

Shown role_of(const sim::Fact& fact) {
  const bool leads = fact.role == raft::Role::kLeader;
  Shown shown{leads                                    ? WorldRule::kShowsLeader
              : fact.role == raft::Role::kCandidate    ? WorldRule::kShowsElection
              : fact.role == raft::Role::kPreCandidate ? WorldRule::kShowsPreVote
              : analysis::resigns(fact)                ? WorldRule::kShowsResignation
                                                       : WorldRule::kShowsFollower,
              kRole};
  shown.writes = {write_at(fact.node, kRole, static_cast<std::uint64_t>(fact.role)),
                  write_at(fact.node, kLeader, fact.core.leader.value)};
  if (leads) shown.writes.push_back(write_at(fact.node, kMatch, 0));
  return shown;
}

Shown vote_of(const sim::Fact& fact) {
  if (fact.core.kind == EventKind::kVoteRefused) return {WorldRule::kShowsRefusedVote, {}, true};
  const ValueKind kind = fact.core.pre_vote ? kPreVote : kVote;
  return {WorldRule::kShowsVote, kind, false, {write_at(fact.node, kind, fact.core.peer.value)}};
}

Shown snapshot_of(const sim::Fact& fact) {
  const std::uint64_t index = fact.core.index.value;
  const raft::NodeId node = fact.node;
  return {WorldRule::kShowsSnapshot,
          kFirst,
          false,
          {write_at(node, kFirst, index + 1, {1, index}), write_at(node, kLog, index, {1, kNoEnd}),
           write_at(node, kCommit, std::max(index, fact.commit.value), {1, index}),
           write_at(node, kMembers, members_number(fact.config))}};
}

Shown of_note(const sim::Fact& fact, const kv::Note& note) {
  using enum kv::NoteKind;
  const std::uint64_t entry = note.entry.value;
  const Write for_peer{{kSnapshot, fact.node.value, note.peer.value}, entry, only(entry)};
  if (note.difference) return {WorldRule::kShowsDifference};
  switch (note.kind) {
    case kCompacted:
      return {WorldRule::kShowsCompaction,
              kFirst,
              false,
              {write_at(fact.node, kFirst, entry + 1, only(entry))}};
    case kPlacedSnapshot:
      return {WorldRule::kPlacesSnapshot,
              {},
              false,
              {write_at(fact.node, kApplied, entry, {1, entry})}};
    case kMakesSnapshot:
      return {{}, kSnapshot, false, {for_peer}};
    case kSnapshotReady:
      return {WorldRule::kHasMadeSnapshot};
    case kSendsSnapshot:
      return {WorldRule::kSendsSnapshot, {}, false, {for_peer}};
    case kNotNeeded:
    case kNotAnswered:
    case kNotReadable:
    case kStopsSending:
    case kNoLongerMember:
      return {WorldRule::kStopsSendingSnapshot};
    case kNotRepeated:
    case kAppliesAgain:
      return {WorldRule::kRemarks};
    case kLeadsAlready:
    case kHandsOverAlready:
    case kForgetsNobody:
    case kDoesNotCompact:
    case kDoesNotChange:
    case kDoesNotInstall:
    case kRefuses:
    case kAppliesAtOnce:
    case kHasNoCall:
    case kReadsSafely:
      return note.repeated ? Shown{} : Shown{WorldRule::kRefusesCommand};
    case kStoredChunk:
    case kNoRoomForChunk:
    case kCannotMake:
    case kSnapshotArrived:
    case kPrinted:
    case kDiffers:
      break;
  }
  return {};
}

// For the core's events that have no FactKind of their own.
Shown of_core_note(const sim::Fact& fact) {
  const raft::Event& event = fact.core;
  const auto of_peer = [&](ValueKind kind, raft::Index now, Span indexes = {}) {
    return Write{{kind, fact.node.value, event.peer.value}, now.value, indexes};
  };
  const auto sets = [&](WorldRule rule, ValueKind kind, std::uint64_t now) {
    return Shown{rule, kind, false, {write_at(fact.node, kind, now)}};
  };
  const EventKind kind = event.kind;
  if (kind == EventKind::kProgressChanged)
    return {WorldRule::kShowsMatch, kMatch, false, {of_peer(kMatch, event.index)}};
  if (kind == EventKind::kProgressLowered && event.reason == raft::Reason::kEntriesLost)
    return {{}, kMatch, false, {of_peer(kMatch, raft::previous_index(event.other_index))}};
  if (kind == EventKind::kProgressLowered)
    return {{}, kNext, false, {of_peer(kNext, event.other_index)}};
  if (kind == EventKind::kSnapshotSent)
    return {{}, kNext, false, {of_peer(kNext, raft::next_index(event.index))}};
  if (kind == EventKind::kTransferStarted)
    return sets(WorldRule::kShowsTransfer, kTransfer, event.peer.value);
  if (kind == EventKind::kTransferAborted) {
    const bool steps_down = event.reason == raft::Reason::kHigherTermSeen;
    return sets(steps_down ? WorldRule::kShowsEndOfTransfer : WorldRule::kShowsTransfer, kTransfer,
                0);
  }
  if (kind == EventKind::kReadConfirmed)
    return {{}, kReadIndex, false, {write_at(fact.node, kReadIndex, event.index.value)}};
  if (kind == EventKind::kAppendRefused) return {WorldRule::kShowsRefusedAppend, {}, true};
  if (analysis::refuses_change(event.reason) || event.reason == raft::Reason::kNotPromotable ||
      event.reason == raft::Reason::kFormerLease)
    return {WorldRule::kShowsRefusedOrder, {}, true};
  if (kind == EventKind::kCommitHeld || kind == EventKind::kProposalDropped)
    return {WorldRule::kShowsHoldingBack, {}, true};
  return {{}, {}, kind == EventKind::kMessageIgnored};
}

Shown of_client(const sim::Fact& fact) {
  const std::uint64_t request = fact.kind == FactKind::kRequest ? fact.message : fact.request;
  if (const auto* ending = std::get_if<sim::Ending>(&fact.detail)) {
    return {ending->outcome == sim::Outcome::kOk        ? WorldRule::kGetsAnswer
            : ending->outcome == sim::Outcome::kUnknown ? WorldRule::kGivesUp
                                                        : WorldRule::kGetsRefusal,
            {},
            false,
            {{{kAnswer, 0, request}, static_cast<std::uint64_t>(ending->outcome)}}};
  }
  const WorldRule rule =
      fact.kind == FactKind::kRequest                             ? WorldRule::kCalls
      : std::holds_alternative<sim::AsksAgain>(fact.detail)       ? WorldRule::kLearnsOfReplacement
      : std::holds_alternative<sim::IgnoresRedirect>(fact.detail) ? WorldRule::kIgnoresHint
                                                                  : WorldRule::kHears;
  return {rule, {}, false, {{{kRequest, 0, request}}}};
}

// A trace may say only how far the node has come.
Span span_to(raft::Index first, raft::Index last, raft::Index reached) {
  return last.value > 0 ? Span{first.value, last.value} : only(reached.value);
}

Span stored_span(const sim::Fact& fact) {
  // A write without entries stores a snapshot, unless it stores only the term and the vote.
  if (fact.entries.empty() && fact.core.kind != EventKind::kDurable &&
      fact.durable_applied.value > 0)
    return {1, fact.core.index.value};
  if (fact.entries.empty() || !fact.entries.front()) return {};
  return {fact.entries.front()->index.value, fact.core.index.value};
}

void add_keys(const sim::NodeView& node, const std::vector<Decision>& of_event,
              Decision& decision) {
  for (const raft::EntryPtr& entry : decision.entries) {
    if (!entry || entry->type != raft::EntryType::kNormal || entry->data.empty()) continue;
    const Result<kv::Command> command = kv::decode(entry->data);
    if (!command || kv::is_read(command->op) || command->op == kv::Op::kCompact) continue;
    const auto row = node.rows->find(command->key);
    const bool is_absent = row == node.rows->end();
    if (is_absent ? command->op != kv::Op::kDelete : row->second.index != entry->index) continue;
    // A delete changes nothing if it is a repeat, or if the key is absent already.
    const auto blocks_it = [&](const Decision& one) {
      return one.who == decision.who && one.effect().blocks.has_any(kKey) &&
             one.indexes.has(entry->index.value);
    };
    if (is_absent && std::any_of(of_event.begin(), of_event.end(), blocks_it)) continue;
    decision.writes.push_back({{kKey, node.id.value, key_number(command->key)},
                               is_absent ? 0 : entry->index.value,
                               only(entry->index.value)});
  }
}

// A leader knows nothing of a new member's log, even if that node was a member before.
void add_new_matches(const sim::NodeView& node, Decision& decision) {
  for (const sim::ProgressView& peer : node.progress) {
    if (peer.progress.match.value == 0)
      decision.writes.push_back({{kMatch, node.id.value, peer.node.value}});
  }
}

}  // namespace

Shown shown_by(const sim::Fact& fact) {
  const raft::NodeId node = fact.node;
  const raft::Event& event = fact.core;
  const auto sets = [node](WorldRule rule, ValueKind kind, std::uint64_t now, Span indexes = {}) {
    return Shown{rule, kind, false, {write_at(node, kind, now, indexes)}};
  };
  const auto becomes = [node](WorldRule rule, sim::NodeState state) {
    return Shown{rule, {}, false, {state_write(node, state)}};
  };
  switch (fact.kind) {
    case FactKind::kStart:
    case FactKind::kRestart:
      return start_of(fact);
    case FactKind::kCrash:
      return becomes(WorldRule::kCrashes, sim::NodeState::kDown);
    case FactKind::kPause:
      return becomes(WorldRule::kPauses, sim::NodeState::kPaused);
    case FactKind::kResume:
      return becomes(WorldRule::kResumes, sim::NodeState::kUp);
    case FactKind::kHalt:
      return becomes(WorldRule::kHalts, sim::NodeState::kHalted);
    case FactKind::kTerm:
      return {WorldRule::kShowsTerm,
              kTerm,
              false,
              {write_at(node, kTerm, fact.term.value), write_at(node, kVote, fact.vote.value)}};
    case FactKind::kRole:
      return role_of(fact);
    case FactKind::kVote:
      return vote_of(fact);
    case FactKind::kAppend:
      return sets(WorldRule::kShowsAppend, kLog, std::max(fact.last, event.other_index).value,
                  span_to(event.index, event.other_index, fact.last));
    case FactKind::kTruncate:
      return sets(WorldRule::kShowsRemoval, kLog, std::max(event.index.value, std::uint64_t{1}) - 1,
                  {event.index.value, kNoEnd});
    case FactKind::kCommit:
      return sets(fact.role == raft::Role::kLeader ? WorldRule::kShowsLeadersCommit
                                                   : WorldRule::kShowsCommit,
                  kCommit, event.index.value,
                  {std::min(event.other_index.value + 1, event.index.value), event.index.value});
    case FactKind::kApply:
      return sets(WorldRule::kShowsApply, kApplied, std::max(fact.applied, event.other_index).value,
                  span_to(event.index, event.other_index, fact.applied));
    case FactKind::kDurable:
      return {WorldRule::kStores,
              {},
              false,
              {write_at(node, kStored, event.index.value, stored_span(fact))}};
    case FactKind::kSnapshot:
      return snapshot_of(fact);
    case FactKind::kConfig:
      return sets(WorldRule::kShowsMembers, kMembers, members_number(fact.config));
    case FactKind::kDrop:
      return {WorldRule::kLosesMessage};
    case FactKind::kDuplicate:
      return {WorldRule::kCopiesMessage, {}, false, {{{kMessage, 0, fact.message}}}};
    case FactKind::kReceive:
    case FactKind::kRequest:
      return of_client(fact);
    case FactKind::kNote:
      if (const auto* note = std::get_if<kv::Note>(&fact.detail)) return of_note(fact, *note);
      return fact.has_core ? of_core_note(fact) : Shown{};
    case FactKind::kSend:
    case FactKind::kCommand:
      break;
  }
  return {};
}

void add_writes_from(const sim::NodeView& node, const std::vector<Decision>& of_event,
                     Decision& decision) {
  const Effect& effect = decision.effect();
  const std::uint64_t owner = node.id.value;
  if (effect.writes.has_any(kKey) && node.rows != nullptr) add_keys(node, of_event, decision);
  if (effect.writes.has_any(kSession) && effect.subject == Subject::kEntry)
    decision.writes.push_back({{kSession, owner, decision.seen.second}});
  // A command that changes no key names the entry whose value it has found.
  if (decision.rule == AnyRule(kv::Rule::kChangesNoRow) && decision.seen.second != 0)
    decision.entries = {analysis::entry_at(node, {decision.seen.second})};
  if (effect.writes.has_any(kDamage))
    decision.writes.push_back(write_at(node.id, kDamage, decision.seen.number));
  if (effect.writes.has_any(kMatch) && decision.write_of(kMembers) != nullptr)
    add_new_matches(node, decision);
  // Removed entries no longer count as stored. A snapshot removes those from its index on.
  const bool only_extends = decision.rule == AnyRule(raft::Rule::kInstallsSnapshot) &&
                            decision.seen.last < decision.seen.message.index;
  if (effect.writes.has_any(kStored) && decision.write_of(kStored) == nullptr &&
      decision.write_of(kLog) != nullptr && !only_extends)
    decision.writes.push_back(write_at(node.id, kStored, node.durable.value));
  // The restart of a halted node begins with a crash, and may end with another halt.
  const bool has_stopped =
      node.state == sim::NodeState::kDown || node.state == sim::NodeState::kHalted;
  const bool crashes = decision.rule == AnyRule(WorldRule::kCrashes);
  const bool damages =
      decision.rule == AnyRule(WorldRule::kBreaks) && node.state == sim::NodeState::kDown;
  if (has_stopped && (crashes || damages || decision.rule == AnyRule(WorldRule::kHalts))) {
    if (crashes) add_end_of_office(node.id, decision.writes);
    add_stored_values(node.id, node, node.first, node.durable, decision.writes);
    decision.seen.last_term = node.last >= node.first && node.log->entry(node.last)
                                  ? node.log->entry(node.last)->term
                                  : node.snapshot_term;
  }
}

}  // namespace decisions
