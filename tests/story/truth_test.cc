// Drafts that once said something false. tests/claims/story checks all their other sentences.
#include <set>

#include "app/support/files/whole_file.h"
#include "tests/source_tree.h"
#include "tests/story/runs.h"

namespace story {
namespace {

session::Session run_of_file(const std::string& name) {
  return run_of(*files::read_file(in_source_tree("tests/story/scenarios/" + name), 1 << 16));
}

// Returns the last question that ends with these words.
Proposal asked(const Document& story, std::string_view ending) {
  Proposal found;
  for (std::size_t step = 0; step < story.steps(); ++step) {
    const auto all = lesson::parts_of<lesson::Predict>(story.played()->lesson.steps[step]);
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (story.question(step, i).question.ends_with(ending)) found = story.question(step, i);
    }
  }
  return found;
}

Option answer_of(const Proposal& question) {
  const auto right = std::find_if(question.options.begin(), question.options.end(),
                                  [](const Option& option) { return option.right; });
  return right == question.options.end() ? Option{} : *right;
}

TEST(DraftTruth, ARetriedWriteIsNotLost) {
  const session::Session run = run_of_file("retried-write.scenario");
  Document story = drafted(run, 3);
  ASSERT_EQ(faults_of(story, run), "");
  EXPECT_EQ(story.title_of(story.steps() - 3), "n4 drops its copy of “x=5”");
  EXPECT_TRUE(
      story.text_of(story.steps() - 3).ends_with("The second try is committed, as entry 9."));
  EXPECT_EQ(answer_of(asked(story, "What happens to entry 8 of term 4 (“x=5”)?")).text,
            "It is removed");
}

TEST(DraftTruth, AStaleReadIsTheClimaxAndTheFirstQuestion) {
  const session::Session run = run_of_file("stale-read.scenario");
  Document story = drafted(run, 1);
  ASSERT_EQ(faults_of(story, run), "");
  const std::vector<std::string> titles = titles_of(story);
  const std::size_t stale = step_titled(story, "“get balance” returns a stale value");
  ASSERT_LT(stale, story.steps());
  EXPECT_EQ(story.text_of(stale),
            "This is a local read. n1 answers from its own store, without asking a majority. But "
            "“put balance=0” had "
            "succeeded before the read began.");
  EXPECT_EQ(titles.back(), "A local read asks no other node");
  EXPECT_EQ(answer_of(asked(story, "as a local read. What does the client get?")).text,
            "It reads balance=100");
}

TEST(DraftTruth, AVoteIsExplainedWithTheLogsAtTheVote) {
  const Document story = drafted(run_of_file("outdated-candidate.scenario"), 3);
  EXPECT_EQ(answer_of(asked(story, "Does n4 vote for n5 in term 2?")).comment,
            "The log of n5 ends with entry 1 of term 1, so it is behind that of n4, which ends "
            "with entry 4 of term 1.");
}

TEST(DraftTruth, AHandoverHasOneWinner) {
  const Document story = drafted(run_of_file("new-member.scenario"), 99);
  const std::vector<std::string> titles = titles_of(story);
  const auto order = std::find_if(titles.begin(), titles.end(), [](const std::string& title) {
    return title.ends_with("tells n4 to take over");
  });
  ASSERT_NE(order, titles.end());
  EXPECT_EQ(answer_of(asked(story, "The order reaches n4. What does it do?")).text,
            "It starts an election");
  const auto win = std::find_if(order, titles.end(), [](const std::string& title) {
    return title.find("leads term") != std::string::npos;
  });
  ASSERT_NE(win, titles.end());
  EXPECT_TRUE(win->starts_with("n4 "));
  EXPECT_EQ(story.text().find("n2 or n4"), std::string::npos);
}

TEST(DraftTruth, MarksAddStepsAndACaptionStaysAtItsMoment) {
  std::vector<std::string> titles = titles_of(drafted(run_of_file("with-marks.scenario")));
  const auto caption =
      std::find(titles.begin(), titles.end(), "Entry 3 now exists only inside the snapshot.");
  ASSERT_NE(caption, titles.end());
  EXPECT_EQ(*(caption - 1), "The log is compacted up to entry 3");
  EXPECT_EQ(*(caption + 1), "n5 restarts");
  titles.erase(caption);
  EXPECT_EQ(titles, titles_of(drafted(run_of_file("retried-write.scenario"))));
}

TEST(DraftTruth, ASearchThatIsStoppedBlamesNothingAndSaysSo) {
  const session::Recording run = run_of_file("vote-twice.scenario").recording();
  for (const bool goes_on : {true, false}) {
    const std::string text =
        *draft(run, {.progress = [goes_on](std::uint64_t) { return goes_on; }});
    EXPECT_EQ(text.find("Raft: the mistake") != std::string::npos, goes_on) << text;
    EXPECT_EQ(text.find("stopped early") == std::string::npos, goes_on) << text;
  }
}

TEST(DraftTruth, ACutThatAPartitionReplacesDoesNotStand) {
  const Document story =
      drafted(run_of("campaign n2\ntick 8\ncut n3->n4\npartition {n2}\ntick 4\n"));
  EXPECT_NE(story.text().find("is cut. A later command restores it."), std::string::npos)
      << story.text();
}

TEST(DraftTruth, ASlowDiskIsNotStalled) {
  const Document story =
      drafted(run_of("set election-tick 30\nset sync-latency 3\ncampaign n1\ntick 20\ncrash "
                     "n5\ntick 5\nput x 1\ntick 20\n"));
  EXPECT_NE(story.text().find("the disks of n1, n2, n3 and n4 are slow"), std::string::npos)
      << story.text();
  EXPECT_EQ(titles_of(story).back(), "A majority does not wait for the rest");
}

TEST(DraftTruth, ALearnersSlowDiskIsNotInTheWay) {
  const Document story =
      drafted(run_of("set election-tick 30\ncampaign n1\ntick 5\nchange learner n4\ntick 5\nset "
                     "sync-latency 3\ncrash n5\ntick 5\nput x 1\ntick 20\n"));
  EXPECT_NE(story.text().find("the disks of n1, n2 and n3 are slow"), std::string::npos)
      << story.text();
}

TEST(DraftTruth, TwoCandidatesAtOnceAreAskedAboutByWhatFollows) {
  const Document tie = drafted(run_of_file("split-by-a-cut.scenario"), 3);
  // Neither candidate could win alone, so the rival is not the reason.
  EXPECT_EQ(tie.title(), "Raft: rival candidates");
  EXPECT_EQ(tie.title_of(1), "No candidate of term 1 reaches a majority");
  const Document split =
      drafted(run_of("nodes 3\ncampaign n1\ncampaign n2\ncampaign n3\ntick 30\n"));
  EXPECT_EQ(split.title(), "Raft: rival candidates");
  EXPECT_EQ(split.title_of(1), "The votes of term 1 are split");
  EXPECT_EQ(answer_of(asked(tie, "How many leaders does term 1 get?")).text, "No leader");
  const Document twice = drafted(run_of_file("vote-twice.scenario"), 3);
  EXPECT_EQ(twice.title_of(2), "Both n1 and n3 lead term 1");
  EXPECT_TRUE(twice.text_of(3).ends_with("This second vote breaks Raft's rule."));
  EXPECT_EQ(answer_of(asked(twice, "How many leaders does term 1 get?")).text, "Two leaders");
  EXPECT_EQ(titles_of(twice).back(), "One leader in a term needs one vote in a term");
}

TEST(DraftTruth, TheTitleAndTheEndingAreAboutThePointOfTheRun) {
  const std::string runs[][3] = {
      {"joint", "joint consensus", "While members change, both majorities must agree"},
      {"lost-reply", "a repeated write", "A repeated write takes effect only once"},
      {"figure-8", "an old entry on a majority",
       "A majority of copies does not make an old entry safe"},
      {"forgotten-vote", "a lost disk", "Raft relies on the disks of its nodes"}};
  for (const auto& [name, title, ending] : runs) {
    const Document story = drafted(run_of_file(name + ".scenario"), 3);
    EXPECT_EQ(story.title(), "Raft: " + title);
    EXPECT_EQ(titles_of(story).back(), ending);
  }
}

TEST(DraftTruth, ARunWithASnapshotAsksAboutItFirstAndNothingTwice) {
  const session::Session run = run_of_file("snapshot.scenario");
  EXPECT_EQ(answer_of(asked(drafted(run, 1), "How does n3 catch up?")).text, "It gets a snapshot");
  const Document story = drafted(run, 99);
  std::set<std::string> questions;
  for (const lesson::Predict* one : lesson::parts_of<lesson::Predict>(story.played()->lesson.steps))
    EXPECT_TRUE(questions.insert(lesson::plain(one->question)).second)
        << lesson::plain(one->question);
  EXPECT_GE(questions.size(), 3U);
}

TEST(DraftTruth, ANewMembersRunTellsBothCrashesAndGivesNothingAway) {
  const session::Session run = run_of_file("new-member.scenario");
  const Document plain = drafted(run), story = drafted(run, 99);
  const std::size_t crash = step_titled(story, "n2 and n3 crash");
  ASSERT_LT(crash, story.steps());
  ASSERT_EQ(step_titled(plain, "n2 and n3 crash"), crash);
  ASSERT_EQ(story.question(crash, 0).question, "“put a=2” reaches n1. What does the client get?");
  ASSERT_EQ(story.question(crash + 1, 0).question, "Why has n1 not committed “a=2”?");
  EXPECT_TRUE(
      plain.text_of(crash).ends_with("It has no majority, so it cannot commit new entries."));
  EXPECT_EQ(story.text_of(crash), "The leader n1 reaches 2 of 4 voters, counting itself.");
  EXPECT_TRUE(plain.text_of(crash + 1).ends_with("and a commit needs 3."));
  EXPECT_EQ(story.text_of(crash + 1), "n1 has appended it as entry 4, but has not committed it.");
}

TEST(DraftTruth, AHealthyClustersAnswersDoNotSpeakOfNodesThatAreAway) {
  const Document story = drafted(run_of("campaign n1\ntick 8\nput x 1\ntick 8\n"), 99);
  ASSERT_FALSE(asked(story, "What does the client get?").options.empty()) << story.text();
  EXPECT_EQ(story.text().find("are away"), std::string::npos) << story.text();
}

TEST(DraftTruth, ANodeThatReturnsDeposesTheLeaderOnlyWithoutPreVote) {
  const Document story = drafted(run_of_file("pre-vote.scenario"), 99);
  EXPECT_EQ(answer_of(asked(story, "n1 and n4 can talk again. What does n1 do?")).text,
            "It steps down");
  EXPECT_EQ(answer_of(asked(story, "n4 and n5 can talk again. What does n4 do?")).text,
            "It stays leader");
}

TEST(DraftTruth, AQuestionAboutAPropertyNeedsItsViolationInTheNextStep) {
  const session::Session run = run_of(
      "nodes 3\nnetwork perfect\nmistake vote-twice on\ncut n1 n2\ncampaign n1\ncampaign n2\ntick "
      "0.9");
  Document story = drafted(run, 1);
  ASSERT_EQ(faults_of(story, run), "");
  ASSERT_EQ(story.title_of(2), "“One vote a term” is violated") << story.text();
  EXPECT_EQ(answer_of(story.question(1, 0)).text, "A node votes twice in a term");
  ASSERT_TRUE(story.played()->session.seek(session::AtTick{{100}}));
  ASSERT_TRUE(story.split(story.played()->session.position()));
  ASSERT_TRUE(story.has_errors());
  EXPECT_EQ(story.problems().front().step, 1U);
}

}  // namespace
}  // namespace story
