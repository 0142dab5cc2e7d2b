// Checks each sentence of drafts against the record of their runs. RAFTARIUM_PRINT prints the
// drafts.
#include <gtest/gtest.h>

#include <filesystem>
#include <set>

#include "app/simulation/scenario/parser.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/story/drafting/draft.h"
#include "tests/claims/story/draft_check.h"
#include "tests/claims/story/rare_runs.h"
#include "tests/claims/untidy.h"
#include "tests/source_tree.h"

namespace claims {
namespace {

constexpr std::size_t kAllQuestions = 1000;

std::string false_claims(StoryBook& book, const Run& run, const KnownRun& known,
                         std::size_t questions) {
  const Result<story::Draft> draft =
      story::draft_with_steps(run.recording, {.questions = questions});
  return draft ? false_claims_of(book, *draft, known, questions > 0) : draft.error().message;
}

// A draft leaves out the forecasts that would answer its questions, so check one without any, too.
std::string false_claims(StoryBook& book, const Run& run) {
  const KnownRun known(run.recording);
  const std::string found = false_claims(book, run, known, kAllQuestions);
  return found + false_claims(book, run, known, 0);
}

TEST(StoryClaims, EachTemplateHasAClaim) {
  const StoryBook book = story_book();
  std::set<std::string> told = templates_in({"app/teaching/story"});
  told.merge(templates_in({"app/teaching/story/points"}, "tr_later("));
  // No draft of a run has these. The tests Conditions and ProofDraft compare them with their runs.
  const std::set<std::string> elsewhere = templates_in(
      {"app/teaching/story/questions/conditions.cc", "app/teaching/story/drafting/proof_draft.cc"});
  told.merge(templates_in({"app/simulation/teller/commands.cc"}));
  // These are labels of the timeline.
  for (const char* label :
       {"healed", "partly healed", "messages released", "nothing to heal", "links cut", "{1} | {2}",
        "{1} is cut off", "{1} – {2} is cut", "{1} → {2} is cut"})
    told.erase(label);
  for (const std::string& sentence : elsewhere) told.erase(sentence);
  EXPECT_EQ(book.unclaimed(told), "");
  // A draft quotes only some templates of these files. One without a claim fails when it is met.
  told.merge(templates_in(
      {"app/teaching/story", "app/explaining/explain/obstacle_words.cc", "app/explaining/why"}));
  told.merge(templates_of_teller());
  told.merge(templates_in({"app/presenting"}));
  told.insert("The leader {1} crashes");
  EXPECT_EQ(book.outdated(told), "");
}

TEST(StoryClaims, HoldInRunsThatOnceWereToldWrongly) {
  StoryBook book = story_book();
  for (const auto& file :
       std::filesystem::directory_iterator(in_source_tree("tests/story/scenarios"))) {
    const std::string scenario = *files::read_file(file.path().string(), 1 << 16);
    EXPECT_EQ(false_claims(book, run_of_text(scenario)), "") << file.path();
  }
}

// The client c1 goes on with the numbers of the earlier run, whose entries are still in the logs.
TEST(StoryClaims, HoldForAWriteAfterABootFromDiskImages) {
  const session::Session earlier = *session::Session::replay(
      run_of_text("nodes 3\ncampaign n1\ntick 5\nput x 1\ntick 8\n").recording);
  session::DiskImages images;
  for (std::uint64_t id = 1; id <= 3; ++id) images.push_back(*earlier.cluster().database({id}));
  session::Session run = *session::Session::start(earlier.cluster().config(), images);
  for (const char* line : {"campaign n1", "tick 5", "put y 2", "tick 8"})
    ASSERT_TRUE(run.execute(*scenario::parse_statement(line)));
  const Record record(run.recording());
  EXPECT_EQ(record.entries_of(record.requests().at(0)), (Entries{{4, 2}}));
  EXPECT_NE(story::draft(run.recording(), {})->find("appends entry 4"), std::string::npos);
  StoryBook book = story_book();
  EXPECT_EQ(false_claims(book, {"", run.recording()}), "");
}

// Plays the README's first five minutes. Each click waits for a while that depends on the seed.
Run first_five_minutes(std::uint64_t seed) {
  std::string text = "seed " + std::to_string(seed) + "\nuntil leader any\ntick 4\n";
  const auto leader = [&] {
    const Record record(run_of_text(text).recording);
    return words::names({record.leader(record.end())});
  };
  const std::string wait = "tick " + std::to_string(3 + seed % 5) + "\n";
  text += "put x 1\n" + wait;
  const std::string crashed = leader();
  text += "crash " + crashed + "\nuntil leader any\n" + wait + "restart " + crashed + "\n" + wait;
  text += "put x 2\nuntil converged\n";
  text += "partition {" + leader() + "}\n" + wait + "put x 3\ntick " +
          std::to_string(12 + 5 * seed % 30);
  return run_of_text(text + "\nheal\nuntil converged\ncompact\n" + wait);
}

TEST(StoryClaims, HoldAfterTheFirstFiveMinutes) {
  StoryBook book = story_book();
  std::size_t retried = 0;
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    const claims::Run run = first_five_minutes(seed);
    EXPECT_EQ(false_claims(book, run), "") << run.scenario;
    const std::string draft = *story::draft(run.recording, {.questions = 3});
    retried += draft.contains("removes its entries") ? 1U : 0U;
  }
  EXPECT_GE(retried, 4U);
}

TEST(StoryClaims, HoldInUntidyRuns) {
  StoryBook book = story_book();
  std::vector<std::uint64_t> seeds = seeds_to_play(2 * untidy_plots().size());
  // Each of these has a case that the first seeds lack.
  for (const std::uint64_t rare : {63U, 78U, 84U, 204U, 217U, 294U, 339U, 576U}) {
    if (seeds.size() > 1 && seeds.back() < rare) seeds.push_back(rare);
  }
  for (const std::uint64_t seed : seeds) {
    const UntidyRun run = untidy_run(seed);
    keep_scenario(run, seed);
    const std::string found = false_claims(book, run);
    EXPECT_TRUE(found.empty()) << "seed " << seed << "\n" << found << "\n" << run.scenario;
  }
  book.print_reach();
}

// 84: no link is left. 117: a client scans. 126: a disk is nearly full. 144: an answer comes late.
// 170 and 198 boot from disks with votes, and with compacted logs. 239: nodes apply a change at
// different times.  290: a read sees a write that has no answer. 735: a partition has one group.
// 754: two reads are alike. 882: a lease lasts for ages.
TEST(StoryClaims, HoldInSwarmRuns) {
  StoryBook book = story_book();
  for (const std::uint64_t seed : {84U, 117U, 126U, 144U, 170U, 198U, 239U, 290U, 735U, 754U, 882U})
    EXPECT_EQ(false_claims(book, swarm_run(seed)), "") << "seed " << seed;
}

// Every new run of the window has this setting.
TEST(StoryClaims, HoldWhileApplyingTakesTime) {
  StoryBook book = story_book();
  for (const std::uint64_t seed : seeds_to_play(untidy_plots().size())) {
    const UntidyRun run = untidy_run(seed, "set apply-latency 0.5\n");
    keep_scenario(run, seed);
    const std::string found = false_claims(book, run);
    EXPECT_TRUE(found.empty()) << "seed " << seed << "\n" << found << "\n" << run.scenario;
  }
}

TEST(StoryClaims, HoldInRunsAsUsersMakeThem) {
  StoryBook book = story_book();
  std::vector<std::uint64_t> seeds = seeds_to_play(40);
  // In these, a rival of the candidate has a stalled disk or is down, or the members are changing.
  if (seeds.size() > 1 && seeds.back() < 257)
    seeds.insert(seeds.end(), {257, 382, 815, 1229, 1782});
  for (const std::uint64_t seed : seeds) {
    const claims::Run run = story_run_of_seed(seed);
    keep_scenario(run, seed);
    const std::string found = false_claims(book, run);
    EXPECT_TRUE(found.empty()) << "seed " << seed << "\n" << found << "\n" << run.scenario;
  }
  const std::uint64_t reach = book.print_reach();
  EXPECT_GE(reach, seeds.size() >= kRunsOfNight ? 90U : 1U);
}

}  // namespace
}  // namespace claims
