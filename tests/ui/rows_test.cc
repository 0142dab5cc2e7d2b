// The rows of real runs: log, commit, applied and store.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/layout.h"
#include "app/presenting/for_desk/logs.h"
#include "app/presenting/stage.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

session::Session led_by_n1(const std::string& rest) {
  session::RunOutcome outcome = session::run_scenario_text(
      "set election-tick 200\ncampaign n1\nuntil converged\n" + rest, "test", {});
  EXPECT_EQ(outcome.message, "");
  return *std::move(outcome.session);
}

std::string numbered_writes(int count) {
  std::string lines;
  for (int i = 1; i <= count; ++i) lines += "put k" + std::to_string(i) + " 1 via n1\ntick 0.5\n";
  return lines + "tick 5\n";
}

struct DrawnRows {
  explicit DrawnRows(session::Session& session,
                     const presenting::LogsLook& look = {.box = {0, 0, 1440, 250}},
                     const lesson::Covers& covers = {}) {
    presenting::Stage stage;
    stage.show(session, covers);
    layout = presenting::draw_logs({list, t}, stage.view(), stage.marks(), look);
  }
  const picture::TableRow& row(std::uint64_t node) const {
    return *std::find_if(layout.rows.begin(), layout.rows.end(),
                         [node](const auto& one) { return one.node.value == node; });
  }
  // Grey texts stand in (), and amber ones in [].
  std::string texts(std::uint64_t node, float from, float to) const {
    std::string out;
    for (const scene::Shape& shape : list.shapes()) {
      const scene::Box part{from, row(node).y, to - from, layout.cell_h};
      if (shape.kind != scene::ShapeKind::kText || !part.contains({shape.box.x, shape.box.y}))
        continue;
      std::string text(list.text_of(shape));
      if (shape.style.color == t.ink3) text = "(" + text + ")";
      if (shape.style.color == t.warn) text = "[" + text + "]";
      out += (out.empty() ? "" : " ") + text;
    }
    return out;
  }
  bool ends_a_column(std::uint64_t index) const {
    return std::any_of(layout.columns.all.begin(), layout.columns.all.end(),
                       [index](const picture::Column& column) { return column.last == index; });
  }
  std::string store(std::uint64_t node) const { return texts(node, layout.store, layout.right); }
  std::string log(std::uint64_t node) const { return texts(node, layout.logs, layout.logs_end); }

  const scene::Theme& t = scene::dark_theme();
  scene::RoughMeasure measure;
  scene::DisplayList list{measure};
  picture::Table layout;
};

// Returns the middle of the first text in the rows that starts so.
ImVec2 place_in_rows(Harness& h, const std::string& text) {
  for (const Fonts::Drawn& one : h.drawn()) {
    if (one.pane == "###logs" && one.text.starts_with(text))
      return {(one.left + one.right) / 2, (one.top + one.bottom) / 2};
  }
  ADD_FAILURE() << "the rows lack " << text;
  return {};
}

TEST(Rows, AnOldValueIsGreyAndTurnsAmberOnARunningNode) {
  const std::string start =
      "put x 1\nput y 1\ntick 6\npartition {n5}\npause n4\nput x 2 via n1\nuntil applied n1 = 4\n";
  session::Session run = led_by_n1(start + "tick 1.9\n");
  EXPECT_EQ(DrawnRows(run).store(1), "x=2 y=1");
  EXPECT_EQ(DrawnRows(run).store(5), "(x=1) y=1 (1 behind)");
  run = led_by_n1(start + "tick 2.1\n");
  EXPECT_EQ(DrawnRows(run).store(5), "[x=1] y=1 [1 behind]");
  EXPECT_EQ(DrawnRows(run).store(4), "(x=1) y=1 (1 behind)");
  // Each value has its own age, which a further write does not reset.
  run = led_by_n1(
      start +
      "tick 4\ncrash n4 lose=nothing\nput x 3 via n1\nput z 1 via n1\nuntil applied n1 = 6\n");
  EXPECT_EQ(DrawnRows(run).store(5), "[x=1] y=1 (–) [3 behind]");
  EXPECT_EQ(DrawnRows(run).store(4), "(x=1) (y=1) (–) (on its disk)");
}

TEST(Rows, OfManyKeysTheRequestedAndTheDifferingAreShown) {
  session::Session run = led_by_n1(numbered_writes(40) +
                                   "partition {n5}\nput k8 2 via n1\ndelete k9 via n1\ntick 6\nget "
                                   "k1\nget k2\nget k7\ntick 6\n");
  EXPECT_EQ(DrawnRows(run).store(1), "k7=1 k8=2 – +37");
  EXPECT_EQ(DrawnRows(run).store(5), "k7=1 [k8=1] [k9=1] +37 [2 behind]");
  session::Session fresh = led_by_n1("");
  EXPECT_EQ(DrawnRows(run).layout.fields, DrawnRows(fresh).layout.fields);
  EXPECT_EQ(DrawnRows(run).layout.store, DrawnRows(fresh).layout.store);
}

TEST(Rows, StoresThatAppliedOtherEntriesDiffer) {
  session::Session run = led_by_n1("put x 1\ntick 6\n");
  sim::ClusterView view = run.view();
  const kv::Rows other = {{"x", {"9", {2}}}};
  view.nodes[3].rows = &other;
  DrawnRows rows(run);
  rows.list.clear();
  rows.layout = presenting::draw_logs({rows.list, rows.t}, view, {}, {.box = {0, 0, 1440, 120}});
  EXPECT_EQ(rows.store(2), "x=1 differs");
  EXPECT_EQ(rows.store(4), "x=9 differs");
}

TEST(Rows, ACommittedWriteWaitsInSight) {
  session::Session run = led_by_n1("set apply-latency 8\nput y 5\ntick 5\n");
  EXPECT_EQ(DrawnRows(run).store(1), "no y (1 to apply)");
  run = led_by_n1(
      "set n2 apply-latency 20\nput y 5\ntick 5\nset apply-latency 20\nput y 6\ntick 5\n");
  EXPECT_EQ(DrawnRows(run).store(1), "y=5 (1 to apply)");
  EXPECT_EQ(DrawnRows(run).store(2), "[–] [2 to apply]");
}

TEST(Rows, AStoreGivesNoHiddenAnswerAway) {
  session::Session run = led_by_n1("put x 1\ntick 6\n");
  for (const auto what :
       {lesson::Coverable::kStore, lesson::Coverable::kCommit, lesson::Coverable::kLog}) {
    lesson::Covers covers;
    covers.add({what, {3}});
    const DrawnRows rows(run, {.box = {0, 0, 1440, 120}}, covers);
    EXPECT_EQ(rows.store(3), "?");
    EXPECT_EQ(rows.store(2), "x=1");
  }
}

TEST(Rows, EachNodeShowsWhatItHasCompacted) {
  for (const int later : {0, 5, 30}) {
    session::Session run = led_by_n1(
        "crash n2\nput x 1\nput x 2\ntick 5\ncompact\ntick 5\nrestart n2\nuntil converged\n" +
        numbered_writes(later));
    ASSERT_NE(run.view().nodes[0].first, run.view().nodes[1].first);
    for (const float width : {1064.0F, 1280.0F, 1440.0F, 1920.0F}) {
      const DrawnRows rows(run, {.box = {0, 0, width, 186}});
      for (const sim::NodeView& node : run.view().nodes) {
        const std::string log = rows.log(node.id.value);
        EXPECT_TRUE(log.starts_with("compacted") && rows.ends_a_column(node.first.value - 1))
            << width << ": " << log;
      }
    }
  }
}

TEST(Rows, AReplacedEntryLiesClearOfTheNewOne) {
  session::Session run = led_by_n1(
      "partition {n1}\nput x old via n1\ncampaign n2\ntick 6\nset n1 sync-latency 1\nheal\nuntil "
      "commit n1 = 2\n");
  const DrawnRows rows(run);
  const picture::Column& column = rows.layout.columns.all.at(1);
  int outlines = 0;
  for (const scene::Shape& shape : rows.list.shapes()) {
    if (shape.paint.stroke != rows.t.term_line({1}) || shape.box.x < column.x) continue;
    ++outlines;
    EXPECT_GE(shape.box.x, column.x + column.w);
    EXPECT_GE(shape.box.y, rows.row(1).y);
    EXPECT_LT(shape.box.bottom(), rows.row(2).y);
  }
  EXPECT_EQ(outlines, 1);
}

TEST(Rows, ALowWindowLowersTheRowsBeforeTheStageShrinks) {
  const auto stage = [](float h) {
    return layout_window(1280, h, {.pane = false, .quick = true}).stage.h;
  };
  EXPECT_GE(stage(670), stage(706));
  EXPECT_LT(stage(600), stage(670));
  Harness h(led_by_n1("crash n3\nput x 1\ntick 6\n"), 1280, 600);
  h.frame(2);
  EXPECT_NEAR(place_in_rows(h, "n5").y - place_in_rows(h, "n1").y, 4 * 18, 1);
  h.click_at(place_in_rows(h, "n4"));
  EXPECT_EQ(h.state().selected_node(), raft::NodeId{4});
}

TEST(Rows, NineNodesGetTwentyPixelsEach) {
  Harness h(with_leader(1, 9), 1280, 720);
  h.frame(2);
  EXPECT_NEAR(place_in_rows(h, "n9").y - place_in_rows(h, "n1").y, 8 * 20, 1);
  EXPECT_EQ(h.words_over_words("###logs"), std::vector<std::string>{});
}

TEST(Rows, ScrollToOldEntriesAndBack) {
  Harness h(led_by_n1("put old 1\ntick 3\n" + numbered_writes(60)), 1440, 900);
  h.frame(2);
  EXPECT_FALSE(h.draws("old=1"));
  h.wheel("logs", 100);
  h.frame(2);
  EXPECT_TRUE(h.draws("old=1"));
  h.wheel("logs", -100);
  h.frame(2);
  EXPECT_TRUE(h.state().own<WatchState>().logs.follow);
  h.click_at({place_in_rows(h, "1–").x, place_in_rows(h, "n2").y});
  EXPECT_FALSE(h.state().own<WatchState>().logs.follow);
  // What a lesson points at stays in sight until the logs grow.
  h.state().own<WatchState>().logs.show = 30;
  EXPECT_TRUE(h.draws("k28=1"));
  ASSERT_TRUE(h.session().act(sim::Campaign{{2}}));
  h.session().tick(sim::ticks(6));
  h.frame(2);
  EXPECT_TRUE(h.state().own<WatchState>().logs.follow);
}

TEST(Rows, AClickOnAStoreOpensItsTable) {
  Harness h(led_by_n1(numbered_writes(5)), 1440, 900);
  h.state().pane_open = false;
  h.frame(2);
  h.click_at({place_in_rows(h, "+2").x, place_in_rows(h, "n4").y});
  h.frame(3);
  EXPECT_TRUE(h.draws("n4.sqlite"));
  EXPECT_TRUE(h.draws("k1"));
}

TEST(Rows, AllDetailsAddsMatchAndNext) {
  Harness h(led_by_n1("put x 1\ntick 6\n"), 1440, 900);
  h.state().pane_open = false;
  h.frame(2);
  EXPECT_FALSE(h.draws("match index"));
  h.show_details();
  for (const char* text : {"match index", "next index", "term 1", "Key-value store"})
    EXPECT_TRUE(h.draws(text)) << text;
}

}  // namespace
}  // namespace ui
