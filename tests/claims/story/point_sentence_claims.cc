// The claims of the sentence that tells a point: the run has an outcome with just these values.
#include <algorithm>

#include "tests/claims/story/outcomes.h"
#include "tests/claims/story/reading.h"

namespace claims {
namespace {

// What a place of a template stands for.
enum class OutcomePart : std::uint8_t {
  kNode,
  kWinner,
  kOther,
  kAllNodes,
  kSomeNodes,
  kWrite,
  kKey,
  kAnswer,
  kTerm,
  kIndex,
  kCount,
  kFault,  // a clause such as "n1 crashes"
};

bool tells_leaders_fault(const Said& clause, const KnownRun& run, const RunOutcome& one) {
  if (clause.node(1) != one.node) return false;
  const auto has = [&](FactKind kind) {
    return nullptr != run.last(0, one.at, [&](const Fact& fact) {
      return fact.kind == kind && fact.node == one.node;
    });
  };
  if (clause.key() == "{1} crashes") return has(FactKind::kCrash);
  if (clause.key() == "{1} is paused") return has(FactKind::kPause);
  if (clause.key() == "{1} halts") return has(FactKind::kHalt);
  // The other clauses have claims of their own.
  return true;
}

bool names_part(const Said& said, std::size_t place, OutcomePart part, const KnownRun& run,
                const RunOutcome& one) {
  using enum OutcomePart;
  switch (part) {
    case kNode:
      return said.node(place) == one.node;
    case kWinner:
      return said.node(place) == one.winner;
    case kOther:
      return said.node(place) == one.other;
    case kAllNodes:
      return std::ranges::is_permutation(said.nodes(place), one.nodes);
    case kSomeNodes:
      return std::ranges::all_of(said.nodes(place),
                                 [&](NodeId id) { return lists(one.nodes, id); });
    case kWrite:
      return one.is_about(said.text(place));
    case kKey:
      return shows(said.text(place), one.key);
    case kAnswer:
      return said.text(place) == one.read;
    case kTerm:
      return said.number(place) == one.term;
    case kIndex:
      return said.number(place) == one.index;
    case kCount:
      return said.number(place) == one.count;
    case kFault:
      return tells_leaders_fault(said.clause(place), run, one);
  }
  return false;
}

struct PointSentence {
  story::PointKind kind;
  std::string_view key;
  std::vector<OutcomePart> parts;
  bool (*also)(const RunOutcome&) = nullptr;
};

std::vector<PointSentence> point_sentences() {
  using enum story::PointKind;
  using enum OutcomePart;
  return {
      {kElection, "{1} gets the votes of a majority, and leads term {2}.", {kWinner, kTerm}},
      {kNewLeader, "{1}, and {2} wins term {3}.", {kFault, kWinner, kTerm}},
      {kKeptWrite, "{1}, and the new leader {2} still has {3}.", {kFault, kWinner, kWrite}},
      {kTwoLeaders,
       "{1} wins term {2}, while {3} still believes that it leads.",
       {kWinner, kTerm, kNode}},
      {kSplitVote, "{1} split the votes of term {2}.", {kSomeNodes, kTerm}},
      {kRefusedCandidate, "{1} lacks {2}, so it gets too few votes.", {kNode, kWrite}},
      {kRefusedCandidate, "{1}'s log is too old, so it gets too few votes.", {kNode}},
      {kDisruption, "{1}'s term {2} makes the leader {3} step down.", {kNode, kTerm, kOther}},
      {kPreVote,
       "{1} fails its pre-vote and stays in term {2}, and {3} still leads.",
       {kNode, kTerm, kOther}},
      {kCheckQuorum, "{1} hears from no majority, and gives up leading term {2}.", {kNode, kTerm}},
      {kHandover, "{1} hands over to {2}, which wins term {3}.", {kOther, kNode, kTerm}},
      {kCutLink, "{1} no longer hears the leader {2}, and wins term {3}.", {kWinner, kNode, kTerm}},
      {kWalkBack,
       "{1} refuses {2} appends, until {3} finds that their logs match at entry {4}.",
       {kNode, kCount, kWinner, kIndex}},
      {kLease,
       "{1} answers a read of {2} on its lease, which then ends without a majority.",
       {kNode, kKey}},
      {kReplication, "{1} commits {2} once a majority has stored it.", {kWinner, kWrite}},
      {kMinorityFails, "{1} commits {2} without {3}.", {kWinner, kWrite, kSomeNodes}},
      {kNoMajority, "{1} waits at {2}, because no majority confirms it.", {kWrite, kNode}},
      {kNoMajority, "{1} asks for votes, but no node reaches a majority.", {kOther}},
      {kCatchUp, "{1} has missed {2}, and gets it from {3}.", {kNode, kWrite, kWinner}},
      {kCatchUp, "{1} gets the entries that it lacks from {2}.", {kNode, kWinner}},
      {kLostWrite,
       "{1} reaches no majority, so {2}'s entry replaces it.",
       {kWrite, kWinner},
       [](const RunOutcome& one) { return one.count > 0; }},
      {kLostWrite, "{1} reaches no majority, and the new leader {2} lacks it.", {kWrite, kWinner}},
      {kLostMajorityEntry,
       "A majority had stored entry {1} of term {2}, but {3} leads without it.",
       {kIndex, kTerm, kWinner}},
      {kInheritedWrite,
       "{1} leaves {2} uncommitted, and {3} commits it in term {4}.",
       {kNode, kWrite, kWinner, kTerm}},
      {kLogRepair,
       "{1} drops its uncommitted entry {2}, and takes {3}'s entries.",
       {kNode, kWrite, kWinner}},
      {kLogRepair,
       "{1} drops its log from entry {2} on, and takes {3}'s entries.",
       {kNode, kIndex, kWinner}},
      {kBlackout,
       "All nodes lose power, and the next leader {1} still has {2}.",
       {kWinner, kWrite}},
      {kRestart, "{1} restarts, and finds term {2} and {3} on its disk.", {kNode, kTerm, kWrite}},
      {kRestart, "{1} restarts, and finds term {2} on its disk.", {kNode, kTerm}},
      {kCompaction, "{1} drops its log up to entry {2}, and keeps its store.", {kWinner, kIndex}},
      {kSnapshot, "{1} has missed {2}, and gets a snapshot from {3}.", {kNode, kWrite, kWinner}},
      {kSnapshot, "{1} gets a snapshot up to entry {2} from {3}.", {kNode, kIndex, kWinner}},
      {kStaleRead,
       "{1} answers a read of {2} with an older state than an earlier read got.",
       {kNode, kKey}},
      {kStaleRead,
       "{1} finds no value for {2} after the write {3} has succeeded.",
       {kNode, kKey, kWrite},
       [](const RunOutcome& one) { return one.read.empty(); }},
      {kStaleRead, "{1} answers {2} after the write {3} has succeeded.", {kNode, kAnswer, kWrite}},
      {kSafeRead, "{1} reaches no majority, so a read of {2} has to wait.", {kNode, kKey}},
      {kRead, "{1} answers a read with {2}.", {kWinner, kAnswer}},
      {kRedirect, "{1} refuses {2}, because it does not lead.", {kNode, kWrite}},
      {kRetry, "{1} is committed twice, but the stores skip the repeat.", {kWrite}},
      {kBusyClients,
       "The clients' first {1} writes are committed, up to entry {2}.",
       {kCount, kIndex}},
      {kNewMember, "{1} commits the entry that makes {2} a voter.", {kWinner, kNode}},
      {kLearner, "{1} commits the entry that makes {2} a learner.", {kWinner, kNode}},
      {kRemovedMember, "{1} commits the entry that removes {2}.", {kWinner, kNode}},
      {kJointChange,
       "{1} commits one change for {2}, and then needs two majorities.",
       {kWinner, kAllNodes}},
      {kViolation, "{1} leads without the committed write {2}.", {kWinner, kWrite}},
  };
}

// Returns the first request whose answer is not linearizable, or null.
const sim::RequestView* unexplained_request(const KnownRun& run) {
  for (const check::Violation& one : run.violations()) {
    for (const sim::RequestView& request : run.requests()) {
      if (one.property == check::Property::kLinearizability && run.ending(request) == one.event)
        return &request;
    }
  }
  return nullptr;
}

// These follow the title that names the read.

// The steps that only the draft of a walk back or of a lease has.
void add_turn_claims(StoryBook& book) {
  book.claim("{1} refuses {2}'s entries", [](const Said& said, Reading& r) {
    return nullptr != r.run->last(0, r.now(), [&](const Fact& fact) {
      return fact.core.kind == raft::EventKind::kAppendRefused && fact.node == said.node(1) &&
             fact.core.peer == said.node(2);
    });
  });
  book.claim("{1} lacks the leader's entry {2}, so the next append begins with entry {3}",
             [](const Said& said, Reading& r) {
               return nullptr != r.fact([&](const Fact& fact) {
                 return fact.core.kind == raft::EventKind::kProgressLowered &&
                        fact.core.other_index.value == said.number(3) &&
                        r.run->term_at(fact.node, said.number(2), fact.event) !=
                            r.run->term_at(said.node(1), said.number(2), fact.event);
               });
             });
}

}  // namespace

void add_point_sentence_claims(StoryBook& book) {
  for (const PointSentence& row : point_sentences()) {
    book.claim(row.key, [row](const Said& said, Reading& r) {
      if (row.kind == story::PointKind::kRestart)
        r.gives<sim::Restart>([](const auto&) { return true; });
      // The clauses inside may tell anything since the boot.
      r.from = {};
      return std::ranges::any_of(outcomes_of(*r.run, row.kind), [&](const RunOutcome& one) {
        for (std::size_t place = 1; place <= row.parts.size(); ++place) {
          if (!names_part(said, place, row.parts[place - 1], *r.run, one)) return false;
        }
        return one.at <= r.now() && (row.also == nullptr || row.also(one));
      });
    });
  }

  book.claim("{1} is cut off", [](const Said& said, Reading& r) {
    return was_cut_off(*r.run, said.node(1), r.now());
  });
  book.claim("{1}'s disk stalls", [](const Said& said, Reading& r) {
    return nullptr != r.fact([&](const Fact& fact) {
      return fact.node == said.node(1) && (fact.core.reason == raft::Reason::kDiskStalled ||
                                           fact.core.reason == raft::Reason::kDiskFull);
    });
  });
  for (const char* key : {"{1} halts: {2}."})
    book.quotation(key, [](const Said& said, Reading& r) {
      return nullptr != r.run->last(0, r.now(), [&](const Fact& fact) {
        return fact.kind == FactKind::kHalt && fact.node == said.node(1) &&
               fact.text == said.text(2);
      });
    });
  book.claim("No order of the requests explains the answer {1}.", [](const Said& said, Reading& r) {
    const sim::RequestView* request = unexplained_request(*r.run);
    return request != nullptr && answer_of(*request) == said.text(1);
  });
  book.claim("A client gets an answer that no order of the requests explains.",
             [](const Said&, Reading& r) { return unexplained_request(*r.run) != nullptr; });
  add_turn_claims(book);
}

}  // namespace claims
