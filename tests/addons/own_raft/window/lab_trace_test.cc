// A trace as lab.go writes it: the students' own numbers, the test's actions, and source lines.
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "app/addons/own_raft/explaining/lab_way.h"
#include "app/addons/own_raft/readers/trace_runs.h"
#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/front_ends/window/state/run.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

constexpr const char* kBegin = R"json({"tick":0,"node":0,"kind":"start","term":0,"first_server":0}
{"tick":0,"node":1,"kind":"start","term":0,"role":"follower","vote":-1,"commit":0,"last":0}
{"tick":0,"node":2,"kind":"start","term":0}
{"tick":1,"node":0,"kind":"role","term":1,"role":"candidate","vote":0,"id":4}
{"tick":1,"node":0,"kind":"send","term":1,"message":2,"type":"vote","to":1,"source":"raft/raft.go:221 (campaign)","id":5,"cause":4}
{"tick":2,"node":1,"kind":"receive","term":0,"message":2,"type":"vote","from":0,"id":6}
{"tick":2,"node":1,"kind":"vote","term":1,"candidate":0,"granted":true,"id":7,"cause":6}
{"tick":3,"node":0,"kind":"role","term":1,"role":"leader","id":8,"cause":7}
{"tick":10,"node":0,"kind":"tester","term":0,"reason":"The test cuts off server 0","cuts":[[0,1],[1,0],[0,2],[2,0]]}
{"tick":20,"node":0,"kind":"tester","term":0,"reason":"The test waits for agreement on 17"}
{"tick":30,"node":0,"kind":"tester","term":0,"reason":"The test connects server 0","cuts":[],"bookmark":true}
)json";
constexpr const char* kEnd = R"({"tick":36,"node":2,"kind":"role","term":1,"role":"leader","id":9}
)";

class LabTrace : public testing::Test {
 protected:
  ~LabTrace() override { std::filesystem::remove(path_); }

  void open(Harness& h, const std::string& text = std::string(kBegin) + kEnd) {
    std::ofstream(path_) << text;
    ASSERT_TRUE(h.app().open_file(path_));
    h.frame(2);
  }

 private:
  std::string path_ = std::filesystem::temp_directory_path() /
                      ("raftarium-lab-" + std::to_string(::getpid()) + ".jsonl");
};

TEST_F(LabTrace, ServersKeepTheirNumbersOnlyWhileItIsShown) {
  Harness h(with_leader());
  open(h);
  EXPECT_TRUE(h.draws("S0"));
  EXPECT_TRUE(h.draws("term 1 has two leaders: server 0 and server 2"));
  for (const Fonts::Drawn& drawn : h.drawn()) {
    for (const char* name : {"n1", "n2", "n3"})
      EXPECT_EQ(drawn.text.find(name), std::string::npos) << drawn.text;
  }
  ASSERT_TRUE(h.app().files().start(3, 3));
  h.frame();
  EXPECT_TRUE(h.draws("n1"));
  EXPECT_FALSE(h.draws("S0"));
}

TEST_F(LabTrace, TheTestsActionsCutLinksAndStandOnTheTape) {
  Harness h(with_leader());
  open(h);
  const auto at = [&h](std::uint64_t tick) {
    h.app().playback().go_to(session::AtTick{sim::Instant{} + sim::ticks(tick)});
    h.frame();
    return h.app().view().links;
  };
  EXPECT_TRUE(at(9).empty());
  const std::vector<sim::LinkView> cut = at(11);
  ASSERT_EQ(cut.size(), 4U);
  EXPECT_TRUE(cut[0].cut && cut[0].from.node.value == 1 && cut[0].to.node.value == 2);
  EXPECT_TRUE(at(31).empty());
  EXPECT_TRUE(h.app().playback().run().go_to(session::AtBookmark{"The test connects"}));
  EXPECT_EQ(h.app().playback().run().lines()->now, 11U);
  h.frame();
  // The tape spans 40 ticks, so tick 20 is in its middle.
  ASSERT_TRUE(h.hover("tape"));
  h.frame(2);
  ASSERT_TRUE(h.app().gui().tip);
  EXPECT_EQ(h.app().gui().tip->what, "The test waits for agreement on 17");
}

TEST_F(LabTrace, AMessageShowsItsLineAndWhatBothServersKnew) {
  Harness h(with_leader());
  open(h);
  h.state().selected = {.kind = scene::Target::Kind::kFact, .fact = 6, .message = 2};
  h.state().page = Page::kNode;
  h.frame(2);
  EXPECT_TRUE(h.draws("raft/raft.go:221 (campaign)"));
  EXPECT_TRUE(h.draws("S1, on arrival"));
  const explain::MessageKnowledge* known = h.app().playback().run().knowledge(2);
  ASSERT_NE(known, nullptr);
  EXPECT_EQ(known->sender.node.role, sim::RoleName::kCandidate);
  EXPECT_EQ(known->sender.node.vote, raft::NodeId{1});
  EXPECT_EQ(known->receiver.node.term, raft::Term{0});
  EXPECT_EQ(known->receiver.node.vote, raft::kNoNode);
  h.app().playback().go_to(session::AtEvent{5});
  EXPECT_FALSE(h.app().playback().run().knowledge(2)->arrived);
  h.app().playback().go_to(session::AtEvent{4});
  EXPECT_EQ(h.app().playback().run().knowledge(2), nullptr);
}

TEST_F(LabTrace, TheCausesOfAViolationOutliveTheKeptFacts) {
  std::string text = kBegin;
  for (std::size_t i = 0; i < session::kFactWindow; ++i)
    text += R"({"tick":35,"node":1,"kind":"note","term":1,"id":)" + std::to_string(100 + i) + "}\n";
  Harness h(with_leader());
  open(h, text + kEnd);
  EXPECT_GT(h.app().playback().run().facts().front().id, 8U);
  EXPECT_TRUE(h.draws("server 1 grants server 0 its vote"));
}

TEST_F(LabTrace, EndsWithTheTestsLastWord) {
  Harness h(with_leader());
  open(h, std::string(kBegin) + R"({"tick":31,"node":0,"kind":"tester","term":0,)"
                                R"("reason":"The test fails: no agreement","bookmark":true})");
  EXPECT_TRUE(h.draws("The test fails: no agreement"));
}

std::string with_seed(const std::string& test) {
  return R"({"lab_seed":17,"lab_test":")" + test + "\"," + std::string(kBegin).substr(1);
}

TEST_F(LabTrace, AnEventLeadsToTheSeedInDelve) {
  Harness h(with_leader(), 1440, 900);
  open(h, with_seed("TestBackUp3B"));
  ASSERT_TRUE(h.click("mode:Step"));
  h.frame(2);
  EXPECT_FALSE(h.draws("Debug this event…")) << "the last line is the test's";
  h.app().playback().go_to(session::AtEvent{7});
  for (const char* button : {"step.debug", "debug.command"}) {
    h.frame(3);
    ASSERT_TRUE(h.click(button)) << button;
  }
  EXPECT_STREQ(ImGui::GetClipboardText(), "raftarium lab debug -run TestBackUp3B -seed 17 -at 7");
}

TEST_F(LabTrace, StepKeepsTheServersNumbers) {
  Harness h(with_leader(), 1440, 900);
  open(h);
  ASSERT_TRUE(h.click("mode:Step"));
  for (std::uint64_t event = 4; event <= 12; ++event) {
    h.app().playback().go_to(session::AtEvent{event});
    h.frame(3);
    EXPECT_TRUE(h.draws("S1"));
    for (const Fonts::Drawn& drawn : h.drawn()) {
      for (const char* name : {"n1", "n2", "n3"})
        EXPECT_EQ(drawn.text.find(name), std::string::npos) << event << ": " << drawn.text;
    }
  }
}

TEST_F(LabTrace, OnlyATestsNameEntersTheCommand) {
  for (const std::string& text : {with_seed("TestA; echo"), with_seed(""), std::string(kBegin)}) {
    explain::TraceRun run = *explain::TraceRun::read(text, "trace");
    run.seek(7);
    EXPECT_FALSE(step::way_to_lab_debugger(run)) << text;
  }
}

TEST_F(LabTrace, ManyIslandsFitAPhone) {
  Harness h(with_leader(), 390, 664);
  open(h, std::string(kBegin) + R"({"tick":31,"node":0,"kind":"tester","term":0,"reason":"cut",)"
                                R"("cuts":[[0,1],[1,0],[0,2],[2,0],[1,2],[2,1]]})");
  h.frame(60);
  EXPECT_TRUE(h.draws("no majority, 1 of 3"));
  EXPECT_EQ(h.words_over_words(), std::vector<std::string>{});
}

TEST_F(LabTrace, StaysTheSameWhenItIsWrittenAgain) {
  const auto first = check::read_traces({{"a", kBegin}});
  ASSERT_TRUE(first);
  std::string written;
  for (const check::TraceRecord& record : first->back().records)
    written += check::write_record(record) + "\n";
  const auto again = check::read_traces({{"b", written}});
  ASSERT_TRUE(again);
  EXPECT_EQ(check::first_server_of(again->back().records), 0U);
  EXPECT_EQ(again->back().records[8].cuts, first->back().records[8].cuts);
  EXPECT_EQ(again->back().records[3].node, raft::NodeId{1});
}

}  // namespace
}  // namespace ui
