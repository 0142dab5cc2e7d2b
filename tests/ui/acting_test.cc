// The bar, a node's buttons and drags on the class picture, with real clicks on each screen.
#include "app/front_ends/window/features/lectures/acting.h"
#include "app/addons/room/window/classroom.h"
#include "app/front_ends/window/features/lectures/audience.h"
#include "app/front_ends/window/features/lectures/lecture.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <functional>
#include <string>
#include <vector>

#include "app/addons/room/window/panels.h"
#include "app/front_ends/web/description.h"
#include "app/pictures/class_picture/description.h"
#include "raft/node_name.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

enum class Seat : std::uint8_t { kDemo, kWall, kNotes };

// A lecturer who has only a mouse, and counts its clicks. A drag counts as one.
class MouseLecturer {
 public:
  explicit MouseLecturer(Seat seat, ImVec2 size = {1280, 720}, std::uint64_t nodes = 5)
      : h(started(1, nodes), size.x, size.y), seat_(seat) {
    h.state().reduced_motion = true;
    h.app().commands().run({"campaign n1", "until converged", "put x 1", "tick 6"});
    h.state().shown.open(seat == Seat::kDemo ? Show::kDemo : Show::kNotes);
    h.state().presenter.wall = seat == Seat::kWall;
    if (seat == Seat::kWall) h.state().presenter.size = {1024, 768};
    h.frame(3);
  }
  ~MouseLecturer() { words::use_language(words::Language::kEnglish); }

  void open_lecture(std::size_t scene, std::size_t press) {
    ASSERT_TRUE(h.app().open_file(in_source_tree("tests/ui/stored.playlist")));
    ASSERT_TRUE(h.app().part<Lecture>().go_to(scene, press));
    h.frame(3);
  }
  const presenting::Sight& sight() { return h.app().part<Audience>().sight(); }
  std::string named(const std::string& name) const {
    return seat_ == Seat::kWall ? "wall." + name : name;
  }
  bool has(const std::string& name) const { return h.has(named(name)); }
  // Returns the first widget whose name begins so.
  std::string first(const std::string& start) {
    for (const auto& [name, place] : h.app().gui().widgets.all()) {
      if (name.starts_with(named(start))) return name.substr(named("").size());
    }
    return start;
  }
  ImVec2 at(const std::string& name) {
    const auto place = h.app().gui().widgets.find(named(name));
    EXPECT_TRUE(place) << name;
    if (!place) return {};
    return {(place->min.x + place->max.x) / 2, (place->min.y + place->max.y) / 2};
  }
  void reach_bar() {
    h.hover(named("bar.show"));
    h.frame();
  }
  void click(const std::vector<std::string>& names) {
    for (const std::string& name : names) {
      if (!has(name)) reach_bar();
      EXPECT_TRUE(h.enabled(named(name)) && h.click(named(name))) << name;
      ++clicks;
    }
  }
  void hold(ImVec2 from, ImVec2 to) {
    imgui::add_pointer(from);
    h.frame(2);
    imgui::add_button(0, true);
    h.frame();
    imgui::add_pointer(to);
    h.frame(2);
  }
  void hold_line(const std::string& above, const std::string& below) {
    const float y = (at(above).y + at(below).y) / 2, x = std::max(at(above).x, at(below).x);
    hold({x + 70, y}, {x + 220, y + 5});
  }
  void release() {
    imgui::add_button(0, false);
    h.frame(3);
    ++clicks;
  }
  // Lets at most so many seconds of a simulated clock pass.
  bool wait(
      double seconds, const std::function<bool()>& done = [] { return false; }) {
    for (int frame = 0; frame < 5 * seconds && !done(); ++frame) h.app().frame(0.2);
    return done();
  }
  std::string wall_text() {
    std::string text = presenting::all_text_of(sight().words);
    for (const std::string& line : description_of(sight().content, picture::Form::kRows))
      text += "\n" + line;
    return text;
  }
  testing::AssertionResult comes(const std::string& text) {
    if (wait(20, [&] { return wall_text().find(text) != std::string::npos; }))
      return testing::AssertionSuccess();
    return testing::AssertionFailure() << wall_text();
  }
  // Such as "12 21" for both directions between n1 and n2.
  std::string cuts() {
    std::string text;
    for (const sim::LinkView& link : h.view().links) {
      if (link.cut)
        text += (text.empty() ? "" : " ") +
                std::to_string(10 * link.from.node.value + link.to.node.value);
    }
    return text;
  }

  Harness h;
  int clicks = 0;

 private:
  Seat seat_;
};

class ActingOn : public testing::TestWithParam<Seat> {};

TEST_P(ActingOn, DragsAddUpAndAZigzagRestoresOnlyItsLinks) {
  MouseLecturer l(GetParam());
  l.hold(l.at("node:n4"), l.at("node:n5"));
  EXPECT_EQ(l.sight().words.headline, "Cut the link from n4 to n5?");
  EXPECT_EQ(l.cuts(), "");
  l.release();
  EXPECT_EQ(l.cuts(), "45");
  l.hold_line("node:n2", "node:n3");
  EXPECT_EQ(l.sight().words.headline, "Cut n1 and n2 off from the others?");
  l.release();
  EXPECT_EQ(l.cuts(), "13 14 15 23 24 25 31 32 41 42 45 51 52");
  l.hold(l.at("node:n2"), {l.at("node:n3").x + 150, l.at("node:n3").y});
  EXPECT_EQ(l.sight().words.headline, "Move n2 to the side of n3?");
  l.release();
  EXPECT_EQ(l.cuts(), "12 13 14 15 21 31 41 45 51");
  l.click({"class.partition:1"});
  EXPECT_EQ(l.cuts(), "45");
  l.click({l.first("class.cut:")});
  EXPECT_EQ(l.cuts(), "");
  l.click({"bar.more", "bar.undo"});
  EXPECT_EQ(l.cuts(), "45");
  l.click({"bar.more", "bar.undo"});
  EXPECT_EQ(l.cuts(), "12 13 14 15 21 31 41 45 51");
}

TEST_P(ActingOn, TimeWaitsDuringADragAndEscCancelsIt) {
  MouseLecturer l(GetParam());
  l.click({"bar.play"});
  const Shown shown = l.h.state().shown;
  l.hold_line("node:n2", "node:n3");
  const sim::Position held = l.h.view().position;
  l.wait(1);
  EXPECT_EQ(l.h.view().position, held);
  EXPECT_EQ(l.sight().content.planned.size(), 2U);
  l.h.key(key::kEscape);
  EXPECT_TRUE(l.sight().content.planned.empty());
  l.release();
  EXPECT_EQ(l.cuts(), "");
  EXPECT_TRUE(l.h.state().shown == shown);
  EXPECT_GT(l.h.view().position.at, held.at);
}

TEST_P(ActingOn, ADragOnAScriptedRingLeavesTheScriptAndOneClickReturns) {
  MouseLecturer l(GetParam());
  l.open_lecture(1, 1);
  ASSERT_EQ(l.sight().needs().form, picture::Form::kRing);
  const presenting::Sight slide = l.sight();
  l.hold(l.at("node:n2"), l.at("node:n1"));
  EXPECT_FALSE(l.h.app().part<Lecture>().now()->improvises());
  l.release();
  EXPECT_EQ(l.cuts(), "21");
  l.click({"bar.script"});
  EXPECT_TRUE(l.sight() == slide);
  const ImVec2 top = l.at("node:n1"), next = l.at("node:n2");
  const float y = (top.y + next.y) / 2, half = 0.7F * (next.x - top.x);
  l.hold({top.x - half, y}, {top.x + half, y});
  l.release();
  EXPECT_EQ(l.cuts(), "12 13 14 15 21 31 41 51");
}

TEST_P(ActingOn, AMessageOpensWithAClickAndIsDropped) {
  MouseLecturer l(GetParam());
  l.click({"node:n3", "class.time-out", "bar.more", "bar.tick"});
  ASSERT_TRUE(l.wait(1, [&] { return l.has(l.first("class.message:")); }));
  l.click({l.first("class.message:")});
  ASSERT_TRUE(l.sight().content.exhibit);
  const std::size_t before = l.h.view().messages.size();
  l.click({"bar.drop"});
  EXPECT_EQ(l.h.view().messages.size(), before - 1);
  l.h.key(key::kEscape);
  EXPECT_FALSE(l.sight().content.exhibit);
  EXPECT_TRUE(l.has("bar.write"));
}

TEST_P(ActingOn, AnAnswerOpensWithAClickAndIsDropped) {
  MouseLecturer l(GetParam());
  l.h.app().commands().run({"put x 2", "until in-flight reply n1->* = 1"});
  l.h.settle();
  for (const sim::MessageView& message : l.h.view().messages) {
    if (message.to.client == 0) continue;
    l.click({"class.message:" + std::to_string(message.id), "bar.drop", "bar.all-nodes"});
    break;
  }
  EXPECT_TRUE(l.comes("answer lost"));
}

TEST_P(ActingOn, NoNodeMovesWhenTheBarComesOrAtTheFirstAction) {
  for (const std::size_t scene : {1U, 2U}) {
    MouseLecturer l(GetParam());
    l.open_lecture(scene, 2);
    const auto places = [&l] {
      std::vector<float> all;
      for (const char* node : {"node:n1", "node:n2", "node:n5"})
        all.insert(all.end(), {l.at(node).x, l.at(node).y});
      return all;
    };
    const std::vector<float> before = places();
    if (!l.has("bar.write")) l.reach_bar();
    EXPECT_THAT(places(), testing::Pointwise(testing::FloatNear(1), before));
    l.click({"bar.write"});
    EXPECT_THAT(places(), testing::Pointwise(testing::FloatNear(1), before));
  }
}

TEST_P(ActingOn, ASwitchGivesABadgeWhichOpensTheSheetAndResetRestoresTheSlide) {
  MouseLecturer l(GetParam());
  l.open_lecture(2, 1);
  const presenting::Sight slide = l.sight();
  l.click(
      {"bar.what-if", "what-if.vote-without-log-check", "what-if.slow-network", "what-if.close"});
  EXPECT_THAT(
      l.wall_text(),
      testing::HasSubstr("Rule off: the log check\nRaft as in figure 2 · Changed: slow network"));
  EXPECT_FALSE(l.has("what-if.reset"));
  l.click({"badge.what-if", "what-if.reset"});
  EXPECT_TRUE(l.sight() == slide);
}

TEST_P(ActingOn, TheBarTurnsSlidesAndItsButtonsKeepTheirPlaces) {
  MouseLecturer l(GetParam());
  l.open_lecture(2, 1);
  l.reach_bar();
  const auto places = [&l] {
    std::vector<float> all;
    for (const char* name :
         {"bar.next-slide", "bar.step-back", "bar.next", "bar.what-if", "bar.more"})
      all.push_back(l.at(name).x);
    return all;
  };
  const auto press = [&l] { return l.h.app().part<Lecture>().now()->place().press; };
  const std::vector<float> before = places();
  l.click({"bar.next-slide"});
  EXPECT_EQ(press(), 2U);
  EXPECT_EQ(places(), before);
  l.click({"bar.partition"});
  EXPECT_EQ(places(), before);
  l.click({"node:n2", "class.close-up"});
  EXPECT_THAT(places(), testing::Pointwise(testing::FloatNear(8), before));
  l.click({"bar.previous-slide"});
  EXPECT_EQ(press(), 1U);
}

TEST_P(ActingOn, EveryNodesMenuOpensInOnePlaceAndClosesAfterItsAction) {
  MouseLecturer l(GetParam());
  l.click({"node:n1"});
  const ImVec2 place = l.at("class.close-up");
  l.click({"class.crash"});
  EXPECT_FALSE(l.has("class.crash"));
  for (const char* node : {"node:n1", "node:n5"}) {
    l.click({node});
    EXPECT_TRUE(l.at("class.close-up").x == place.x && l.at("class.close-up").y == place.y) << node;
  }
}

TEST(WhatIfInWatch, HasTheSameSheetAndReset) {
  Harness h(started(1, 5), 1280, 720);
  h.app().commands().run({"campaign n1", "until converged", "tick 3"});
  h.frame(3);
  const sim::Digest digest = h.session().cluster().digest();
  ASSERT_TRUE(h.click("what-if") && h.click("what-if.pre-vote") &&
              h.click("what-if.vote-not-stored"));
  EXPECT_TRUE(h.view().nodes.back().options.pre_vote);
  EXPECT_TRUE(h.draws("Rule off: storing the vote") && h.draws("Changed: with pre-vote"));
  float logs_end = 0, sheet_begin = 1280;
  for (const Fonts::Drawn& text : h.drawn()) {
    if (text.pane == "###logs") logs_end = std::max(logs_end, text.right);
    if (text.pane == "###what-if") sheet_begin = std::min(sheet_begin, text.left);
  }
  EXPECT_TRUE(logs_end > 0 && logs_end < sheet_begin) << logs_end << " " << sheet_begin;
  h.key(key::kEscape);
  EXPECT_FALSE(h.has("what-if.reset"));
  ASSERT_TRUE(h.click("mistakes") && h.click("what-if.reset"));
  EXPECT_EQ(h.session().cluster().digest(), digest);
}

TEST(WhatIfInWatch, OffersANewRunOfThePapersRaftWhichDimsWhatItLacks) {
  Harness h(started(1, 3), 1280, 720);
  ASSERT_TRUE(h.click("what-if") && h.click("what-if.figure-2"));
  h.frame(3);
  ASSERT_TRUE(h.click("dialog.yes"));
  h.frame(3);
  ASSERT_TRUE(h.view().config.is_figure_2());
  EXPECT_EQ(h.view().nodes.size(), 3U);
  EXPECT_TRUE(h.draws("Raft as in figure 2"));
  h.app().commands().run({"until leader any"});
  h.frame(3);
  ASSERT_TRUE(h.has("what-if.reset") || h.click("what-if"));
  for (const char* name : {"what-if.pre-vote", "what-if.check-quorum", "what-if.add-node"})
    EXPECT_TRUE(h.has(name) && !h.enabled(name)) << name;
  EXPECT_TRUE(h.enabled("what-if.vote-not-stored"));
  h.app().perform(action::kNewRun);
  h.frame(3);
  ASSERT_TRUE(h.click("dialog.dialect:Raft as in etcd") && h.click("dialog.yes"));
  h.frame(3);
  EXPECT_FALSE(h.view().config.is_figure_2());
}

INSTANTIATE_TEST_SUITE_P(EachScreen, ActingOn,
                         testing::Values(Seat::kDemo, Seat::kWall, Seat::kNotes));

// Each question begins on a slide. Two of its eight clicks make a healthy cluster, so the rest is
// the same from any scene.
class UsualQuestion : public testing::Test, public MouseLecturer {
 protected:
  UsualQuestion() : MouseLecturer(Seat::kDemo) {
    open_lecture(2, 1);
    slide_ = sight();
    click({"bar.more", "bar.healthy"});
  }
  void TearDown() override {
    EXPECT_LE(clicks, 8);
    click({"bar.script"});
    EXPECT_TRUE(sight().content == slide_.content && sight().words == slide_.words);
  }
  const picture::Node& node(std::uint64_t id) { return *sight().content.node({id}); }
  bool client_hears(picture::Hearing hearing) {
    return wait(25, [&] {
      const auto& clients = sight().content.clients;
      return std::any_of(clients.begin(), clients.end(), [&](const picture::Client& one) {
        return one.request == h.view().requests.size() && one.hearing == hearing;
      });
    });
  }
  bool another_leads() {
    return wait(15, [&] {
      const std::uint64_t leader = h.view().leader.value;
      return leader > 1 && node(leader).role == picture::Role::kLeader;
    });
  }

 private:
  presenting::Sight slide_;
};

TEST_F(UsualQuestion, WhatIfTheLeaderCrashesNow) {
  click({"bar.write", "bar.next"});
  wait(2);
  click({"node:n1", "class.crash", "bar.play"});
  EXPECT_TRUE(another_leads());
  EXPECT_TRUE(client_hears(picture::Hearing::kDone)) << wall_text();
}

TEST_F(UsualQuestion, WhatIfALinkWorksOnlyOneWay) {
  hold(at("node:n1"), at("node:n3"));
  release();
  EXPECT_TRUE(sight().content.is_cut({1}, {3}) && !sight().content.is_cut({3}, {1}));
  click({"bar.play"});
  EXPECT_TRUE(wait(20, [&] { return node(3).steps_forward(); })) << wall_text();
}

TEST_F(UsualQuestion, WhatIfAFollowerIsDownDuringACompaction) {
  click({"node:n4", "class.crash", "bar.write", "bar.play"});
  ASSERT_TRUE(client_hears(picture::Hearing::kDone));
  click({"bar.compact"});
  ASSERT_TRUE(wait(10, [&] { return node(1).log->compacted > node(4).log->last; }));
  wait(5);  // an append with the missing entry may still be on its way
  click({"node:n4", "class.crash"});
  --clicks;  // the menu has closed after the crash, so this question takes a ninth click
  EXPECT_TRUE(wait(15, [&] { return node(4).log->compacted > 0; })) << wall_text();
  EXPECT_TRUE(wait(5, [&] { return !node(4).store.empty() && node(4).store == node(1).store; }));
}

TEST_F(UsualQuestion, WhyAreThereCommitAndApplied) {
  click({"bar.more", "bar.apply-slowly", "bar.write", "bar.play"});
  ASSERT_TRUE(wait(10, [&] { return node(1).commit > node(1).applied; }));
  click({"node:n1", "class.close-up"});
  EXPECT_TRUE(comes("committed, but not applied"));
}

TEST_F(UsualQuestion, WhatSurvivesARestart) {
  click({"node:n3", "class.close-up", "bar.crash"});
  EXPECT_TRUE(h.draws("Memory is lost") && h.draws("Disk"));
  click({"bar.crash"});
  EXPECT_TRUE(h.draws("Memory"));
}

TEST_F(UsualQuestion, CanAReadBeStale) {
  click({"bar.partition", "bar.play"});
  ASSERT_TRUE(another_leads());
  click({"bar.write"});
  ASSERT_TRUE(client_hears(picture::Hearing::kDone));
  click({"bar.more", "bar.read-locally"});
  EXPECT_TRUE(wait(10, [&] { return sight().words.alarmed; })) << wall_text();
}

TEST_F(UsualQuestion, WhatIfThereAreTwoCandidatesAtOnce) {
  click({"node:n2", "class.time-out", "node:n5", "class.time-out", "bar.play"});
  EXPECT_TRUE(wait(5, [&] { return sight().content.counts.size() == 2; })) << wall_text();
  EXPECT_TRUE(another_leads());
}

TEST_F(UsualQuestion, WhatIfThereIsASixthNode) {
  // Figure 2 has no changes of members.
  click({"bar.what-if", "what-if.figure-2", "bar.what-if", "what-if.add-node", "what-if.close",
         "bar.play"});
  EXPECT_TRUE(comes("6 of 6. A majority is 4"));
  EXPECT_TRUE(has("node:n6"));
}

TEST(ActingBar, FadesAfterThePointerRestsElsewhereAndNothingMoves) {
  MouseLecturer l(Seat::kDemo);
  l.reach_bar();
  ASSERT_TRUE(l.h.hover("bar.next"));
  l.wait(5);
  EXPECT_TRUE(l.has("bar.next"));
  const float y = l.at("node:n5").y;
  l.h.hover("node:n5");
  l.wait(2.8);
  EXPECT_TRUE(l.h.draws("Compact"));
  l.wait(0.8);
  EXPECT_FALSE(l.h.draws("Compact"));
  EXPECT_FALSE(l.h.app().part<Audience>().acting().moving());
  EXPECT_EQ(l.at("node:n5").y, y);
}

TEST(ActingBar, AFingerPressesOnlyWhatItSees) {
  MouseLecturer l(Seat::kDemo, {390, 664});
  const auto tap = [&l](ImVec2 at) {
    l.h.click_at(at);
    imgui::add_pointer({-10000, -10000});
    l.h.frame();
  };
  tap({200, 20});
  const ImVec2 partition = l.at("bar.partition");
  l.wait(4);
  tap(partition);
  EXPECT_EQ(l.cuts(), "");
  tap(partition);
  EXPECT_NE(l.cuts(), "");
  tap(l.at("node:n2"));
  tap(l.at("class.crash"));
  EXPECT_EQ(l.h.view().node({2})->state, sim::NodeState::kDown);
}

TEST(ActingBar, WhatTheLecturerHasOpenedStaysUntilAButtonIsPressed) {
  MouseLecturer l(Seat::kDemo);
  for (const auto& [opens, button] :
       {std::pair{"node:n2", "class.crash"}, {"bar.more", "bar.apply-slowly"}}) {
    l.click({opens});
    l.h.hover("node:n5");
    l.wait(5);
    ASSERT_TRUE(l.h.click(button));
    l.h.hover("node:n5");
    l.wait(5);
    EXPECT_FALSE(l.has("bar.play"));
  }
}

TEST(ActingBar, WorksByKeyboardAndIsReadAloud) {
  MouseLecturer l(Seat::kDemo);
  for (int i = 0; i < 12 && l.h.app().gui().focus != "bar.partition"; ++i) l.h.key(key::kTab);
  EXPECT_NE(web::description(l.h.app()).find("Partition: "), std::string::npos);
  l.h.key(key::kEnter);
  EXPECT_EQ(l.cuts(), "12 13 14 15 21 31 41 51");
}

TEST(ActingBar, ATraceHasOnlyTimeAndCloseUps) {
  MouseLecturer l(Seat::kDemo);
  ASSERT_TRUE(l.h.app().open_file(in_source_tree("assets/own-raft.jsonl")));
  l.h.frame(3);
  const std::string headline = l.sight().words.headline;
  l.hold(l.at("node:n1"), l.at("node:n2"));
  EXPECT_EQ(l.sight().words.headline, headline);
  l.release();
  l.click({"node:n2"});
  EXPECT_TRUE(l.has("bar.next") && l.has("class.close-up"));
  EXPECT_FALSE(l.has("bar.write") || l.has("bar.more") || l.has("class.crash"));
}

TEST(ActingBar, ActingInThePastOfARecordingKeepsItsFuture) {
  MouseLecturer l(Seat::kDemo);
  const std::string path = testing::TempDir() + "acting.raftrec";
  ASSERT_TRUE(l.h.app().files().save(path));
  ASSERT_TRUE(l.h.app().open_file(path, session::AtTick{{4000}}));
  l.h.settle();
  l.click({"node:n2", "class.cut-off"});
  EXPECT_EQ(l.cuts(), "12 21 23 24 25 32 42 52");
  EXPECT_EQ(l.h.session().branches(), 2U);
}

TEST(ActingBar, WaitsWhileARoomShowsItsCode) {
  MouseLecturer l(Seat::kNotes);
  l.open_lecture(2, 1);
  ASSERT_TRUE(l.h.app().part<Classroom>().open("127.0.0.1:0"));
  l.h.frame(3);
  EXPECT_FALSE(l.has("bar.partition"));
  l.h.key(key::kPageDown);
  l.click({"bar.partition"});
  EXPECT_EQ(l.sight().content.islands.size(), 2U);
}

// Returns the texts under the buttons whose names begin with `start`, apart from their labels.
std::string texts_under(MouseLecturer& l, const std::string& start) {
  std::string under;
  const std::vector<Fonts::Drawn> texts = l.h.drawn();
  for (const auto& [name, label] : l.h.app().part<Audience>().acting().labels) {
    if (!name.starts_with(start)) continue;
    const auto [low, high, enabled] = l.h.app().gui().widgets.find(name).value();
    for (const Fonts::Drawn& one : texts) {
      const float y = (one.top + one.bottom) / 2;
      if (y < low.y || y > high.y || one.right < low.x || one.left > high.x) continue;
      if (one.text != label || one.left < low.x || one.right > high.x) under += one.text + "|";
    }
  }
  return under;
}

TEST(ActingBar, TheBarAndTheConsoleCoverNothingAtAnySize) {
  for (const ImVec2 size : {ImVec2{1024, 768}, ImVec2{390, 664}}) {
    for (const auto language : {words::Language::kEnglish, words::Language::kChinese}) {
      MouseLecturer l(Seat::kDemo, size, 9);
      l.h.state().language = language;
      l.h.frame(3);
      for (const char* node : {"node:n1", "node:n5", "node:n9"}) {
        l.click({node});
        ASSERT_TRUE(l.has("class.close-up") && l.has("bar.more"));
        EXPECT_EQ(texts_under(l, "bar."), "");
      }
      l.h.key(key::kEscape);
      l.h.key(key::kSlash);
      l.h.frame(2);
      l.h.replace("partition ");
      const float end = l.h.app().gui().widgets.find("stage")->max.y;
      for (const Fonts::Drawn& one : l.h.drawn())
        EXPECT_EQ(one.pane == "###class", one.bottom < end + 2) << one.text;
      l.h.key(key::kEscape);
      EXPECT_FALSE(l.has("console"));
    }
  }
}

TEST(ActingBar, CoversNoTextOfASlide) {
  MouseLecturer l(Seat::kDemo, {1024, 768});
  l.open_lecture(0, 0);
  while (l.h.app().part<Lecture>().now()->place().scene < 3) {
    l.h.hover("stage");
    EXPECT_FALSE(l.has("bar.play")) << l.sight().words.headline;
    l.reach_bar();
    ASSERT_TRUE(l.has("bar.play"));
    EXPECT_EQ(texts_under(l, "bar."), "") << l.sight().words.headline;
    l.h.key(key::kPageDown);
  }
}

}  // namespace
}  // namespace ui
