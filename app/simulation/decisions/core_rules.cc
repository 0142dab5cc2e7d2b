// The rows of the core's rules (raft/rule_check.h).
#include <bit>

#include "app/simulation/decisions/rows.h"
#include "app/support/words/lists.h"

namespace decisions::rows {
namespace {

// The principles that several rules share.
// clang-format off
constexpr const char* kHigherTermWins = tr_later("a node takes any higher term that it sees, and a leader then becomes a follower (§5.1)");
constexpr const char* kOlderTermLoses = tr_later("a node acts on no message of an older term (§5.1)");
constexpr const char* kVoteNeedsLog = tr_later("a node votes only for a log that is at least as up to date as its own: the last term decides, and then the length (§5.4.1)");
constexpr const char* kMajorityOfAll = tr_later("a commit and an election each need more than half of all voters, and not only of those that can be reached (§5.2)");
constexpr const char* kTransferIsElection = tr_later("a transfer is an election, too, so it begins a new term (thesis §3.10)");
constexpr const char* kWhoMayLead = tr_later("only a voter with a sound log and a working disk may lead");
constexpr const char* kLearnerHasNoSay = tr_later("a learner gets the log, but it does not vote or campaign, and its copies do not count (thesis §4.2.1)");
constexpr const char* kOneChangeAtATime = tr_later("a leader accepts only one change of members at a time, and does not keep the others for later (thesis §4.1)");
// clang-format on

Phrase takes_term(const Decision& d) {
  const raft::Term term = d.seen.message.term;
  if (d.seen.role == raft::Role::kLeader)
    return phrase("sees {1}'s higher term {2} and steps down", d.peer, term);
  return phrase("takes {1}'s higher term {2}", d.peer, term);
}

Phrase may_not_lead(const Decision& d) {
  const Seen& seen = d.seen;
  if (((seen.voters | seen.outgoing) & set_of({seen.node})) == 0)
    return phrase("starts no election, because it is no voter");
  if (seen.damaged) return phrase("starts no election, because its log is damaged");
  if (seen.installing) return phrase("starts no election, because it is installing a snapshot");
  return seen.barred_by == raft::Reason::kDiskFull
             ? phrase("starts no election, because its disk is full")
             : phrase("starts no election, because its disk hangs");
}

Phrase refuses_taken_vote(const Decision& d) {
  if (d.seen.vote == raft::kNoNode)
    return phrase("refuses {1} its vote, because it follows {2}", d.peer, d.seen.leader);
  if (d.seen.vote == d.seen.node)
    return phrase("refuses {1} its vote, because it has voted for itself", d.peer);
  return phrase("refuses {1} its vote, because it has voted for {2}", d.peer, d.seen.vote);
}

Phrase counts_vote(const Decision& d) {
  const int votes = std::popcount(d.seen.granted);
  return is_pre_vote(d) ? phrase("counts its pre-votes: {1} so far, which is no majority", votes)
                        : phrase("counts its votes: {1} so far, which is no majority", votes);
}

Phrase starts_election(const Decision& d) {
  const raft::Term term{d.seen.term.value + 1};
  return d.seen.role == raft::Role::kCandidate ? phrase("asks for votes again, in term {1}", term)
                                               : deed::asks_for_votes(false, term).one;
}

// With a mistake, the entry that the leader counts may itself be of an older term.
bool commits_older_entries(const Decision& d) {
  return d.seen.fresh_term < d.seen.term && d.seen.term_there == d.seen.term;
}

Phrase commits(const Decision& d) {
  std::vector<raft::NodeId> holders = nodes_in(d.seen.voters | d.seen.outgoing);
  std::erase_if(holders,
                [&d](raft::NodeId node) { return d.seen.match_of(node).value < d.seen.number; });
  if (commits_older_entries(d)) {
    return phrase("commits its own entry {1}, and with it the older entries from {2} on",
                  d.seen.number, d.seen.fresh);
  }
  return phrase("commits {1} with the copies of {2}", entries_of(d), words::named_nodes(holders));
}

// An append may begin with entries that the follower has already.
Phrase appends_new_entries(const Decision& d) {
  const bool has_some = d.indexes.low < d.seen.fresh.value;
  return deed::appends(has_some ? words::entry_span(d.seen.fresh, {d.indexes.high}) : entries_of(d))
      .one;
}

bool had_stepped_forward(const Decision& d) { return d.seen.role != raft::Role::kFollower; }
// The others have committed these entries without it.
bool catches_up(const Decision& d) { return d.seen.message.commit >= d.seen.fresh; }

// clang-format off
const char* if_candidate_again(const Decision& d) {
  return d.seen.role != raft::Role::kCandidate ? nullptr : tr_later("a candidate that has not won starts another election in a new term, so without pre-vote its term rises at each timeout (§5.2, thesis §9.6)");
}

const char* if_older_entries(const Decision& d) {
  return !commits_older_entries(d) ? nullptr : tr_later("an entry that is not committed can still survive: a new leader keeps its whole log, and commits older entries together with one of its own term (§5.4.2)");
}

const char* if_not_only_voters(const Decision& d) {
  if (d.seen.outgoing != 0) return tr_later("a joint configuration needs a majority of the old voters, and one of the new voters (§6)");
  return d.seen.learners != 0 ? kLearnerHasNoSay : nullptr;
}

const char* if_learner(const Decision& d) { return (d.seen.learners & set_of({d.seen.node})) != 0 ? kLearnerHasNoSay : nullptr; }
// clang-format on

// A rule's first two members. The name lets Step find its line.
#define OF_CORE(name) raft::Rule::name, #name

// clang-format off
constexpr auto kCoreRules = [] {
  using enum Rank;
  using enum RuleListing;
  using enum Subject;
  using enum ValueKind;
  return std::to_array<RuleInfo>({
    {OF_CORE(kImpossibleMessage), kIfYes, tr_later("Is the message from a stranger, or contradictory? Then drop it."),
     ignores(7).deciding(kSetback, DOES(phrase("drops {1} of {2}, which is no member or contradicts itself", letter_words(d), d.peer)))
       .reading(kMembers).blocking(kMatch, kLog)},
    {OF_CORE(kAnyMessageResetsTimer), kDeed, tr_later("Reset the election timer on any message."), kGoesOn},
    {OF_CORE(kLeaderRecentlyHeard), kAlways, tr_later("Heard from a leader lately? Then ignore the request."),
     ignores(7).deciding(kRefusal, DOES(phrase("ignores {1}'s request for a vote", d.peer))).arguing(protects_leader)
       .reading(kLeader).blocking(kTerm, kVote).blocking_at_peer(kRole, kTerm).set_by("check-quorum")
       .because(tr_later("with check-quorum, a node ignores requests for its vote while it believes that a leader is alive (thesis §4.2.3)")),
     kGoesOn, "thesis 4.2.3", "",
     tr_later("Figure 2 would take the higher term. Check-quorum protects a working leader.")},
    {OF_CORE(kTermNotStarted), kIfYes, tr_later("A pre-vote for a later term? Then keep the term."), kGoesOn, kGoesOn, "thesis 9.6"},
    {OF_CORE(kHigherTerm), kAlways, tr_later("A higher term? Then take it and follow."),
     acts(2).deciding(kTurn, takes_term).arguing(compares_terms).stopping(had_stepped_forward)
       .reading(kTerm).writing(kTerm, kVote, kOffice).minor_without(kRole).because(kHigherTermWins),
     kGoesOn, kFigure2},
    {OF_CORE(kOlderTerm), kAlways, tr_later("An older term? Then do not act on it."), kGoesOn, kGoesOn, kFigure2, "1"},
    {OF_CORE(kAnswersOlderTerm), kDeed, tr_later("Answer with the newer term."),
     refuses(DOES(phrase("refuses {1} of {2} from an older term", letter_words(d), d.peer))).arguing(compares_terms)
       .reading(kTerm).blocking(kLog, kCommit, kVote, kLeader).blocking_at_peer(kRole, kMatch).because(kOlderTermLoses),
     kGoesOn, kFigure2},
    {OF_CORE(kIgnoresOlderTerm), kDeed, tr_later("Ignore the message."),
     ignores(7).deciding(kSetback, DOES(phrase("ignores {1} of {2} from an older term", letter_words(d), d.peer))).arguing(compares_terms)
       .reading(kTerm).blocking(kLog, kCommit, kVote, kLeader).blocking_at_peer(kRole, kMatch).because(kOlderTermLoses),
     kGoesOn, "§5.1", "",
     tr_later("Figure 2 refuses such a request. This core does so only with answer-old-terms.")},

    {OF_CORE(kElectionTimeout), kAlways, tr_later("Has the election timer run out?"),
     acts(6).deciding(kStep, DOES(phrase("hears from no leader of its term in time")))
       .reading(kSilence, kTimer, kClock).set_by("election-tick").source_of(kTimer).usual()
       .because(tr_later("a follower starts an election only when its election timer fires, and each message from its leader resets that timer (§5.2)")),
     waits(1), kFigure2},
    {OF_CORE(kTimeoutWithoutRight), kIfYes, tr_later("Is this node unfit to lead? Then keep waiting."),
     waits(7).deciding(kSetback, may_not_lead)
       .reading(kMembers, kDamage, kDisk).blocking(kRole, kTerm).because(kWhoMayLead).notably(if_learner)},
    {OF_CORE(kTermNotStored), kIfYes, tr_later("Is its term not on the disk yet? Then keep waiting."),
     waits(7).deciding(kSetback, DOES(phrase("starts no new election while its disk has not stored its term")))
       .reading(kTerm, kDisk).blocking(kRole, kTerm).set_by("sync-latency")},
    {OF_CORE(kLacksCommitted), kIfYes, tr_later("Does its log lack a committed entry? Then keep waiting."),
     waits(7).deciding(kSetback, DOES(phrase("starts no election, because its log lacks a committed entry")))
       .reading(kLog).blocking(kRole, kTerm).because(kVoteNeedsLog),
     kGoesOn, "§5.4.1"},
    {OF_CORE(kQuorumLost), kAlways, tr_later("Has it lost touch with the majority? Then step down."),
     acts(7).deciding(kTurn, DOES(phrase("hears from no majority and steps down")))
       .reading(kSilence, kMembers).writing(kOffice).set_by("check-quorum").source_of(kRole)
       .because(tr_later("with check-quorum, a leader steps down if no majority answers it for an election timeout (thesis §6.2)")),
     kGoesOn, "thesis 6.2", "", nullptr,
     tr_later("TinyKV has no check-quorum. Its leader stays until it sees a higher term.")},
    {OF_CORE(kTransferTimeout), kIfYes, tr_later("Has a transfer taken too long? Then abort it."),
     acts(5).deciding(kTurn, DOES(phrase("gives up the transfer, because {1} did not take over in time", d.seen.transferee)))
       .reading(kTransfer, kSilence).writing(kTransfer).blocking(kRole)
       .because(tr_later("a leader that hands over leads until the target starts an election, and gives up after an election timeout (thesis §3.10)")),
     kGoesOn, "thesis 3.10"},
    {OF_CORE(kHeartbeatDue), kAlways, tr_later("Time for a heartbeat? Then send one to all."), acts(2), waits(1), kFigure2, "",
     tr_later("In figure 2 a heartbeat is an empty AppendEntries. Here it is a message of its own.")},

    {OF_CORE(kLeadsAlready), kIfYes, tr_later("The leader already? Then start no election."),
     ignores(7).deciding(kSetback, DOES(phrase("leads already, and starts no election")))
       .reading(kRole).blocking(kTerm)},
    {OF_CORE(kMayNotLead), kIfYes, tr_later("Is this node unfit to lead? Then start no election."),
     refuses(may_not_lead)
       .reading(kMembers, kDamage, kDisk).blocking(kRole, kTerm).because(kWhoMayLead).notably(if_learner)},
    {OF_CORE(kChangeUnapplied), kIfYes, tr_later("A membership change to apply? Then start no election."),
     refuses(DOES(phrase("starts no election before it has applied a change of members")))
       .reading(kCommit, kApplied).blocking(kRole, kTerm).set_by("apply-latency")},
    {OF_CORE(kStartsPreVote), kDeed, tr_later("Ask the others whether they would vote."),
     acts(5).deciding(kTurn, DOES(deed::asks_for_votes(true, d.seen.term).one))
       .writing(kOffice).blocking(kTerm).set_by("pre-vote").unless("check-quorum")
       .because(tr_later("with pre-vote, a node starts an election only after a majority has agreed (thesis §9.6)")),
     kGoesOn, "thesis 9.6", "", nullptr,
     tr_later("TinyKV has no pre-vote. Its node raises the term at once.")},
    {OF_CORE(kStartsElection), kDeed, tr_later("Raise the term, vote for itself, and ask for votes."),
     acts(5).deciding(kTurn, starts_election)
       .reading(kTerm).writing(kTerm, kVote, kOffice).unless("pre-vote").notably(if_candidate_again)
       .because(tr_later("each election begins a new term, even if nobody wins it (§5.2)")),
     kGoesOn, kFigure2},
    {OF_CORE(kVoteTaken), kAlways, tr_later("Voted for another, or knows a leader? Then refuse."),
     refuses(refuses_taken_vote).arguing(has_voted)
       .reading(kVote).blocking(kVote).blocking_at_peer(kRole)
       .because(tr_later("a node votes only once in a term, and its disk keeps that vote through a crash (§5.2)")),
     kGoesOn, kFigure2, "2"},
    {OF_CORE(kLogOlder), kAlways, tr_later("Is the candidate's log older? Then refuse."),
     refuses(DOES(is_pre_vote(d) ? phrase("refuses {1} its pre-vote, because {1}'s log is older", d.peer)
                               : phrase("refuses {1} its vote, because {1}'s log is older", d.peer)))
       .reading(kLog).blocking(kVote).blocking_at_peer(kRole).because(kVoteNeedsLog).arguing(compares_last_entries),
     kGoesOn, kFigure2, "2"},
    {OF_CORE(kGrantsVote), kDeed, tr_later("Grant the vote."),
     accepts(7).deciding(kStep, DOES(deed::votes(phrase("{1}", d.peer), true, is_pre_vote(d)).one))
       .writing(kVote, kPreVote).arguing(grants_vote).stopping(always)
       .because(tr_later("a majority of the votes is enough, and a node votes for any log that is at least as up to date as its own: the last term decides, and then the length (§5.4.1)")),
     kGoesOn, kFigure2},
    {OF_CORE(kNoLongerCandidate), kIfYes, tr_later("Is its election over? Then ignore the answer."), ignores(1)},
    {OF_CORE(kOtherElection), kIfYes, tr_later("An answer from an earlier election? Then ignore it."), ignores(7)},
    {OF_CORE(kMajorityGranted), kAlways, tr_later("Has a majority granted its vote?"),
     acts(7).deciding(kTurn, DOES(is_pre_vote(d) ? phrase("has a majority of the pre-votes") : deed::leads(d.seen.term).one))
       .reading(kRole, kMembers).writing(kOffice).usual()
       .because(tr_later("Raft prefers no node: the first candidate that gets a majority leads, and the others follow it (§5.2)")),
     waits(3).deciding(kRoutine, counts_vote)
       .reading(kMembers).blocking(kRole).because(kMajorityOfAll), kFigure2},
    {OF_CORE(kMajorityRefused), kIfYes, tr_later("Can it no longer win? Then follow again."),
     acts(7).deciding(kTurn, DOES(phrase("can no longer win, and follows again")))
       .reading(kRole).writing(kOffice).because(kMajorityOfAll),
     kGoesOn, "", "",
     tr_later("In figure 2 the candidate waits for its timer instead.")},
    {OF_CORE(kTakesOffice), kDeed, tr_later("Lead, and begin with a no-op."),
     acts(5).deciding(kRoutine, DOES(phrase("begins its term with a no-op"))).source_of(kLog)
       .because(tr_later("each new leader first appends a no-op, and that entry takes an index (§8)")),
     kGoesOn, "§8"},
    {OF_CORE(kGivesUpElection), kDeed, tr_later("Its log lacks a committed entry, so give up the election."),
     acts(6).deciding(kTurn, DOES(phrase("gives up its election, because its log lacks a committed entry")))
       .reading(kLog).writing(kOffice).because(kVoteNeedsLog),
     kGoesOn, "§5.4.1"},
    {OF_CORE(kDiskEndsOffice), kDeed, tr_later("The disk is full or hangs, so step down."),
     acts(8).deciding(kTurn, DOES(d.seen.barred_by == raft::Reason::kDiskFull ? phrase("steps down, because its disk is full")
                                                                       : phrase("steps down, because its disk hangs")))
       .reading(kDisk).writing(kOffice).set_by("sync-latency").because(kWhoMayLead)},

    {OF_CORE(kLeadsItself), kIfYes, tr_later("The leader of this term itself? Then follow nobody."), ignores(7), kGoesOn, "§5.2"},
    {OF_CORE(kCandidateYields), kIfYes, tr_later("A candidate? Then follow this leader."),
     acts(2).deciding(kStep, DOES(phrase("gives up its election and follows {1}", d.peer)))
       .writing(kOffice)
       .because(tr_later("a candidate that hears from the leader of its term becomes a follower (§5.2)")),
     kGoesOn, kFigure2},
    {OF_CORE(kNotesLeader), kIfMistaken, tr_later("Note who leads."),
     kGoesOn.deciding(kRoutine, DOES(deed::follows(d.peer).one))
       .writing(kOffice)},
    {OF_CORE(kBelowCommit), kIfYes, tr_later("Does the append start below the commit index? Then reply with that index."), accepts(7).arguing(adds_nothing), kGoesOn, "", "",
     tr_later("Figure 2 compares the entries. Committed ones always match, and may be compacted.")},
    {OF_CORE(kPreviousDiffers), kAlways, tr_later("Previous entry missing or different? Then refuse."),
     refuses(DOES(phrase("refuses {1}'s append, because their logs do not match before it", d.peer)))
       .reading(kLog).blocking(kLog, kCommit).blocking_at_peer(kMatch).usual().arguing(compares_previous_entry)
       .because(tr_later("a follower takes new entries only if it has the entry before them, with the same term (§5.3)")),
     kGoesOn.arguing(compares_previous_entry), kFigure2, "2"},
    {OF_CORE(kConflict), kAlways, tr_later("Do entries conflict? Then remove them."),
     accepts(5).deciding(kTurn, DOES(deed::removes_from(d.seen.fresh).one))
       .reading(kLog).writing(kLog, kStored).arguing(finds_conflict)
       .because(tr_later("only a committed entry is safe: a follower removes any entry that conflicts with its leader's log (§5.3)")),
     kGoesOn, kFigure2, "3"},
    {OF_CORE(kNewEntries), kAlways, tr_later("Are entries new? Then add them."),
     accepts(4).deciding(kStep, appends_new_entries)
       .writing(kLog).stopping(catches_up)
       .because(tr_later("a node appends an entry at once, before it is committed (§5.3)")),
     kGoesOn, kFigure2, "4"},
    {OF_CORE(kLeaderCommit), kAlways, tr_later("May the commit index rise? Then raise it."),
     accepts(3).deciding(kStep, DOES(deed::learns_commit(entries_of(d)).one))
       .writing(kCommit).source_of(kCommit)
       .because(tr_later("a leader commits and answers once a majority has the entry; a follower applies it only after a later message reports the commit (§5.3)")),
     kGoesOn, kFigure2, "5"},
    {OF_CORE(kAcknowledges), kDeed, tr_later("Acknowledge, once the log is on the disk."), accepts(1).arguing(adds_nothing), kGoesOn, kFigure2},
    {OF_CORE(kCommitBeyondLog), kIfYes, tr_later("Told to commit entries that it lacks? Then report that, or halt."),
     refuses(DOES(phrase("is told to commit entries that its log lacks")))
       .reading(kLog, kDamage).blocking(kCommit)},
    {OF_CORE(kAnswersHeartbeat), kDeed, tr_later("Reset the election timer, and answer."), accepts(1).arguing(resets_timer), kGoesOn, "§5.2", "",
     tr_later("Unlike the paper's heartbeat, this one names no previous entry to check.")},
    {OF_CORE(kSnapshotOld), kAlways, tr_later("Is all of the snapshot committed here? Then skip it."),
     ignores(7).deciding(kSetback, DOES(phrase("skips a snapshot that it does not need")))
       .reading(kCommit).blocking(kFirst),
     kGoesOn, "§7"},
    {OF_CORE(kSnapshotForOthers), kIfYes, tr_later("Not among the snapshot's members? Then skip it."),
     ignores(7).deciding(kSetback, DOES(phrase("skips a snapshot whose members do not include it")))
       .blocking(kLog, kFirst, kCommit)},
    {OF_CORE(kSnapshotInLog), kAlways, tr_later("Is the snapshot's last entry in the log? Then keep the log."),
     ignores(7).deciding(kSetback, DOES(phrase("keeps its log, which has the snapshot's last entry")))
       .reading(kLog).blocking(kFirst),
     kGoesOn, "figure 13", "6"},
    {OF_CORE(kInstallsSnapshot), kDeed, tr_later("Replace log and state with the snapshot."),
     accepts(7).deciding(kTurn, DOES(deed::installs_snapshot(d.seen.message.index).one))
       .writing(kLog, kStored, kFirst, kCommit, kMembers)
       .because(tr_later("a snapshot replaces the entries that it covers, and later entries keep their indexes (§7)")),
     kGoesOn, "figure 13", "7"},

    {OF_CORE(kNoLongerMember), kIfYes, tr_later("Removed from the cluster? Then drop the proposal."),
     refuses(DOES(phrase("drops the proposal, because it is no longer a member")))
       .reading(kMembers).blocking(kLog),
     kGoesOn, "thesis 4.2.2"},
    {OF_CORE(kTransferRuns), kIfYes, tr_later("Handing leadership over? Then drop the proposal."),
     refuses(DOES(phrase("drops the proposal, because it is handing over to {1}", d.seen.transferee)))
       .reading(kTransfer).blocking(kLog)
       .because(tr_later("a leader takes no new entries while it hands over (thesis §3.10)")),
     kGoesOn, "thesis 3.10"},
    {OF_CORE(kTooMuchUncommitted), kAlways, tr_later("Do too many bytes wait to be applied? Then drop the proposal."),
     refuses(DOES(phrase("drops the proposal, because too much is not applied yet")))
       .reading(kLog).blocking(kLog).set_by("max-uncommitted-size")},
    {OF_CORE(kAppendsOwn), kDeed, tr_later("Append the entry, and send it to the followers."),
     accepts(4).deciding(kStep, DOES(deed::appends(entries_of(d)).one))
       .reading(kRole).writing(kLog).about(kEntry).stopping(always),
     kGoesOn, kFigure2},
    {OF_CORE(kNoLeaderToForwardTo), kAlways, tr_later("Is the leader unknown? Then drop the proposal."),
     refuses(DOES(phrase("drops the proposal, because it knows no leader")))
       .reading(kLeader).blocking(kLog)},
    {OF_CORE(kForwardingOff), kIfYes, tr_later("Is forwarding off, or is the leader the sender? Then drop the proposal."),
     refuses(DOES(phrase("drops the proposal, because it does not lead")))
       .reading(kRole).blocking(kLog)},
    {OF_CORE(kForwardsProposal), kDeed, tr_later("Pass the proposal on to the leader."), acts(4)},
    {OF_CORE(kNoLongerLeader), kIfYes, tr_later("Not the leader? Then ignore the reply."), ignores(1)},
    {OF_CORE(kMatchRises), kAlways, tr_later("Are more entries confirmed for this node? Then raise matchIndex."),
     acts(2).deciding(kRoutine, DOES(phrase("knows that {1} holds {2}", d.peer, d.seen.message.index)))
       .writing(kMatch)
       .because(tr_later("a match index records what the follower has confirmed to this leader, and not what it has now (figure 2)")),
     ignores(1), kFigure2},
    {OF_CORE(kEntriesLost), kIfYes, tr_later("Has its disk lost entries? Then lower matchIndex."),
     acts(5).deciding(kSetback, DOES(phrase("learns that {1}'s disk has lost entries", d.peer)))
       .reading(kMatch).writing(kMatch, kNext),
     kGoesOn, "", "",
     tr_later("In figure 2 matchIndex never falls, because disks lose nothing.")},
    {OF_CORE(kRefusalOutdated), kIfYes, tr_later("Is the refusal outdated? Then ignore it."), ignores(5)},
    {OF_CORE(kLowersNext), kDeed, tr_later("Lower nextIndex, and try again."),
     acts(5).deciding(kStep, DOES(phrase("goes back with {1}: next is {2}", d.peer, d.seen.next)))
       .writing(kNext).arguing(goes_back).stopping(always)
       .because(tr_later("after a refusal, a leader goes back in its log until it finds the last entry that the follower shares (§5.3)")),
     kGoesOn, kFigure2, "", nullptr,
     tr_later("TinyKV's Progress has only Match and Next, and its Message has no field for a hint.")},
    {OF_CORE(kFollowerLags), kAlways, tr_later("May the follower lack entries? Then send an append."), acts(2).arguing(hears_follower), waits(1).arguing(hears_follower), kFigure2},
    {OF_CORE(kOnMajority), kAlways, tr_later("Does a majority hold an uncommitted entry?"), kGoesOn, waits(3), kFigure2},
    {OF_CORE(kFormerLease), kIfYes, tr_later("May the old leader's lease still run? Then wait."),
     waits(5).deciding(kSetback, DOES(phrase("commits nothing while the old leader's lease may still run")))
       .reading(kRole).blocking(kCommit).set_by("check-quorum")
       .because(tr_later("a new leader waits until the old leader's lease has expired before it commits (thesis §6.4.1)")),
     kGoesOn, "thesis 6.4.1", "",
     tr_later("Figure 2 would commit now. It has no lease reads.")},
    {OF_CORE(kOwnTerm), kAlways, tr_later("Is the majority's last entry of this term? Then commit it."),
     acts(5).deciding(kTurn, commits)
       .reading(kLog, kMembers).writing(kCommit).about(kEntry).usual().notably(if_older_entries)
       .because(tr_later("a leader needs only a majority, and does not wait for the rest (§5.3)")),
     waits(5).deciding(kRefusal, DOES(phrase("does not commit entry {1} by counting its copies, because it is of an older term", d.seen.number)))
       .reading(kLog, kRole).blocking(kCommit).about(kEntry).arguing(counts_no_old_entry)
       .because(tr_later("copies on a majority do not commit an entry of an older term, so a later leader can still replace it (§5.4.2, figure 8)")), kFigure2},
    {OF_CORE(kNeedsSnapshot), kIfYes, tr_later("Are the needed entries compacted? Then send a snapshot."),
     acts(6).deciding(kSetback, DOES(phrase("has compacted the entries that {1} needs", d.peer)))
       .reading(kFirst).writing(kNext).blocking_at_peer(kLog).about(kPeer)
       .because(tr_later("a leader sends a snapshot only to a node that needs entries which it has compacted")),
     kGoesOn, "§7"},
    {OF_CORE(kSnapshotNotMade), kIfYes, tr_later("Does the snapshot still have to be made? Then send nothing now."),
     waits(2)},

    {OF_CORE(kChangePending), kAlways, tr_later("May another change still be under way? Then refuse this one."),
     refuses(DOES(phrase("refuses the change of members, because it has not applied entry {1} yet", d.seen.number)))
       .reading(kLog).blocking(kMembers).about(kEntry).because(kOneChangeAtATime),
     kGoesOn, "thesis 4.1"},
    {OF_CORE(kStillJoint), kIfYes, tr_later("Still in a joint configuration? Then refuse the change."),
     refuses(DOES(phrase("refuses the change of members, because its configuration is still joint")))
       .reading(kMembers).blocking(kMembers).because(kOneChangeAtATime),
     kGoesOn, "§6"},
    {OF_CORE(kNotJoint), kIfYes, tr_later("No joint configuration to leave? Then refuse the change."),
     refuses(DOES(phrase("refuses to leave a joint configuration, because it is in none")))
       .reading(kMembers).blocking(kMembers),
     kGoesOn, "§6"},
    {OF_CORE(kSwitchesMembers), kDeed, tr_later("Use the new members from now on."),
     acts(2).deciding(kTurn, members_words)
       .writing(kMembers, kOffice).because(kMajorityOfAll).notably(if_not_only_voters).stopping(is_by_leader),
     kGoesOn, "§6", "",
     tr_later("In the paper a change counts once it is in the log. Here it counts once it is applied.")},
    {OF_CORE(kLeaderRemoved), kIfYes, tr_later("Was the leader removed as a voter? Then stop counting its copy."),
     acts(6).deciding(kTurn, DOES(d.writes.empty() ? phrase("is no longer a voter, but goes on leading") : phrase("steps down, because it is no longer a voter")))
       .writing(kOffice).blocking(kRole).set_by("step-down-on-removal")
       .because(tr_later("a leader that removes itself steps down once it has applied that change, unless step-down-on-removal is off (thesis §4.2.2)")),
     kGoesOn, "thesis 4.2.2"},
    {OF_CORE(kLeavesJoint), kDeed, tr_later("Propose to leave the joint configuration."),
     acts(2).deciding(kStep, DOES(phrase("proposes to leave the joint configuration")))
       .reading(kMembers),
     kGoesOn, "§6"},
    {OF_CORE(kLearnsOfChange), kIfYes, tr_later("Has the sender committed a change of members? Then commit it, too."),
     acts(6).deciding(kTurn, DOES(phrase("learns from {1} that a change of members is committed", d.peer)))
       .reading(kLog).writing(kCommit, kTerm, kVote, kOffice),
     kGoesOn, "", "",
     tr_later("In the paper a change counts once it is in the log, so no node needs this news.")},
    {OF_CORE(kLearnsFromFollower), kDeed, tr_later("The follower knows of a later commit, so commit that, too."),
     acts(6).deciding(kTurn, DOES(phrase("learns from {1} of a commit that it has missed", d.peer)))
       .writing(kCommit, kOffice)},

    {OF_CORE(kForwardsTransfer), kIfYes, tr_later("A follower? Then pass the transfer on to the leader."), acts(5), kGoesOn, "thesis 3.10"},
    {OF_CORE(kTransferWithoutLeader), kIfYes, tr_later("Is the leader unknown? Then ignore the transfer."), ignores(7)},
    {OF_CORE(kTargetNoVoter), kAlways, tr_later("Is the target a learner or a stranger? Then refuse the transfer."),
     refuses(DOES(phrase("refuses to hand over to {1}, which is no voter", d.peer)))
       .reading(kMembers).blocking(kRole).blocking_at_peer(kRole).about(kPeer).because(kLearnerHasNoSay)},
    {OF_CORE(kTransferDuringLease), kIfYes, tr_later("May the old leader's lease still run? Then refuse."),
     refuses(DOES(phrase("refuses to hand over while the old leader's lease may still run")))
       .reading(kRole).blocking(kRole),
     kGoesOn, "thesis 6.4.1"},
    {OF_CORE(kTargetUnchanged), kIfYes, tr_later("Is this transfer under way? Then let it go on."), ignores(7)},
    {OF_CORE(kTargetIsLeader), kIfYes, tr_later("Is the target the leader itself? Then keep leading."),
     ignores(7).deciding(kTurn, DOES(phrase("gives up the transfer, because it is now the target itself")))
       .writing(kTransfer)},
    {OF_CORE(kStartsTransfer), kDeed, tr_later("Take no more proposals, and hand over."),
     acts(4).deciding(kTurn, DOES(deed::hands_over(d.peer).one))
       .writing(kTransfer).about(kPeer).because(kTransferIsElection),
     kGoesOn, "thesis 3.10"},
    {OF_CORE(kTargetCaughtUp), kAlways, tr_later("Does the target have all entries? Then send TimeoutNow."),
     acts(6).deciding(kStep, DOES(phrase("tells {1} to start an election", d.peer)))
       .about(kPeer),
     waits(5).deciding(kSetback, DOES(phrase("waits until {1} has all entries", d.peer)))
       .blocking(kRole).blocking_at_peer(kRole).about(kPeer), "thesis 3.10"},
    {OF_CORE(kTargetHasCaughtUp), kAlways, tr_later("Does the target have all entries? Then send TimeoutNow."),
     acts(6).deciding(kStep, DOES(phrase("tells {1} to start an election", d.peer)))
       .reading(kTransfer).about(kPeer),
     kGoesOn, "thesis 3.10"},
    {OF_CORE(kTimeoutNow), kAlways, tr_later("A follower? Then start an election at once."),
     acts(6).deciding(kStep, DOES(phrase("is told by {1} to take over", d.peer))).because(kTransferIsElection),
     ignores(7), "thesis 3.10"},
    {OF_CORE(kLeaseReadsForbidForgetting), kIfYes, tr_later("May the leader rely on a lease? Then do not forget the leader."),
     refuses(DOES(phrase("does not forget its leader, which may rely on a lease")))
       .blocking(kLeader).set_by("read-mode")},
    {OF_CORE(kForgetsLeader), kAlways, tr_later("Is a leader known? Then forget it."),
     acts(5).deciding(kStep, DOES(phrase("forgets its leader")))
       .writing(kOffice),
     ignores(5)},

    {OF_CORE(kReadIndexArrives), kAlways, tr_later("Still a follower? Then take the read index."), accepts(3), ignores(3), "thesis 6.4"},
    {OF_CORE(kForwardsRead), kIfYes, tr_later("A follower? Then ask the leader for a read index."), acts(4), kGoesOn, "thesis 6.4"},
    {OF_CORE(kReadWithoutLeader), kIfYes, tr_later("Is the leader unknown? Then drop the read."), ignores(4)},
    {OF_CORE(kOnlyVoter), kIfYes, tr_later("The only voter? Then ask nobody."), accepts(2)},
    {OF_CORE(kNoCommitInTerm), kAlways, tr_later("Is this term's first commit still to come? Then hold the read."),
     waits(4).deciding(kSetback, DOES(phrase("holds a read back until it has committed an entry of its term")))
       .reading(kRole, kCommit).blocking(kReadIndex).because(kReadNeedsMajority),
     kGoesOn, "§8"},
    {OF_CORE(kLeaseHolds), kAlways, tr_later("Does the lease hold? Then ask nobody."),
     accepts(5).deciding(kTurn, DOES(phrase("trusts its lease instead of asking a majority")))
       .reading(kClock, kRunning).set_by("read-mode")
       .because(tr_later("a lease is measured on the leader's own clock, so it is safe only if that clock keeps running at about the speed of the others (thesis §6.4.1)")),
     kGoesOn, "thesis 6.4.1"},
    {OF_CORE(kAsksForConfirmation), kDeed, tr_later("Note the commit index, and ask a majority by heartbeat."),
     acts(4).deciding(kStep, DOES(phrase("asks a majority whether it still leads")))
       .reading(kCommit).because(kReadNeedsMajority),
     kGoesOn, "§8", "", nullptr,
     tr_later("TinyKV's Raft comes without a read index. You may put a read into the log, like a write.")},
    {OF_CORE(kConfirmsRead), kDeed, tr_later("It still leads, so the read index is safe."),
     accepts(4).deciding(kRoutine, DOES(phrase("may answer reads at {1}", d.seen.number)))
       .reading(kRole).writing(kReadIndex),
     kGoesOn, "thesis 6.4"},

    {OF_CORE(kWriteOfOlderTerm), kIfYes, tr_later("Written in an older term? Then do not count it."), ignores(2)},
    {OF_CORE(kStable), kDeed, tr_later("Count the entries as stored."), acts(2)},
    {OF_CORE(kSkipsCommitted), kDeed, tr_later("Skip the committed entries that did not fit."), kGoesOn},
  });
}();
// clang-format on
#undef OF_CORE

static_assert(is_complete(kCoreRules, raft::Rule::kSkipsCommitted));

}  // namespace
}  // namespace decisions::rows

std::span<const decisions::RuleInfo> decisions::core_rules() { return rows::kCoreRules; }
