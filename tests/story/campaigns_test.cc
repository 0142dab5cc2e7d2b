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

std::size_t close_ups_in(const Document& story) {
  return static_cast<std::size_t>(std::ranges::count_if(
      titles_of(story), [](const std::string& title) { return title.starts_with("Inside "); }));
}

TEST(DraftsOfCampaigns, PassTheCheckWithTheirQuestions) {
  std::size_t asked = 0;
  for (std::uint64_t seed = 1; seed <= seeds_wanted(3); ++seed) {
    const fuzz::RunSpec spec{.seed = seed, .ticks = 500, .mistake = {}};
    SCOPED_TRACE(fuzz::command_of(spec));
    const session::Session run = fuzz::play(spec).session;
    Document story = drafted(run, 3);
    if (const char* folder = std::getenv("RAFTARIUM_DRAFTS"))
      std::ofstream(std::string(folder) + "/" + std::to_string(seed) + ".md") << story.text();
    ASSERT_EQ(faults_of(story, run).substr(0, 600), "");
    // A close-up is an extra step, in which no time passes.
    EXPECT_LE(story.steps() - close_ups_in(story), kMostDraftSteps + run.all_marks().size());
    EXPECT_LE(questions_asked_in(story), 3U);
    asked += questions_asked_in(story);
    // A draft leaves out easy questions. So it may have fewer, but only if the run has no others.
    if (questions_asked_in(story) < 3) {
      Document with_all = drafted(run, 5);
      EXPECT_EQ(questions_asked_in(story), questions_asked_in(with_all));
    }
    EXPECT_EQ(story.text().find("verything heals"), std::string::npos);
  }
  EXPECT_GE(asked, 3 * seeds_wanted(3) / 2);
}

}  // namespace
}  // namespace story
