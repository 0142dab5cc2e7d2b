// The answers for small runs whose cause is known.
#include <gtest/gtest.h>

#include "app/support/words/tr.h"
#include "tests/why/asked.h"

namespace why {
namespace {

const std::string kLed = R"(set election-tick 100
network perfect
campaign n1
until leader n1 and converged within 30
)";
const std::string kCutOff = kLed + "partition {n1 n2} {n3 n4 n5}\nput x mine via n1\ntick 4\n";
const std::string kReplaced = kCutOff + "campaign n3\nuntil commit n3 = 2 within 10\n";
const std::string kLostAppend = R"(seed 42
timer n3 8
until leader n3
put color blue
until result r1 = ok
until converged
crash n3
timer n5 8
until leader n5 within 100
put color green via n5
tick 1.4
drop m114
tick 0.593
)";

std::string refusal(const std::string& scenario, const std::string& question) {
  session::Session session = run_of(scenario);
  const auto parsed = parse_question(question);
  return parsed ? answer(session, *parsed).error().message : parsed.error().message;
}

TEST(WhyNotCommitted, ALostAppend) {
  Asked asked(kLostAppend, "not committed 4");
  EXPECT_EQ(asked.text,
            "n5 knows of 2 copies and needs 3. n1 has stored entry 4, and its answer m119 is on "
            "its way to n5.");
  EXPECT_EQ(asked.standings, (Standings{Standing::kAnswerOnItsWay, Standing::kHasIt,
                                        Standing::kDown, Standing::kLost, Standing::kHasIt}));
  EXPECT_EQ(asked.found.nodes[3].text.english(),
            "m114 from n5 to n4 was lost at tick 23.51, because you dropped it");
  EXPECT_TRUE(links_have(asked.found, {"drop m114", "rule previous-differs"}));
  EXPECT_EQ(asked.how, "It happens at tick 24.207 if you only wait.");
  EXPECT_TRUE(asked.written().ends_with("\nexpect committed 4:2\n"));
}

TEST(WhyNotCommitted, AStalledDisk) {
  const Asked asked(kLed + "crash n4\ncrash n5\nset n3 sync-latency 5000\nput x 1 via n1\ntick 5\n",
                    "not committed 2");
  EXPECT_EQ(asked.standings, (Standings{Standing::kHasIt, Standing::kHasIt, Standing::kDiskStalled,
                                        Standing::kDown, Standing::kDown}));
  EXPECT_TRUE(has(asked.text, "n3 has not stored entry 2, because its disk is stalled"));
  EXPECT_EQ(asked.way.can_happen, true);
}

TEST(WhyNotCommitted, AnEntryOfAnOldTerm) {
  const Asked asked(kCutOff + "crash n1\nheal\ncampaign n2\nuntil leader n2\n", "not committed 2");
  EXPECT_EQ(asked.first,
            "Entry 2 is from term 1, so n2 commits it only with an entry of its own term 2.");
  EXPECT_EQ(asked.standings, (Standings{Standing::kDown, Standing::kWritesIt, Standing::kOnItsWay,
                                        Standing::kOnItsWay, Standing::kOnItsWay}));
}

TEST(WhyNotCommitted, HeldAndPausedNodes) {
  const Asked asked(kLed + "hold n1->n2\nhold n3->n1\npause n4\nput x 1 via n1\ntick 4\n",
                    "not committed 2");
  EXPECT_EQ(asked.standings, (Standings{Standing::kHasIt, Standing::kHeld, Standing::kHeld,
                                        Standing::kPaused, Standing::kHasIt}));
}

TEST(WhyNotCommitted, AnotherEntryIsCommittedThere) {
  const Asked asked(kReplaced, "not committed 2:1");
  EXPECT_TRUE(
      asked.first.starts_with("Entry 2:2 (no-op: it opens term 2) is committed in its place"));
  EXPECT_EQ(asked.way.can_happen, false);
  EXPECT_EQ(asked.standings[2], Standing::kLacksIt);
  // Without a term, the question is about the committed entry.
  const Asked other(kReplaced, "not committed 2");
  EXPECT_FALSE(other.found.holds);
  EXPECT_EQ(other.first, "Entry 2 is committed, since tick 9.1.");
}

TEST(WhyNotCommitted, AnEntryThatTheNewLeaderLacksIsNotRuledOut) {
  const Asked asked(kCutOff + "campaign n3\nuntil leader n3\n", "not committed 2:1");
  EXPECT_TRUE(asked.first.starts_with("n3 leads term 2, and has entry 2:2"));
  EXPECT_NE(asked.way.can_happen, false);
}

TEST(WhyNotCommitted, NothingIsImpossibleAfterADiskWasLost) {
  const Asked asked(kReplaced + "crash n4 lose=disk\n", "not committed 2:1");
  EXPECT_NE(asked.way.can_happen, false);
}

TEST(WhyNotCommitted, TheLeaderMayCountACopyThatIsGone) {
  const Asked asked(kCutOff + "crash n2 lose=disk\n", "not committed 2");
  EXPECT_EQ(asked.found.nodes[1].text.english(),
            "n1 counts n2's copy of entry 2, although n2 does not have it");
}

TEST(WhyNoLeader, ASplitVote) {
  const Asked asked(
      "nodes 4\nnetwork perfect\ncut n1 n4\ncut n2 n3\ncampaign n1\ncampaign n2\ntick 3\n",
      "no leader");
  EXPECT_EQ(asked.first,
            "The votes of term 1 are split (2 for n1, 2 for n2), and a leader needs 3.");
}

TEST(WhyNoLeader, TheFirstConditionThatFails) {
  EXPECT_EQ(Asked(kLed + "crash n1\ncrash n2\npause n3\n", "no leader").first,
            "A leader needs 3 votes, and only 2 of the 5 voters can vote.");
  EXPECT_EQ(Asked(kLed + "crash n1\npartition {n1 n2 n3} {n4 n5}\n", "no leader").first,
            "No node that may lead can reach a majority.");
  const Asked crashed(kLed + "crash n1\n", "no leader");
  EXPECT_TRUE(crashed.first.starts_with("No election is running"));
  EXPECT_TRUE(links_have(crashed.found, {"rule crashes\ncrash n1"}));
  EXPECT_EQ(Asked(kLed, "no leader").first, "n1 leads term 1, since tick 1.2.");
}

TEST(WhyNotLeader, ItsLogIsOlder) {
  const std::string lagging = kLed + "cut n1 n5\nput x 1\ntick 5\ncrash n1\ncampaign n5\ntick 3\n";
  const Asked asked(lagging, "not leader n5");
  EXPECT_EQ(asked.standings, (Standings{Standing::kDown, Standing::kRefused, Standing::kRefused,
                                        Standing::kRefused, Standing::kVoted}));
  EXPECT_TRUE(
      has(asked.text, "n2 refused n5, because its own last entry 2:1 is newer than n5's 1:1."));
  EXPECT_TRUE(has(asked.how, "transfer the leadership to n5"));
}

TEST(WhyBehind, AFollowerNeedsASnapshot) {
  const std::string compacted = kLed + "crash n3\nput x 1\nput y 2\ntick 5\ncompact\ntick 5\n";
  Asked asked(compacted + "restart n3\nuntil progress n1 n3 = snapshot\n", "behind n3");
  EXPECT_TRUE(has(asked.first, "n3 needs a snapshot, because n1 has compacted entries 1–2"));
  asked.written();
  EXPECT_FALSE(Asked(compacted, "behind n2").found.holds);
}

TEST(WhyNotApplied, TheNodeHasNotHeardOfTheCommit) {
  const Asked asked(kLostAppend, "not applied n4 3");
  EXPECT_EQ(asked.first, "Entry 3 is committed, but n4 has not heard of that.");
  EXPECT_FALSE(Asked(kLostAppend, "not applied n1 3").found.holds);
}

TEST(WhyNotAnswered, FollowsTheRequest) {
  EXPECT_TRUE(has(Asked(kLed + "put x 1\n", "not answered r1").first, "is on its way to n1"));
  EXPECT_EQ(Asked(kCutOff, "not answered r1").first,
            "n1 answers r1 when it applies entry 2:1, but entry 2 is not committed: n1 knows of 2 "
            "copies and needs 3.");
  EXPECT_TRUE(
      has(Asked(kCutOff + "crash n1\n", "not answered r1").first, "but crashed at tick 6.8"));
  EXPECT_EQ(Asked(kCutOff + "get x via n1\ntick 3\n", "not answered r2").first,
            "n1 waits until a majority confirms that it still leads.");
  EXPECT_EQ(Asked(kCutOff + "tick 200\n", "not answered r1").way.can_happen, false);
  EXPECT_FALSE(Asked(kLostAppend, "not answered r1").found.holds);
}

TEST(WhyThisValue, NamesTheMessageOrTheEntry) {
  const Asked term(kLostAppend, "term n1");
  EXPECT_EQ(term.first, "n1 is in term 2.");
  EXPECT_TRUE(links_have(term.found, {"crash n3", "n5 ", "rule higher-term\nn1 ", "n5"}));
  EXPECT_EQ(term.found.chain.links.back().at.at, sim::Instant{21336});
  EXPECT_TRUE(links_have(Asked(kLostAppend, "vote n5").found,
                         {"rule starts-election\nn5 hears from no leader"}));
  EXPECT_TRUE(
      links_have(Asked(kLostAppend, "commit n5").found, {"rule own-term\nn5 ", "n1", "n2", "n5"}));
  const Asked value(kLostAppend, "value n1 color");
  EXPECT_EQ(value.first, "n1 has color = blue from entry 2.");
  EXPECT_TRUE(links_have(value.found,
                         {"put color blue", "rule leader-commit\nn1 ", "entry 2 (color=blue)"}));
  EXPECT_EQ(value.found.chain.links.back().at.at, sim::Instant{12623});
  EXPECT_EQ(value.way.can_happen, std::nullopt);
  EXPECT_EQ(Asked(kLostAppend, "value n1 x").text, "n1 has no value for x. Its keys are color.");
}

TEST(WhyThisValue, ReachesFurtherBackThanTheFacts) {
  const Asked asked(kLed + "tick 2000\n", "term n2");
  EXPECT_GT(asked.session.facts().front().event, asked.found.chain.links.back().at.events);
  EXPECT_TRUE(links_have(asked.found, {"campaign n1", "rule higher-term"}));
}

TEST(WhyWayOn, NamesOnlyTheRepairsThatAreNeeded) {
  Asked asked(kLed + "crash n2\ncrash n3\npause n4\nclock n5 3/2\nput x 1 via n1\ntick 4\n",
              "not committed 2");
  EXPECT_TRUE(asked.how.ends_with(" if you restart n2.")) << asked.how;
  EXPECT_TRUE(has(asked.written(), "bookmark \"why not committed 2:1\"\nrestart n2\n"));
}

TEST(WhyWayOn, GivingUpIsNotImpossible) {
  const Asked asked(kLed + "change -n5\ntick 10\n", "not leader n5");
  EXPECT_EQ(asked.way.can_happen, std::nullopt);
  EXPECT_TRUE(asked.how.starts_with("The search gave up."));
  const Asked cut(kCutOff, "not committed 2");
  EXPECT_EQ(find_way_on(cut.session, cut.found, [](std::uint64_t) { return false; }).can_happen,
            std::nullopt);
}

TEST(WhyWayOn, InThePastItIgnoresWhatWasRecordedLater) {
  session::Session session = run_of(kLostAppend + "crash n5\ntick 50\n");
  ASSERT_TRUE(session.seek(session::AtTick{{24103}}));
  const sim::Position end = session.tip();
  Asked asked(std::move(session), "not committed 4");
  EXPECT_FALSE(has(asked.written(), "crash n5"));
  ASSERT_TRUE(asked.session.open_branch(0));
  EXPECT_EQ(asked.session.position(), end);
}

TEST(WhyWayOn, ARunWithAnExpiredTrapIsNotWritten) {
  session::Session session = run_of(kLed + "crash n2 at=snapshot-chunk:1\n");
  session.tick(sim::ticks(60));
  Asked asked(std::move(session), "not leader n3");
  EXPECT_TRUE(has(scenario_of(asked.session, asked.found, asked.way, "").error().message,
                  "ask before tick 52.8"));
}

TEST(WhyWayOn, ATrapThatWasReplacedInTimeDoesNoHarm) {
  Asked asked(
      kLed + "crash n2 at=snapshot-chunk:1\ntick 30\ncrash n2 at=snapshot-chunk:2\ntick 30\n",
      "not leader n3");
  EXPECT_TRUE(asked.written().ends_with("\nexpect leader n3\n"));
}

TEST(WhyBadInput, NamesWhatExists) {
  EXPECT_EQ(refusal(kLed, "behind n7"), "there is no node n7; the nodes are n1 n2 n3 n4 n5");
  EXPECT_EQ(refusal(kLostAppend, "not committed 9"),
            "there is no entry 9; the logs have the entries 1 to 4");
  EXPECT_EQ(refusal(kReplaced, "not committed 2:7"),
            "there is no entry 2:7; at that index the logs have 2:1 2:2");
  EXPECT_EQ(refusal(kLostAppend, "not committed 3:1"),
            "there is no entry 3:1; at that index the logs have 3:2");
  EXPECT_EQ(refusal(kLostAppend, "not answered r3"),
            "there is no request r3; the requests are r1 to r2");
  EXPECT_TRUE(refusal(kLed, "not committed 4:").starts_with("column 15: expected an entry"));
  EXPECT_TRUE(has(refusal(kLed, ""), "no leader, not leader n2"));
}

TEST(WhyInChinese, TheAnswerIsTranslated) {
  const Asked asked(kLostAppend, "not committed 4");
  const words::LanguageScope chinese(words::Language::kChinese);
  EXPECT_EQ(sentence(asked.found.reason).text(), "n5 知道 2 份副本，需要 3 份。");
  EXPECT_EQ(title(asked.found.question).text(), "条目 4:2 为什么还没提交？");
}

TEST(WhyNotCommitted, WhatADiskLiedAboutIsNotCalledStored) {
  const std::string lied = kLed +
                           "disk n2 lie\nhold *->n1\nput x 1 via n1\ntick 4\ndisk n2 ok\nexpect "
                           "violation durable-before-ack\n";
  const Asked asked(lied, "not committed 2");
  EXPECT_TRUE(has(asked.found.nodes.at(1).text.english(), "n2 has confirmed entry 2"));
  EXPECT_TRUE(has(asked.found.nodes.at(2).text.english(), "n3 has stored entry 2"));
}

TEST(WhyNotApplied, ASlowStateMachine) {
  const std::string slow = kLed + "set n2 apply-latency 5000\nput x 1\nuntil commit n2 = 2\n";
  Asked asked(slow, "not applied n2 2");
  const std::string due = sim::short_text({asked.session.position().at.millis + 5'000'000});
  EXPECT_TRUE(has(asked.text, "(apply-latency), and entry 2 is due at tick " + due)) << asked.text;
  EXPECT_TRUE(has(asked.written(), "set n2 apply-latency 0\n"));
  EXPECT_FALSE(has(Asked(slow + "pause n2\n", "not applied n2 2").text, "is due"));
}

TEST(WhyNotAnswered, AReadWaitsForAMajorityAndThenForItsOwnIndex) {
  const std::string read =
      kLed + "set apply-latency 15\nput x 1\nuntil commit n1 = 2\nget x via n1\n";
  EXPECT_EQ(Asked(read + "partition {n1}\ntick 3\n", "not answered r2").first,
            "n1 waits until a majority confirms that it still leads.");
  const Asked later(read + "tick 3\nput y 2\nuntil commit n1 = 3\n", "not answered r2");
  EXPECT_TRUE(has(later.first, "n1 answers r2 when it applies entry 2:1")) << later.first;
}

TEST(WhyNoLeader, AChangeOfMembersIsNotAppliedYet) {
  const Asked asked(kLed + "set apply-latency 900\nchange ~n6\ntick 5\ncrash n1\n", "no leader");
  EXPECT_TRUE(has(asked.first, "until it has applied the change of members in entry 2"))
      << asked.first;
}

}  // namespace
}  // namespace why
