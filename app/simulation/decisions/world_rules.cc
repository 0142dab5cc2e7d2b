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
    {OF_WORLD(kBreaks), does(kFault, command_deed).writing(kOfWorld)},
    {OF_WORLD(kRepairs), does(kTurn, command_deed).writing(kOfWorld)},
    {OF_WORLD(kOrders), does(kStep, command_deed).writing(kOfWorld)},
    {OF_WORLD(kSetsOption), does(kStep, command_deed).writing(kOfWorld)},

    {OF_WORLD(kBoots), does(kRoutine, boots).writing(kRunning, kStoredValues)},
    {OF_WORLD(kCrashes), does(kFault, crashes).reading(kTrap).writing(kRunning, kStoredValues)
       .notably(what_a_crash_takes)},
    {OF_WORLD(kPauses), does(kFault, DOES(deed::is_paused().one)).writing(kRunning)
       .because(tr_later("a paused node keeps its state, but its clock stands still and it handles no message"))},
    {OF_WORLD(kResumes), does(kTurn, DOES(deed::resumes().one)).reading(kRunning).writing(kRunning)},
    {OF_WORLD(kHalts), Effect{Outcome::kHalts}.deciding(kFault, DOES(deed::halts().one)).reading(kDisk).writing(kRunning, kKey)},
    {OF_WORLD(kStores), does(kRoutine, stores).writing(kStored).source_of(kStored).set_by("sync-latency").because(kStoresBeforeAnswer)},
    {OF_WORLD(kSendsSnapshot), does(kTurn, DOES(deed::sends_snapshot(d.peer).one)).reading(kFirst).writing(kSnapshot).source_of(kSnapshot)
       .because(tr_later("a leader sends a snapshot only to a node that needs entries which it has compacted"))},
    {OF_WORLD(kPlacesSnapshot), does(kStep, note_words).reading(kFirst).writing(kApplied, kKey)},
    {OF_WORLD(kRefusesCommand), refuses(note_words)},
    {OF_WORLD(kRemarks), does(kTurn, note_words)},
    {OF_WORLD(kAnswers), does(kStep, DOES(deed::answers(request_name(d), false).one)).reading(kKey, kRequest).writing(kReply)},
    {OF_WORLD(kRefusesRequest), refuses(DOES(deed::answers(request_name(d), true).one)).writing(kReply).usual()},

    {OF_WORLD(kLosesMessage), ignores(0).deciding(kSetback, DOES(passage(d, true))).blocking(kMessage)},
    {OF_WORLD(kCopiesMessage), does(kSetback, DOES(passage(d, false))).reading(kQuality).writing(kMessage)},

    {OF_WORLD(kCalls), does(kStep, DOES(phrase("sends the request {1}", request_name(d)))).writing(kRequest)},
    {OF_WORLD(kHears), does(kRoutine, DOES(phrase("gets an answer from {1} that does not end {2}", d.peer, request_name(d)))).writing(kRequest)},
    {OF_WORLD(kIgnoresHint), ignores(0).deciding(kSetback, DOES(phrase("is referred to {1}, but does not ask it again so soon", std::get<sim::IgnoresRedirect>(d.detail).silent)))
       .reading(kRequest).writing(kRequest).blocking(kAnswer)},
    {OF_WORLD(kAsksNext), does(kStep, DOES(phrase("sends {1} to {2}", request_name(d), asked_node(d)))).reading(kRequest).writing(kRequest)
       .because(kClientsRetry)},
    {OF_WORLD(kLearnsOfReplacement), does(kTurn, DOES(phrase("learns that the entry of {1} was replaced", request_name(d)))).writing(kRequest)
       .because(kClientsRetry)},
    {OF_WORLD(kTriesAgain), does(kTurn, DOES(phrase("gets no answer from {1} in time, and sends {2} to {3}", d.peer, request_name(d), asked_node(d))))
       .reading(kRequest, kSilence).writing(kRequest).because(kClientsRetry)},
    {OF_WORLD(kGetsAnswer), does(kStep, DOES(phrase("gets the answer to {1}", request_name(d)))).writing(kAnswer)},
    {OF_WORLD(kGetsRefusal), does(kStep, DOES(phrase("learns that {1} is refused", request_name(d)))).writing(kAnswer)},
    {OF_WORLD(kGivesUp), does(kTurn, DOES(phrase("gives up {1}", request_name(d)))).reading(kRequest, kSilence).writing(kAnswer)
       .because(tr_later("a timeout cancels nothing: a write without an answer may still take effect (§8)"))},

    // These read nothing, because nobody knows what the program has read.
    {OF_WORLD(kShowsDifference), does(kFault, note_words)},
    {OF_WORLD(kShowsRestart), does(kTurn, DOES(deed::restarts().one)).writing(kRunning, kStoredValues)},
    {OF_WORLD(kShowsTerm), does(kStep, DOES(deed::enters_term({now_of(d, kTerm)}).one)).writing(kTerm, kVote)},
    {OF_WORLD(kShowsElection), does(kTurn, DOES(deed::asks_for_votes(d.seen.role == raft::Role::kPreCandidate, d.seen.term).one)).writing(kTerm, kVote, kOffice)},
    {OF_WORLD(kShowsLeader), does(kTurn, DOES(deed::leads(d.seen.term).one)).writing(kOffice)},
    {OF_WORLD(kShowsFollower), does(kStep, DOES(deed::follows({now_of(d, kLeader)}).one)).writing(kOffice)},
    {OF_WORLD(kShowsVote), does(kStep, DOES(deed::votes(phrase("{1}", d.peer), true, d.write_of(kPreVote) != nullptr).one)).writing(kVote, kPreVote)},
    {OF_WORLD(kShowsRefusedVote), refuses(DOES(deed::votes(phrase("{1}", d.peer), false, is_pre_vote(d)).one)).blocking(kVote).blocking_at_peer(kRole)},
    {OF_WORLD(kShowsAppend), does(kStep, DOES(deed::appends(entries_of(d)).one)).writing(kLog)},
    {OF_WORLD(kShowsRefusedAppend), refuses(DOES(deed::refuses_entries(d.peer).one)).blocking(kLog).blocking_at_peer(kMatch)},
    {OF_WORLD(kShowsRemoval), does(kTurn, DOES(deed::removes_from({d.indexes.low}).one)).writing(kLog)},
    {OF_WORLD(kShowsMatch), does(kRoutine, DOES(phrase("knows that {1} holds {2}", d.peer, now_of(d, kMatch)))).writing(kMatch)},
    {OF_WORLD(kShowsCommit), does(kStep, DOES(deed::learns_commit(entries_of(d)).one)).writing(kCommit)},
    {OF_WORLD(kShowsLeadersCommit), does(kTurn, DOES(deed::commits(entries_of(d)).one)).writing(kCommit)},
    {OF_WORLD(kShowsApply), does(kRoutine, DOES(deed::applies(entries_of(d)).one)).writing(kApplied, kKey)},
    {OF_WORLD(kShowsSnapshot), does(kTurn, DOES(deed::installs_snapshot({now_of(d, kLog)}).one)).writing(kLog, kFirst, kCommit, kMembers)},
    {OF_WORLD(kShowsCompaction), does(kTurn, note_words).writing(kFirst)},
    {OF_WORLD(kShowsMembers), does(kTurn, members_words).writing(kMembers)},
    {OF_WORLD(kShowsTransfer), does(kTurn, DOES(now_of(d, kTransfer) != 0 ? deed::hands_over(d.peer).one : phrase("stops handing over"))).writing(kTransfer)},
  });
}();
// clang-format on
#undef OF_WORLD

static_assert(is_complete(kWorldRules, WorldRule::kShowsTransfer));

}  // namespace
}  // namespace decisions::rows

std::span<const decisions::RuleInfo> decisions::world_rules() { return rows::kWorldRules; }
