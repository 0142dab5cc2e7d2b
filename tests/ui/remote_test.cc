// A lecture from the floor: the keys of a remote, the black screen, the pointer, and what the
// lecturer reads about the projector.
#include <gtest/gtest.h>

#include <array>
#include <random>

#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lectures/audience.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/shell/actions.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

class RemoteInLecture : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_TRUE(h.app().open_file(in_source_tree("tests/ui/stored.playlist")));
    ASSERT_TRUE(h.app().part<Lecture>().go_to(2));
    h.frame(2);
  }
  void open_wall() {
    presenter.wall = true;
    presenter.size = {1024, 768};
    hall.projector = Projector::kSeparate;
    h.frame(2);
  }
  presenting::Lecture& lecture() { return *h.app().part<Lecture>().now(); }
  std::size_t press() { return lecture().place().press; }

  Harness h{started(), 1024, 768};
  UiState::Presenter& presenter = h.state().presenter;
  HallState& hall = h.state().own<HallState>();
};

TEST_F(RemoteInLecture, EachKeyTurnsOnePress) {
  for (const int ahead : {key::kRight, key::kDown, key::kPageDown, key::kSpace, key::kEnter}) {
    for (const int back : {key::kLeft, key::kUp, key::kPageUp}) {
      h.key(ahead);
      ASSERT_EQ(press(), 1U) << ahead;
      h.key(back);
      ASSERT_EQ(press(), 0U) << back;
    }
  }
  give({.down = true, .code = key::kRight});
  h.frame(40);
  EXPECT_EQ(press(), 1U);
  EXPECT_FALSE(lecture().improvises());
}

TEST_F(RemoteInLecture, NoKeyLeavesTheScriptOrShowsTheNotes) {
  constexpr std::array kKeys = {key::kRight,  key::kDown,  key::kPageDown, key::kLeft, key::kUp,
                                key::kPageUp, key::kSpace, key::kEnter,    key::kTab,  key::kPeriod,
                                int{'B'},     key::kF5,    key::kEscape};
  std::minstd_rand random(1);
  h.key(key::kF5, false, true);
  for (const bool mirrored : {true, false}) {
    for (int i = 0; i < 100; ++i) {
      const int code = kKeys[random() % kKeys.size()];
      h.key(code);
      ASSERT_EQ(h.has("notes.end"), !mirrored) << code;
      ASSERT_FALSE(lecture().improvises() || h.state().playing) << code;
      ASSERT_EQ(h.app().gui().focus, "");
    }
    h.key(key::kF11);
    open_wall();
  }
}

TEST_F(RemoteInLecture, InFreePlaySpacePlaysAndRightReturns) {
  const presenting::Sight left = h.app().part<Audience>().sight();
  h.app().commands().run({"crash n2"});
  h.frame();
  h.state().playing = false;
  h.key(key::kSpace);
  EXPECT_TRUE(h.state().playing && lecture().improvises());
  h.key(key::kRight);
  EXPECT_TRUE(h.app().part<Audience>().sight() == left);
}

TEST_F(RemoteInLecture, ABlackScreenCostsNoPress) {
  h.key(key::kF11);
  for (const int code : {key::kPeriod, int{'B'}}) {
    h.key(code);
    EXPECT_TRUE(h.drawn().empty());
    h.key(key::kRight);
    EXPECT_FALSE(h.drawn().empty());
    EXPECT_EQ(press(), 0U);
  }
}

TEST_F(RemoteInLecture, EscClosesTheConsoleAndThenOnlyHints) {
  h.key(key::kF11);
  h.app().frame(10);
  h.key(key::kSlash);
  h.frame(2);
  h.key('B');
  EXPECT_FALSE(hall.black);
  h.key(key::kEscape);
  h.frame(2);
  EXPECT_FALSE(h.state().console.active || h.draws("F11 ends full screen"));
  h.key(key::kEscape);
  EXPECT_TRUE(h.draws("F11 ends full screen"));
  h.key(key::kF11);
  EXPECT_TRUE(h.has("notes.end") && !h.draws("F11 ends full screen"));
}

TEST_F(RemoteInLecture, AButtonEndsFullScreenAndShowsOnlyWhileTheMouseIsAtTheTop) {
  for (const bool in_lecture : {true, false}) {
    h.key(key::kF11);
    imgui::add_pointer({500, 300});
    h.frame(2);
    EXPECT_FALSE(h.has("demo.end"));
    imgui::add_pointer({500, 0});
    h.frame(2);
    ASSERT_TRUE(h.click("demo.end"));
    h.frame(2);
    EXPECT_FALSE(h.state().shown.has(Show::kDemo));
    EXPECT_EQ(h.has("notes.end"), in_lecture);
    h.app().perform(action::kEndLecture);
  }
}

TEST_F(RemoteInLecture, TheListOfKeysHasTheirPresentMeaning) {
  h.app().perform(action::kKeys);
  h.frame(2);
  for (const ActionInfo& row : action_table()) {
    if (row.scope != KeyScope::kRemote) continue;
    EXPECT_TRUE(h.draws(key_of(row)) && h.draws(std::string(row.label))) << row.label;
  }
  EXPECT_TRUE(h.draws("Right, Down") && h.draws("One tick") && !h.draws("One event"));
}

TEST_F(RemoteInLecture, AfterItTheKeysHaveTheirUsualMeaning) {
  h.app().perform(action::kEndLecture);
  h.key('B');
  EXPECT_EQ(h.state().stage_view, StageView::kBoth);
  h.key(key::kF11);
  const std::uint64_t events = h.view().position.events;
  h.key(key::kRight);
  EXPECT_EQ(h.view().position.events, events + 1);
  h.key(key::kEscape);
  EXPECT_FALSE(h.state().shown.has(Show::kDemo));
}

TEST_F(RemoteInLecture, TheLecturerReadsWhatTheClassSees) {
  open_wall();
  ASSERT_TRUE(h.click("notes.freeze"));
  EXPECT_TRUE(h.draws("The class sees an earlier picture"));
  h.key('B');
  EXPECT_TRUE(h.draws("The class sees a black screen") && !hall.frozen);
  h.key('B');
  for (const auto& [projector, text] :
       {std::pair{Projector::kSeparate, "The class sees"},
        {Projector::kNone, "No projector: this is in a window"},
        {Projector::kLost, "The projector is gone. Check its cable"},
        {Projector::kShared, "The class sees this screen, with your notes"}}) {
    hall.projector = projector;
    EXPECT_TRUE(h.draws(text)) << text;
    EXPECT_EQ(h.has("notes.swap"), projector == Projector::kSeparate);
  }
}

TEST_F(RemoteInLecture, ThePointerShowsUntilItRestsOrLeavesThePicture) {
  ASSERT_TRUE(h.app().part<Lecture>().go_to(2, 1));  // the first press is a card without nodes
  open_wall();
  const auto shows = [this] { return hall.pointing.seconds > 0; };
  EXPECT_TRUE(h.hover("node:n2") && shows());
  EXPECT_TRUE(h.hover("notes.end") && !shows());
  EXPECT_TRUE(h.hover("node:n3") && shows());
  h.app().frame(10);
  EXPECT_FALSE(shows());
}

}  // namespace
}  // namespace ui
