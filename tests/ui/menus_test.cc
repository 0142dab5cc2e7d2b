// No menu is long or mostly grey, and each action of a menu can be reached with clicks.
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/front_ends/window/features/draw_logs/actions.h"
#include "app/front_ends/window/features/story/actions.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

constexpr std::size_t kMostMenuItems = 14;

// Checks the open menu, and returns its enabled items.
std::vector<std::string> check_open_menu(Harness& h) {
  h.frame(2);
  EXPECT_TRUE(h.app().gui().menu_open);
  // The menu's items come first. The panels that are drawn after it follow.
  const auto is_item = [](const std::string& name) {
    const auto rows = action_table();
    return name.starts_with("menu.") || name.starts_with("node.") ||
           std::any_of(rows.begin(), rows.end(),
                       [&](const auto& row) { return row.action.name == name; });
  };
  std::vector<std::string> all = h.app().gui().order;
  all.erase(std::find_if_not(all.begin(), all.end(), is_item), all.end());
  EXPECT_FALSE(all.empty());
  std::vector<std::string> enabled;
  std::copy_if(all.begin(), all.end(), std::back_inserter(enabled),
               [&h](const std::string& name) { return h.enabled(name); });
  const std::size_t grey = all.size() - enabled.size();
  EXPECT_LE(all.size(), kMostMenuItems);
  // A menu in which nothing applies has one line that says why.
  EXPECT_LE(grey, std::max<std::size_t>(enabled.size(), 1));
  return enabled;
}

// Opens each menu and submenu, and returns all enabled items.
std::set<std::string> walk_menus(Harness& h) {
  const std::set<std::string> openers = {"session.go_to", "view.modes",  "view.more",
                                         "view.language", "lesson.this", "puzzle.this"};
  std::set<std::string> reached;
  for (const char* title : {"menu:File", "menu:Session", "menu:View", "menu:Lesson", "menu:Help"}) {
    SCOPED_TRACE(title);
    EXPECT_TRUE(h.click(title));
    const std::vector<std::string> items = check_open_menu(h);
    h.key(key::kEscape);
    for (const std::string& item : items) {
      reached.insert(item);
      if (!openers.contains(item)) continue;
      SCOPED_TRACE(item);
      EXPECT_TRUE(h.click(title) && h.click(item));
      for (const std::string& inner : check_open_menu(h)) reached.insert(inner);
      h.key(key::kEscape);
    }
  }
  return reached;
}

TEST(Menus, NoneHasMoreThan14ItemsInTheTable) {
  std::map<Menu, std::size_t> counts;
  for (const ActionInfo& row : action_table()) counts[row.menu] += row.menu == Menu::kNone ? 0 : 1;
  for (const auto& [which, count] : counts)
    EXPECT_LE(count, kMostMenuItems) << static_cast<int>(which);
}

TEST(Menus, NoneIsMostlyGreyAndEachEnabledActionIsInReach) {
  const auto opened = [](const char* path) {
    return [path](Harness& h) { ASSERT_TRUE(h.app().open_file(in_source_tree(path))); };
  };
  const auto performed = [](Action action) {
    return [action](Harness& h) { h.app().perform(action); };
  };
  const std::map<std::string, std::function<void(Harness&)>> situations = {
      {"Watch", performed(action::kWatchMode)},
      {"Step", performed(action::kStepMode)},
      {"Draw logs", performed(action::kSetUpMode)},
      {"Story", performed(action::kStoryMode)},
      {"lesson", opened("lessons/01-first-election.md")},
      {"puzzle", opened("assets/puzzles/01-polite-voter.md")},
      {"trace", opened("assets/own-raft.jsonl")}};
  for (const auto& [name, prepare] : situations) {
    SCOPED_TRACE(name);
    Harness h(with_leader(), 1440, 900);
    prepare(h);
    h.frame(2);
    if (h.click("guide.tools")) h.frame(2);
    const std::set<std::string> reached = walk_menus(h);
    for (const ActionInfo& row : action_table()) {
      if (row.menu == Menu::kNone || !h.app().why_off(row.action).empty()) continue;
      EXPECT_TRUE(reached.contains(std::string(row.action.name))) << row.action.name;
    }
  }
}

TEST(Menus, ACrashedNodeOffersWhatAppliesAndAClickFindsIt) {
  Harness h(with_leader(), 1440, 900);
  h.app().commands().run({"crash n2"});
  h.frame(2);
  ASSERT_TRUE(h.right_click("node:n2"));
  check_open_menu(h);
  EXPECT_TRUE(h.has("menu.left_out"));
  ASSERT_TRUE(h.click("node.cut_off"));
  EXPECT_TRUE(h.state().console.echo.starts_with("partition {n2}")) << h.state().console.echo;
}

TEST(Header, EachWordExplainsItselfUnderTheMouse) {
  Harness h(with_leader());
  h.frame(2);
  std::set<std::string> tips;
  for (const Fonts::Drawn& text : h.drawn()) {
    if (text.pane != "###header") continue;
    imgui::add_pointer({text.left + 3, 22});
    h.frame(2);
    ASSERT_TRUE(h.app().gui().tip) << text.text;
    tips.insert(h.app().gui().tip->what);
  }
  // The name, five menus, four modes, and term, leader, commit and tick.
  EXPECT_EQ(tips.size(), 14U);
  ASSERT_TRUE(h.click("mode:Step"));
  h.frame(2);
  EXPECT_FALSE(h.app().gui().tip);
}

}  // namespace
}  // namespace ui
