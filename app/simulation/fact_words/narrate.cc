// Turns facts into sentences. The reasons come from the core.
#include "app/simulation/fact_words/narrate.h"

#include <utility>

#include "app/simulation/analysis/changes.h"
#include "app/simulation/fact_words/difference.h"
#include "app/simulation/fact_words/note.h"
#include "app/support/words/lists.h"
#include "app/support/words/reason.h"

namespace words {

using raft::EventKind;
using sim::Endpoint;
using sim::Fact;
using sim::FactKind;

namespace {

Phrase name(const Endpoint& end) {
  if (end.client != 0) return Phrase::as_is("c" + std::to_string(end.client));
  return end.node == raft::kNoNode ? phrase("nobody") : phrase("{1}", end.node);
}

Phrase entries(raft::Index first, raft::Index last) {
  return first == last ? phrase("entry {1}", first) : phrase("entries {1}–{2}", first, last);
}

Phrase message(const Fact& fact) {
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

Phrase configured(const raft::ConfState& config) {
  if (config.voters.empty()) return phrase("has a new configuration");
  Phrase out = config.outgoing.empty()
                   ? phrase("has the voters {1}", node_list(config.voters))
                   : phrase("needs majorities of both {1} and {2}", node_list(config.outgoing),
                            node_list(config.voters));
  if (!config.learners.empty()) out = phrase("{1}, learning: {2}", out, node_list(config.learners));
  if (!config.learners_next.empty())
    out = phrase("{1}, to be learners: {2}", out, node_list(config.learners_next));
  return out;
}

Phrase changed_role(const Fact& fact) {
  switch (fact.core.role) {
    case raft::Role::kLeader:
      return phrase("leads term {1}", fact.term);
    case raft::Role::kCandidate:
      return phrase("asks for votes in term {1}", fact.term);
    case raft::Role::kPreCandidate:
      return phrase("asks whether it would be elected in term {1}", fact.term.value + 1);
    case raft::Role::kFollower:
      if (fact.core.reason == raft::Reason::kDiskStalled) return phrase("steps down");
      return fact.core.leader == raft::kNoNode ? phrase("follows nobody yet")
                                               : phrase("follows {1}", fact.core.leader);
  }
  return {};
}

// Describes a decision of the core that has no FactKind of its own.
Phrase decided(const raft::Event& event) {
  switch (event.kind) {
    case EventKind::kVoteCounted:
      return counted(event);
    case EventKind::kAppendRefused:
      return event.reason == raft::Reason::kTermOlder
                 ? phrase("rejects a message of {1}", event.peer)
                 : phrase("refuses {1}'s entries", event.peer);
    case EventKind::kCommitHeld:
      return phrase("does not commit {1} yet", event.index);
    case EventKind::kProgressChanged:
      return phrase("knows that {1} holds {2}", event.peer, event.index);
    case EventKind::kProgressLowered:
      return phrase("goes back with {1}: next is {2}", event.peer, event.other_index);
    case EventKind::kSnapshotSent:
      return phrase("sends {1} a snapshot", event.peer);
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
      return phrase("hands leadership to {1}", event.peer);
    case EventKind::kTransferAborted:
      // The core gives this reason whenever the leader steps down, also if the handover has worked.
      return event.reason == raft::Reason::kHigherTermSeen ? phrase("stops handing over")
                                                           : phrase("keeps leadership");
    case EventKind::kReadConfirmed:
      return phrase("may answer reads at {1}", event.index);
    case EventKind::kHalted:
      return phrase("halts");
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

Phrase voted(const raft::Event& event) {
  if (event.kind == EventKind::kVoteGranted) {
    return event.pre_vote ? phrase("grants {1} its pre-vote", event.peer)
                          : phrase("grants {1} its vote", event.peer);
  }
  return event.pre_vote ? phrase("refuses {1} its pre-vote", event.peer)
                        : phrase("refuses {1} its vote", event.peer);
}

Narration disk_words(const Fact& fact, const sim::DiskFault& fault) {
  const Phrase unread = phrase("nobody sees it until it is read");
  switch (fault.kind) {
    case sim::DiskFaultKind::kLie:
      return {phrase("{1}'s disk lies from now on", fact.node),
              phrase("it says that data is stored before it is"),
              "",
              {}};
    case sim::DiskFaultKind::kRotVote:
      return {phrase("{1}'s disk has let term and vote rot", fact.node), unread, "", {}};
    case sim::DiskFaultKind::kRotLog:
      return {phrase("{1}'s disk has let entry {2} rot", fact.node, fault.index), unread, "", {}};
    case sim::DiskFaultKind::kRotKv:
      return {phrase("{1}'s disk has let key {2} rot", fact.node, fault.key), unread, "", {}};
    case sim::DiskFaultKind::kFull:
    case sim::DiskFaultKind::kFullAt:
    case sim::DiskFaultKind::kWriteError:
    case sim::DiskFaultKind::kSyncError:
    case sim::DiskFaultKind::kReadError:
    case sim::DiskFaultKind::kMisdirect:
    case sim::DiskFaultKind::kOk:
      break;
  }
  return {phrase("{1}'s disk: {2}", fact.node, fact.text), {}, "", {}};
}

// Describes what a node did, without its name. Empty if the fact is not an action of a node.
Phrase deed(const Fact& fact) {
  const raft::Event& event = fact.core;
  switch (fact.kind) {
    case FactKind::kStart:
      return phrase("starts with an empty log");
    case FactKind::kCrash:
      return phrase("crashes");
    case FactKind::kRestart:
      return fact.term.value == 0 && fact.last.value == 0 ? phrase("restarts with an empty disk")
                                                          : phrase("restarts from its disk");
    case FactKind::kPause:
      return phrase("is paused");
    case FactKind::kResume:
      return phrase("runs again");
    case FactKind::kHalt:
      return phrase("halts");
    case FactKind::kTerm:
      return phrase("is in term {1}", event.term);
    case FactKind::kRole:
      return changed_role(fact);
    case FactKind::kVote:
      return voted(event);
    case FactKind::kAppend:
      return phrase("appends {1}", entries(event.index, event.other_index));
    case FactKind::kApply:
      return phrase("applies {1}", entries(event.index, event.other_index));
    case FactKind::kTruncate:
      return phrase("removes its log from {1} on", event.index);
    case FactKind::kCommit:
      return phrase("commits up to {1}", event.index);
    case FactKind::kSnapshot:
      return phrase("installs a snapshot up to {1}", event.index);
    case FactKind::kSend:
      return phrase("sends {1} to {2}", message(fact), name(fact.to));
    case FactKind::kReceive:
      return phrase("receives {1} from {2}", message(fact), name(fact.from));
    case FactKind::kConfig:
      return configured(fact.config);
    case FactKind::kNote:
      if (fact.has_core) return decided(event);
      if (const auto* note = std::get_if<kv::Note>(&fact.detail)) return note_words(*note);
      return {};
    case FactKind::kDurable:
    case FactKind::kDrop:
    case FactKind::kDuplicate:
    case FactKind::kCommand:
    case FactKind::kRequest:
      return {};
  }
  return {};
}

// Names what a finished write has stored. `core.kind` is kDurable if that is only term and vote.
Phrase stored(const Fact& fact) {
  if (fact.core.kind == EventKind::kDurable && fact.durable_term.value > 0) {
    if (fact.durable_vote == raft::kNoNode)
      return phrase("{1}'s disk holds term {2}", fact.node, fact.durable_term);
    if (fact.durable_vote == fact.node)
      return phrase("{1}'s disk holds term {2} and its vote for itself", fact.node,
                    fact.durable_term);
    return phrase("{1}'s disk holds term {2} and its vote for {3}", fact.node, fact.durable_term,
                  fact.durable_vote);
  }
  return fact.core.index.value == 0
             ? phrase("{1}'s term and vote are on its disk", fact.node)
             : phrase("{1}'s disk holds its log up to {2}", fact.node, fact.core.index);
}

Phrase other_sentence(const Fact& fact) {
  switch (fact.kind) {
    case FactKind::kDurable:
      return stored(fact);
    case FactKind::kDrop:
      return phrase("{1} from {2} to {3} is lost", message(fact), name(fact.from), name(fact.to));
    case FactKind::kDuplicate:
      return phrase("{1} from {2} to {3} is a copy", message(fact), name(fact.from), name(fact.to));
    case FactKind::kCommand:  // for disk commands, see disk_words()
      return Phrase::as_is(fact.text);
    case FactKind::kRequest:
      return Phrase::as_is("c" + std::to_string(fact.client) + ": r" +
                           std::to_string(fact.message) + " " + fact.text);
    default:
      return name({fact.node});
  }
}

}  // namespace

Narration subject_and_deed(const Phrase& who, Phrase did) {
  Phrase what = phrase("{1} {2}", who, did);
  return {std::move(what), {}, "", std::move(did)};
}

Narration narrate(const Fact& fact) {
  const auto* fault = std::get_if<sim::DiskFault>(&fact.detail);
  if (fault != nullptr && fact.kind != FactKind::kHalt) return disk_words(fact, *fault);
  const auto* told = std::get_if<kv::Note>(&fact.detail);
  if (told != nullptr && told->difference) return difference_words(fact.node, *told->difference);
  Phrase did = deed(fact);
  const Endpoint who = fact.kind == FactKind::kSend      ? fact.from
                       : fact.kind == FactKind::kReceive ? fact.to
                                                         : Endpoint{fact.node};
  Narration out = did.empty() ? Narration{other_sentence(fact), {}, "", {}}
                              : subject_and_deed(name(who), std::move(did));
  if (fact.has_core) {
    // The sentence for kConfig already names the members, so it needs no reason.
    if (fact.kind != FactKind::kConfig) out.reason = describe(fact.core);
    out.rule = rule(fact.core);
  } else if (const auto* loss = std::get_if<sim::Loss>(&fact.detail)) {
    out.reason = loss_words(*loss);
  } else if (fact.kind == FactKind::kHalt) {
    out.reason = Phrase::of_key(fact.text);
  }
  return out;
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

Phrase sentence_of(const Fact& fact) {
  const Narration told = narrate(fact);
  const Phrase text = told.reason.empty() ? told.what : phrase("{1}: {2}", told.what, told.reason);
  return told.rule.empty() ? text : phrase("{1} ({2})", text, Phrase::of_key(told.rule));
}

}  // namespace words
