#include "app/teaching/story/points/point_words.h"

#include <iterator>
#include <string>
#include <tuple>

#include "app/support/words/tr.h"
#include "app/teaching/story/points/own_point.h"
#include "app/teaching/story/points/point_sentence.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;
using words::tr_later;

// The words that most points of a kind have.
struct UsualPointWords {
  PointKind kind{};
  words::Template<0> title, name, topic, question, moral, because;
};
constexpr UsualPointWords kUsualPointWords[] = {
    {PointKind::kElection, tr_later("A leader is elected"),

     tr_later("election"), tr_later("leader election"),
     tr_later("How do the nodes choose a leader?"),
     tr_later("A leader needs the votes of a majority"),
     tr_later("Each node has one vote in a term, so a term has at most one leader.")},
    {PointKind::kNewLeader, tr_later("A new leader takes over"),

     tr_later("new leader"), tr_later("a leader crash"),
     tr_later("What happens when the leader crashes?"),
     tr_later("The followers replace a silent leader"),
     tr_later("A follower that hears no heartbeat starts an election. With the votes of a "
              "majority, it leads a new term.")},
    {PointKind::kKeptWrite, tr_later("A new leader keeps a write"),

     tr_later("kept write"), tr_later("a leader crash"),
     tr_later("What happens to a write when its leader fails?"),
     tr_later("A new leader has every committed write"),
     tr_later("A majority has each committed entry, and refuses a candidate that lacks it. "
              "So each new leader has it.")},
    {PointKind::kTwoLeaders, tr_later("Two leaders at once"),

     tr_later("second leader"), tr_later("a leader that is cut off"),
     tr_later("What happens when the network cuts off the leader?"),
     tr_later("Two nodes may lead at once, but never in the same term"),
     tr_later("A majority has moved on to the newer term. So the old leader can commit no "
              "new write.")},
    {PointKind::kSplitVote, tr_later("The vote is split"),

     tr_later("split vote"), tr_later("rival candidates"),
     tr_later("What happens if several nodes ask for votes at once?"),
     tr_later("Random timeouts break a tie"),
     tr_later("Sooner or later, one node asks for votes well before the others, and wins.")},
    {PointKind::kRefusedCandidate, tr_later("A candidate is refused"),

     tr_later("refused candidate"), tr_later("the election restriction"),
     tr_later("Can any node become leader?"),
     tr_later("Voters refuse a log that is older than their own"),
     tr_later("So a node that lacks a committed entry cannot become leader: a majority has that "
              "entry.")},
    {PointKind::kDisruption, tr_later("A node deposes a healthy leader"),

     tr_later("deposed leader"), tr_later("a node that hears no leader"),
     tr_later("What happens when one node misses the heartbeats of a healthy leader?"),
     tr_later("A higher term deposes even a healthy leader"),
     tr_later("A node that hears no leader raises its term, which costs a needless election. "
              "With pre-vote, a node that is cut off keeps its term.")},
    {PointKind::kPreVote, tr_later("Pre-vote protects the leader"),

     tr_later("failed pre-vote"), tr_later("pre-vote"), tr_later("What does pre-vote change?"),
     tr_later("With pre-vote, a node that cannot win disturbs nobody"),
     tr_later("Without it, that node would come back with a higher term, and the leader "
              "would have to step down.")},
    {PointKind::kCheckQuorum, tr_later("A leader without a majority steps down"),

     tr_later("step-down"), tr_later("check-quorum"), tr_later("What does check-quorum change?"),
     tr_later("With check-quorum, a leader without a majority gives up"),
     tr_later("Without it, that leader would keep taking requests that it cannot commit.")},
    {PointKind::kHandover, tr_later("The leader hands over"),

     tr_later("handover"), tr_later("a leadership transfer"),
     tr_later("How does a leader hand over to another node?"),
     tr_later("A handover is an election without the wait"),
     tr_later("No timer has to run out. But the new leader still needs a new term, and the "
              "votes of a majority.")},
    {PointKind::kCutLink, tr_later("A leader is replaced across one cut link"),

     tr_later("replaced leader"), tr_later("one cut link"),
     tr_later("What happens when only one follower loses its link to the leader?"),
     tr_later("One cut link is enough to replace a leader"),
     tr_later("The follower that hears no leader starts an election, and the others vote for it. "
              "With check-quorum, they would ignore it while they hear their leader.")},
    {PointKind::kReplication, tr_later("A write is replicated and committed"),

     tr_later("committed write"), tr_later("log replication"),
     tr_later("How does a write get committed?"),
     tr_later("A write counts once a majority has stored it"),
     tr_later("Only then does the leader apply it, and answer the client.")},
    {PointKind::kMinorityFails, tr_later("A majority is enough"),

     tr_later("majority's commit"), tr_later("a write while nodes are missing"),
     tr_later("How many nodes does the cluster need to work?"),
     tr_later("A majority does not wait for the rest"),
     tr_later("The leader commits as soon as a majority has an entry. A node that was away "
              "gets what it has missed when it is back.")},
    {PointKind::kNoMajority, tr_later("No majority, no commit"),

     tr_later("lost majority"), tr_later("a lost majority"),
     tr_later("How many nodes does the cluster need to work?"),
     tr_later("Only a majority can commit or elect"),
     tr_later("A minority can neither commit nor elect. It waits, and so it never "
              "contradicts the other nodes.")},
    {PointKind::kCatchUp, tr_later("A follower catches up"),

     tr_later("catch-up"), tr_later("a node that is behind"),
     tr_later("What happens to a node that has missed entries?"),
     tr_later("The leader sends a follower what it has missed"),
     tr_later("It finds the last entry on which both logs agree, and sends all entries "
              "after that.")},
    {PointKind::kLostWrite, tr_later("A write is lost"),

     tr_later("lost write"), tr_later("an uncommitted write"),
     tr_later("Is a write safe once the leader has it?"),
     tr_later("Only a committed write is safe"),
     tr_later("A new leader may replace an entry that is not committed. No client was told "
              "that this write had succeeded.")},
    {PointKind::kLostMajorityEntry, tr_later("An entry on a majority is lost"),

     tr_later("lost entry"), tr_later("an old entry on a majority"),
     tr_later("Is an entry safe once a majority has stored it?"),
     tr_later("A majority of copies does not make an old entry safe"),
     tr_later("A leader counts copies only for entries of its own term. Until it has "
              "committed one, another log can still win.")},
    {PointKind::kInheritedWrite, tr_later("A write is committed in a later term"),

     tr_later("late commit"), tr_later("an unfinished write"),
     tr_later("What happens to a write that its leader could not commit?"),
     tr_later("A new leader commits old entries along with its own"),
     tr_later("It counts copies only for an entry of its own term. That commit covers all "
              "earlier entries in its log.")},
    {PointKind::kLogRepair, tr_later("The leader repairs a log"),

     tr_later("repaired log"), tr_later("logs that differ"),
     tr_later("What happens when two logs disagree?"), tr_later("The leader's log wins"),
     tr_later("A follower drops the entries that conflict with the leader's. None of them "
              "was committed.")},
    {PointKind::kWalkBack, tr_later("The leader walks back until the logs match"),

     tr_later("matching entry"), tr_later("where two logs match"),
     tr_later("How does a leader find out what a follower's log lacks?"),
     tr_later("After each refusal, the leader goes further back"),
     tr_later("Two logs that match at one entry also match before it. So the leader sends only "
              "what follows, and the follower drops what conflicts with that.")},
    {PointKind::kBlackout, tr_later("A write survives a blackout"),

     tr_later("blackout"), tr_later("all nodes lose power"),
     tr_later("What is left of a write after all nodes were down?"),
     tr_later("A committed write survives a blackout"),
     tr_later("A majority has it on disk before the client gets its answer. So the next "
              "leader has it, too.")},
    {PointKind::kRestart, tr_later("A node restarts from its disk"),

     tr_later("restart"), tr_later("a crash and a restart"),
     tr_later("What does a node remember after a crash?"),
     tr_later("The term, the vote and the log survive a crash"),
     tr_later("A node stores them before it answers. It restarts as a follower, and learns "
              "the rest from the leader.")},
    {PointKind::kCompaction, tr_later("The log is compacted"),

     tr_later("compaction"), tr_later("log compaction"),
     tr_later("How do the nodes keep their logs short?"),
     tr_later("Compaction keeps the logs short"),
     tr_later("Compaction loses nothing: the store holds the result of the dropped entries.")},
    {PointKind::kSnapshot, tr_later("A node catches up by a snapshot"),

     tr_later("snapshot"), tr_later("log compaction"),
     tr_later("How does a node catch up after the log was compacted?"),
     tr_later("A snapshot stands in for compacted entries"),
     tr_later("So the logs stay short, and a node that was away can still catch up.")},
    {PointKind::kStaleRead, tr_later("A read returns a stale value"),

     tr_later("stale read"), tr_later("a local read"),
     tr_later("What does a client get if it reads from one node alone?"),
     tr_later("A local read asks no other node"),
     tr_later("A local read is fast, but may be stale. A safe read first asks a majority.")},
    {PointKind::kSafeRead, tr_later("A safe read waits for a majority"),

     tr_later("waiting read"), tr_later("a read without a majority"),
     tr_later("What does a client get if it reads from a leader without a majority?"),
     tr_later("A leader answers a read only if it is sure that it still leads"),
     tr_later("Only a majority can confirm that. So the client may have to wait, but it "
              "gets no stale value.")},
    {PointKind::kLease, tr_later("A lease answers, and then ends"),

     tr_later("end of the lease"), tr_later("reads on a lease"),
     tr_later("Can a leader answer a read without asking the others?"),
     tr_later("A lease lets a leader answer alone, but only for a while"),
     tr_later("Its voters elect no other leader until the lease has ended. That is safe only if "
              "all clocks run at about the same speed.")},
    {PointKind::kRead, tr_later("A read sees the latest write"),

     tr_later("fresh read"), tr_later("a write and a read"),
     tr_later("What does a client get when it reads a key?"),
     tr_later("A read sees every write that has succeeded before it"),
     tr_later("The leader makes sure that it still leads, and that its store has all "
              "committed writes. Only then does it answer.")},
    {PointKind::kRedirect, tr_later("Only the leader takes a write"),

     tr_later("refused write"), tr_later("a write to a follower"),
     tr_later("Can a client write to any node?"), tr_later("All writes go through the leader"),
     tr_later("One node decides the order of the entries. The others refuse a write, and "
              "name the leader if they know it.")},
    {PointKind::kRetry, tr_later("A retry counts once"),

     tr_later("retry"), tr_later("a repeated write"),
     tr_later("What happens if a client sends a write twice?"),
     tr_later("A repeated write takes effect only once"),
     tr_later("Each request has a number. The nodes remember each client's latest number, "
              "and skip a repeat.")},
    {PointKind::kBusyClients, tr_later("Many writes are committed in one order"),

     tr_later("stream of writes"), tr_later("many writes"),
     tr_later("How do the writes of busy clients get committed?"),
     tr_later("The log puts all writes into one order"),
     tr_later("The leader commits each write once a majority has stored it. All nodes apply "
              "the writes in the order of the log.")},
    {PointKind::kNewMember, tr_later("A new node joins"),

     tr_later("new node"), tr_later("a change of members"),
     tr_later("How does a running cluster change its members?"),
     tr_later("The members change through the log"),
     tr_later("One change at a time is committed like a write. So the cluster never has two "
              "majorities that decide separately.")},
    {PointKind::kLearner, tr_later("A learner gets the log, but no vote"),

     tr_later("learner"), tr_later("a learner"),
     tr_later("How can a node get the log without slowing the cluster down?"),
     tr_later("A learner does not count for a majority"),
     tr_later("So no commit waits while it catches up. Afterwards, it can become a voter.")},
    {PointKind::kRemovedMember, tr_later("A node is removed"),

     tr_later("removal"), tr_later("a node that leaves"),
     tr_later("How does a running cluster change its members?"),
     tr_later("The members change through the log"),
     tr_later("One change at a time is committed like a write. So the cluster never has two "
              "majorities that decide separately.")},
    {PointKind::kJointChange, tr_later("Members change by joint consensus"),

     tr_later("joint change"), tr_later("joint consensus"),
     tr_later("How can a cluster change several members at once?"),
     tr_later("While members change, both majorities must agree"),
     tr_later("So the old voters and the new voters can never decide separately.")},
    {PointKind::kHalt, tr_later("A node halts"),

     tr_later("halt"), tr_later("a node in trouble"),
     tr_later("What does a node do if it cannot trust its own state?"),
     tr_later("A node that cannot go on safely stops"),
     tr_later("Raft tolerates a node that is silent, but not one that gives wrong answers.")},
};
static_assert(std::size(kUsualPointWords) == static_cast<std::size_t>(PointKind::kViolation));

PointWords usual_words(PointKind kind) {
  for (const UsualPointWords& row : kUsualPointWords) {
    if (row.kind == kind)
      return {phrase(row.title),    {},
              phrase(row.name),     phrase(row.topic),
              phrase(row.question), phrase(row.moral),
              phrase(row.because)};
  }
  // A violation gets its other words from its property.
  return {.name = phrase("violation"),
          .topic = phrase("a guarantee under test"),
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
  said.topic = phrase("a leader that fails");
  Phrase question = phrase("What happens when the leader fails?");
  if (point.fault == PointFault::kCut) {
    said.topic = phrase("a leader that is cut off");
    question = phrase("What happens when the network cuts off the leader?");
  } else if (point.fault == PointFault::kPause) {
    said.topic = phrase("a paused leader");
    question = phrase("What happens when the leader stands still for a while?");
  }
  if (point.kind != PointKind::kKeptWrite) said.question = question;
}

// A violation or a halt is about what has caused it.
void name_cause_of_failure(const Point& point, PointWords& said) {
  if (point.local_read) return;
  if (point.kind == PointKind::kStaleRead) said.topic = phrase("a write and a read");
  if (point.property) std::tie(said.moral, said.because) = moral_of_property(*point.property);
  if (!point.mistakes.empty()) {
    const raft::Mistake mistake = point.mistakes.list().front();
    said.topic = phrase("the mistake {1}", raft::mistake_name(mistake));
    said.question =
        phrase("What happens if {1}?", Phrase::of_key(std::string(raft::mistake_rule(mistake))));
  } else if (point.lost_disk) {
    said.topic = phrase("a lost disk");
    said.question = phrase("What happens if a node forgets all that it has stored?");
    std::tie(said.moral, said.because) = disk_moral();
  }
}

}  // namespace

PointWords words_of(const Point& point) {
  using enum PointKind;
  if (point.kind == kOwn) {
    const Phrase& question = point.own->title;
    return {.title = question,
            .sentence = sentence_of(point),
            .name = phrase("answer"),
            .topic = phrase("a question about this run"),
            .question = phrase("What happens in this run?"),
            .because = point.own->principle,
            .deck_title = question};
  }
  PointWords said = usual_words(point.kind);
  said.sentence = sentence_of(point);
  if (point.kind == kNewLeader || point.kind == kKeptWrite || point.kind == kTwoLeaders)
    name_leaders_fault(point, said);
  if (point.kind == kNewLeader && point.fault == PointFault::kPause)
    said.title = phrase("A paused leader is replaced");
  if (point.kind == kNewLeader && point.fault == PointFault::kCut)
    said.title = phrase("A leader that is cut off is replaced");
  if (point.kind == kNoMajority && point.write.empty())
    said.title = phrase("No majority, no new leader");
  if (point.kind == kDisruption && point.has(Sequel::Kind::kAgain))
    said.title = phrase("A node deposes leaders again and again");
  if (point.kind == kLogRepair && !point.write.empty())
    said.title = phrase("An uncommitted entry is replaced");
  if (point.kind == kCatchUp && point.fault == PointFault::kNone && !point.write.empty()) {
    said.title = phrase("A lost message does no harm");
    said.topic = phrase("a lost message");
  }
  if (point.kind == kLearner && point.has(Sequel::Kind::kPromoted))
    said.title = phrase("A new node is a learner first");
  if (point.kind == kViolation && point.property)
    said.title = phrase("“{1}” is violated", title_of_property(*point.property));
  if (point.kind == kHalt || point.is_violation()) name_cause_of_failure(point, said);
  said.deck_title = phrase("Raft: {1}", said.topic);
  return said;
}

std::pair<Phrase, Phrase> disk_moral() {
  return {phrase("Raft relies on the disks of its nodes"),
          phrase("A vote or an acknowledgement is a promise. A node that forgets it can break "
                 "Raft's guarantees.")};
}

}  // namespace story
