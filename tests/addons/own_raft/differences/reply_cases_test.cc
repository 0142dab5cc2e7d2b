// The small cases of candidates and leaders find each kind of mistake, in the call that makes it.
#include "app/addons/own_raft/small_cases/moves.h"
#include "app/addons/own_raft/small_cases/reply_groups.h"
#include "tests/addons/own_raft/differences/runs.h"

namespace differences_test {
namespace {

small_cases::Tally tally_of_replies(const small_cases::Group& group, const Changes& changes) {
  const Core core(changes, "tests/addons/own_raft/cores/second_core.py");
  const auto trial =
      small_cases::Trial::of(group, small_cases::Depth::kDefault, core.command(), {});
  while ((*trial)->go_on()) {
  }
  return (*trial)->tally();
}

struct ReplyMistake {
  std::string_view rule;
  std::string right, wrong;
  small_cases::Call call = small_cases::Call::kStep;
};

void expect_breaches(const small_cases::Group& group, const std::vector<ReplyMistake>& mistakes) {
  for (const ReplyMistake& mistake : mistakes) {
    SCOPED_TRACE(mistake.right + " -> " + mistake.wrong);
    const auto failure = tally_of_replies(group, {{mistake.right, mistake.wrong}}).failure;
    EXPECT_TRUE(failure);
    if (!failure) continue;
    EXPECT_EQ(failure->breach.rule, mistake.rule) << small_cases::why(*failure).english();
    EXPECT_EQ(failure->run[failure->deciding].node(), small_cases::kN1);
    EXPECT_EQ(failure->run[failure->deciding].call, mistake.call);
  }
}

ReplyMistake ignores_term_of(const std::string& reply) {
  return {"newer-term-in-reply-ignored", "message.term > self.current_term",
          "message.term > self.current_term and message.msg_type != " + reply};
}

TEST(ReplyCases, FindACandidatesMistakes) {
  expect_breaches(
      small_cases::candidate_group(),
      {{"leads-without-majority", " and reply.sender not in self.supporters", ""},
       {"leads-without-majority", "not reply.reject and ", ""},
       {"leads-without-majority", "CANDIDATE or reply.term != self.current_term", "CANDIDATE"},
       {"majority-not-leading", "if not reply.reject and",
        "if reply.reject: self.state = FOLLOWER\n        elif"},
       ignores_term_of("VOTE_REPLY")});
}

TEST(ReplyCases, FindALeadersMistakes) {
  const std::string counts = "self.acknowledged(reply.sender, reply.index)";
  expect_breaches(
      small_cases::leader_group(),
      {{"commits-without-majority", counts, "self.acknowledged(reply.sender, max(self.log))"},
       {"commits-without-majority", "self.match_index[peer] = 0",
        "self.match_index.setdefault(peer, 0)"},
       {"commits-old-term", " and entry.term == self.current_term",
        " and self.log[max(self.log)].term == self.current_term", small_cases::Call::kPropose},
       {"acts-as-leader", "self.state != LEADER or reply.term != self.current_term",
        "not self.next_index"},
       {"leader-changes-log", "Message(index=max(self.log) + 1,",
        "Message(index=self.commit_index + 1,", small_cases::Call::kPropose},
       ignores_term_of("APPEND_REPLY")});
}

TEST(ReplyCases, FindALeaderThatSendsNoSnapshot) {
  expect_breaches(small_cases::compacting_leader_group(),
                  {{"no-progress", "self.post(peer, SNAPSHOT, snapshot=self.snapshot)",
                    "self.post_append(peer, min(self.log), [])"}});
}

// §5.4.2 allows this, although the built-in core does not do it.
TEST(ReplyCases, ALeaderMayCommitAnOlderEntryThatAllNodesHave) {
  const Core core({{" and entry.term == self.current_term",
                    " and entry.term == self.current_term or replicas == len(self.members)"}},
                  "tests/addons/own_raft/cores/second_core.py");
  using namespace small_cases;
  Cluster cluster(*own::split_command(core.command()), 3, nullptr, {});
  elect(cluster, kN1, {kN2});
  cluster.propose(kN1);
  cluster.lose_all();
  elect(cluster, kN1, {kN2});
  EXPECT_TRUE(talk(cluster, kN1, {kN2, kN3}, [&] { return cluster[kN1].commit.value == 1; }));
  EXPECT_FALSE(cluster.breach());
}

}  // namespace
}  // namespace differences_test
