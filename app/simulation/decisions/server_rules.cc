// The rows of the server's rules (kv/watcher.h).
#include "app/simulation/decisions/rows.h"

namespace decisions::rows {
namespace {

// The principles that several rules share.
// clang-format off
constexpr const char* kOnlyLeaderServes = tr_later("only a leader serves a request; with “via”, the client asks that node once, and does not look for the leader (§8)");
constexpr const char* kDiskKeepsState = tr_later("a node restarts as a follower, with what its disk holds: term, vote and log, and here also its store and its commit index (figure 2)");
constexpr const char* kSessionsAreFinite = tr_later("a store recognises a repeat only while it remembers the client's session (thesis §6.3)");
constexpr const char* kCompactionIsEntry = tr_later("a compaction is an entry that the leader proposes, and each node compacts when it applies that entry");
// clang-format on

Phrase impossible_change(const Decision& d) {
  if (d.seen.second == 0)
    return phrase("keeps its members, because entry {1} would remove the last voter",
                  d.seen.number);
  return phrase("keeps its members, because entry {1} does not fit its configuration",
                d.seen.number);
}

Phrase changes_no_key(const Decision& d) {
  if (d.seen.second == 0)
    return phrase("finds no value for the key of entry {1}, so it changes nothing", d.seen.number);
  Decision found = d;
  found.indexes = only(d.seen.second);
  return phrase("finds the value from {1}, so entry {2} changes nothing", entries_of(found),
                d.seen.number);
}

#define OF_SERVER(name) kv::Rule::name, #name

// clang-format off
constexpr auto kServerRules = [] {
  using enum Rank;
  using enum RuleListing;
  using enum Subject;
  using enum ValueKind;
  return std::to_array<RuleInfo>({
    {OF_SERVER(kStarts), kDeed, tr_later("Read term, vote, log and state from the disk."),
     acts(5).deciding(kTurn, DOES(deed::restarts().one))
       .writing(kRunning, kStoredValues).because(kDiskKeepsState),
     kGoesOn, kFigure2},
    {OF_SERVER(kFindsDamage), kDeed, tr_later("The log is damaged, so keep only the entries before the damage."),
     acts(6).deciding(kFault, DOES(phrase("finds its log damaged after entry {1}", d.seen.last)))
       .reading(kDisk).writing(kDamage).blocking(kLog)},
    {OF_SERVER(kOtherStore), kAlways, tr_later("Meant for another node? Then refuse."),
     refuses(DOES(phrase("refuses a request that is meant for {1}", raft::NodeId{d.seen.number})))
       .blocking(kReply)},
    {OF_SERVER(kNotLeader), kAlways, tr_later("Is it a follower or a candidate? Then refuse, and name the leader."),
     refuses(DOES(phrase("does not lead, so it does not serve {1}", request_name(d))))
       .reading(kRole).blocking(kReply).usual().because(kOnlyLeaderServes).arguing(does_not_lead),
     kGoesOn, "§8"},
    {OF_SERVER(kStaleHeader), kAlways, tr_later("Is the request's term long over? Then refuse."),
     refuses(DOES(phrase("refuses a request from the old term {1}", d.seen.number)))
       .reading(kTerm).blocking(kReply)},
    {OF_SERVER(kOtherConfig), kAlways, tr_later("Meant for other members? Then refuse."),
     refuses(DOES(phrase("refuses a request that is meant for other members")))
       .reading(kMembers).blocking(kReply)},
    {OF_SERVER(kReadsLocally), kIfYes, tr_later("A local read? Then answer from its own rows."),
     accepts(7).deciding(kTurn, DOES(phrase("reads its own store without asking anyone")))
       .because(tr_later("with read=local, any node answers from its own store, which may be out of date (§8)")),
     kGoesOn, "", "",
     tr_later("The paper allows no such read, because the value may be old.")},
    {OF_SERVER(kNoLeaderToAsk), kAlways, tr_later("Is the leader unknown? Then refuse."),
     refuses(DOES(phrase("knows no leader to ask")))
       .reading(kLeader).blocking(kReply)},
    {OF_SERVER(kReadIndexApplied), kAlways, tr_later("Is the read index applied? Then answer the read."), accepts(1), waits(0), "thesis 6.4"},
    {OF_SERVER(kReadOutdated), kDeed, tr_later("Term or leader has changed, so refuse a waiting read."),
     kGoesOn.deciding(kSetback, DOES(phrase("gives up a waiting read, because its term or its leader has changed")))
       .reading(kTerm, kLeader).blocking(kReply).because(kReadNeedsMajority)},
    {OF_SERVER(kChangeAtFollower), kIfYes, tr_later("Not the leader? Then refuse the change."),
     refuses(DOES(phrase("refuses the change of members, because it does not lead")))
       .reading(kRole).blocking(kMembers)},
    {OF_SERVER(kSessionMayHaveExpired), kDeed, tr_later("The client's session may have expired, so do not run the request."),
     refuses(DOES(d.mistake ? phrase("finds that c{1}'s session may have expired, but runs the request as if it were new", d.seen.number)
                            : phrase("finds that c{1}'s session may have expired", d.seen.number)))
       .reading(kSession).blocking(kLog, kReply).set_by("session-limit").because(kSessionsAreFinite),
     kGoesOn, "thesis 6.3"},
    {OF_SERVER(kWrites), kIfMistaken, tr_later("Write term, vote and entries in one transaction."), kGoesOn, kGoesOn, kFigure2},
    {OF_SERVER(kDiskFull), kIfYes, tr_later("Is the disk full? Then wait, and try again."),
     waits(8).deciding(kSetback, DOES(phrase("finds no room on its disk")))
       .reading(kDisk).blocking(kStored, kApplied).because(kStoresBeforeAnswer)},
    {OF_SERVER(kDiskFails), kIfYes, tr_later("Has the disk failed? Then halt."),
     Effect{Outcome::kHalts, 9}.deciding(kFault, DOES(phrase("gets an error from its disk")))
       .reading(kDisk).blocking(kStored, kApplied)
       .because(kFailedWriteHalts)},
    {OF_SERVER(kWriteDurable), kDeed, tr_later("The disk has confirmed the write, so send what waited for it."), acts(2), kGoesOn, kFigure2},
    {OF_SERVER(kDefersApply), kDeed, tr_later("Queue the committed entries for the state machine."),
     acts(0).deciding(kRoutine, DOES(phrase("queues {1} for its store", words::entry_span({d.seen.number}, {d.seen.second}))))
       .blocking(kApplied).about(kEntry).set_by("apply-latency")
       .because(tr_later("a committed entry changes the store only when the node applies it, which may be later (§5.3)")),
     kGoesOn, "§5.3"},
    {OF_SERVER(kSnapshotOvertakes), kDeed, tr_later("The snapshot covers the queued entries, so do not apply them."), acts(0), kGoesOn, "§7"},
    {OF_SERVER(kApplies), kDeed, tr_later("Apply the committed entries."),
     acts(0).deciding(kRoutine, DOES(deed::applies(entries_of(d)).one))
       .reading(kLog, kCommit, kKey, kSession).writing(kApplied, kKey),
     kGoesOn, kFigure2},
    {OF_SERVER(kAppliesAgain), kIfMistaken, tr_later("Apply the entries that found no room."),
     kGoesOn.deciding(kRoutine, DOES(deed::applies(entries_of(d)).one))
       .reading(kLog, kCommit, kDisk).writing(kApplied, kKey)},
    {OF_SERVER(kRepeatedRequest), kDeed, tr_later("The request was applied before, so skip it."),
     acts(2).deciding(kSetback, DOES(phrase("finds that entry {1} repeats a request of c{2}", d.seen.number, d.seen.second)))
       .blocking(kKey).about(kEntry)
       .because(tr_later("a client numbers its requests, and each number takes effect only once, however often it arrives (§8)")),
     kGoesOn, "§8"},
    {OF_SERVER(kChangesNoRow), kIfMistaken, tr_later("The command changes no key."),
     kGoesOn.deciding(kSetback, changes_no_key)
       .reading(kLog, kKey).blocking(kKey).about(kEntry)
       .because(tr_later("a command is judged when its entry is applied: a cas needs the given old value then, and a delete needs the key"))},
    {OF_SERVER(kDropsSession), kDeed, tr_later("There are too many sessions, so drop the oldest."),
     acts(1).deciding(kSetback, DOES(phrase("drops c{1}'s session", d.seen.second)))
       .writing(kSession).about(kEntry).set_by("session-limit").because(kSessionsAreFinite),
     kGoesOn, "thesis 6.3"},
    {OF_SERVER(kImpossibleChange), kIfYes, tr_later("Is the change impossible? Then keep the members."),
     refuses(impossible_change)
       .reading(kMembers).blocking(kMembers).about(kEntry)},
    {OF_SERVER(kProposalReplaced), kAlways, tr_later("Has another entry replaced a waiting request? Then refuse the request."),
     kGoesOn.deciding(kSetback, DOES(phrase("learns that another entry has replaced its entry {1}", d.seen.number)))
       .reading(kLog).blocking(kReply).about(kEntry)
       .because(tr_later("only a committed entry is safe: a follower removes any entry that conflicts with its leader's log (§5.3)"))},
    {OF_SERVER(kCompactionAtFollower), kIfYes, tr_later("Not the leader? Then propose no compaction."),
     refuses(DOES(phrase("proposes no compaction, because it does not lead")))
       .reading(kRole).blocking(kFirst).because(kCompactionIsEntry)},
    {OF_SERVER(kCompactedAlready), kIfYes, tr_later("Compacted that far already? Then do nothing."),
     ignores(3).deciding(kSetback, DOES(phrase("has nothing to compact")))
       .reading(kFirst).blocking(kFirst)},
    {OF_SERVER(kCompactsOnOrder), kDeed, tr_later("A command asks for a compaction, so propose one."),
     acts(5).deciding(kStep, DOES(phrase("proposes to compact the logs through entry {1}", d.seen.second)))
       .because(kCompactionIsEntry),
     kGoesOn, "§7"},
    {OF_SERVER(kLogTooLong), kDeed, tr_later("The log is too long, so propose a compaction."),
     acts(5).deciding(kStep, DOES(phrase("finds its log too long")))
       .set_by("log-gc-count log-gc-bytes").because(kCompactionIsEntry),
     kGoesOn, "§7", "",
     tr_later("In the paper each node compacts by itself. Here the leader proposes it, as in TinyKV.")},
    {OF_SERVER(kCompacts), kDeed, tr_later("A compaction is applied, so drop the entries that it names."),
     acts(6).deciding(kTurn, DOES(deed::compacts({d.seen.number}).one))
       .writing(kFirst).source_of(kFirst).because(kCompactionIsEntry).stopping(is_by_leader),
     kGoesOn, "§7", "",
     tr_later("In the paper each node compacts by itself. Here the leader proposes it, as in TinyKV.")},
    {OF_SERVER(kDropsKeptEntries), kDeed, tr_later("No transfer needs the old entries now, so compact them."),
     acts(3).deciding(kTurn, DOES(deed::compacts({d.seen.number}).one))
       .reading(kApplied).writing(kFirst).because(kCompactionIsEntry).stopping(is_by_leader)},
    {OF_SERVER(kSavesSnapshot), kDeed, tr_later("Store the state machine as a snapshot, and drop the entries that it covers."),
     acts(6).deciding(kTurn, DOES(deed::compacts({d.seen.number}).one))
       .reading(kApplied).writing(kFirst).because(kCompactsAlone),
     kGoesOn, "§7"},
    {OF_SERVER(kDeletesRows), kDeed, tr_later("Delete some rows of compacted entries."), acts(1)},
    {OF_SERVER(kDropsChunks), kDeed, tr_later("Delete the chunks of a snapshot that it does not need."), acts(1)},
    {OF_SERVER(kMakesSnapshot), kDeed, tr_later("No snapshot is ready, so make one, and send it later."),
     acts(2).deciding(kStep, DOES(phrase("starts to make a snapshot of its store at entry {1}", now_of(d, kSnapshot))))
       .writing(kSnapshot),
     kGoesOn, "§7", "", nullptr,
     tr_later("In TinyKV, you get ErrSnapshotTemporarilyUnavailable here. Send nothing, and ask for the snapshot again later.")},
    {OF_SERVER(kChunkDamaged), kIfYes, tr_later("Is the chunk damaged? Then ask for it again."),
     refuses(DOES(phrase("refuses a damaged chunk of a snapshot")))
       .blocking(kLog)},
    {OF_SERVER(kChunkStale), kAlways, tr_later("An older term? Then refuse the chunk."),
     refuses(DOES(phrase("refuses a chunk of a snapshot from an older term")))
       .reading(kTerm).blocking(kLog),
     kGoesOn, "figure 13", "1"},
    {OF_SERVER(kChunkDuringInstall), kIfYes, tr_later("Installing a snapshot now? Then ignore the chunk."), ignores(7)},
    {OF_SERVER(kSnapshotNotNeeded), kAlways, tr_later("Is all of the snapshot committed here? Then skip it."),
     ignores(7).deciding(kSetback, DOES(phrase("skips a snapshot that it does not need")))
       .reading(kCommit).blocking(kFirst),
     kGoesOn, "§7"},
    {OF_SERVER(kChunkOvertaken), kIfYes, tr_later("Receiving a newer snapshot? Then refuse the chunk."),
     refuses(DOES(phrase("refuses a chunk, because it receives a newer snapshot")))
       .blocking(kLog)},
    {OF_SERVER(kChunksBeingDropped), kIfYes, tr_later("Damaged chunks still to delete? Then ignore this one."), ignores(7)},
    {OF_SERVER(kChunkKnown), kIfYes, tr_later("Stored already? Then acknowledge it again."), accepts(3)},
    {OF_SERVER(kStoresChunk), kDeed, tr_later("Write the chunk to the disk."),
     accepts(5).deciding(kRoutine, DOES(phrase("writes chunk {1} of {2} of a snapshot", d.seen.number, d.seen.second))),
     kGoesOn, "figure 13", "3"},
    {OF_SERVER(kSnapshotWhole), kAlways, tr_later("All chunks stored? Then pass the snapshot to Raft."), acts(3), waits(3), "figure 13", "4"},
    {OF_SERVER(kSnapshotDamaged), kIfYes, tr_later("Is the snapshot damaged? Then drop it."),
     refuses(DOES(phrase("drops a damaged snapshot")))
       .blocking(kLog)},
    {OF_SERVER(kChunkReplyAtFollower), kIfYes, tr_later("Not the leader? Then ignore the reply."), ignores(7)},
    {OF_SERVER(kSendsMoreChunks), kDeed, tr_later("Note the reply, and send more chunks if any are left."), acts(3), kGoesOn, "§7"},
  });
}();
// clang-format on
#undef OF_SERVER

static_assert(is_complete(kServerRules, kv::Rule::kSendsMoreChunks));

}  // namespace
}  // namespace decisions::rows

std::span<const decisions::RuleInfo> decisions::server_rules() { return rows::kServerRules; }
