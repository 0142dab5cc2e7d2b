// The values behind each check of a rule, in words.
#include <algorithm>

#include "app/simulation/analysis/majority.h"
#include "app/simulation/decisions/rules.h"
#include "app/support/words/lists.h"

namespace decisions {
namespace {

using words::phrase;
using words::Phrase;

// One side of a comparison: "term 3".
struct Named {
  Phrase name;
  std::uint64_t value;
};

Phrase compared(const Named& left, const Named& right) {
  std::string_view sign = "=";
  if (left.value != right.value) sign = left.value < right.value ? "<" : ">";
  return phrase("{1} {2} {3} {4} {5}", left.name, left.value, sign, right.name, right.value);
}

// The paper's names are not translated.
Named in_paper(const char* name, raft::Index index) { return {Phrase::as_is(name), index.value}; }
Named commit_index(raft::Index index) { return in_paper("commitIndex", index); }
Named match_index(raft::Index index) { return in_paper("matchIndex", index); }
Named last_applied(raft::Index index) { return in_paper("lastApplied", index); }
Named own_term(raft::Term term) { return {phrase("own term"), term.value}; }

Phrase both_terms(raft::Term theirs, raft::NodeId node, raft::Term own) {
  if (theirs == own) return phrase("both have term {1}", own);
  return phrase("{1} was in term {2}", node, own);
}

Phrase beside_commit(std::uint64_t last, raft::Index commit) {
  return phrase("up to {1}; commitIndex is {2}", last, commit);
}

Phrase beside_applied(std::uint64_t entry, raft::Index applied) {
  if (entry <= applied.value) return phrase("it has applied up to {1}", applied);
  return phrase("entry {1} still waits", entry);
}

NodeSet all_voters(const Seen& seen) { return seen.voters | seen.outgoing; }

Values terms(const Seen& seen) {
  const raft::Term own = seen.term, theirs = seen.message.term;
  return {phrase("The message has term {1}. {2} has term {3}.", theirs, seen.node, own),
          compared({phrase("term"), theirs.value}, own_term(own)),
          both_terms(theirs, seen.node, own)};
}

Values election_timer(const Seen& seen) {
  return {phrase("{1} has waited {2} of {3} ticks.", seen.node, seen.waited, seen.timeout),
          compared({phrase("waited"), seen.waited}, {phrase("timeout"), seen.timeout}),
          phrase("waited {1} of {2} ticks", seen.waited, seen.timeout)};
}

Values why_may_not_lead(const Seen& seen) {
  if ((all_voters(seen) & set_of({seen.node})) == 0) return {phrase("{1} is no voter.", seen.node)};
  if (seen.damaged) return {phrase("{1}'s log is damaged.", seen.node)};
  if (seen.installing) return {phrase("{1} is installing a snapshot.", seen.node)};
  return {phrase("{1}'s disk is full or hangs.", seen.node)};
}

Values heard_from(const Seen& seen) {
  if (seen.active == 0) return {phrase("Nobody has answered since the last check.")};
  return {phrase("Answers since the last check: {1}.", words::node_list(nodes_in(seen.active)))};
}

Values lease(const Seen& seen) {
  if (!seen.lease_age) return {};
  return {
      phrase("By {1}'s clock, the heartbeat that a majority last answered is {2} ticks old. A "
             "lease lasts {3}.",
             seen.node, *seen.lease_age, seen.limit - 1)};
}

Values own_vote(const Seen& seen) {
  if (seen.message.type == raft::MessageType::kPreVote && seen.message.term > seen.term)
    return {phrase("A pre-vote for a later term binds nobody.")};
  if (seen.vote != raft::kNoNode)
    return {phrase("{1} has voted for {2} in term {3}.", seen.node, seen.vote, seen.term)};
  if (seen.leader != raft::kNoNode && seen.dialect == raft::Dialect::kEtcd)
    return {phrase("{1} follows {2} in term {3}.", seen.node, seen.leader, seen.term)};
  return {phrase("{1} has not voted in term {2}.", seen.node, seen.term)};
}

Values last_entries(const Seen& seen) {
  const MessageHead& request = seen.message;
  if (seen.damaged)
    return {phrase("{1}'s log is damaged, so it compares with the log that it had.", seen.node)};
  const raft::Term term = seen.last_term;
  return {phrase("{1}'s log ends with index {2}, term {3}. {4}'s ends with index {5}, term {6}.",
                 request.from, request.index, request.log_term, seen.node, seen.last, term),
          request.log_term != term
              ? compared({Phrase::as_is("lastLogTerm"), request.log_term.value},
                         {phrase("own last term"), term.value})
              : compared(in_paper("lastLogIndex", request.index),
                         {phrase("own last index"), seen.last.value}),
          phrase("it ends at {1}:{2}, and {3}'s at {4}:{5}", request.index, request.log_term,
                 seen.node, seen.last, term)};
}

Values tally(const Seen& seen, bool granted) {
  const auto voters = nodes_in((granted ? seen.granted : seen.refused) & all_voters(seen));
  const words::Phrase names = words::node_list(voters);
  if (!granted) return {phrase("Refusals: {1}.", names)};
  if (voters.empty()) return {phrase("No vote counts yet.")};
  if (seen.outgoing != 0)
    return {phrase("Votes: {1}. It needs a majority of the old and of the new voters.", names)};
  const std::uint64_t needed = analysis::majority_of(nodes_in(seen.voters).size());
  return {phrase("Votes: {1}. It needs {2}.", names, needed),
          compared({phrase("votes"), voters.size()}, {phrase("majority"), needed}),
          phrase("it has {1} and needs {2}", voters.size(), needed)};
}

Values previous_entry(const Seen& seen) {
  const MessageHead& append = seen.message;
  if (append.index.value == 0) return {phrase("The append starts at the beginning of the log.")};
  if (append.index > seen.last) {
    return {phrase("{1} expects term {2} at index {3}. {4}'s log ends at {5}.", append.from,
                   append.log_term, append.index, seen.node, seen.last)};
  }
  const raft::Term own = seen.term_there;
  return {phrase("{1} expects term {2} at index {3}. {4} has term {5} there.", append.from,
                 append.log_term, append.index, seen.node, own),
          compared({Phrase::as_is("prevLogTerm"), append.log_term.value},
                   {phrase("own entry's term"), own.value}),
          phrase("entry {1} has term {2}", append.index, own)};
}

Values conflict(const Seen& seen) {
  if (seen.fresh.value == 0 || seen.fresh > seen.last) return {};
  return {phrase("Entry {1} has term {2} on {3}, but term {4} on {5}.", seen.fresh, seen.term_there,
                 seen.node, seen.fresh_term, seen.message.from)};
}

Values new_entries(const Seen& seen) {
  if (seen.message.entries == 0) return {phrase("The append has no entries.")};
  if (seen.fresh.value == 0) return {phrase("{1} has all of them.", seen.node)};
  const raft::Index last{seen.message.index.value + seen.message.entries};
  return {seen.fresh == last ? phrase("Entry {1} is new.", last)
                             : phrase("Entries {1} to {2} are new.", seen.fresh, last),
          compared({phrase("entry"), last.value}, in_paper("last", seen.last)),
          phrase("the log ended at {1}", seen.last)};
}

Values acknowledged(const Seen& seen) {
  const MessageHead& reply = seen.message;
  const raft::Index match = seen.match_of(reply.from);
  return {
      phrase("{1} holds the log up to {2}. Its matchIndex is {3}.", reply.from, reply.index, match),
      compared({phrase("acknowledged"), reply.index.value}, match_index(match)),
      phrase("up to {1}; matchIndex is {2}", reply.index, match)};
}

Values majority(const Seen& seen) {
  words::Phrase matches;
  for (const raft::NodeId id : nodes_in(all_voters(seen))) {
    const std::string match = words::names({id}) + " " + std::to_string(seen.match_of(id).value);
    matches = words::with_item(matches, words::Phrase::as_is(match));
  }
  return {phrase("matchIndex: {1}. A majority holds {2}, and the commit index is {3}.", matches,
                 seen.number, seen.commit),
          compared({phrase("on a majority"), seen.number}, commit_index(seen.commit)),
          beside_commit(seen.number, seen.commit)};
}

Values term_of_entry(const Seen& seen, raft::Index index) {
  const raft::Term term = seen.term_there, current = seen.term;
  return {phrase("Entry {1} has term {2}. The current term is {3}.", index, term, current),
          compared({phrase("entry's term"), term.value}, own_term(current)),
          phrase("entry {1} has term {2}", index, term)};
}

Values peer_and_last(const Seen& seen) {
  const raft::NodeId peer{seen.number};
  return {
      phrase("{1}'s matchIndex is {2}. The log ends at {3}.", peer, seen.match_of(peer), seen.last),
      compared(match_index(seen.match_of(peer)), {phrase("own last index"), seen.last.value}),
      phrase("it has confirmed {1} of {2}", seen.match_of(peer), seen.last)};
}

Values snapshot_and_commit(raft::NodeId node, std::uint64_t snapshot, raft::Index commit) {
  return {phrase("The snapshot ends at {1}. {2}'s commit index is {3}.", snapshot, node, commit),
          compared({phrase("snapshot"), snapshot}, commit_index(commit)),
          beside_commit(snapshot, commit)};
}

Values of_timers_and_elections(raft::Rule rule, const Seen& seen) {
  using enum raft::Rule;
  switch (rule) {
    case kTermNotStarted:
    case kHigherTerm:
    case kOlderTerm:
    case kAnswersOlderTerm:
    case kIgnoresOlderTerm:
      return terms(seen);
    case kLeaderRecentlyHeard:
      if (seen.leader == raft::kNoNode)
        return {
            phrase("{1} knows no leader, but assumes one for an election timeout after a restart.",
                   seen.node)};
      return {phrase("{1}'s timer was reset {2} ticks ago, and the election timeout is {3}.",
                     seen.node, seen.waited, seen.limit)};
    case kElectionTimeout:
      return election_timer(seen);
    case kTimeoutWithoutRight:
    case kMayNotLead:
      return why_may_not_lead(seen);
    case kTermNotStored:
      return {phrase("{1} is still storing term {2}.", seen.node, seen.term)};
    case kLacksCommitted:
      return {
          phrase("Entry {1} is committed, so {2} cannot win without it.", seen.number, seen.node)};
    case kQuorumLost:
      return heard_from(seen);
    case kTransferTimeout:
    case kTransferRuns:
      return {phrase("The target is {1}.", seen.transferee)};
    case kHeartbeatDue:
      return {phrase("{1} has waited {2} of {3} ticks.", seen.node, seen.number, seen.limit),
              compared({phrase("waited"), seen.number}, {phrase("interval"), seen.limit}),
              phrase("waited {1} of {2} ticks", seen.number, seen.limit)};
    case kStartsPreVote:
    case kStartsElection:
      return {phrase("The election is for term {1}.", seen.term.value + 1)};
    case kVoteTaken:
      return own_vote(seen);
    case kLogOlder:
      return last_entries(seen);
    case kGrantsVote:
      return {phrase("The vote goes to {1}, for term {2}.", seen.message.from, seen.message.term)};
    case kMajorityGranted:
    case kMajorityRefused:
      return tally(seen, rule == kMajorityGranted);
    default:
      return {};
  }
}

Values of_follower(raft::Rule rule, const Seen& seen) {
  using enum raft::Rule;
  const MessageHead& message = seen.message;
  const raft::Index commit = seen.commit;
  switch (rule) {
    case kBelowCommit:
      return {phrase("prevLogIndex is {1}. {2}'s commit index is {3}.", message.index, seen.node,
                     commit),
              compared(in_paper("prevLogIndex", message.index), commit_index(commit)),
              phrase("the commit index is {1}", commit)};
    case kPreviousDiffers:
      return previous_entry(seen);
    case kConflict:
      return conflict(seen);
    case kNewEntries:
      return new_entries(seen);
    case kLeaderCommit:
      return {phrase("The message allows commits up to {1}. {2}'s commit index is {3}.",
                     seen.number, seen.node, commit),
              compared({phrase("allowed"), seen.number}, commit_index(commit)),
              beside_commit(seen.number, commit)};
    case kAcknowledges:
      return {phrase("The logs match up to {1}.", message.index.value + message.entries)};
    case kCommitBeyondLog:
      return {phrase("leaderCommit is {1}. {2}'s log ends at {3}.", message.commit, seen.node,
                     seen.last)};
    case kAnswersHeartbeat:
      return {phrase("{1} follows {2} in term {3}.", seen.node, message.from, seen.term)};
    case kSnapshotOld:
      return snapshot_and_commit(seen.node, message.index.value, std::min(seen.commit, seen.last));
    case kSnapshotInLog:
    case kInstallsSnapshot:
      return {phrase("The snapshot ends with index {1}, term {2}. {3}'s log ends at {4}.",
                     message.index, message.log_term, seen.node, seen.last)};
    case kReadIndexArrives:
      return {phrase("The read index is {1}.", message.index)};
    case kWriteOfOlderTerm:
      return {
          phrase("The write began in term {1}. The current term is {2}.", seen.number, seen.term)};
    case kStable:
      return {phrase("The disk says that it holds the log up to {1}.", seen.number)};
    default:
      return of_timers_and_elections(rule, seen);
  }
}

Values of_leader(raft::Rule rule, const Seen& seen) {
  using enum raft::Rule;
  const MessageHead& message = seen.message;
  switch (rule) {
    case kTooMuchUncommitted:
      return {phrase("{1} bytes would wait. The limit is {2}.", seen.number, seen.limit),
              compared({phrase("bytes"), seen.number}, {phrase("limit"), seen.limit}),
              phrase("{1} of {2} bytes", seen.number, seen.limit)};
    case kAppendsOwn:
      return {phrase("It becomes entry {1}, of term {2}.", seen.number, seen.term)};
    case kMatchRises:
      return acknowledged(seen);
    case kEntriesLost:
      return {phrase("{1} holds the log up to {2}. Its matchIndex is {3}.", message.from,
                     message.reject_hint, seen.match_of(message.from))};
    case kRefusalOutdated:
    case kLowersNext:
      return {phrase("{1} has refused the append after entry {2}. Its nextIndex is now {3}.",
                     message.from, message.index, seen.next)};
    case kFollowerLags:
    case kTargetCaughtUp:
    case kTargetHasCaughtUp:
      return peer_and_last(seen);
    case kOnMajority:
      return majority(seen);
    case kFormerLease:
    case kTransferDuringLease:
      return {phrase("Ticks until that lease ends: {1}.", seen.number)};
    case kOwnTerm:
      return term_of_entry(seen, {seen.number});
    case kNeedsSnapshot:
      return {phrase("{1}'s next is {2}, but the log begins at {3}.", raft::NodeId{seen.number},
                     seen.next, seen.first),
              compared(in_paper("next", seen.next), in_paper("first", seen.first)),
              phrase("the log begins at {1}", seen.first)};
    case kSnapshotNotMade:
      if (seen.dialect == raft::Dialect::kFigure2) return {};
      return {phrase("A later reply of {1} causes the next try.", raft::NodeId{seen.number})};
    case kChangePending:
      return {phrase("A change must wait for entry {1}. The log is applied up to {2}.", seen.number,
                     seen.applied),
              compared({phrase("entry"), seen.number}, last_applied(seen.applied)),
              beside_applied(seen.number, seen.applied)};
    case kSwitchesMembers:
      if (seen.outgoing == 0) {
        return {phrase("The voters are {1}. A majority is {2}.",
                       words::node_list(nodes_in(seen.voters)),
                       analysis::majority_of(nodes_in(seen.voters).size()))};
      }
      return {phrase("The voters are {1}.", words::node_list(nodes_in(all_voters(seen))))};
    case kTargetNoVoter:
    case kTargetUnchanged:
      return {phrase("The target is {1}.", raft::NodeId{seen.number})};
    case kNoCommitInTerm:
      if (seen.commit.value == 0) return {phrase("No entry is committed.")};
      return term_of_entry(seen, seen.commit);
    case kLeaseHolds:
      return lease(seen);
    case kAsksForConfirmation:
      return {phrase("The read index is {1}.", seen.commit)};
    case kConfirmsRead:
      return {phrase("The read index is {1}.", seen.number)};
    default:
      return of_follower(rule, seen);
  }
}

Values standing(const Seen& seen) {
  const raft::NodeId node = seen.node;
  if (seen.role == raft::Role::kLeader) return {phrase("{1} leads term {2}.", node, seen.term)};
  if (seen.leader == raft::kNoNode) return {phrase("{1} knows no leader.", node)};
  return {phrase("{1} follows {2} in term {3}.", node, seen.leader, seen.term)};
}

// Says why a leader whose log is too long has chosen this index.
Values chosen_compaction(const Seen& seen) {
  const std::uint64_t count = seen.number, through = seen.second;
  const words::Phrase length =
      seen.limit > 0 && count >= seen.limit
          ? phrase("{1} applied entries have reached log-gc-count {2}.", count, seen.limit)
          : phrase("{1} applied entries have reached log-gc-bytes.", count);
  if (seen.dialect == raft::Dialect::kFigure2) return {length};
  words::Phrase why =
      phrase("The proposal spares {1}, the leader's last applied entry.", seen.applied);
  raft::Index least = raft::previous_index(seen.applied);
  for (const raft::NodeId peer : nodes_in(seen.active)) {
    if (seen.match_of(peer) >= least) continue;
    least = seen.match_of(peer);
    why = least.value == through
              ? phrase("{1}'s match is {2}, so the later entries stay for it.", peer, least)
              : phrase(
                    "{1}'s match is {2}, but a leader keeps at most half of these entries for it, "
                    "rounded up: {3}.",
                    peer, least, seen.applied.value - through);
  }
  return {phrase("{1} {2} So it compacts up to {3}.", length, why, through), {}, why};
}

Values of_server(kv::Rule rule, const Seen& seen) {
  using enum kv::Rule;
  const std::uint64_t first = seen.number, second = seen.second;
  switch (rule) {
    case kStarts:
      return {phrase("It starts in term {1}. Its log ends at {2}, and is applied up to {3}.",
                     seen.term, seen.last, seen.applied)};
    case kOtherStore:
      return {phrase("The request names {1}.", raft::NodeId{first})};
    case kNotLeader:
    case kNoLeaderToAsk:
    case kChangeAtFollower:
    case kCompactionAtFollower:
      return standing(seen);
    case kStaleHeader:
    case kChunkStale:
      return {phrase("The message has term {1}. {2} has term {3}.", first, seen.node, seen.term),
              compared({phrase("term"), first}, own_term(seen.term)),
              both_terms({first}, seen.node, seen.term)};
    case kOtherConfig:
      return {phrase("The request names version {1} of the members. The current one is {2}.", first,
                     seen.limit)};
    case kReadIndexApplied:
      return {phrase("The read index is {1}. The log is applied up to {2}.", first, seen.applied),
              compared({phrase("read index"), first}, last_applied(seen.applied)),
              beside_applied(first, seen.applied)};
    case kDefersApply:
    case kSnapshotOvertakes:
    case kApplies:
      if (first == second) return {phrase("That is entry {1}.", first)};
      return {phrase("These are entries {1} to {2}.", first, second)};
    case kSessionMayHaveExpired:
      return {phrase("c{1} began after entry {2}, and no session from that time is left.", first,
                     second)};
    case kRepeatedRequest:
      return {phrase("Entry {1} repeats a request of c{2}.", first, second)};
    case kProposalReplaced:
      return {phrase("It was entry {1}, of term {2}.", first, second)};
    case kLogTooLong:
      return chosen_compaction(seen);
    case kSavesSnapshot:
      return {phrase("The snapshot covers all applied entries: up to {1}.", first)};
    case kCompactsOnOrder:
      if (seen.dialect == raft::Dialect::kFigure2)
        return {phrase("It has applied up to {1}.", second)};
      if (first == 0) return {phrase("The command names entry {1}.", second)};
      return {phrase("The command names no entry, so all before applied {1} go: up to {2}.",
                     seen.applied, second)};
    case kCompacts:
    case kDropsKeptEntries:
      if (first < second) {
        return {
            phrase("The compaction names entry {1}, but a snapshot needs the entries after {2}.",
                   second, first)};
      }
      return {phrase("An applied entry says “compact to {1}”, so first becomes {2}.", first,
                     first + 1)};
    case kCompactedAlready:
      return {phrase("These are the entries up to {1}.", first)};
    case kDeletesRows:
      return {phrase("Rows left: {1}.", first)};
    case kSnapshotNotNeeded:
      return snapshot_and_commit(seen.node, first, std::min(seen.commit, seen.last));
    case kStoresChunk:
      return {phrase("It is chunk {1} of {2}.", first, second)};
    case kSnapshotWhole:
      return {phrase("The disk has {1} of {2} chunks without a gap.", first, second),
              compared({phrase("stored"), first}, {phrase("chunks"), second}),
              phrase("{1} of {2}", first, second)};
    default:
      return {};
  }
}

}  // namespace

Values values_of(AnyRule rule, const Seen& seen) {
  if (const auto* of_core = std::get_if<raft::Rule>(&rule)) return of_leader(*of_core, seen);
  const auto* server_rule = std::get_if<kv::Rule>(&rule);
  return server_rule != nullptr ? of_server(*server_rule, seen) : Values{};
}

}  // namespace decisions
