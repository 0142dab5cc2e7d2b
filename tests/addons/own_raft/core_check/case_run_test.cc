// A run must be able to repeat any small case. These tests pretend that a correct answer has
// failed.
#include "app/addons/own_raft/core_check/case_run.h"

#include <gtest/gtest.h>

#include "app/addons/own_raft/core_check/suite.h"
#include "app/addons/own_raft/small_cases/group.h"
#include "app/simulation/session/own_program.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/source_tree.h"

namespace core_check {
namespace {

std::string core_in_style(const std::string& style) {
  return "python3 -S '" + std::string(in_source_tree("tests/addons/own_raft/cores/styles.py")) +
         "' " + style;
}

small_cases::Failure last_case_of(const small_cases::Group& group, const std::string& core) {
  const auto stories = group.stories(small_cases::Depth::kDefault);
  if (group.name == "small-batches") {  // its first story measures the batch for the others
    small_cases::Cluster first(*own::split_command(core), group.nodes, group.judge, {});
    stories.front().play(first);
  }
  const small_cases::Story& story = stories[stories.size() / 2];
  small_cases::Cluster cluster(*own::split_command(core),
                               story.nodes == 0 ? group.nodes : story.nodes, group.judge, {});
  cluster.begin_story();
  story.play(cluster);
  return {.breach = {.text = words::Phrase::as_is("the rule")},
          .nodes = cluster.size(),
          .run = {cluster.run().begin(), cluster.run().end()},
          .deciding = cluster.run().size() - 1};
}

TEST(CaseRun, RepeatsACaseOfEachGroupAndAccusesNoCorrectCore) {
  for (const small_cases::Group& group : small_cases::groups()) {
    SCOPED_TRACE(group.name);
    const std::string core = core_in_style(group.name == "small-batches" ? "batches" : "paper");
    const auto run = run_of_case(last_case_of(group, core), "title", core, {});
    ASSERT_TRUE(run);
    EXPECT_TRUE(run->session.violations().empty());
    EXPECT_TRUE(session::differences_of(run->session).empty());
    ASSERT_EQ(run->session.marks().size(), 1U);
    EXPECT_EQ(run->session.marks().front().at.events, run->event);

    session::RunOptions options;
    options.program = session::program_of(run->session);
    const auto again = session::run_scenario_text(run->scenario, "case", options);
    ASSERT_EQ(again.exit, session::Exit::kOk) << again.message;
    EXPECT_EQ(again.session->cluster().digest(), run->session.cluster().digest());
  }
}

TEST(CaseRun, ShowsNoRunInWhichTheNodeDoesSomethingElse) {
  const std::string core = core_in_style("paper");
  small_cases::Failure failure = last_case_of(small_cases::groups().front(), core);
  ++failure.run.back().after.term.value;
  EXPECT_FALSE(run_of_case(failure, "title", core, {}));
  const std::string calls = calls_of_case(failure);
  EXPECT_TRUE(calls.starts_with(R"({"call":"start")")) << calls;
  EXPECT_TRUE(calls.ends_with("\"stop\":true}\n")) << calls;
}

TEST(Suite, ACancelledRowHasNoVerdict) {
  Suite suite(core_in_style("paper"), Course::kMit);
  std::size_t group = 0;
  while (!suite.rows()[group].is_group()) ++group;
  const auto checked = suite.check(group, [](std::uint64_t cases) { return cases == 0; });
  ASSERT_FALSE(checked);
  EXPECT_EQ(checked.error().code, Code::kUnavailable);
  EXPECT_EQ(suite.rows()[group].verdict, Verdict::kNotTried);
}

TEST(Suite, TheFirstRowReportsACauseInWhateverOrderTheyAreChecked) {
  Suite suite("python3 -S '" + std::string(in_source_tree("assets/cores/skeleton.py")) + "'",
              Course::kTinyKv);
  ASSERT_TRUE(suite.check(1, {}));
  EXPECT_EQ(suite.rows()[1].verdict, Verdict::kFails);
  ASSERT_TRUE(suite.check(0, {}));
  EXPECT_EQ(suite.rows()[0].verdict, Verdict::kFails);
  EXPECT_EQ(suite.rows()[1].verdict, Verdict::kNotChecked);
  EXPECT_EQ(suite.rows()[1].stopped_by, "alone");
}

}  // namespace
}  // namespace core_check
