// The rows of what users, clients, disks and the network decide, and of what an own core or a trace
// only shows.
#include "app/simulation/decisions/rows.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/commands.h"
#include "app/simulation/teller/labels.h"

namespace decisions::rows {
namespace {

constexpr const char* kClientsRetry =
    tr_later("without “via”, a client sends its request again until a leader answers it (§8)");

Phrase command_deed(const Decision& d) {
  return words::command_words(*d.command, scenario::print(*d.command)).deed;
}

Phrase passage(const Decision& d, bool is_lost) {
  const Phrase from = Phrase::as_is(words::endpoint_name(d.letter.from));
  const Phrase to = Phrase::as_is(words::endpoint_name(d.letter.to));
  return is_lost ? phrase("{1} from {2} to {3} is lost", letter_words(d), from, to)
                 : phrase("the network duplicates {1} from {2} to {3}", letter_words(d), from, to);
}

Phrase boots(const Decision& d) {
  if (d.seen.last.value == 0 && d.seen.term.value == 0) return deed::starts().one;
  return phrase("starts in term {1}, with a log that ends at {2}", d.seen.term, d.seen.last);
}

Phrase crashes(const Decision& d) {
  if (std::holds_alternative<sim::DiskLost>(d.detail)) return deed::loses_disk().one;
  const Write* log = d.write_of(ValueKind::kLog);
  if (log == nullptr || log->now >= d.seen.last.value) return deed::crashes().one;
  if (log->now + 1 < d.seen.first.value)
    return phrase("crashes and loses a snapshot, which its disk had not stored yet");
  return phrase("crashes and loses {1}, which its disk had not stored yet",
                words::entry_span({log->now + 1}, d.seen.last));
}

const char* what_a_crash_takes(const Decision& d) {
  const auto has_lost = [&d](ValueKind kind, std::uint64_t before) {
    return d.write_of(kind) != nullptr && now_of(d, kind) < before;
  };
  if (std::holds_alternative<sim::DiskLost>(d.detail))
    return tr_later(
        "Raft assumes that a disk keeps what it has stored, so a node without its disk has broken "
        "its promises (figure 2)");
  if (has_lost(ValueKind::kLog, d.seen.last.value) ||
      has_lost(ValueKind::kTerm, d.seen.term.value) ||
      has_lost(ValueKind::kApplied, d.seen.applied.value) ||
      has_lost(ValueKind::kVote, d.seen.vote.value) ||
      has_lost(ValueKind::kFirst, d.seen.first.value))
    return tr_later("a crash loses all that the disk has not stored");
  if (has_lost(ValueKind::kCommit, d.seen.commit.value))
    return tr_later(
        "a crash can set the commit index back, and the node learns it again from a leader (figure "
        "2)");
  return d.seen.role != raft::Role::kLeader
             ? nullptr
             : tr_later(
                   "every node restarts as a follower, and a former leader leads again only if it "
                   "wins a new election (§5.2)");
}

Phrase stores(const Decision& d) {
  if (saves_snapshot(d)) return phrase("has written the snapshot to its disk");
  return d.indexes.empty() ? phrase("has written its state to its disk")
                           : phrase("has written {1} to its disk", entries_of(d));
}

raft::NodeId asked_node(const Decision& d) { return {now_of(d, ValueKind::kRequest)}; }

#define OF_WORLD(name) WorldRule::name, #name, RuleListing::kDeed, nullptr

constexpr Effect does(Rank rank, Deed what) { return acts(0).deciding(rank, what); }

// clang-format off
constexpr auto kWorldRules = [] {
  using enum Rank;
  using enum ValueKind;
  constexpr Kinds kOfWorld = kinds(kCut, kHeld, kQuality, kMessage, kClock, kTimer, kTrap, kDisk, kOption, kMistake);
  return std::to_array<RuleInfo>({
    {OF_WORLD(kBreaks), does(kFault, command_deed).writing(kOfWorld, kStoredValues).notably(principle_of_command)},
    {OF_WORLD(kRepairs), does(kTurn, command_deed).writing(kOfWorld).notably(principle_of_command)},
    {OF_WORLD(kOrders), does(kStep, command_deed).writing(kOfWorld).notably(principle_of_command)},
    {OF_WORLD(kSetsOption), does(kStep, command_deed).writing(kOfWorld).notably(principle_of_command)},

    {OF_WORLD(kBoots), does(kRoutine, boots).writing(kRunning, kStoredValues)},
    {OF_WORLD(kCrashes), does(kFault, crashes).reading(kTrap).writing(kRunning, kStoredValues)
       .notably(what_a_crash_takes).weighing(Weight::kCrash)},
    {OF_WORLD(kPauses), does(kFault, DOES(deed::is_paused().one)).writing(kRunning).because(kPauseKeepsState).weighing(Weight::kPause)},
    {OF_WORLD(kResumes), does(kTurn, DOES(deed::resumes().one)).reading(kRunning).writing(kRunning).weighing(Weight::kResume)},
    {OF_WORLD(kHalts), Effect{Outcome::kHalts}.deciding(kFault, DOES(deed::halts().one)).reading(kDisk).writing(kRunning, kStoredValues).weighing(Weight::kHalt)},
    {OF_WORLD(kStores), does(kRoutine, stores).writing(kStored).source_of(kStored).set_by("sync-latency").because(kStoresBeforeAnswer)},
    {OF_WORLD(kHasMadeSnapshot), does(kStep, note_words)},
    {OF_WORLD(kSendsSnapshot), does(kTurn, DOES(deed::sends_snapshot(d.peer).one)).reading(kFirst).writing(kSnapshot).source_of(kSnapshot)
       .because(tr_later("a leader sends a snapshot only to a node that needs entries which it has compacted")).weighing(Weight::kSnapshotSent)},
    {OF_WORLD(kStopsSendingSnapshot), does(kSetback, note_words)},
    {OF_WORLD(kPlacesSnapshot), does(kStep, note_words).reading(kFirst).writing(kApplied, kKey)},
    {OF_WORLD(kRefusesCommand), refuses(note_words).weighing(Weight::kRefusal)},
    {OF_WORLD(kRemarks), does(kTurn, note_words)},
    {OF_WORLD(kAnswers), does(kStep, DOES(deed::answers(request_name(d), false).one)).reading(kKey, kRequest).writing(kReply)},
    {OF_WORLD(kRefusesRequest), refuses(DOES(deed::answers(request_name(d), true).one)).writing(kReply).usual().arguing(turns_client_away)},

    {OF_WORLD(kLosesMessage), ignores(0).deciding(kSetback, DOES(passage(d, true))).blocking(kMessage).weighing(Weight::kLoss)},
    {OF_WORLD(kCopiesMessage), does(kSetback, DOES(passage(d, false))).reading(kQuality).writing(kMessage)},

    {OF_WORLD(kCalls), does(kStep, DOES(phrase("sends the request {1}", request_name(d)))).writing(kRequest).weighing(Weight::kRequest).stopping(always)},
    {OF_WORLD(kHears), does(kRoutine, DOES(phrase("gets an answer from {1} that does not end {2}", d.peer, request_name(d)))).writing(kRequest).weighing(Weight::kArrival)},
    {OF_WORLD(kIgnoresHint), ignores(0).deciding(kSetback, DOES(phrase("is referred to {1}, but does not ask it again so soon", std::get<sim::IgnoresRedirect>(d.detail).silent)))
       .reading(kRequest).writing(kRequest).blocking(kAnswer).weighing(Weight::kArrival)},
    {OF_WORLD(kAsksNext), does(kStep, DOES(phrase("sends {1} to {2}", request_name(d), asked_node(d)))).reading(kRequest).writing(kRequest)
       .because(kClientsRetry)},
    {OF_WORLD(kLearnsOfReplacement), does(kTurn, DOES(phrase("learns that the entry of {1} was replaced", request_name(d)))).writing(kRequest)
       .because(kClientsRetry).weighing(Weight::kAsksAgain)},
    {OF_WORLD(kTriesAgain), does(kTurn, DOES(phrase("gets no answer from {1} in time, and sends {2} to {3}", d.peer, request_name(d), asked_node(d))))
       .reading(kRequest, kSilence).writing(kRequest).because(kClientsRetry)},
    {OF_WORLD(kGetsAnswer), does(kStep, DOES(phrase("gets the answer to {1}", request_name(d)))).writing(kAnswer).weighing(Weight::kRequest).stopping(always)},
    {OF_WORLD(kGetsRefusal), does(kStep, DOES(phrase("learns that {1} is refused", request_name(d)))).writing(kAnswer).weighing(Weight::kRequest).stopping(always)},
    {OF_WORLD(kGivesUp), does(kTurn, DOES(phrase("gives up {1}", request_name(d)))).reading(kRequest, kSilence).writing(kAnswer)
       .because(tr_later("a timeout cancels nothing: a write without an answer may still take effect (§8)")).weighing(Weight::kRequest)},

    // These read nothing, because nobody knows what the program has read.
    {OF_WORLD(kShowsDifference), does(kFault, note_words).weighing(Weight::kDifference)},
    {OF_WORLD(kShowsRestart), does(kTurn, DOES(deed::restarts().one)).writing(kRunning, kStoredValues).weighing(Weight::kRestart)},
    {OF_WORLD(kShowsTerm), does(kStep, DOES(deed::enters_term({now_of(d, kTerm)}).one)).writing(kTerm, kVote).weighing(Weight::kTerm)},
    {OF_WORLD(kShowsPreVote), does(kTurn, DOES(deed::asks_for_votes(true, d.seen.term).one)).writing(kOffice).weighing(Weight::kPreVote)},
    {OF_WORLD(kShowsElection), does(kTurn, DOES(deed::asks_for_votes(false, d.seen.term).one)).writing(kTerm, kVote, kOffice).weighing(Weight::kElection)},
    {OF_WORLD(kShowsLeader), does(kTurn, DOES(deed::leads(d.seen.term).one)).writing(kOffice).weighing(Weight::kLeader)},
    {OF_WORLD(kShowsFollower), does(kStep, DOES(deed::follows({now_of(d, kLeader)}).one)).writing(kOffice).weighing(Weight::kFollows)},
    {OF_WORLD(kShowsResignation), does(kTurn, DOES(deed::steps_down().one)).writing(kOffice).weighing(Weight::kResigns)},
    {OF_WORLD(kShowsVote), does(kStep, DOES(deed::votes(phrase("{1}", d.peer), true, d.write_of(kPreVote) != nullptr).one)).writing(kVote, kPreVote).weighing(Weight::kVote).stopping(always)},
    {OF_WORLD(kShowsRefusedVote), refuses(DOES(deed::votes(phrase("{1}", d.peer), false, is_pre_vote(d)).one)).blocking(kVote).blocking_at_peer(kRole).weighing(Weight::kVote)},
    {OF_WORLD(kShowsAppend), does(kStep, DOES(deed::appends(entries_of(d)).one)).writing(kLog).weighing(Weight::kLog).stopping(is_by_leader)},
    {OF_WORLD(kShowsRefusedAppend), refuses(DOES(deed::refuses_entries(d.peer).one)).blocking(kLog).blocking_at_peer(kMatch).weighing(Weight::kLog)},
    {OF_WORLD(kShowsRemoval), does(kTurn, DOES(deed::removes_from({d.indexes.low}).one)).writing(kLog).weighing(Weight::kOverwrite)},
    {OF_WORLD(kShowsMatch), does(kRoutine, DOES(phrase("knows that {1} holds {2}", d.peer, now_of(d, kMatch)))).writing(kMatch)},
    {OF_WORLD(kShowsCommit), does(kStep, DOES(deed::learns_commit(entries_of(d)).one)).writing(kCommit).weighing(Weight::kLog)},
    {OF_WORLD(kShowsLeadersCommit), does(kTurn, DOES(deed::commits(entries_of(d)).one)).writing(kCommit).weighing(Weight::kLeaderCommits)},
    {OF_WORLD(kShowsApply), does(kRoutine, DOES(deed::applies(entries_of(d)).one)).writing(kApplied, kKey).weighing(Weight::kApply)},
    {OF_WORLD(kShowsSnapshot), does(kTurn, DOES(deed::installs_snapshot({now_of(d, kLog)}).one)).writing(kLog, kFirst, kCommit, kMembers).weighing(Weight::kSnapshotInstalled)},
    {OF_WORLD(kShowsCompaction), does(kTurn, note_words).writing(kFirst).weighing(Weight::kCompaction).stopping(is_by_leader)},
    {OF_WORLD(kShowsMembers), does(kTurn, members_words).writing(kMembers).weighing(Weight::kMembers).stopping(is_by_leader)},
    {OF_WORLD(kShowsTransfer), does(kTurn, DOES(now_of(d, kTransfer) != 0 ? deed::hands_over(d.peer).one : phrase("stops handing over"))).writing(kTransfer).weighing(Weight::kTransfer)},
    {OF_WORLD(kShowsEndOfTransfer), does(kStep, DOES(phrase("stops handing over"))).writing(kTransfer)},
    {OF_WORLD(kShowsHoldingBack), waits(0).deciding(kSetback, DOES(phrase("holds an entry back"))).blocking(kCommit).weighing(Weight::kLog)},
    {OF_WORLD(kShowsRefusedOrder), refuses(DOES(phrase("does not do what it is asked to"))).weighing(Weight::kRefusal)},
  });
}();
// clang-format on
#undef OF_WORLD

static_assert(is_complete(kWorldRules, WorldRule::kShowsRefusedOrder));

}  // namespace
}  // namespace decisions::rows

std::span<const decisions::RuleInfo> decisions::world_rules() { return rows::kWorldRules; }
