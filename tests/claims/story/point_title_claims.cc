// The claims of the words that name a point: its titles, its label on the tape, and its moral.
#include <algorithm>
#include <map>

#include "tests/claims/story/outcomes.h"
#include "tests/claims/story/reading.h"

namespace claims {
namespace {

struct WordsOfKind {
  story::PointKind kind;
  std::vector<std::string_view> names;    // they say that the run has such an outcome
  std::vector<std::string_view> morals;   // they also say that Raft has kept its promises
  std::vector<std::string_view> general;  // the opening question, and a rule of Raft
};

std::vector<WordsOfKind> words_of_elections() {
  using enum story::PointKind;
  return {
      {kElection,
       {"A leader is elected", "election", "leader election"},
       {"A leader needs the votes of a majority"},
       {"How do the nodes choose a leader?",
        "Each node has one vote in a term, so a term has at most one leader."}},
      {kNewLeader,
       {"A new leader takes over", "A paused leader is replaced",
        "A leader that is cut off is replaced", "new leader"},
       {"The followers replace a silent leader"},
       {"What happens when the leader crashes?",
        "A follower that hears no heartbeat starts an election. With the votes of a majority, it "
        "leads a new term."}},
      {kKeptWrite,
       {"A new leader keeps a write", "kept write"},
       {"A new leader has every committed write"},
       {"What happens to a write when its leader fails?",
        "A majority has each committed entry, and refuses a candidate that lacks it. So each new "
        "leader has it."}},
      {kTwoLeaders,
       {"Two leaders at once", "second leader"},
       {"Two nodes may lead at once, but never in the same term"},
       {"What happens when the network cuts off the leader?",
        "A majority has moved on to the newer term. So the old leader can commit no new write."}},
      {kSplitVote,
       {"The vote is split", "split vote", "rival candidates"},
       {"Random timeouts break a tie"},
       {"What happens if several nodes ask for votes at once?",
        "Sooner or later, one node asks for votes well before the others, and wins."}},
      {kRefusedCandidate,
       {"A candidate is refused", "refused candidate", "the election restriction"},
       {"Voters refuse a log that is older than their own"},
       {"Can any node become leader?",
        "So a node that lacks a committed entry cannot become leader: a majority has that entry."}},
      {kDisruption,
       {"A node deposes a healthy leader", "deposed leader", "a node that hears no leader"},
       {"A higher term deposes even a healthy leader"},
       {"What happens when one node misses the heartbeats of a healthy leader?",
        "A node that hears no leader raises its term, which costs a needless election. "
        "With pre-vote, a node that is cut off keeps its term."}},
      {kPreVote,
       {"Pre-vote protects the leader", "failed pre-vote", "pre-vote"},
       {"With pre-vote, a node that cannot win disturbs nobody"},
       {"What does pre-vote change?",
        "Without it, that node would come back with a higher term, and the leader would have to "
        "step down."}},
      {kCheckQuorum,
       {"A leader without a majority steps down", "step-down", "check-quorum"},
       {"With check-quorum, a leader without a majority gives up"},
       {"What does check-quorum change?",
        "Without it, that leader would keep taking requests that it cannot commit."}},
      {kCutLink,
       {"A leader is replaced across one cut link", "replaced leader", "one cut link"},
       {"One cut link is enough to replace a leader"},
       {"What happens when only one follower loses its link to the leader?",
        "The follower that hears no leader starts an election, and the others vote for it. With "
        "check-quorum, they would ignore it while they hear their leader."}},
      {kHandover,
       {"The leader hands over", "handover", "a leadership transfer"},
       {"A handover is an election without the wait"},
       {"How does a leader hand over to another node?",
        "No timer has to run out. But the new leader still needs a new term, and the votes of a "
        "majority."}},
  };
}

std::vector<WordsOfKind> words_of_logs() {
  using enum story::PointKind;
  return {
      {kReplication,
       {"A write is replicated and committed", "committed write", "log replication"},
       {"A write counts once a majority has stored it"},
       {"How does a write get committed?",
        "Only then does the leader apply it, and answer the client."}},
      {kMinorityFails,
       {"A majority is enough", "majority's commit", "a write while nodes are missing"},
       {"A majority does not wait for the rest"},
       {"How many nodes does the cluster need to work?",
        "The leader commits as soon as a majority has an entry. A node that was away gets what it "
        "has missed when it is back."}},
      {kNoMajority,
       {"No majority, no commit", "lost majority", "a lost majority"},
       {"Only a majority can commit or elect"},
       {"How many nodes does the cluster need to work?",
        "A minority can neither commit nor elect. It waits, and so it never contradicts the other "
        "nodes."}},
      {kCatchUp,
       {"A follower catches up", "catch-up", "a node that is behind"},
       {"The leader sends a follower what it has missed"},
       {"What happens to a node that has missed entries?",
        "It finds the last entry on which both logs agree, and sends all entries after that."}},
      {kLostWrite,
       {"A write is lost", "lost write", "an uncommitted write"},
       {"Only a committed write is safe"},
       {"Is a write safe once the leader has it?",
        "A new leader may replace an entry that is not committed. No client was told that this "
        "write had succeeded."}},
      {kLostMajorityEntry,
       {"An entry on a majority is lost", "lost entry", "an old entry on a majority"},
       {"A majority of copies does not make an old entry safe"},
       {"Is an entry safe once a majority has stored it?",
        "A leader counts copies only for entries of its own term. Until it has committed one, "
        "another log can still win."}},
      {kInheritedWrite,
       {"A write is committed in a later term", "late commit", "an unfinished write"},
       {"A new leader commits old entries along with its own"},
       {"What happens to a write that its leader could not commit?",
        "It counts copies only for an entry of its own term. That commit covers all earlier "
        "entries in its log."}},
      {kLogRepair,
       {"The leader repairs a log", "repaired log", "logs that differ"},
       {"The leader's log wins"},
       {"What happens when two logs disagree?",
        "A follower drops the entries that conflict with the leader's. None of them was "
        "committed."}},
      {kWalkBack,
       {"The leader walks back until the logs match", "matching entry", "where two logs match"},
       {"After each refusal, the leader goes further back"},
       {"How does a leader find out what a follower's log lacks?",
        "Two logs that match at one entry also match before it. So the leader sends only what "
        "follows, and the follower drops what conflicts with that."}},
      {kBlackout,
       {"A write survives a blackout", "blackout", "all nodes lose power"},
       {"A committed write survives a blackout"},
       {"What is left of a write after all nodes were down?",
        "A majority has it on disk before the client gets its answer. So the next leader has it, "
        "too."}},
      {kRestart,
       {"A node restarts from its disk", "restart", "a crash and a restart"},
       {"The term, the vote and the log survive a crash"},
       {"What does a node remember after a crash?",
        "A node stores them before it answers. It restarts as a follower, and learns the rest from "
        "the leader."}},
      {kCompaction,
       {"The log is compacted", "compaction", "log compaction"},
       {"Compaction keeps the logs short"},
       {"How do the nodes keep their logs short?"}},
      {kSnapshot,
       {"A node catches up by a snapshot", "snapshot", "log compaction"},
       {"A snapshot stands in for compacted entries"},
       {"How does a node catch up after the log was compacted?",
        "So the logs stay short, and a node that was away can still catch up."}},
  };
}

std::vector<WordsOfKind> words_of_other_kinds() {
  using enum story::PointKind;
  return {
      {kStaleRead,
       {"A read returns a stale value", "stale read"},
       {},
       {"What does a client get if it reads from one node alone?"}},
      {kSafeRead,
       {"A safe read waits for a majority", "waiting read", "a read without a majority"},
       {"A leader answers a read only if it is sure that it still leads"},
       {"What does a client get if it reads from a leader without a majority?",
        "Only a majority can confirm that. So the client may have to wait, but it gets no stale "
        "value."}},
      {kLease,
       {"A lease answers, and then ends", "end of the lease", "reads on a lease"},
       {"A lease lets a leader answer alone, but only for a while"},
       {"Can a leader answer a read without asking the others?",
        "Its voters elect no other leader until the lease has ended. That is safe only if all "
        "clocks run at about the same speed."}},
      {kRead,
       {"A read sees the latest write", "fresh read", "a write and a read"},
       {"A read sees every write that has succeeded before it"},
       {"What does a client get when it reads a key?",
        "The leader makes sure that it still leads, and that its store has all committed writes. "
        "Only then does it answer."}},
      {kRedirect,
       {"Only the leader takes a write", "refused write", "a write to a follower"},
       {"All writes go through the leader"},
       {"Can a client write to any node?",
        "One node decides the order of the entries. The others refuse a write, and name the leader "
        "if they know it."}},
      {kRetry,
       {"A retry counts once", "retry", "a repeated write"},
       {"A repeated write takes effect only once"},
       {"What happens if a client sends a write twice?",
        "Each request has a number. The nodes remember each client's latest number, and skip a "
        "repeat."}},
      {kBusyClients,
       {"Many writes are committed in one order", "stream of writes", "many writes"},
       {"The log puts all writes into one order"},
       {"How do the writes of busy clients get committed?",
        "The leader commits each write once a majority has stored it. All nodes apply the writes "
        "in the order of the log."}},
      {kNewMember,
       {"A new node joins", "new node", "a change of members"},
       {"The members change through the log"},
       {"How does a running cluster change its members?",
        "One change at a time is committed like a write. So the cluster never has two majorities "
        "that decide separately."}},
      {kLearner,
       {"A learner gets the log, but no vote", "learner", "a learner"},
       {"A learner does not count for a majority"},
       {"How can a node get the log without slowing the cluster down?",
        "So no commit waits while it catches up. Afterwards, it can become a voter."}},
      {kRemovedMember,
       {"A node is removed", "removal", "a node that leaves"},
       {"The members change through the log"},
       {"How does a running cluster change its members?",
        "One change at a time is committed like a write. So the cluster never has two majorities "
        "that decide separately."}},
      {kJointChange,
       {"Members change by joint consensus", "joint change", "joint consensus"},
       {"While members change, both majorities must agree"},
       {"How can a cluster change several members at once?",
        "So the old voters and the new voters can never decide separately."}},
      {kHalt,
       {"A node halts", "halt", "a node in trouble"},
       {"A node that cannot go on safely stops"},
       {"What does a node do if it cannot trust its own state?",
        "Raft tolerates a node that is silent, but not one that gives wrong answers."}},
      {kViolation,
       {"violation", "a guarantee under test"},
       {},
       {"Does the cluster keep its guarantees in this run?"}},
      {kStaleRead, {"a write and a read"}, {}, {}},
      {kNewLeader, {"a leader that fails"}, {}, {"What happens when the leader fails?"}},
  };
}

// A local read promises nothing, so a stale one breaks no rule of Raft.
bool breaks_a_rule(const Reading& r) {
  return std::ranges::any_of(r.run->violations(), [&](const check::Violation& one) {
    return one.event <= r.now() &&
           std::ranges::none_of(r.run->requests(), [&](const sim::RequestView& read) {
             return read.request.read == sim::ReadMode::kLocal && r.run->ending(read) == one.event;
           });
  });
}

void add_kind_claims(StoryBook& book) {
  std::map<std::pair<std::string_view, bool>, std::vector<story::PointKind>> meanings;
  std::set<std::string_view> general;
  for (const auto rows : {words_of_elections, words_of_logs, words_of_other_kinds}) {
    for (const WordsOfKind& row : rows()) {
      for (const std::string_view key : row.names) meanings[{key, false}].push_back(row.kind);
      for (const std::string_view key : row.morals) meanings[{key, true}].push_back(row.kind);
      general.insert(row.general.begin(), row.general.end());
    }
  }
  for (const std::string_view key : general) book.states_nothing({key});
  for (const auto& [words, kinds] : meanings) {
    book.claim(words.first, [is_moral = words.second, meant = kinds](const Said&, Reading& r) {
      return std::ranges::any_of(meant, [&](story::PointKind kind) {
        return !outcomes_of(*r.run, kind).empty() && !(is_moral && breaks_a_rule(r));
      });
    });
  }
}

// In a run with a violation, a reader takes the title and the moral for its cause.
bool is_about_a_lost_disk(const Said& /*said*/, Reading& r) {
  if (!r.run->violations().empty()) return r.run->violation_needs_a_lost_disk();
  return std::ranges::any_of(r.run->facts(), [](const Fact& fact) {
    return std::holds_alternative<sim::DiskLost>(fact.detail);
  });
}

void add_variant_claims(StoryBook& book) {
  using enum story::PointKind;
  const auto with_sequel = [&](std::string_view key, story::PointKind kind,
                               story::Sequel::Kind sequel) {
    book.claim(key, [=](const Said&, Reading& r) {
      return std::ranges::any_of(outcomes_of(*r.run, kind), [&](const RunOutcome& one) {
        return has_sequels_of(*r.run, one, {.kind = kind, .node = one.node, .sequels = {{sequel}}});
      });
    });
  };
  with_sequel("A node deposes leaders again and again", kDisruption, story::Sequel::Kind::kAgain);
  with_sequel("A new node is a learner first", kLearner, story::Sequel::Kind::kPromoted);

  book.claim("An uncommitted entry is replaced", [](const Said&, Reading& r) {
    return std::ranges::any_of(outcomes_of(*r.run, kLogRepair),
                               [](const RunOutcome& one) { return !one.writes.empty(); });
  });
  for (const char* key : {"A lost message does no harm", "a lost message"}) {
    book.claim(key, [](const Said&, Reading& r) {
      return std::ranges::any_of(outcomes_of(*r.run, kCatchUp), [&](const RunOutcome& one) {
        return !one.writes.empty() && r.run->last(0, one.at, [&](const Fact& fact) {
          return fact.kind == FactKind::kDrop && fact.to.node == one.node;
        });
      });
    });
  }
  book.claim("No majority, no new leader", [](const Said&, Reading& r) {
    return !election_outcomes(*r.run, kNoMajority).empty();
  });
  for (const FactKind kind : {FactKind::kCrash, FactKind::kPause}) {
    book.claim(kind == FactKind::kCrash ? "a leader crash" : "a paused leader",
               [kind](const Said&, Reading& r) {
                 return std::ranges::any_of(facts_of(*r.run, kind), [&](const Fact* fact) {
                   return r.run->node(fact->node, fact->event - 1).leads();
                 });
               });
  }
  book.claim("a leader that is cut off", [](const Said&, Reading& r) {
    return std::ranges::any_of(outcomes_of(*r.run, kNewLeader), [&](const RunOutcome& one) {
      return was_cut_off(*r.run, one.node, one.at);
    });
  });
  for (const char* key : {"a local read", "A local read asks no other node"}) {
    book.claim(key, [](const Said&, Reading& r) {
      return std::ranges::any_of(r.run->requests(), [](const sim::RequestView& one) {
        return one.request.read == sim::ReadMode::kLocal;
      });
    });
  }
  for (const char* key : {"a lost disk", "Raft relies on the disks of its nodes"})
    book.claim(key, is_about_a_lost_disk);
  book.states_nothing({"Raft: {1}", "Raft: {1}, and {2}", "A run of Raft",
                       "What happens in this run?",
                       "What happens when the leader stands still for a while?",
                       "What happens if a node forgets all that it has stored?"});
  book.states_nothing(
      {"A vote or an acknowledgement is a promise. A node that forgets it can break Raft's "
       "guarantees."});
}

}  // namespace

void add_point_title_claims(StoryBook& book) {
  add_kind_claims(book);
  add_variant_claims(book);
}

}  // namespace claims
