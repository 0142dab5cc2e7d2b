// Runs that start from `boot` lines, with the features that take a run.
#include <gmock/gmock.h>

#include <filesystem>
#include <utility>

#include "app/explaining/why/answer.h"
#include "app/simulation/session/link.h"
#include "app/simulation/session/scenario_text.h"
#include "tests/drawn/drawings.h"

namespace drawn {
namespace {

constexpr const char* kFigure8 =
    "boot n1 log=1,2,4 commit=1\nboot n2 log=1,2\nboot n3 log=1,2\nboot n4 log=1\n"
    "boot n5 log=1,3 term=3 vote=n5\n";

// n5 could still campaign in term 4, so the others have voted for that term's leader.
Drawing figure_8_with_votes() {
  Drawing drawing = drawn_as(kFigure8);
  for (Node& node : drawing) node.vote = node.vote.value_or(id_of(0));
  return drawing;
}

session::Session booted(const std::string& text, session::Exit exit = session::Exit::kOk) {
  session::RunOutcome run = session::run_scenario_text(text, "test", {});
  EXPECT_EQ(run.exit, exit) << run.message;
  return std::move(run.session).value();
}

TEST(Boot, TheNodesHoldTheDrawingOnTheirDisks) {
  session::Session run =
      booted(std::string(kFigure8) + "crash n1\ncrash n5\nrestart n1\nrestart n5");
  EXPECT_EQ(drawing_of(run.view()), figure_8_with_votes());
  EXPECT_EQ(run.view().nodes[0].rows->at("k1").value, "t1");
  EXPECT_TRUE(run.view().nodes[1].rows->empty());
}

TEST(Boot, AVoteIsOnlyFilledInWhereATermCouldGetASecondLeader) {
  booted("boot n1 log=1,2\nexpect vote n1 = none and vote n2 = none");
  booted(
      "nodes 4\nboot n1 log=1,2\nboot n2 log= term=1\nboot n3 log= vote=none\n"
      "expect vote n1 = n1 and vote n2 = none and vote n3 = none and vote n4 = n1");
}

TEST(Boot, ANodeThatRefusesItsLogStillShowsIt) {
  session::Session run = booted("boot n1 log=2,1\nexpect halted n1\nexpect violation liveness");
  EXPECT_EQ(run.view().nodes[0].last, raft::Index{2});
  EXPECT_EQ(run.view().nodes[0].term, raft::Term{2});
}

TEST(Boot, TheLinesCountTheNodesOnlyIfTheyNameThreeOrMore) {
  EXPECT_EQ(booted("boot n1 log=1").view().nodes.size(), 5U);
  EXPECT_EQ(booted("boot n7 log=1").view().nodes.size(), 7U);
  EXPECT_EQ(booted("boot n3 log=\nboot n1 log=\nboot n2 log=").view().nodes.size(), 3U);
}

TEST(Boot, RecordingsLinksAndTheirScenariosKeepTheStart) {
  session::Session run = booted(std::string(kFigure8) + "campaign n5\ntick 60\nget k2\ntick 10");
  const auto linked = session::read_link(session::link_fragment(run.recording(), run.position()));
  ASSERT_TRUE(linked) << linked.error().message;
  auto again = session::Session::replay(linked->recording);
  ASSERT_TRUE(again) << again.error().message;
  EXPECT_EQ(again->cluster().digest(), run.cluster().digest());
  EXPECT_EQ(booted(*session::scenario_text(linked->recording, "")).cluster().digest(),
            run.cluster().digest());
  ASSERT_TRUE(again->seek(session::AtEvent{0}));
  EXPECT_EQ(drawing_of(again->view()), figure_8_with_votes());
}

TEST(Boot, ReadsOfDrawnEntriesAreLinearizable) {
  booted(std::string(kFigure8) +
         "campaign n1\nuntil leader n1\nget k1\nget k2\ntick 20\nexpect result r2 = ok t2\n"
         "expect linearizable");
}

TEST(Boot, AStartThatCannotOccurShowsWhatGoesWrong) {
  for (const auto& [text, property] : std::vector<std::pair<std::string, std::string>>{
           {"boot n1 log=1,3\nboot n2 log=2,3\ntick 1", "log-matching"},
           {"boot n1 log=1 commit=1\nboot n2 log=2 commit=1\ntick 1", "state-machine-safety"},
           {"boot n1 log=1 commit=1\ncampaign n2\ntick 60", "leader-completeness"},
           {"boot n1 log=2,1\ntick 60", "liveness"}}) {
    SCOPED_TRACE(text);
    session::RunOutcome run = session::run_scenario_text("nodes 3\n" + text, "test", {});
    ASSERT_TRUE(run.session) << run.message;
    EXPECT_THAT(run.message, testing::HasSubstr(property));
    EXPECT_THAT(warning_about_start(run.session->cluster().config()).english(),
                testing::StartsWith("This start cannot occur"));
  }
}

// A `boot` line has no open term, so a lesson must give one if its logs need it.
TEST(Boot, TheStartsOfLessonsAndPuzzlesCanOccur) {
  std::size_t starts = 0;
  for (const char* folder : {"lessons", "assets/puzzles"}) {
    for (const auto& entry :
         std::filesystem::recursive_directory_iterator(in_source_tree(folder))) {
      if (entry.path().extension() != ".md") continue;
      std::ifstream file(entry.path());
      std::string boots;
      for (std::string line; std::getline(file, line);) {
        if (line.starts_with("boot ")) boots += line + "\n";
        if (line != "```" || boots.empty()) continue;
        EXPECT_EQ(can_occur(drawn_as(std::exchange(boots, ""))).can, true) << entry.path();
        ++starts;
      }
    }
  }
  EXPECT_GE(starts, 4U);
}

TEST(Boot, WhyNotKnowsAnEntryThatIsDoomedBeforeAnyCommit) {
  const auto asked = [](const std::string& text, const char* question) {
    session::Session run = booted(text);
    return *why::answer(run, *why::parse_question(question));
  };
  const std::string doomed = "boot n1 log=1,2\nboot n2 log=1,3\nboot n3 log=1,3\n";
  const why::Answer answer = asked(doomed, "not committed 2:2");
  EXPECT_TRUE(answer.never);
  EXPECT_THAT(why::text_of(answer).english(), testing::HasSubstr("so it can never commit"));
  EXPECT_FALSE(asked(doomed, "not committed 2:3").never);
  EXPECT_FALSE(asked(kFigure8, "not committed 2:3").never);
  // A late vote could still let n1 lead a term below 5.
  const std::string late =
      "boot n1 log=1,2 term=3\nboot n2 log=1,3 term=5\nboot n3 log=1,3 term=5\n";
  EXPECT_FALSE(asked(late, "not committed 2:2").never);
}

}  // namespace
}  // namespace drawn
