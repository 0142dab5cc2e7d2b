// The window draws until its picture is complete, and then stops.
#include "app/front_ends/window/platform/settling.h"
#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/shell/actions.h"

#include <gtest/gtest.h>

#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

// Draws as Frame does. Returns the number of frames.
int frames_to_settle(Harness& h, Settling& settling) {
  int frames = 0;
  do {
    h.frame();
    settling.drawn(*ImGui::GetDrawData());
    if (h.app().moving()) settling.stir();
  } while (++frames < 2000 && !settling.settled());
  return frames;
}

TEST(Settling, AnAnimationIsDrawnToItsEndWithoutAskingForFrames) {
  Harness h(with_leader());
  Settling settling;
  frames_to_settle(h, settling);
  EXPECT_EQ(frames_to_settle(h, settling), 1);
  // No zigzag can divide these two from the others, so the nodes move.
  ASSERT_TRUE(h.session().act(sim::Partition{{{raft::NodeId{1}, raft::NodeId{3}}}}));
  EXPECT_GT(frames_to_settle(h, settling), 30);
  EXPECT_FALSE(h.app().playback().readings().motion[0].moving());
  EXPECT_TRUE(settling.settled());
}

TEST(Settling, NothingChangesAfterTheLastFrame) {
  Harness h(with_leader());
  ASSERT_TRUE(h.app().open_file(in_source_tree("lessons/01-first-election.md")));
  Settling settling;
  for (const Action action : {action::kLessonNext, action::kLessonNext, action::kLessons,
                              action::kEscape, action::kSettings, action::kEscape,
                              action::kSequence, action::kDetails, action::kLight, action::kDemo}) {
    SCOPED_TRACE(action.name);
    h.app().perform(action);
    settling.stir();
    frames_to_settle(h, settling);
    EXPECT_TRUE(settling.settled());
    h.frame(20);
    EXPECT_EQ(frames_to_settle(h, settling), 1);
  }
}

}  // namespace
}  // namespace ui
