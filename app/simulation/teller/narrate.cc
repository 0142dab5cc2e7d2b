#include "app/simulation/teller/narrate.h"

#include <utility>

#include "app/simulation/analysis/facts.h"
#include "app/simulation/analysis/majority.h"
#include "app/simulation/teller/commands.h"
#include "app/simulation/teller/deeds.h"
#include "app/simulation/teller/difference.h"
#include "app/simulation/teller/note.h"
#include "app/simulation/teller/reason.h"
#include "app/simulation/teller/requests.h"
#include "app/support/words/lists.h"
#include "raft/conf_change.h"

namespace words {

using raft::EventKind;
using sim::Endpoint;
using sim::Fact;
using sim::FactKind;

namespace {

// A headline has no numbers of clients, requests and messages. A line of `raftarium run` is like
// one of a list, but also has the code of a refusal, as a scenario's `result` names it.
enum class Voice : std::uint8_t { kList, kLine, kHeadline };

Phrase name(const Endpoint& end, Voice voice) {
  if (end.client != 0 && voice == Voice::kHeadline) return phrase("a client");
  if (end.client != 0) return Phrase::as_is("c" + std::to_string(end.client));
  return end.node == raft::kNoNode ? phrase("nobody") : phrase("{1}", end.node);
}

Phrase message(const Fact& fact, Voice voice) {
  if (voice == Voice::kHeadline) return kind_of_message(fact.message_type, fact.chunks > 1);
  if (fact.chunks > 0) {
    return phrase("chunk {1} of {2} of a snapshot (m{3})", fact.chunk, fact.chunks, fact.message);
  }
  if (fact.chunk > 0) {
    return phrase("the answer to chunk {1} of a snapshot (m{2})", fact.chunk, fact.message);
  }
  return Phrase::as_is(std::string(fact.message_type) + " m" + std::to_string(fact.message));
}

Phrase counted(const raft::Event& event) {
  const std::uint16_t granted = event.votes.granted;
  const Phrase refused = event.votes.refused == 1 ? phrase("{1} refusal", event.votes.refused)
                                                  : phrase("{1} refusals", event.votes.refused);
  if (event.pre_vote) {
    return granted == 1 ? phrase("has {1} pre-vote and {2}", granted, refused)
                        : phrase("has {1} pre-votes and {2}", granted, refused);
  }
  return granted == 1 ? phrase("has {1} vote and {2}", granted, refused)
                      : phrase("has {1} votes and {2}", granted, refused);
}

Deed changed_role(const Fact& fact) {
  if (fact.core.role == raft::Role::kLeader) return deed::leads(fact.term);
  if (fact.core.role != raft::Role::kFollower)
    return deed::asks_for_votes(fact.core.role == raft::Role::kPreCandidate, fact.term);
  return analysis::resigns(fact) ? deed::steps_down() : deed::follows(fact.core.leader);
}

// A trace may only say up to which index the node has come.
Phrase span_of(const raft::Event& event, raft::Index reached) {
  return event.other_index.value > 0 ? entry_span(event.index, event.other_index)
                                     : entry_span({}, reached);
}

// A leader's new entry may change the members, which matters more than its index.
Phrase appended(const Fact& fact, Voice voice) {
  if (voice == Voice::kHeadline && fact.role == raft::Role::kLeader && fact.entries.size() == 1 &&
      fact.entries.front() != nullptr && fact.entries.front()->type != raft::EntryType::kNormal) {
    if (const auto change =
            raft::decode_conf_change(fact.entries.front()->type, fact.entries.front()->data))
      return phrase("proposes to {1}", change_words(*change));
  }
  return deed::appends(span_of(fact.core, fact.last)).one;
}

Phrase committed(const Fact& fact) {
  const raft::Event& event = fact.core;
  // A trace need not say where the commit index was before.
  const bool knows_start = event.other_index < event.index && event.reason != raft::Reason::kNone;
  const Phrase entries =
      entry_span(knows_start ? raft::next_index(event.other_index) : raft::Index{}, event.index);
  const bool learns =
      event.reason == raft::Reason::kLeaderSaid || event.reason == raft::Reason::kVoterSaid;
  return (learns ? deed::learns_commit(entries) : deed::commits(entries)).one;
}

// Describes a decision of the core that has no FactKind of its own.
Phrase decided(const raft::Event& event) {
  switch (event.kind) {
    case EventKind::kVoteCounted:
      return counted(event);
    case EventKind::kAppendRefused:
      return event.reason == raft::Reason::kTermOlder
                 ? phrase("rejects a message of {1}", event.peer)
                 : deed::refuses_entries(event.peer).one;
    case EventKind::kCommitHeld:
      return phrase("does not commit entry {1} yet", event.index);
    case EventKind::kProgressChanged:
      return phrase("knows that {1} holds {2}", event.peer, event.index);
    case EventKind::kProgressLowered:
      return phrase("goes back with {1}: next is {2}", event.peer, event.other_index);
    case EventKind::kSnapshotSent:
      return deed::sends_snapshot(event.peer).one;
    case EventKind::kMessageIgnored:
      if (event.peer == raft::kNoNode) return phrase("does not campaign");
      return event.reason == raft::Reason::kNotPromotable ||
                     event.reason == raft::Reason::kFormerLease
                 ? phrase("does not hand leadership to {1}", event.peer)
                 : phrase("ignores a message of {1}", event.peer);
    case EventKind::kProposalDropped:
      return analysis::refuses_change(event.reason) ? phrase("refuses the change of members")
                                                    : phrase("does not take a proposal");
    case EventKind::kTransferStarted:
      return deed::hands_over(event.peer).one;
    case EventKind::kTransferAborted:
      // The core gives this reason whenever the leader steps down, also if the handover has worked.
      return event.reason == raft::Reason::kHigherTermSeen ? phrase("stops handing over")
                                                           : phrase("gives up the transfer");
    case EventKind::kReadConfirmed:
      return phrase("may answer reads at {1}", event.index);
    case EventKind::kHalted:
      return deed::halts().one;
    case EventKind::kTermChanged:
    case EventKind::kRoleChanged:
    case EventKind::kVoteGranted:
    case EventKind::kVoteRefused:
    case EventKind::kAppended:
    case EventKind::kTruncated:
    case EventKind::kCommitAdvanced:
    case EventKind::kDurable:
    case EventKind::kSnapshotRestored:
    case EventKind::kConfigChanged:
      break;  // these have their own FactKind
  }
  return {};
}

// Describes what a node did, without its name. Empty if the fact is not an action of a node.
Phrase deed_of(const Fact& fact, Voice voice) {
  const raft::Event& event = fact.core;
  switch (fact.kind) {
    case FactKind::kStart:
      return deed::starts().one;
    case FactKind::kCrash:
      return std::holds_alternative<sim::DiskLost>(fact.detail) ? deed::loses_disk().one
                                                                : deed::crashes().one;
    case FactKind::kRestart:
      return deed::restarts().one;
    case FactKind::kPause:
      return deed::is_paused().one;
    case FactKind::kResume:
      return deed::resumes().one;
    case FactKind::kHalt:
      return deed::halts().one;
    case FactKind::kTerm:
      return deed::enters_term(event.term).one;
    case FactKind::kRole:
      return changed_role(fact).one;
    case FactKind::kVote:
      return deed::votes(name({event.peer}, voice), event.kind == EventKind::kVoteGranted,
                         event.pre_vote)
          .one;
    case FactKind::kAppend:
      return appended(fact, voice);
    case FactKind::kApply:
      return deed::applies(span_of(event, fact.applied)).one;
    case FactKind::kTruncate:
      return deed::removes_from(event.index).one;
    case FactKind::kCommit:
      return committed(fact);
    case FactKind::kSnapshot:
      return deed::installs_snapshot(event.index).one;
    case FactKind::kConfig:
      return voice == Voice::kHeadline ? deed::counts_members(fact.config).one
                                       : deed::has_members(fact.config).one;
    case FactKind::kNote:
      if (const auto* note = std::get_if<kv::Note>(&fact.detail)) {
        const bool is_brief =
            voice == Voice::kHeadline && note->kind == kv::NoteKind::kSendsSnapshot;
        return is_brief ? deed::sends_snapshot(note->peer).one : note_words(*note);
      }
      return fact.has_core ? decided(event) : Phrase();
    case FactKind::kSend:
    case FactKind::kReceive:
    case FactKind::kDurable:
    case FactKind::kDrop:
    case FactKind::kDuplicate:
    case FactKind::kCommand:
    case FactKind::kRequest:
      break;
  }
  return {};
}

// Names what a finished write has stored. `core.kind` is kDurable if that is only term and vote.
Phrase stored(const Fact& fact) {
  if (fact.core.kind == EventKind::kDurable && fact.durable_term.value > 0) {
    if (fact.durable_vote == raft::kNoNode) return phrase("term {1}", fact.durable_term);
    return fact.durable_vote == fact.node
               ? phrase("term {1} and its vote for itself", fact.durable_term)
               : phrase("term {1} and its vote for {2}", fact.durable_term, fact.durable_vote);
  }
  return fact.core.index.value == 0 ? phrase("its term and vote")
                                    : phrase("its log up to {1}", fact.core.index);
}

Narration durable_words(const Fact& fact) {
  if (!fact.disk_lied) return {phrase("{1}'s disk holds {2}", fact.node, stored(fact))};
  return {phrase("{1}'s disk says that it holds {2}", fact.node, stored(fact)),
          phrase("the disk lies, so a crash may lose this")};
}

Narration disk_fault_words(const Fact& fact, const sim::DiskFault& fault) {
  using enum sim::DiskFaultKind;
  const bool rots = fault.kind == kRotLog || fault.kind == kRotVote || fault.kind == kRotKv;
  return {command_words(fault, fact.text).deed,
          rots ? phrase("nobody sees it until it is read") : Phrase()};
}

Narration words_of_message(const Fact& fact, Voice voice) {
  const Phrase from = name(fact.from, voice), to = name(fact.to, voice);
  if (std::holds_alternative<sim::AsksAgain>(fact.detail)) {
    return {phrase("{1} will ask again", to),
            phrase("{1} says that the request's entry was replaced", fact.from.node)};
  }
  if (const auto* again = std::get_if<sim::TriesAgain>(&fact.detail)) {
    return {phrase("{1} {2}", from, deed::tries_again(fact.to.node).one),
            silence_words(again->silent)};
  }
  if (fact.kind == FactKind::kDuplicate && voice == Voice::kHeadline)
    return {phrase("the network duplicates {1} from {2} to {3}", message(fact, voice), from, to)};
  Narration out = passage_words(fact.kind, message(fact, voice), from, to);
  const auto* loss = std::get_if<sim::Loss>(&fact.detail);
  out.reason = loss != nullptr ? loss_words(*loss) : ignored_redirect_words(fact);
  return out;
}

Narration request_words(const Fact& fact, const sim::RequestView* request, Voice voice) {
  const auto* ending = std::get_if<sim::Ending>(&fact.detail);
  Narration out;
  if (ending != nullptr) out.reason = failure_words(*ending, request);
  if (voice == Voice::kHeadline && request != nullptr) {
    out.what = request_headline(*request, ending);
    if (out.reason.empty()) out.reason = local_read_words(*request);
    return out;
  }
  const std::string name = "r" + std::to_string(fact.message);
  const Phrase result = ending == nullptr || voice == Voice::kLine
                            ? Phrase::as_is(name + " " + fact.text)
                            : outcome_label(name, ending->outcome);
  out.what = phrase("{1}: {2}", "c" + std::to_string(fact.client), result);
  if (request != nullptr && ending != nullptr && ending->outcome == sim::Outcome::kOk &&
      request->request.operation != sim::Operation::kPut)
    out.reason = answer_words(*request, in_list);
  return out;
}

// The reasons that neither the core nor a message gives.
Phrase other_reason(const Fact& fact) {
  if (fact.kind == FactKind::kHalt) return Phrase::of_key(fact.text);
  // With a mistake, a node may have a log and forget its term.
  if (fact.kind == FactKind::kRestart && (fact.term.value > 0 || fact.last.value == 0)) {
    return fact.term.value == 0
               ? phrase("its disk is empty, so it starts as a follower in term 0")
               : phrase("it reads its term, vote and log from its disk, and starts as a follower");
  }
  const auto* note = std::get_if<kv::Note>(&fact.detail);
  return note != nullptr && note->kind == kv::NoteKind::kSendsSnapshot ? snapshot_reason()
                                                                       : Phrase();
}

Narration words_of(const Fact& fact, const sim::RequestView* request, Voice voice) {
  using enum FactKind;
  const auto* fault = std::get_if<sim::DiskFault>(&fact.detail);
  if (fault != nullptr && fact.kind != kHalt) return disk_fault_words(fact, *fault);
  const auto* note = std::get_if<kv::Note>(&fact.detail);
  if (note != nullptr && note->difference) return difference_words(fact.node, *note->difference);
  if (fact.kind == kSend || fact.kind == kReceive || fact.kind == kDrop || fact.kind == kDuplicate)
    return words_of_message(fact, voice);
  if (fact.kind == kRequest) return request_words(fact, request, voice);
  if (fact.kind == kCommand) return {Phrase::as_is(fact.text)};
  if (fact.kind == kDurable) return durable_words(fact);
  Phrase did = deed_of(fact, voice);
  const Phrase who = name({fact.node}, voice);
  Narration out = did.empty() ? Narration{who} : subject_and_deed(who, std::move(did));
  // The sentence for kConfig already names the members, so it needs no reason.
  if (fact.kind != kConfig) out.reason = fact.has_core ? describe(fact.core) : other_reason(fact);
  if (fact.has_core) out.rule = rule(fact.core);
  return out;
}

}  // namespace

Phrase kind_of_message(std::string_view type, bool is_part) {
  if (type.ends_with("reply")) return phrase("an answer");
  if (type == "request") return phrase("a request");
  if (type == "vote") return phrase("a vote request");
  if (type == "pre-vote") return phrase("a pre-vote request");
  if (type == "append") return phrase("an append");
  if (type == "heartbeat") return phrase("a heartbeat");
  if (is_part) return phrase("a part of a snapshot");
  return type.starts_with("snapshot") ? phrase("a snapshot") : phrase("a message");
}

Narration subject_and_deed(const Phrase& who, Phrase did) {
  Phrase what = phrase("{1} {2}", who, did);
  return {std::move(what), {}, "", std::move(did)};
}

Narration passage_words(FactKind kind, const Phrase& message, const Phrase& from,
                        const Phrase& to) {
  if (kind == FactKind::kSend)
    return subject_and_deed(from, phrase("sends {1} to {2}", message, to));
  if (kind == FactKind::kReceive)
    return subject_and_deed(to, phrase("receives {1} from {2}", message, from));
  return {kind == FactKind::kDrop ? phrase("{1} from {2} to {3} is lost", message, from, to)
                                  : phrase("{1} from {2} to {3} is a copy", message, from, to)};
}

Narration narrate(const Fact& fact, const sim::RequestView* request) {
  return words_of(fact, request, Voice::kList);
}

Narration headline_of(const Fact& fact, const sim::RequestView* request) {
  Narration out = words_of(fact, request, Voice::kHeadline);
  out.what = out.what.capitalised();
  return out;
}

const sim::RequestView* request_of(const Fact& fact, const sim::Requests& requests) {
  if (fact.kind != FactKind::kRequest || fact.message == 0 || fact.message > requests.size())
    return nullptr;
  return &requests[static_cast<std::size_t>(fact.message - 1)];
}

std::string trace_text(const Fact& fact) {
  if (const auto* note = std::get_if<kv::Note>(&fact.detail)) {
    if (note->difference) return difference_words(fact.node, *note->difference).what.english();
    return note_words(*note).english();
  }
  if (const auto* loss = std::get_if<sim::Loss>(&fact.detail)) return loss_words(*loss).english();
  return fact.text;
}

Phrase trouble(const sim::NodeView& node) {
  if (node.damage) {
    return phrase(
        "its log is damaged from entry {1} on, and its peers refill it up to entry {2} ({3})",
        node.damage->first, node.damage->end, node.damage->text);
  }
  return Phrase::of_key(node.reason);
}

Phrase sentence_of(const Fact& fact, const sim::RequestView* request) {
  const Narration told = words_of(fact, request, Voice::kLine);
  const Phrase text = told.reason.empty() ? told.what : phrase("{1}: {2}", told.what, told.reason);
  return told.rule.empty() ? text : phrase("{1} ({2})", text, Phrase::of_key(told.rule));
}

}  // namespace words
