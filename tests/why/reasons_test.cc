// Answers that were once false, or true but useless. The runs are in tests/why/runs.
#include "app/explaining/why/other_run.h"
#include "tests/source_tree.h"
#include "tests/why/asked.h"

namespace why {
namespace {

session::Session played(const std::string& path) {
  return session::run_scenario(in_source_tree(path), {}).session.value();
}

Asked ask(const std::string& run, const std::string& question) {
  return {played("tests/why/runs/" + run + ".scenario"), question};
}

TEST(WhyAfterAViolation, TheAnswerBeginsWithItAndLinksItsEvent) {
  const Asked asked = ask("two-commits", "term n2");
  EXPECT_TRUE(asked.text.starts_with("This run violated leader-completeness at tick 10. The "));
  EXPECT_TRUE(has(asked.text, "The mistake vote-without-log-check was switched on at tick 0."));
  EXPECT_TRUE(std::any_of(asked.found.events.begin(), asked.found.events.end(),
                          [](const Cause& cause) { return cause.at.events == 137; }));
  session::Session earlier = played("tests/why/runs/two-commits.scenario");
  ASSERT_TRUE(earlier.seek(session::AtEvent{136}));
  EXPECT_TRUE(Asked(std::move(earlier), "term n2").text.starts_with("The mistake"));
}

TEST(WhyAfterAViolation, EachCommitKeepsItsOwnTick) {
  const Asked later = ask("two-commits", "not committed 2:2");
  EXPECT_EQ(later.first, "Entry 2:2 is committed, since tick 11.");
  EXPECT_TRUE(later.text.ends_with("is committed at the same index, since tick 4.4."));
  const Asked earlier = ask("two-commits", "not committed 2:1");
  EXPECT_EQ(earlier.first, "Entry 2:1 is committed, since tick 4.4.");
  EXPECT_EQ(earlier.way.can_happen, true);
}

TEST(WhyAfterAViolation, ANodeHasAppliedAnotherEntry) {
  const Asked asked = ask("two-commits", "behind n2");
  EXPECT_TRUE(asked.found.holds);
  EXPECT_TRUE(
      asked.first.starts_with("n2 has applied another entry than the leader n3 has: entry 2:1"));
  EXPECT_TRUE(has(ask("two-commits", "not applied n2 2:2").first, "has applied entry 2:1"));
}

TEST(WhyRequests, AClientAvoidsALeaderThatHasTimedOut) {
  EXPECT_TRUE(has(ask("ignored_redirect", "not answered r1").text,
                  "n2 names n1 as the leader, but the client avoids n1 for a while"));
}

TEST(WhyValues, AKeyFromASnapshotLeadsToItsOwnWrite) {
  const Asked asked(
      "nodes 3\ncampaign n1\nuntil converged\nput a 1\ntick 5\ncrash n3\nput a 3\ntick 5\n"
      "compact n1 to 3\ntick 5\nrestart n3\ntick 15\n",
      "value n3 a");
  EXPECT_TRUE(links_have(asked.found, {"(a=3)", "snapshot"}));
  EXPECT_FALSE(links_have(asked.found, {"(a=1)"}));
}

TEST(WhyValues, AnElectionNamesTheOldLeadersMessagesThatTheNodeHasIgnored) {
  const std::string cut =
      "nodes 3\nseed 1\ncampaign n1\nuntil leader n1 and converged\npartition {n3} {n1 n2}\ntick "
      "50\n";
  EXPECT_TRUE(links_have(Asked(cut + "heal\nuntil not leader n1\n", "term n3").found,
                         {"partition", "from an older term", "asks for votes again"}));
  EXPECT_FALSE(links_have(Asked(cut, "term n3").found, {"from an older term"}));
}

TEST(WhyValues, ADelayThatHasPassedIsNoCause) {
  const Asked asked("set apply-latency 0.5\ncampaign n2\nuntil converged\nput x 1\ntick 8\n",
                    "value n1 x");
  EXPECT_TRUE(links_have(asked.found, {"put x 1", "applies entry 2"}));
  EXPECT_FALSE(links_have(asked.found, {"apply-latency"}));
}

TEST(WhyValues, AReadLeadsToTheWriteThatItReturns) {
  const Asked asked("campaign n1\nuntil converged\nput x 1\ntick 5\nget x\ntick 5\n", "answer r2");
  EXPECT_TRUE(links_have(asked.found, {"(x=1)", "r2"}));
}

std::string three_nodes() { return "nodes 3\ncampaign n1\nuntil converged\n"; }

std::string because(const Asked& asked) { return asked.found.chain.because.english(); }

std::string root_command(const Asked& asked) {
  const auto root = std::ranges::find_if(asked.found.chain.links, &Link::is_root);
  return root != asked.found.chain.links.end() ? root->command : "";
}

TEST(WhyRoots, ACrashBehindACutIsNoCauseOfAnElection) {
  const Asked asked(
      "nodes 5\nseed 3\ncampaign n1\nuntil converged\npartition {n1 n2} {n3 n4 n5}\ntick 6\n"
      "crash n1\ncampaign n5\nuntil leader n5\ncrash n4\ntick 45\n",
      "term n2");
  EXPECT_EQ(root_command(asked), "crash n1");
  EXPECT_FALSE(links_have(asked.found, {"crash n4"}));
}

TEST(WhyRoots, TheFaultBehindAnElectionIsNoCauseOfLaterWrites) {
  const std::string run = three_nodes() +
                          "partition {n1} {n2 n3}\ntick 40\nheal\ntick 20\nput x 1\ntick 10\n"
                          "get x\ntick 10\n";
  for (const char* question : {"applied n2", "applied n3", "value n3 x", "answer r2"})
    EXPECT_EQ(root_command({run, question}), "") << question;
  EXPECT_EQ(root_command({run, "term n2"}), "partition {n1} {n2 n3}");
}

TEST(WhyRoots, MembersComeFromTheirOwnEntryOfABatch) {
  const Asked asked(three_nodes() +
                        "hold n1->n2\nhold n1->n3\nput z 3\ntick 1\nchange +n4\ntick 1\n"
                        "release n1->n2\nrelease n1->n3\ntick 10\n",
                    "members n2");
  EXPECT_EQ(root_command(asked), "change +n4");
  EXPECT_FALSE(links_have(asked.found, {"(z=3)"}));
}

TEST(WhyRoots, OlderMembersAreNotTheAnswer) {
  const std::string run = three_nodes() + "change +n4\ntick 30\nchange -n3\ntick 30\n";
  const Asked asked(run, "members n1");
  EXPECT_EQ(root_command(asked), "change -n3");
  EXPECT_FALSE(has(because(asked), "n1 n2 n3 n4"));
  EXPECT_EQ(root_command({run + "change +n5 +n6\ntick 30\n", "members n1"}), "change +n5 +n6");
}

TEST(WhyValues, AKeyThatANodeLacksLeadsToTheWriteThatItMissed) {
  const Asked asked(three_nodes() + "cut n1 n3\nput x 1 via n1\ntick 5\n", "value n3 x");
  EXPECT_TRUE(links_have(asked.found, {"cut n1"}));
  EXPECT_TRUE(has(asked.text, "(x=1)"));
}

// Swarm seed 80887.
TEST(WhyValues, AWriteThatHasWaitedForItsDiskLeadsFurtherBack) {
  session::Session run =
      run_of(three_nodes() + "disk n3 full\nput x 1\ntick 5\ndisk n3 ok\ntick 3\n");
  const std::vector<Link> links = answer(run, *parse_question("match n1 n3"))->chain.links;
  const auto stores = std::ranges::find(links, "stores", &Link::rule);
  ASSERT_NE(stores, links.end());
  const Answer found = *answer(run, stores->question);
  EXPECT_TRUE(links_have(found, {"disk n3 full", "no room", "rule stores"}));
  EXPECT_TRUE(links_have(found, {"appends entry 2 (x=1)"}));
}

TEST(WhyValues, AKeyThatASnapshotHasDeletedDoesNotLeadToItsOldWrite) {
  const Asked asked(three_nodes() +
                        "put a 1\ntick 5\ncrash n3\ndelete a\ntick 5\ncompact n1 to 3\ntick 5\n"
                        "restart n3\ntick 15\n",
                    "value n3 a");
  EXPECT_TRUE(links_have(asked.found, {"snapshot"}));
  EXPECT_FALSE(links_have(asked.found, {"(a=1)"}));
}

TEST(WhyValues, AReadOfAnAbsentKeyIgnoresALaterWrite) {
  const Asked asked(three_nodes() + "put y 7\ntick 5\nget x\ntick 5\nput x 1\ntick 5\n",
                    "answer r2");
  EXPECT_FALSE(links_have(asked.found, {"y=7"}));
  EXPECT_FALSE(links_have(asked.found, {"put y 7"}));
}

TEST(WhyValues, AFailedCasNamesWhatItFound) {
  const std::string cas = "cas x 5 6\ntick 5\nput x 9\ntick 5\n";
  EXPECT_TRUE(has(because({three_nodes() + "put x 1\ntick 5\n" + cas, "answer r2"}),
                  "n1 finds the value from entry 2 (x=1), so entry 3 changes nothing"));
  EXPECT_TRUE(has(because({three_nodes() + cas, "answer r1"}), "n1 finds no value for the key"));
}

TEST(WhyValues, AStaleReadNamesTheWriteThatItMissedAndWhy) {
  const Asked asked = {played("tests/why/runs/stale_local_read.scenario"), "answer r3"};
  EXPECT_TRUE(has(asked.text, "n5 has not applied entry 3:1 (x=2)")) << asked.text;
  EXPECT_TRUE(links_have(asked.found, {"partition", "reads its own store"}));
}

TEST(WhyValues, TheSentenceNamesTheRepairThatCameBetween) {
  const Asked asked(
      "campaign n1\nuntil converged\npartition {n1 n2}\nput x 1 via n1\ntick 3\ncampaign n3\n"
      "tick 10\nheal\ntick 10\n",
      "log n1 2");
  EXPECT_TRUE(because(asked).starts_with("after “partition {n1 n2}” and “heal”, n1 removes"))
      << because(asked);
}

TEST(WhyValues, TheSentenceDoesNotRepeatTheValue) {
  const Asked role(three_nodes(), "role n1");
  EXPECT_EQ(role.first, "n1 leads term 1.");
  EXPECT_TRUE(has(because(role), "vote") && !has(because(role), "leads")) << because(role);
  const Asked link(three_nodes(), print(role.found.chain.links.back().question));
  EXPECT_EQ(because(link), because(role));
  EXPECT_EQ(because({three_nodes() + "pause n3\n", "role n3"}), "");
}

TEST(WhyValues, AnIndexThatALogHasLostLeadsToThatLoss) {
  const Asked asked(three_nodes() + "set n3 sync-latency 20\nput x 1\ntick 3\ncrash n3\n",
                    "log n3 2");
  EXPECT_EQ(asked.first, "n3's log ends at 1.");
  EXPECT_TRUE(has(because(asked), "crashes and loses entry 2")) << because(asked);
}

// Asks in the run without its command at this place.
Result<Answer> without(session::Session& run, std::size_t command, const char* question) {
  return answer_in_other_run(run, run.position(), {run.commands().at(command).at.events + 1},
                             *parse_question(question), [](std::uint64_t) { return true; });
}

TEST(WhyInAnotherRun, AnEntryMayHaveAnotherIndex) {
  session::Session run = run_of(
      three_nodes() + "crash n2\ncrash n3\nput x 1 via n1\ntick 2\nput y 2 via n1\ntick 2\n");
  EXPECT_EQ(without(run, 3, "not committed 3")->question.entry.index.value, 2U);
  EXPECT_EQ(without(run, 3, "not committed 2").error().code, Code::kNotFound);
}

TEST(WhyInAnotherRun, AnEntryMayBeCompacted) {
  session::Session run =
      run_of(three_nodes() +
             "set log-gc-count 2\npartition {n1}\nput x 1 via n1\ntick 1\nput y 2 via n1\n"
             "tick 1\nput z 3 via n1\ntick 1\nput z 4 via n1\ntick 25\n");
  const Result<Answer> other = without(run, 2, "not committed 2:1");
  ASSERT_TRUE(other) << other.error().message;
  EXPECT_FALSE(other->holds);
}

TEST(WhyInAnotherRun, ARequestMayHaveAnotherNumber) {
  session::Session run =
      run_of(three_nodes() + "put x 1\ntick 3\nput x 2\ntick 3\nget x\ntick 3\n");
  EXPECT_EQ(without(run, 2, "answer r3")->question.request, 2U);
  EXPECT_EQ(without(run, 3, "answer r3").error().code, Code::kNotFound);
}

TEST(WhyValues, AnOldLeaderHasACause) {
  const Asked asked("campaign n1\nuntil converged\npartition {n1}\ncampaign n2\ntick 5\n",
                    "role n1");
  EXPECT_TRUE(links_have(asked.found, {"partition"}));
}

TEST(WhyVotes, ALateVoteWasGiven) {
  const Asked asked = ask("late-vote", "not leader n3");
  EXPECT_TRUE(asked.text.ends_with("n7 voted for n3, but n3 had given up when the vote arrived."));
  EXPECT_EQ(asked.standings.back(), Standing::kVoted);
}

TEST(WhyVotes, ACutLinkIsNoCauseIfTheLogIsTooOld) {
  const Asked asked = ask("prevote", "not leader n3");
  EXPECT_TRUE(has(asked.text, "its log is older than that of n1 n2"));
  EXPECT_TRUE(has(asked.text, "n2 ignored n3's request"));
  EXPECT_FALSE(has(asked.text, "is cut"));
  EXPECT_EQ(asked.standings[1], Standing::kIgnored);
}

TEST(WhyVotes, ANodeBehindACutLinkHasRefusedNothing) {
  const Asked asked(
      "nodes 3\nnetwork perfect\ncampaign n1\nuntil leader n1 and converged\n"
      "partition {n1}\ncampaign n2\nuntil leader n2\nput x 1 via n1\ncrash n2\ntick 3\n",
      "not committed 2:1");
  EXPECT_EQ(asked.standings[2], Standing::kLost);
  EXPECT_EQ(asked.found.nodes[2].text.english(), "the link from n1 to n3 is cut");
}

TEST(WhyNoLeader, SaysWhatDeposedTheLastOne) {
  const Asked deaf = ask("deaf_node_deposes", "no leader");
  EXPECT_TRUE(links_have(deaf.found, {"cut n", "->n3", "rule starts-election\nn3 ",
                                      "rule higher-term", "steps down"}));
  EXPECT_EQ(deaf.found.chain.remedies, std::vector<std::string>{"pre-vote"});
  EXPECT_TRUE(links_have(ask("check_quorum_deposes", "no leader").found, {"rule quorum-lost"}));
}

TEST(WhyMembers, LearnersDoNotCount) {
  EXPECT_TRUE(ask("learners_hold_the_entry", "not committed 4")
                  .text.starts_with("n1 knows of 1 copy and needs 2. n4 is a learner, so its copy "
                                    "does not count. n5 is"));
  EXPECT_TRUE(
      has(ask("learner", "not committed 3").found.nodes[3].text.english(), "n4 is a learner"));
}

TEST(WhyMembers, ALearnerLeadsOnlyAfterItsPromotion) {
  Asked asked = ask("learner", "not leader n4");
  EXPECT_EQ(asked.first, "n4 is a learner, so it cannot lead until it is promoted.");
  EXPECT_TRUE(has(asked.written(), "\nchange +n4\n"));
}

TEST(WhyMembers, ARemovedNodeMayNotKnow) {
  const Asked asked = ask("removed_while_down", "not leader n3");
  EXPECT_EQ(asked.first, "n3 was removed from the cluster, and does not know it.");
  EXPECT_FALSE(asked.found.conditions.front().holds);
}

TEST(WhyRequests, ADroppedOneSaysWhy) {
  const std::string transfer =
      "n1 dropped it, because a transfer of the leadership to n2 had begun.";
  EXPECT_TRUE(ask("dropped_in_a_handover", "not answered r1").text.ends_with(transfer));
  EXPECT_TRUE(ask("transfer", "not answered r2").text.ends_with(transfer));
  const Asked limit(
      "set max-uncommitted-size 8\nnetwork perfect\ncampaign n1\nuntil leader n1 and converged\n"
      "cut n1 *\nput x 1 via n1\ntick 2\nput y 2 via n1\ntick 3\n",
      "not answered r2");
  EXPECT_TRUE(limit.text.ends_with("had reached the limit max-uncommitted-size."));
}

TEST(WhyRequests, AnAnswerThatIsARefusalIsCalledOne) {
  EXPECT_TRUE(ask("oldleader", "not answered r1")
                  .how.starts_with("The answer is a refusal (stale-command)"));
}

TEST(WhyRequests, AnOnlyAttemptThatIsLostGetsNoAnswer) {
  const Asked asked("crash n1\nput x 1 via n1\ntick 3\n", "not answered r1");
  EXPECT_TRUE(asked.text.ends_with("c1 sends this request only once, so it will get no answer."));
  EXPECT_FALSE(has(asked.text, "no leader"));
  EXPECT_EQ(asked.way.can_happen, false);
}

TEST(WhyNotLeader, APendingTransferIsNamed) {
  EXPECT_EQ(
      ask("transfer", "not leader n2").text,
      "n1 has begun a transfer of the leadership to n2. First n1 has to know that n2 has entry 2. "
      "The link from n1 to n2 is cut.");
}

TEST(WhyBehind, AnEntryInMemoryIsNotStored) {
  const Asked asked = ask("stall", "behind n3");
  EXPECT_EQ(asked.text,
            "n3 has entry 2 only in memory: n3 cannot store entry 2, because its disk is full.");
  EXPECT_TRUE(asked.how.ends_with("if you repair n3's disk."));
}

TEST(WhyBehind, TheLeaderIsNot) {
  EXPECT_EQ(ask("leaderfull", "behind n1").first, "n1 is the leader, so it is not behind.");
  EXPECT_TRUE(has(ask("leaderfull", "not answered r1").how, "let n1's disk finish its writes"));
}

TEST(WhyWayOn, FindsFigure8d) {
  Asked asked = ask("figure-8", "not committed 2:3");
  EXPECT_TRUE(asked.how.ends_with("Another leader does the work: n5, in term 5.")) << asked.how;
  EXPECT_TRUE(asked.written().ends_with("\nexpect committed 2:3\n"));
  Asked outside = ask("figure-8", "not applied n2 2:3");
  ASSERT_EQ(outside.way.can_happen, true);
  outside.written();
}

TEST(WhyWayOn, PrefersReleasingAMessageToALongWait) {
  const Asked asked = ask("figure-8", "not committed 2");
  EXPECT_EQ(asked.how, "It happens at tick 4.6 if you release the messages from n1 to n3.");
  EXPECT_TRUE(has(asked.text, "n5 can still be elected, and would replace the entry"));
}

TEST(WhyWayOn, KeepsARivalCandidateAway) {
  session::Session session = played("assets/examples/old-leader.scenario");
  ASSERT_TRUE(session.seek(session::AtEvent{299}));
  Asked asked(std::move(session), "not committed 5:1");
  ASSERT_EQ(asked.way.can_happen, true);
  EXPECT_TRUE(asked.written().ends_with("\nexpect committed 5:1\n"));
}

TEST(WhyWayOn, ADeedThatHasToWaitNamesItsTick) {
  EXPECT_TRUE(
      has(ask("booted_logs", "not leader n3").how, "transfer the leadership to n3 at tick "));
  EXPECT_TRUE(has(ask("figure-8", "not committed 2:3").how, "repeat that at tick "));
}

TEST(WhyAfterAViolation, TwoLeadersOfOneTermAreBothNamed) {
  EXPECT_TRUE(ask("two_leaders", "no leader")
                  .text.ends_with("n3 also takes itself for the leader, in term 1."));
  EXPECT_EQ(ask("two_leaders", "behind n3").first,
            "n3 has another command in entry 2:1 than the leader n1 has.");
}

TEST(WhyNoLeader, AHopelessElectionIsNotTheReason) {
  EXPECT_TRUE(ask("stale_pre_vote", "no leader")
                  .first.starts_with("The election of n5 cannot succeed, and n"));
}

TEST(WhyNotCommitted, AnEntryThatIsInNoLogNeverCommits) {
  EXPECT_EQ(ask("overwritten", "not committed 4:1").way.can_happen, false);
}

TEST(WhyNotCommitted, EntriesThatWaitForAFullDiskDoomNothing) {
  session::Session session = played("tests/why/runs/doomed_only_in_memory.scenario");
  ASSERT_TRUE(session.seek(session::AtEvent{346}));
  EXPECT_EQ(Asked(std::move(session), "not committed 7:3").way.can_happen, true);
}

TEST(WhyRequests, ALostReplyHidesASuccess) {
  EXPECT_TRUE(
      has(ask("no_dedupe", "not answered r1").text, "An earlier attempt is already committed"));
  EXPECT_TRUE(has(ask("transfer", "not answered r3").text, "n1 has turned r3 away"));
}

TEST(WhyRequests, AWayToAStaleReadSaysSo) {
  const std::string start =
      "nodes 3\nset election-tick 100\ncampaign n1\nuntil leader n1 and converged\n"
      "partition {n1} {n2 n3}\ncampaign n2\nuntil leader n2\nput x 1 via n2\n"
      "until result r1 = ok\nget x read=local via ";
  EXPECT_TRUE(
      Asked(start + "n1\n", "not answered r2").how.ends_with("answer violates linearizability."));
  EXPECT_TRUE(Asked(start + "n2\n", "not answered r2").how.ends_with("if you only wait."));
}

TEST(WhyBehind, ANodeThatHearsNothingNeedsMoreThanALeader) {
  EXPECT_TRUE(ask("one_way_cuts", "behind n3").first.ends_with("no link to n3 delivers messages."));
}

}  // namespace
}  // namespace why
