// A draft is about a mistake or a lost disk only if an experiment shows that it mattered.
#include "app/teaching/story/played/blame.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/story/points/finding.h"
#include "tests/source_tree.h"
#include "tests/story/runs.h"

namespace story {
namespace {

// `first` goes before the run's first election.
Document draft_with(const std::string& file, const std::string& first = "") {
  std::string scenario = *files::read_file(in_source_tree("tests/" + file + ".scenario"), 1 << 16);
  return drafted(run_of(scenario.insert(scenario.find("campaign"), first)), 3);
}

TEST(DraftBlame, TheNeededMistakeIsNamedAndNeitherTheDiskNorAnotherMistake) {
  const Document story = draft_with("why/runs/blame", "mistake commit-old-term-by-count on\n");
  EXPECT_EQ(story.title(), "Raft: the mistake vote-without-log-check");
  EXPECT_NE(story.text().find("The mistake: "), std::string::npos);
  EXPECT_LT(step_titled(story, "Each new leader must have all committed entries"), story.steps());
}

TEST(DraftBlame, TheNeededDiskIsNamedAndNotAMistakeThatIsOn) {
  const Document story = draft_with("story/scenarios/forgotten-vote", "mistake no-dedupe on\n");
  EXPECT_EQ(story.title(), "Raft: a lost disk");
  EXPECT_EQ(story.text().find("The mistake: "), std::string::npos);
}

TEST(DraftBlame, AMistakeThatDidNothingIsNoTheme) {
  for (const char* also : {"", "mistake no-dedupe on\n"}) {
    const Document story = draft_with("why/runs/wrong-title", also);
    EXPECT_EQ(story.title(), "Raft: a leader crash");
    EXPECT_EQ(story.text().find("Despite the mistake"), std::string::npos);
  }
  // This mistake acts, but it leads to no point, and only a point gives a title.
  Document acting = drafted(run_of("mistake local-read on\ncampaign n1\ntick 5\nget x\ntick 5\n"));
  EXPECT_TRUE(blame_of(*acting.played()).mistakes.has(raft::Mistake::kLocalRead));
  EXPECT_EQ(acting.title(), "Raft: leader election");
}

TEST(DraftBlame, ALaterViolationHasItsOwnMistake) {
  const session::Session run = run_of(
      "nodes 3\nmistake no-dedupe on\nmistake vote-without-log-check on\ncampaign n1\ntick "
      "5\npartition {n3}\nput x 1\ntick 4\nget x via n3 read=local\ntick 2\ncrash "
      "n1\nheal\ncampaign n3\ntick 4\n");
  Document story = drafted(run);
  const FoundPoints found = *find_points(run.recording(), run.position());
  ASSERT_EQ(found.preselected, 1U);
  EXPECT_TRUE(with_blame(found.all[0], *story.played()).mistakes.empty());
  EXPECT_EQ(with_blame(found.all[1], *story.played()).mistakes.list(),
            std::vector{raft::Mistake::kVoteWithoutLogCheck});
}

}  // namespace
}  // namespace story
