// Drafts of runs with faults. RAFTARIUM_SEEDS says how many. RAFTARIUM_DRAFTS names a folder that
// gets them, to be read.
#include <fstream>

#include "app/checking/fuzz/campaign.h"
#include "tests/seeds.h"
#include "tests/story/runs.h"

namespace story {
namespace {

std::size_t questions_asked_in(Document& story) {
  return lesson::parts_of<lesson::Predict>(story.played()->lesson.steps).size();
}

std::size_t close_ups_in(const std::string& text) {
  std::size_t count = 0;
  for (std::size_t at = 0; (at = text.find("\nThis close-up ", at + 1)) != std::string::npos;)
    ++count;
  return count;
}

TEST(DraftsOfCampaigns, PassTheCheckWithTheirQuestions) {
  std::uint64_t with_fewer = 0;
  for (std::uint64_t seed = 1; seed <= seeds_wanted(3); ++seed) {
    const fuzz::RunSpec spec{.seed = seed, .ticks = 500, .mistake = {}};
    SCOPED_TRACE(fuzz::command_of(spec));
    const session::Session run = fuzz::play(spec).session;
    Document story = drafted(run, 3);
    if (const char* folder = std::getenv("RAFTARIUM_DRAFTS"))
      std::ofstream(std::string(folder) + "/" + std::to_string(seed) + ".md") << story.text();
    ASSERT_EQ(faults_of(story, run).substr(0, 600), "");
    // A close-up is an extra step, in which no time passes.
    EXPECT_LE(story.steps() - close_ups_in(story.text()), kMostDraftSteps + run.all_marks().size());
    EXPECT_LE(questions_asked_in(story), 3U);
    // A draft leaves out easy questions. So it may have fewer, but only if the run has no others.
    if (questions_asked_in(story) < 3) {
      EXPECT_GT(seed, 5U) << "these runs have enough";
      ++with_fewer;
      Document with_all = drafted(run, 5);
      EXPECT_EQ(questions_asked_in(story), questions_asked_in(with_all));
    }
    EXPECT_EQ(story.text().find("verything heals"), std::string::npos);
  }
  EXPECT_LE(with_fewer, seeds_wanted(3) / 2);
}

}  // namespace
}  // namespace story
