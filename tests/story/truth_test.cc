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
  EXPECT_LT(step_titled(story, "n4 removes its entries from 8 on"), story.steps());
  EXPECT_LT(step_titled(story, "A client hears that x was set to 5"), story.steps());
  EXPECT_EQ(answer_of(asked(story, "What happens to entry 8 of term 4 (“x=5”)?")).text,
            "It is removed");
}

TEST(DraftTruth, AStaleReadIsTheClimaxAndTheFirstQuestion) {
  const session::Session run = run_of_file("stale-read.scenario");
  Document story = drafted(run, 1);
  ASSERT_EQ(faults_of(story, run), "");
  EXPECT_EQ(text_under(story, "A client hears that balance is 100, which is out of date"),
            "A client had seen a newer value before this read began. A local read skips Raft's "
            "checks. Before that: A client sends “get balance” to n1.");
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
    return title.ends_with("hands over to n4");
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
  EXPECT_EQ(*(caption - 1), "n2 compacts its log through entry 3");
  EXPECT_EQ(*(caption + 1), "n5 restarts");
  titles.erase(caption);
  std::erase(titles, "n2 leads, and all five stores agree");  // at a bookmark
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
  EXPECT_TRUE(text_under(story, "The network cuts off n2 from the others")
                  .ends_with("Before that: The link n3→n4 is cut."))
      << story.text();
}

TEST(DraftTruth, ASlowDiskIsNotStalled) {
  const Document story =
      drafted(run_of("set election-tick 30\nset sync-latency 3\ncampaign n1\ntick 20\ncrash "
                     "n5\ntick 5\nput x 1\ntick 20\n"));
  EXPECT_FALSE(story.text().contains("stalled")) << story.text();
  EXPECT_LT(step_titled(story, "A majority does not wait for the rest"), story.steps());
}

TEST(DraftTruth, TwoCandidatesAtOnceAreAskedAboutByWhatFollows) {
  const Document tie = drafted(run_of_file("split-by-a-cut.scenario"), 3);
  // Neither candidate could win alone, so the rival is not the reason.
  EXPECT_EQ(tie.title(), "Raft: rival candidates");
  EXPECT_TRUE(tie.text().contains("no node reaches a majority")) << tie.text();
  const Document split =
      drafted(run_of("nodes 3\ncampaign n1\ncampaign n2\ncampaign n3\ntick 30\n"));
  EXPECT_EQ(split.title(), "Raft: rival candidates");
  EXPECT_TRUE(text_under(split, "Random timeouts break a tie")
                  .starts_with("n1, n2 and n3 split the votes of term 1."));
  EXPECT_EQ(answer_of(asked(tie, "How many leaders does term 1 get?")).text, "No leader");
  const Document twice = drafted(run_of_file("vote-twice.scenario"), 3);
  EXPECT_TRUE(text_under(twice, "One vote a term is violated")
                  .contains("n2 gave its vote in term 1 to n3 and to n1."));
  EXPECT_EQ(answer_of(asked(twice, "What goes wrong next?")).text, "A node votes twice in a term");
  EXPECT_TRUE(text_under(twice, "One leader in a term needs one vote in a term")
                  .contains("Term 1 has two leaders: n3 and n1."));
}

TEST(DraftTruth, TheTitleAndTheRuleAreAboutThePointOfTheRun) {
  const std::string runs[][3] = {
      {"joint", "joint consensus", "While members change, both majorities must agree"},
      {"lost-reply", "a repeated write", "A repeated write takes effect only once"},
      {"figure-8", "an old entry on a majority",
       "A majority of copies does not make an old entry safe"},
      {"forgotten-vote", "a lost disk", "Raft relies on the disks of its nodes"}};
  for (const auto& [name, title, rule] : runs) {
    const Document story = drafted(run_of_file(name + ".scenario"), 3);
    EXPECT_EQ(story.title(), "Raft: " + title);
    EXPECT_LT(step_titled(story, rule), story.steps()) << story.text();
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
  ASSERT_FALSE(asked(story, "Why has n1 not committed “a=2”?").options.empty()) << story.text();
  EXPECT_EQ(text_under(plain, "n2 and n3 crash"), "Nothing can commit: 2 of 4 are down.");
  EXPECT_EQ(text_under(story, "n2 and n3 crash"), "");
}

TEST(DraftTruth, AHealthyClustersAnswersDoNotSpeakOfNodesThatAreAway) {
  const Document story =
      drafted(run_of("campaign n1\ntick 8\nput x 1\ntick 8\ncrash n1\ntick 40\n"), 99);
  ASSERT_FALSE(asked(story, "What does the client get?").options.empty()) << story.text();
  EXPECT_EQ(story.text().find("are away"), std::string::npos) << story.text();
}

TEST(DraftTruth, ANodeThatReturnsDeposesTheLeaderOnlyWithoutPreVote) {
  const Document story = drafted(run_of_file("pre-vote.scenario"), 99);
  EXPECT_EQ(answer_of(asked(story, "n1 and n4 can talk again. What does n1 do?")).text,
            "It steps down");
  EXPECT_EQ(
      answer_of(asked(story, "Pre-vote is on, and the timer of n5 runs out. What happens?")).text,
      "Its term stays the same");
}

TEST(DraftTruth, AQuestionAboutAPropertyNeedsItsViolationInTheNextStep) {
  const session::Session run = run_of(
      "nodes 3\nnetwork perfect\nmistake vote-twice on\ncut n1 n2\ncampaign n1\ncampaign n2\ntick "
      "0.9");
  Document story = drafted(run, 1);
  ASSERT_EQ(faults_of(story, run), "");
  const std::size_t climax = step_titled(story, "One leader in a term needs one vote in a term");
  ASSERT_LT(climax, story.steps()) << story.text();
  EXPECT_EQ(answer_of(story.question(climax - 1, 0)).text, "A node votes twice in a term");
  const Span asking = story.played()->span_of(climax - 1);
  ASSERT_TRUE(story.played()->session.seek(session::AtEvent{asking.from.events + 1}));
  ASSERT_TRUE(story.move_end(climax - 1, story.played()->session.position()));
  ASSERT_TRUE(story.split(asking.to));
  ASSERT_TRUE(story.has_errors());
  EXPECT_EQ(story.problems().front().step, climax - 1);
}

}  // namespace
}  // namespace story
