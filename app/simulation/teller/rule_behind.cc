#include "app/simulation/teller/rule_behind.h"

#include <algorithm>

#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/repeats.h"
#include "app/simulation/teller/reason.h"
#include "app/support/words/lists.h"

namespace words {
namespace {

Phrase rule_of_role(const sim::Fact& fact) {
  const raft::Event& event = fact.core;
  if (fact.role == raft::Role::kLeader) {
    return event.votes.voters > 0 ? describe(event)
                                  : phrase("a candidate leads once a majority has voted for it");
  }
  if (fact.role == raft::Role::kPreCandidate)
    return phrase("a node first asks if it could win, so that it deposes no leader in vain");
  if (fact.role == raft::Role::kCandidate) {
    return event.reason == raft::Reason::kElectionTimeout
               ? phrase("a node that hears from no leader in time starts an election")
               : phrase("a candidate needs the votes of a majority");
  }
  if (event.reason == raft::Reason::kLostElection)
    return phrase("too many voters have refused, so no majority is left for it");
  if (event.reason == raft::Reason::kQuorumLost)
    return phrase("with check-quorum, a leader without a majority steps down");
  return event.reason == raft::Reason::kHigherTermSeen ? phrase("a newer term beats an older one")
                                                       : Phrase();
}

Phrase rule_of_vote(const raft::Event& vote) {
  if (vote.reason == raft::Reason::kLogOlder)
    return phrase("a voter refuses a candidate whose log is behind its own");
  const bool spent =
      vote.kind == raft::EventKind::kVoteGranted || vote.reason == raft::Reason::kAlreadyVoted;
  return spent && !vote.pre_vote ? phrase("a node has one vote in each term") : Phrase();
}

// An own core and a trace do not say what the leader has counted.
Phrase rule_of_commit(const raft::Event& commit) {
  if (commit.votes.voters == 0)
    return phrase("a leader commits an entry of its term once a majority has stored it");
  if (commit.other_term >= commit.term) return describe(commit);
  return phrase("older entries are committed together with entry {1} of the new term",
                commit.index);
}

Phrase rule_of_fact(const sim::Fact& fact, bool leads) {
  using enum sim::FactKind;
  if (fact.kind == kRole) return rule_of_role(fact);
  if (fact.kind == kVote) return rule_of_vote(fact.core);
  if (fact.kind == kAppend && leads) return phrase("an entry is not safe until it is committed");
  if (fact.kind == kAppend) return phrase("a follower answers when the entry is on its disk");
  const bool commits = fact.kind == kCommit && fact.core.reason != raft::Reason::kVoterSaid;
  if (commits && leads) return rule_of_commit(fact.core);
  if (commits) return phrase("a follower learns from its leader what is committed");
  if (fact.kind == kTruncate) return phrase("where two logs conflict, the leader's entries win");
  if (fact.kind == kSnapshot)
    return phrase("a snapshot stands in for all entries up to its last one");
  if (fact.kind == kCrash) return phrase("a crash loses all that the disk has not stored");
  if (fact.kind == kRestart) return phrase("a node always starts as a follower");
  return {};
}

// A count of the disks may stand beside these words, and the leader knows of fewer copies.
Phrase remark_on_commit(const sim::Fact& fact, const sim::NodeView& leader) {
  const raft::Event& commit = fact.core;
  const raft::EntryPtr entry = analysis::entry_at(leader, fact.commit);
  if (entry == nullptr || entry->term != fact.term || commit.votes.voters == 0) return {};
  if (entry->data.empty() && entry->type == raft::EntryType::kNormal && fact.commit.value > 1)
    return phrase("a new leader commits older entries only with one of its own: the no-op");
  if (commit.votes.voters == 1 || commit.votes.joint || commit.other_term < commit.term) return {};
  return phrase("{1} needs only a majority, and knows of the copies on {2}", fact.node,
                node_list(commit.members));
}

// Says what is special about the entry that the fact appends or commits. May be empty.
Phrase remark_on_entry(const sim::Fact& fact, const sim::NodeView& node) {
  const bool commits = fact.kind == sim::FactKind::kCommit;
  if (!commits && (fact.kind != sim::FactKind::kAppend || fact.entries.empty())) return {};
  const raft::Index index = commits ? fact.commit : fact.entries.back()->index;
  if (const auto first = analysis::entry_repeated_by(node, index))
    return phrase("it is the client's retry of entry {1}, so the store skips it", *first);
  if (commits && node.applying && analysis::puts_new_value(node, index))
    return phrase("it changes its store when it applies the entry");
  if (!commits && fact.entries.back()->type != raft::EntryType::kNormal)
    return phrase("here a change counts once it is applied; in the paper, at once");
  return commits && fact.role == raft::Role::kLeader ? remark_on_commit(fact, node) : Phrase();
}

}  // namespace

Phrase rule_behind(const sim::Fact& fact) {
  return rule_of_fact(fact, fact.role == raft::Role::kLeader);
}

bool keeps_rules(const sim::ClusterView& view, raft::NodeId node) {
  const auto errs = [](const sim::NodeView& one) { return !one.mistakes.empty(); };
  const sim::NodeView* known = view.node(node);
  return known != nullptr && !known->unknown.disk && view.config.program == nullptr &&
         std::none_of(view.nodes.begin(), view.nodes.end(), errs);
}

Phrase rule_behind(const sim::Fact& fact, const sim::ClusterView& view, bool is_discreet) {
  if (!keeps_rules(view, fact.node)) return {};
  const sim::NodeView* node = view.node(fact.node);
  if (node->disk_lies && fact.kind == sim::FactKind::kAppend && fact.role != raft::Role::kLeader)
    return is_discreet ? Phrase()
                       : phrase("its disk lies, so it answers before the entry is stored");
  const Phrase remark = is_discreet ? Phrase() : remark_on_entry(fact, *node);
  return remark.empty() ? rule_behind(fact) : remark;
}

bool is_by_leader(const sim::Fact& fact, const sim::ClusterView& view) {
  const sim::NodeView* node = view.node(fact.node);
  if (node == nullptr || !node->unknown.disk) return fact.role == raft::Role::kLeader;
  return node->role == sim::RoleName::kLeader && node->term == fact.term;
}

}  // namespace words
