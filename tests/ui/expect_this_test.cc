// "Expect this" inserts a line that says what the user has pointed at, and that holds.
#include <gtest/gtest.h>

#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/support/characters/lines.h"
#include "tests/ui/scripted.h"

namespace ui {
namespace {

// Opens a run in Step, in the middle of its last wait. n3 lacks the key.
void step_into_written_run(Harness& h) {
  ASSERT_TRUE(h.app().part<Scripting>().open(
      {.text = "nodes 3\ncrash n3\ncampaign n1\ntick 5\nput \"a b\" \"absent\"\ntick 20\n",
       .at = session::AtTick{{20'000}}}));
  h.frame();
  h.key('2', true);
  h.settle();
}

// Chooses the entry in the open menu, and returns the new line.
std::string line_from_expect_menu(Harness& h) {
  h.frame(2);
  const sim::Position before = h.session().position();
  if (!h.click("menu.expect")) return "no menu";
  wait_for_script(h);
  const Scripting& scripting = h.app().part<Scripting>();
  if (scripting.new_line() == 0) return "no line";
  EXPECT_EQ(h.session().position(), before);
  EXPECT_EQ(session::run_scenario_text(scripting.text(), "expected", {}).message, "");
  return std::string(characters::lines_of(scripting.text())[scripting.new_line() - 1]);
}

void right_click_drawn(Harness& h, const std::string& pane, const std::string& text) {
  for (const Fonts::Drawn& drawn : h.drawn()) {
    if (drawn.pane.ends_with(pane) && drawn.text.find(text) != std::string::npos)
      return h.click_at({(drawn.left + drawn.right) / 2, (drawn.top + drawn.bottom) / 2}, 1);
  }
  ADD_FAILURE() << pane << " does not show " << text;
}

TEST(ExpectThis, WorksOnTheRowsAndInANodesMenu) {
  Harness h(started());
  step_into_written_run(h);
  right_click_drawn(h, "###stage", "no a b");
  EXPECT_EQ(line_from_expect_menu(h), "expect value n3 \"a b\" = absent");
  open_menu_on(h.state(), scene::Target::of_node({2}));
  EXPECT_EQ(line_from_expect_menu(h), "expect role n2 = follower");
  open_menu_on(h.state(), scene::Target::of_node({3}));
  EXPECT_EQ(line_from_expect_menu(h), "expect not up n3");
}

TEST(ExpectThis, WorksOnThePageNode) {
  Harness h(started());
  step_into_written_run(h);
  h.state().selected = scene::Target::of_node({1});
  h.state().own<StepState>().tab = StepTab::kNode;
  h.settle();
  ASSERT_TRUE(h.right_click("node.role"));
  EXPECT_EQ(line_from_expect_menu(h), "expect role n1 = leader");
  ASSERT_TRUE(h.right_click("node.kv:0"));
  EXPECT_EQ(line_from_expect_menu(h), "expect value n1 \"a b\" = \"absent\"");
  right_click_drawn(h, "###node", "commit");
  EXPECT_EQ(line_from_expect_menu(h), "expect commit n1 = 2");
}

TEST(ExpectThis, IsNotOfferedInWatch) {
  Harness h(with_leader());
  open_menu_on(h.state(), scene::Target::of_node({2}));
  h.frame(3);
  EXPECT_TRUE(h.has("node.write"));
  EXPECT_FALSE(h.has("menu.expect"));
}

}  // namespace
}  // namespace ui
