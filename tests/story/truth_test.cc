// Drafts that once said something false. tests/claims/story checks all their other sentences.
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
  EXPECT_EQ(titles_of(story).back(), "n4 drops its copy of “x=5”");
  EXPECT_NE(story.text_of(story.steps() - 1)
                .find("n4 drops its copy of “x=5”. The second try is committed, as entry 9."),
            std::string::npos);
  EXPECT_EQ(answer_of(asked(story, "What happens to “x=5” in the next step?")).text,
            "n4 drops its copy, and the second try is committed");
}

TEST(DraftTruth, AStaleReadIsTheClimaxAndTheFirstQuestion) {
  const session::Session run = run_of_file("stale-read.scenario");
  Document story = drafted(run, 1);
  ASSERT_EQ(faults_of(story, run), "");
  const std::vector<std::string> titles = titles_of(story);
  EXPECT_EQ(titles.at(titles.size() - 2), "“get balance” returns a stale value");
  EXPECT_EQ(titles.back(), "n1 and n2 drop their copies of “balance=0”");
  const Option answer = answer_of(asked(story, "for “get balance” in the next step?"));
  EXPECT_EQ(answer.text, "It reads balance=100");
  EXPECT_TRUE(answer.comment.starts_with(
      "c1 reads balance=100. The read is stale: “put balance=0” had succeeded before it began."));
}

TEST(DraftTruth, AVoteIsExplainedWithTheLogsAtTheVote) {
  const Document story = drafted(run_of_file("with-marks.scenario"), 3);
  EXPECT_EQ(
      answer_of(asked(story, "n3 asks n2 for its vote in term 5. What does n2 answer?")).comment,
      "At the vote, the log of n3 ends with entry 7 of term 4, and that of n2 with entry 7 of "
      "term 4. So n3 is not behind, and n2 grants its vote.");
}

TEST(DraftTruth, AHandoverHasOneWinner) {
  const Document story = drafted(run_of_file("new-member.scenario"), 3);
  EXPECT_EQ(answer_of(asked(story, "hand over to n4. Who leads after the next step?")).text, "n4");
}

TEST(DraftTruth, AQuestionAboutAPropertyNeedsItsViolationInTheNextStep) {
  const session::Session run = run_of_file("two-winners.scenario");
  Document story = drafted(run, 1);
  ASSERT_EQ(faults_of(story, run), "");
  ASSERT_EQ(story.title_of(1), "“One vote a term” is violated") << story.text();
  EXPECT_TRUE(answer_of(story.question(0, 0)).text.starts_with("“One vote a term”: "));
  ASSERT_TRUE(story.played()->session.seek(session::AtTick{{100}}));
  ASSERT_TRUE(story.split(story.played()->session.position()));
  ASSERT_TRUE(story.has_errors());
  EXPECT_EQ(story.problems().front().step, 0U);
}

}  // namespace
}  // namespace story
