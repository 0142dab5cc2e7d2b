#include "app/teaching/story/points/point_words.h"

#include <string>
#include <tuple>

#include "app/teaching/story/points/point_sentence.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

// Returns the words that most points of this kind have. The deck's title still lacks "Raft:".
PointWords usual_words(PointKind kind) {
  using enum PointKind;
  switch (kind) {
    case kElection:
      return {phrase("A leader is elected"),
              {},
              phrase("election"),
              phrase("leader election"),
              phrase("How do the nodes choose a leader?"),
              phrase("A leader needs the votes of a majority"),
              phrase("Each node has one vote in a term, so a term has at most one leader.")};
    case kNewLeader:
      return {phrase("A new leader takes over"),
              {},
              phrase("new leader"),
              phrase("a leader crash"),
              phrase("What happens when the leader crashes?"),
              phrase("The followers replace a silent leader"),
              phrase("A follower that hears no heartbeat starts an election. With the votes of a "
                     "majority, it leads a new term.")};
    case kKeptWrite:
      return {phrase("A new leader keeps a write"),
              {},
              phrase("kept write"),
              phrase("a leader crash"),
              phrase("What happens to a write when its leader fails?"),
              phrase("A new leader has every committed write"),
              phrase("A majority has each committed entry, and refuses a candidate that lacks it. "
                     "So each new leader has it.")};
    case kTwoLeaders:
      return {phrase("Two leaders at once"),
              {},
              phrase("second leader"),
              phrase("a leader that is cut off"),
              phrase("What happens when the network cuts off the leader?"),
              phrase("Two nodes may lead at once, but never in the same term"),
              phrase("A majority has moved on to the newer term. So the old leader can commit no "
                     "new write.")};
    case kSplitVote:
      return {phrase("The vote is split"),
              {},
              phrase("split vote"),
              phrase("rival candidates"),
              phrase("What happens if several nodes ask for votes at once?"),
              phrase("Random timeouts break a tie"),
              phrase("Sooner or later, one node asks for votes well before the others, and wins.")};
    case kRefusedCandidate:
      return {phrase("A candidate is refused"),
              {},
              phrase("refused candidate"),
              phrase("the election restriction"),
              phrase("Can any node become leader?"),
              phrase("A node that lacks a committed entry cannot become leader"),
              phrase("A log without that entry is older than the logs of a majority, and voters "
                     "refuse an older log.")};
    case kDisruption:
      return {phrase("A node deposes a healthy leader"),
              {},
              phrase("deposed leader"),
              phrase("a node that hears no leader"),
              phrase("What happens when one node misses the heartbeats of a healthy leader?"),
              phrase("A higher term deposes even a healthy leader"),
              phrase("A node that hears no leader raises its term. That costs a needless election, "
                     "which pre-vote with check-quorum would prevent.")};
    case kPreVote:
      return {phrase("Pre-vote protects the leader"),
              {},
              phrase("failed pre-vote"),
              phrase("pre-vote"),
              phrase("What does pre-vote change?"),
              phrase("With pre-vote, a node that cannot win disturbs nobody"),
              phrase("Without it, that node would come back with a higher term, and the leader "
                     "would have to step down.")};
    case kCheckQuorum:
      return {phrase("A leader without a majority steps down"),
              {},
              phrase("step-down"),
              phrase("check-quorum"),
              phrase("What does check-quorum change?"),
              phrase("With check-quorum, a leader without a majority gives up"),
              phrase("Without it, that leader would keep taking requests that it cannot commit.")};
    case kHandover:
      return {phrase("The leader hands over"),
              {},
              phrase("handover"),
              phrase("a leadership transfer"),
              phrase("How does a leader hand over to another node?"),
              phrase("A handover is an election without the wait"),
              phrase("No timer has to run out. But the new leader still needs a new term, and the "
                     "votes of a majority.")};
    case kReplication:
      return {phrase("A write is replicated and committed"),
              {},
              phrase("committed write"),
              phrase("log replication"),
              phrase("How does a write get committed?"),
              phrase("A write counts once a majority has stored it"),
              phrase("Only then does the leader apply it, and answer the client.")};
    case kMinorityFails:
      return {phrase("A majority is enough"),
              {},
              phrase("majority's commit"),
              phrase("a write while nodes are missing"),
              phrase("How many nodes does the cluster need to work?"),
              phrase("A majority does not wait for the rest"),
              phrase("The leader commits as soon as a majority has an entry. A node that was away "
                     "gets what it has missed when it is back.")};
    case kNoMajority:
      return {phrase("No majority, no commit"),
              {},
              phrase("lost majority"),
              phrase("a lost majority"),
              phrase("How many nodes does the cluster need to work?"),
              phrase("Nothing is decided without a majority"),
              phrase("A minority can neither commit nor elect. It waits, and so it never "
                     "contradicts the other nodes.")};
    case kCatchUp:
      return {phrase("A follower catches up"),
              {},
              phrase("catch-up"),
              phrase("a node that is behind"),
              phrase("What happens to a node that has missed entries?"),
              phrase("The leader sends a follower what it has missed"),
              phrase("It finds the last entry on which both logs agree, and sends all entries "
                     "after that.")};
    case kLostWrite:
      return {phrase("A write is lost"),
              {},
              phrase("lost write"),
              phrase("an uncommitted write"),
              phrase("Is a write safe once the leader has it?"),
              phrase("Only a committed write is safe"),
              phrase("A new leader may replace an entry that is not committed. No client was told "
                     "that this write had succeeded.")};
    case kLostMajorityEntry:
      return {phrase("An entry on a majority is lost"),
              {},
              phrase("lost entry"),
              phrase("an old entry on a majority"),
              phrase("Is an entry safe once a majority has stored it?"),
              phrase("A majority of copies does not make an old entry safe"),
              phrase("A leader counts copies only for entries of its own term. Until it has "
                     "committed one, another log can still win.")};
    case kInheritedWrite:
      return {phrase("A write is committed in a later term"),
              {},
              phrase("late commit"),
              phrase("an unfinished write"),
              phrase("What happens to a write that its leader could not commit?"),
              phrase("A new leader commits old entries along with its own"),
              phrase("It counts copies only for an entry of its own term. That commit covers all "
                     "earlier entries in its log.")};
    case kLogRepair:
      return {phrase("The leader repairs a log"),
              {},
              phrase("repaired log"),
              phrase("logs that differ"),
              phrase("What happens when two logs disagree?"),
              phrase("The leader's log wins"),
              phrase("A follower drops the entries that conflict with the leader's. None of them "
                     "was committed.")};
    case kBlackout:
      return {phrase("A write survives a blackout"),
              {},
              phrase("blackout"),
              phrase("all nodes lose power"),
              phrase("What is left of a write after all nodes were down?"),
              phrase("A committed write survives a blackout"),
              phrase("A majority has it on disk before the client gets its answer. So the next "
                     "leader has it, too.")};
    case kRestart:
      return {phrase("A node restarts from its disk"),
              {},
              phrase("restart"),
              phrase("a crash and a restart"),
              phrase("What does a node remember after a crash?"),
              phrase("The term, the vote and the log survive a crash"),
              phrase("A node stores them before it answers. It restarts as a follower, and learns "
                     "the rest from the leader.")};
    case kCompaction:
      return {
          phrase("The log is compacted"),
          {},
          phrase("compaction"),
          phrase("log compaction"),
          phrase("How do the nodes keep their logs short?"),
          phrase("Compaction keeps the logs short"),
          phrase("Compaction loses nothing: the store holds the result of the dropped entries.")};
    case kSnapshot:
      return {phrase("A node catches up by a snapshot"),
              {},
              phrase("snapshot"),
              phrase("log compaction"),
              phrase("How does a node catch up after the log was compacted?"),
              phrase("A snapshot stands in for compacted entries"),
              phrase("So the logs stay short, and a node that was away can still catch up.")};
    case kStaleRead:
      return {phrase("A read returns a stale value"),
              {},
              phrase("stale read"),
              phrase("a local read"),
              phrase("What does a client get if it reads from one node alone?"),
              phrase("A local read asks no other node"),
              phrase("A local read is fast, but may be stale. A safe read first asks a majority.")};
    case kSafeRead:
      return {phrase("A safe read waits for a majority"),
              {},
              phrase("waiting read"),
              phrase("a read without a majority"),
              phrase("What does a client get if it reads from a leader without a majority?"),
              phrase("A leader answers a read only if it is sure that it still leads"),
              phrase("Only a majority can confirm that. So the client may have to wait, but it "
                     "gets no stale value.")};
    case kRead:
      return {phrase("A read sees the latest write"),
              {},
              phrase("fresh read"),
              phrase("a write and a read"),
              phrase("What does a client get when it reads a key?"),
              phrase("A read sees every write that has succeeded before it"),
              phrase("The leader makes sure that it still leads, and that its store has all "
                     "committed writes. Only then does it answer.")};
    case kRedirect:
      return {phrase("Only the leader takes a write"),
              {},
              phrase("refused write"),
              phrase("a write to a follower"),
              phrase("Can a client write to any node?"),
              phrase("All writes go through the leader"),
              phrase("One node decides the order of the entries. The others refuse a write, and "
                     "name the leader if they know it.")};
    case kRetry:
      return {phrase("A retry counts once"),
              {},
              phrase("retry"),
              phrase("a repeated write"),
              phrase("What happens if a client sends a write twice?"),
              phrase("A repeated write takes effect only once"),
              phrase("Each request has a number. The nodes remember each client's latest number, "
                     "and skip a repeat.")};
    case kBusyClients:
      return {phrase("Many writes are committed in one order"),
              {},
              phrase("stream of writes"),
              phrase("many writes"),
              phrase("How do the writes of busy clients get committed?"),
              phrase("The log puts all writes into one order"),
              phrase("The leader commits each write once a majority has stored it. All nodes apply "
                     "the writes in the order of the log.")};
    case kNewMember:
      return {phrase("A new member joins"),
              {},
              phrase("new member"),
              phrase("a change of members"),
              phrase("How does a running cluster change its members?"),
              phrase("The members change through the log"),
              phrase("One change at a time is committed like a write. So the cluster never has two "
                     "majorities that decide separately.")};
    case kLearner:
      return {phrase("A learner gets the log, but no vote"),
              {},
              phrase("learner"),
              phrase("a learner"),
              phrase("How can a node get the log without slowing the cluster down?"),
              phrase("A learner does not count for a majority"),
              phrase("So no commit waits while it catches up. Afterwards, it can become a voter.")};
    case kRemovedMember:
      return {phrase("A member is removed"),
              {},
              phrase("removal"),
              phrase("a member that leaves"),
              phrase("How does a running cluster change its members?"),
              phrase("The members change through the log"),
              phrase("One change at a time is committed like a write. So the cluster never has two "
                     "majorities that decide separately.")};
    case kJointChange:
      return {phrase("Members change by joint consensus"),
              {},
              phrase("joint change"),
              phrase("joint consensus"),
              phrase("How can a cluster change several members at once?"),
              phrase("While members change, both majorities must agree"),
              phrase("So the old voters and the new voters can never decide separately.")};
    case kHalt:
      return {
          phrase("A node halts"),
          {},
          phrase("halt"),
          phrase("a node in trouble"),
          phrase("What does a node do if it cannot trust its own state?"),
          phrase("A node that cannot go on safely stops"),
          phrase("Raft tolerates a node that is silent, but not one that gives wrong answers.")};
    case kViolation:
      break;
  }
  return {.name = phrase("violation"),
          .deck_title = phrase("a guarantee under test"),
          .question = phrase("Does the cluster keep its guarantees in this run?")};
}

Phrase title_of_property(check::Property property) {
  return Phrase::of_key(std::string(check::words_of(property).title));
}

std::pair<Phrase, Phrase> moral_of_property(check::Property property) {
  using enum check::Property;
  switch (property) {
    case kVoteOnce:
    case kElectionSafety:
      return {phrase("One leader in a term needs one vote in a term"),
              phrase("Any two majorities share a node. If each node has only one vote that counts, "
                     "only one candidate can win.")};
    case kLeaderCompleteness:
      return {phrase("Each new leader must have all committed entries"),
              phrase("A leader makes the other logs equal to its own. So what it lacks gets lost, "
                     "even if a client was told “done”.")};
    case kStateMachineSafety:
      return {
          phrase("All nodes must apply the same entries"),
          phrase("Otherwise their stores differ, and an answer depends on which node gives it.")};
    case kDurableBeforeAck:
      return {phrase("A node must store first, and then answer"),
              phrase("The others rely on its answer, and a crash loses what is not on the disk.")};
    case kLinearizability:
      return {phrase("Clients must see the cluster as one store"),
              phrase("Each request must take effect once, at some moment between its call and its "
                     "answer.")};
    default:
      return {phrase("This run has violated “{1}”", title_of_property(property)),
              phrase("The promise was: {1}",
                     Phrase::of_key(std::string(check::words_of(property).sentence)))};
  }
}

void name_leaders_fault(const Point& point, PointWords& said) {
  if (point.fault == PointFault::kCrash) return;
  said.deck_title = phrase("a leader that fails");
  Phrase question = phrase("What happens when the leader fails?");
  if (point.fault == PointFault::kCut) {
    said.deck_title = phrase("a leader that is cut off");
    question = phrase("What happens when the network cuts off the leader?");
  } else if (point.fault == PointFault::kPause) {
    said.deck_title = phrase("a paused leader");
    question = phrase("What happens when the leader stands still for a while?");
  }
  if (point.kind != PointKind::kKeptWrite) said.question = question;
}

// A violation or a halt is about what has caused it.
void name_cause_of_failure(const Point& point, PointWords& said) {
  if (point.local_read) return;
  if (point.kind == PointKind::kStaleRead) said.deck_title = phrase("a write and a read");
  if (point.property) std::tie(said.moral, said.because) = moral_of_property(*point.property);
  if (!point.mistakes.empty()) {
    const raft::Mistake mistake = point.mistakes.list().front();
    said.deck_title = phrase("the mistake {1}", raft::mistake_name(mistake));
    said.question =
        phrase("What happens if {1}?", Phrase::of_key(std::string(raft::mistake_rule(mistake))));
  } else if (point.lost_disk) {
    said.deck_title = phrase("a lost disk");
    said.question = phrase("What happens if a node forgets all that it has stored?");
    std::tie(said.moral, said.because) = disk_moral();
  }
}

}  // namespace

PointWords words_of(const Point& point) {
  using enum PointKind;
  PointWords said = usual_words(point.kind);
  said.sentence = sentence_of(point);
  if (point.kind == kNewLeader || point.kind == kKeptWrite || point.kind == kTwoLeaders)
    name_leaders_fault(point, said);
  if (point.kind == kNoMajority && point.write.empty())
    said.title = phrase("No majority, no new leader");
  if (point.kind == kDisruption && point.has(Sequel::Kind::kAgain))
    said.title = phrase("A node deposes leaders again and again");
  if (point.kind == kLearner && point.has(Sequel::Kind::kPromoted))
    said.title = phrase("A new member is a learner first");
  if (point.kind == kViolation && point.property)
    said.title = phrase("“{1}” is violated", title_of_property(*point.property));
  if (point.kind == kHalt || point.is_violation()) name_cause_of_failure(point, said);
  said.deck_title = phrase("Raft: {1}", said.deck_title);
  return said;
}

std::pair<Phrase, Phrase> disk_moral() {
  return {phrase("Raft relies on the disks of its nodes"),
          phrase("A vote or an acknowledgement is a promise. A node that forgets it can break "
                 "Raft's guarantees.")};
}

}  // namespace story
