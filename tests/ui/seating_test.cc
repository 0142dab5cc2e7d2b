// Which screen the lecturer and the class get, while screens come and go.
#include "app/front_ends/window/platform/seating.h"

#include <gtest/gtest.h>

#include <utility>

namespace ui {
namespace {

class SeatingInHall : public testing::Test {
 protected:
  static constexpr DesktopArea kLeft{0, 0, 1280, 800}, kRight{1280, 0, 1024, 768},
      kFarRight{2304, 0, 1920, 1080};
  static constexpr Monitor kLaptop{1, kLeft};

  // Carries out the plan. A second look must then find nothing to change.
  void look(bool swap = false) {
    plan = seating.plan(desktop, open, swap);
    open = plan.open;
    if (desktop.window && (plan.moves || plan.fills))
      desktop.window = brought_onto(*desktop.window, plan.lecturer.area);
    const Seating::Plan again = seating.plan(desktop, open);
    EXPECT_TRUE(again.open == open && again.wall == plan.wall && again.lecturer == plan.lecturer &&
                again.projector == plan.projector && !again.moves);
  }
  void plug(std::vector<Monitor> monitors) {
    desktop.monitors = std::move(monitors);
    look();
  }
  using Seats = std::pair<std::uintptr_t, std::uintptr_t>;
  Seats seats() const { return {plan.lecturer.id, plan.wall ? plan.wall->id : 0}; }

  Seating seating;
  Seating::Desktop desktop{{}, DesktopArea{20, 40, 1200, 700}};
  Seating::Open open{.notes = true, .wall = true};
  Seating::Plan plan;
};

TEST_F(SeatingInHall, TheWallFollowsAProjectorThatComesAndGoes) {
  plug({kLaptop});
  EXPECT_TRUE(plan.shows_wall() && !plan.wall && plan.projector == Projector::kNone);
  plug({kLaptop, {2, kRight}});
  EXPECT_EQ(seats(), Seats(1, 2));
  plug({kLaptop});
  EXPECT_TRUE(!plan.shows_wall() && !open.demo && plan.projector == Projector::kLost);
  plug({kLaptop, {3, kRight}});
  EXPECT_EQ(seats(), Seats(1, 3));
}

TEST_F(SeatingInHall, OnlyANewProjectorOpensTheWallAndOnlyInALecture) {
  open.wall = false;
  plug({kLaptop, {2, kRight}});
  EXPECT_FALSE(open.wall);
  plug({kLaptop, {3, kRight}});
  EXPECT_EQ(seats(), Seats(1, 3));
  open = {.demo = true};
  plug({kLaptop, {4, kRight}});
  EXPECT_FALSE(open.wall);
}

TEST_F(SeatingInHall, TheNotesLeaveAProjectorThatTakesTheLaptopsPlace) {
  plug({kLaptop});
  plug({{2, kLeft}, {1, kRight}});
  EXPECT_EQ(seats(), Seats(1, 2));
  EXPECT_GE(desktop.window->x, kRight.x);
}

TEST_F(SeatingInHall, NotesThatOpenedOnTheProjectorGoToTheLaptop) {
  plug({{1, kLeft, names_built_in_screen("DP-1")}, {2, kRight, names_built_in_screen("eDP-1")}});
  EXPECT_EQ(seats(), Seats(2, 1));
  look(true);
  EXPECT_EQ(seats(), Seats(1, 2));
}

TEST_F(SeatingInHall, AMirrorCoversTheNotesUntilItBecomesASecondScreen) {
  open.wall = false;
  plug({kLaptop});
  plug({{2, {0, 0, 1920, 1080}}, kLaptop});
  EXPECT_TRUE(open.demo && plan.fills && plan.projector == Projector::kShared);
  plug({{2, kRight}, kLaptop});
  EXPECT_FALSE(open.demo);
  EXPECT_EQ(seats(), Seats(1, 2));
  plug({{2, kLeft}, kLaptop});
  EXPECT_TRUE(open.demo && !plan.shows_wall());
  open.demo = false;
  look();
  EXPECT_FALSE(open.demo);
}

TEST_F(SeatingInHall, AClosedLaptopDoesNotPutTheNotesOnTheProjector) {
  plug({kLaptop, {2, kRight}});
  plug({{2, kLeft}});
  EXPECT_TRUE(open.demo && plan.projector == Projector::kShared);
  plug({{2, kLeft}, {3, kRight}});
  EXPECT_EQ(seats(), Seats(3, 2));
  EXPECT_TRUE(!open.demo && plan.moves);
}

TEST_F(SeatingInHall, SwappingReachesEachOfThreeScreens) {
  plug({kLaptop, {2, kRight}, {3, kFarRight}});
  for (const Seats& expected : {Seats(1, 3), Seats(3, 1), Seats(3, 2), Seats(2, 3)}) {
    EXPECT_EQ(seats(), expected);
    look(true);
  }
}

TEST_F(SeatingInHall, DemoModeReturnsToItsProjector) {
  open = {.notes = true, .demo = true};
  desktop.window = kRight;
  plug({kLaptop, {2, kRight}});
  EXPECT_EQ(seats(), Seats(2, 0));
  plug({kLaptop});
  EXPECT_EQ(seats(), Seats(1, 0));
  plug({kLaptop, {3, kRight}});
  EXPECT_EQ(seats(), Seats(3, 0));
  EXPECT_TRUE(plan.fills);
}

TEST_F(SeatingInHall, WithoutPositionsEachWindowFillsAScreen) {
  desktop.window.reset();
  plug({kLaptop, {2, kLeft}});
  EXPECT_EQ(seats(), Seats(1, 2));
  look(true);
  EXPECT_EQ(seats(), Seats(2, 1));
  EXPECT_TRUE(plan.fills && !open.demo);
}

}  // namespace
}  // namespace ui
