// The rows of a desk: their cells, their folds and their marks.
#include "app/pictures/desk_picture/logs.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <string>
#include <vector>

#include "app/explaining/explain/compare.h"
#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/scene/parts.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/presenting/for_desk/logs.h"
#include "app/simulation/session/run_scenario.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/tr.h"
#include "tests/claims/untidy.h"
#include "tests/class_picture/flaws.h"
#include "tests/scene/sample_view.h"
#include "tests/scene/unreadable.h"

namespace scene {
namespace {

using presenting::LogsLook;
using testing::HasSubstr;
using testing::Not;

constexpr Box kPanel{0, 0, 1412, 276};

session::Session run_of(const std::string& scenario) {
  session::RunOutcome outcome = session::run_scenario_text(scenario, "test", {});
  EXPECT_TRUE(outcome.session) << outcome.message;
  return *std::move(outcome.session);
}

struct ShownRows {
  explicit ShownRows(const sim::ClusterView& view, const LogsLook& look = {.box = kPanel},
                     const presenting::Marks& marks = {}) {
    draw(view, look, marks);
  }
  explicit ShownRows(session::Session& run, const LogsLook& look = {.box = kPanel},
                     const lesson::Covers& covers = {}) {
    presenting::Stage stage;
    stage.show(run, covers);
    draw(stage.view(), look, stage.marks());
  }
  void draw(const sim::ClusterView& view, const LogsLook& look, const presenting::Marks& marks) {
    list.keep_parts(parts);
    layout = presenting::draw_logs({list, dark_theme()}, view, marks, look);
  }

  const picture::TableRow& row(std::uint64_t node) const {
    return *std::find_if(layout.rows.begin(), layout.rows.end(),
                         [node](const auto& one) { return one.node.value == node; });
  }
  // The texts of one row, or else all, each between two "|".
  std::string texts(std::uint64_t node = 0) const {
    std::string out = "|";
    for (const Shape& shape : list.shapes()) {
      const bool wanted =
          node == 0 || (shape.box.y > row(node).y && shape.box.y < row(node).bottom);
      if (shape.kind == ShapeKind::kText && wanted) out += std::string(list.text_of(shape)) + "|";
    }
    return out;
  }
  // Returns the right end of a row's commit post or applied line, or 0.
  float end_of_mark(std::uint64_t node, bool post) const {
    for (const Shape& shape : list.shapes()) {
      const Box& box = shape.box;
      if (shape.kind == ShapeKind::kRect && shape.paint.fill == dark_theme().ink &&
          (box.h > box.w) == post && box.bottom() > row(node).y + 5 &&
          box.bottom() < row(node).bottom + 5)
        return box.right();
    }
    return 0;
  }
  float end_of_entry(std::uint64_t index) const { return layout.columns.span(index, index).second; }
  std::size_t hatching_lines() const {
    return static_cast<std::size_t>(
        std::count_if(list.shapes().begin(), list.shapes().end(), [](const Shape& shape) {
          return shape.kind == ShapeKind::kPath && shape.count == 2 &&
                 shape.paint.stroke == dark_theme().danger;
        }));
  }

  Parts parts;
  DisplayList list{flaws::real_fonts()};
  picture::Table layout;
};

TEST(Cells, TellHowSafeAnEntryIs) {
  const Sample sample;
  const sim::NodeView* leader = sample.view.node({2});
  const auto state = [&](std::uint64_t node, std::uint64_t index) {
    return cell_view(*sample.view.node({node}), index, leader).state;
  };
  EXPECT_EQ(state(4, 17), CellState::kApplied);
  EXPECT_EQ(state(4, 18), CellState::kCommitted);
  EXPECT_EQ(state(4, 19), CellState::kUnsynced);
  EXPECT_EQ(state(3, 19), CellState::kDurable);
  EXPECT_EQ(state(1, 17), CellState::kMissing);
}

TEST(Cells, AnEntryOfUnknownTermMayBeCommitted) {
  class Untold final : public sim::LogView {
   public:
    raft::EntryPtr entry(raft::Index /*index*/) const override { return nullptr; }
  };
  const Untold log;
  sim::NodeView node;
  node.log = &log;
  node.last = {6};
  node.commit = {5};
  node.unknown.disk = node.unknown.durable = true;
  EXPECT_EQ(cell_view(node, 5, nullptr).state, CellState::kCommitted);
  EXPECT_EQ(cell_view(node, 6, nullptr).state, CellState::kHeld);
  EXPECT_EQ(words::term_text(cell_view(node, 5, nullptr).term), "?");
}

TEST(Cells, SeeWhatTheLeaderWillOverwrite) {
  Sample sample;
  const SampleLog other(1, {1, 1, 1, 1, 2, 2, 9});
  sim::NodeView& node = sample.view.nodes[4];
  node.log = &other;
  node.last = node.durable = {7};
  EXPECT_EQ(cell_view(node, 7, sample.view.node({2})).state, CellState::kConflict);
  EXPECT_EQ(cell_view(node, 7, nullptr).state, CellState::kDurable);
  node.foretells = false;
  EXPECT_EQ(cell_view(node, 7, sample.view.node({2})).state, CellState::kDurable);
}

// The leader has a log of `last` entries, all of them applied.
void hand_to_leader(Sample& sample, const SampleLog& log, std::uint64_t last) {
  sim::NodeView& leader = sample.view.nodes[1];
  leader.log = &log;
  leader.last = leader.durable = leader.commit = leader.applied = {last};
}

TEST(Logs, OfAMillionEntriesOnlyTheVisibleAreRead) {
  Sample sample;
  const SampleLog big(1, std::vector<std::uint64_t>(1000000, 3));
  hand_to_leader(sample, big, 1000000);
  big.reads = 0;
  EXPECT_THAT(ShownRows(sample.view).texts(), HasSubstr("|1000000|"));
  EXPECT_LT(big.reads, 300U);
}

TEST(Logs, ManyTermsCostNoMoreThanAFew) {
  const auto reads_with = [](std::uint64_t terms) {
    std::vector<std::uint64_t> all;
    for (std::uint64_t i = 0; i < 100000; ++i) all.push_back(5 + i * terms / 100000);
    Sample sample;
    const SampleLog big(1, all);
    hand_to_leader(sample, big, all.size());
    const std::string newest = "|" + std::to_string(all.back()) + "|no-op|";
    EXPECT_THAT(ShownRows(sample.view).texts(2), HasSubstr(newest));
    const std::uint64_t reads = big.reads;
    const std::string oldest = "|" + std::to_string(all[40]) + "|no-op|";
    EXPECT_THAT(ShownRows(sample.view, {.box = kPanel, .first = 41}).texts(2), HasSubstr(oldest));
    return reads;
  };
  EXPECT_LE(reads_with(10000), reads_with(40) + 40);
}

TEST(Logs, TheBarShowsWhereTermsBegin) {
  Sample sample;
  std::vector<std::uint64_t> terms(1000000, 1);
  std::fill(terms.begin() + 333333, terms.end(), 2);
  std::fill(terms.begin() + 900000, terms.end(), 5);
  const SampleLog big(1, terms);
  hand_to_leader(sample, big, 1000000);
  const ShownRows rows(sample.view, {.box = kPanel, .mouse = Point{}});
  const Box& bar = rows.layout.bar;
  const auto span = [&](std::uint64_t term) {
    for (const Shape& shape : rows.list.shapes()) {
      if (shape.kind == ShapeKind::kRect && shape.box.y == bar.y &&
          shape.paint.fill == dark_theme().term({term}).faded(0.7f))
        return shape.box;
    }
    return Box{};
  };
  const auto place = [&](float share) { return bar.x + bar.w * share; };
  EXPECT_NEAR(span(1).x, place(0), 0.1);
  EXPECT_NEAR(span(1).right(), place(0.333333f), 3);
  EXPECT_NEAR(span(2).x, span(1).right(), 0.1);
  EXPECT_NEAR(span(2).right(), place(0.9f), 3);
  EXPECT_NEAR(span(5).x, span(2).right(), 0.1);
  EXPECT_NEAR(span(5).right(), place(1), 0.1);
}

TEST(Logs, PointAndColumnAreInverse) {
  const Sample sample;
  const ShownRows rows(sample.view);
  for (const picture::Column& column : rows.layout.columns.all) {
    const picture::TableHit hit =
        picture::hit_table(rows.layout, {column.x + column.w / 2, rows.row(3).y + 4});
    EXPECT_EQ(hit.column, &column);
    EXPECT_EQ(hit.node, raft::NodeId{3});
  }
}

TEST(Logs, EachEntryCanBeScrolledToInAnyPanel) {
  const Sample sample;
  for (const Box panel : {Box{0, 0, 340, 370}, {0, 0, 340, 170}, {0, 0, 720, 170}, kPanel}) {
    for (std::uint64_t first = 1; first <= 20; ++first) {
      const picture::Table layout = ShownRows(sample.view, {.box = panel, .first = first}).layout;
      EXPECT_LE(layout.scroll.first, first);
      EXPECT_GT(layout.scroll.first + layout.scroll.count, first);
      EXPECT_EQ(layout.columns.all.back().last, 20U);
      EXPECT_LE(layout.columns.width(), layout.logs_end + 1);
    }
  }
}

TEST(Logs, ShowEveryEntryOnceAndTheNewestAlone) {
  for (const std::uint64_t writes : {0U, 1U, 5U, 40U, 400U}) {
    std::string text = "seed 1\nnodes 3\ncampaign n1\nuntil leader n1\n";
    for (std::uint64_t i = 0; i < writes; ++i) text += "put k" + std::to_string(i % 9) + " 1\n";
    session::Session run = run_of(text + "until converged within 200\n");
    for (const float width : {340.0F, 900.0F, 1900.0F}) {
      const picture::Table layout = ShownRows(run, {.box = {0, 0, width, 200}}).layout;
      std::uint64_t next = 1;
      float x = layout.logs;
      for (const picture::Column& column : layout.columns.all) {
        EXPECT_EQ(column.first, next);
        EXPECT_NEAR(column.x, x, 0.01F);
        next = column.last + 1;
        x += column.w + layout.columns.gap;
      }
      ASSERT_EQ(next, run.view().nodes[0].last.value + 1);
      EXPECT_LE(layout.columns.width(), layout.logs_end) << writes << " writes";
      EXPECT_FALSE(layout.columns.all.back().is_fold());
    }
  }
}

TEST(Logs, WhatDiffersHasABoxAlsoWhereNothingIs) {
  const Sample sample;
  explain::Differences differences;
  differences.entries = {{{5}, 9}, {{2}, 9}, {{2}, 4000}};
  EXPECT_EQ(
      ShownRows(sample.view, {.box = kPanel, .differences = &differences}).list.shapes().size(),
      ShownRows(sample.view).list.shapes().size() + 2);
}

TEST(Logs, TwoBranchesHaveTheSameColumns) {
  const std::string start = "campaign n1\nuntil converged\nput x 1\ntick 5\n";
  session::Session a = run_of(start + "put a-long-key 2\ntick 5\n");
  session::Session b = run_of(start + "crash n5\nput y 2\nput z 3\ntick 5\ncompact\ntick 5\n");
  const auto edges = [](session::Session& own, session::Session& other) {
    const ShownRows rows(own, {.box = {0, 0, 640, 186}, .other = &other.view()});
    std::vector<float> all;
    for (const picture::Column& column : rows.layout.columns.all)
      all.push_back(column.x + column.w);
    return all;
  };
  EXPECT_EQ(edges(a, b), edges(b, a));
}

TEST(Logs, WhatIsPointedAtHasAColumnAndAPatch) {
  const Sample sample;
  const ShownRows rows(sample.view, {.box = kPanel}, {.pointed = {.entries = {2, 4000}}});
  EXPECT_EQ(rows.layout.columns.all.at(1).heading(), "2");
  EXPECT_EQ(std::count_if(rows.parts.all.begin(), rows.parts.all.end(),
                          [](const Part& part) { return part.kind == PartKind::kHighlight; }),
            1);
}

TEST(Logs, SharedEntriesFoldBeforeThoseInConflict) {
  Sample sample;
  const SampleLog other(1, {1, 1, 1, 1, 2, 2, 2, 2, 2, 2, 2});
  sample.view.nodes[4].log = &other;
  sample.view.nodes[4].last = {11};
  EXPECT_EQ(ShownRows(sample.view, {.box = {0, 0, 1064, 186}}).layout.scroll.first, 10U);
}

TEST(Logs, AFoldKnowsWhetherTheLogsAgree) {
  Sample sample;
  const SampleLog other(1, {1, 1, 1, 1, 1, 1});
  sample.view.nodes[4].log = &other;
  EXPECT_TRUE(logs_agree_on(sample.view, 1, 4));
  EXPECT_FALSE(logs_agree_on(sample.view, 1, 5));
  EXPECT_FALSE(logs_agree_on(sample.view, 6, 9));
  EXPECT_TRUE(logs_agree_on(sample.view, 7, 20));
}

TEST(Logs, StripesAreOfOneTermAndAsSafeAsEachOther) {
  const Sample sample;
  // It has the terms 1 to 4, and has committed up to 18.
  const picture::Log log = *presenting::log_of(sample.view, sample.view.nodes[3], {});
  const picture::Columns columns{{{1, 20, false, 0, 100}}};
  std::vector<std::uint64_t> ends;
  for (const picture::Stripe& stripe : columns.stripes(log, columns.all[0], 20)) {
    ends.push_back(stripe.entries.last);
    EXPECT_GE(stripe.w, 20);
  }
  EXPECT_THAT(ends, testing::ElementsAre(4, 9, 13, 18, 20));
  const std::vector<picture::Stripe> few = columns.stripes(log, columns.all[0], 50);
  ASSERT_EQ(few.size(), 2U);
  EXPECT_EQ(few[0].entries, (picture::Stretch{1, 18, {}, picture::EntryState::kCommitted}));
}

TEST(Logs, AConflictIsHatchedAlsoInAFoldAndWithoutALeader) {
  Sample sample;
  const SampleLog stale(1, std::vector<std::uint64_t>(6, 1));
  sim::CommittedTerms committed;
  committed.learn(*sample.logs[1], {1}, {18});
  sim::NodeView& node = sample.view.nodes[4];
  sample.view.nodes[1].role = sim::RoleName::kFollower;
  sample.view.leader = {};
  const LogsLook look{.box = {0, 0, 400, 300}};
  EXPECT_EQ(ShownRows(sample.view, look).hatching_lines(), 0U);
  node.log = &stale;
  node.commit = node.applied = {4};
  node.committed = &committed;
  EXPECT_GT(ShownRows(sample.view, look).hatching_lines(), 0U);

  std::string scenario = "campaign n1\nuntil converged\npartition {n1}\n";
  for (int write = 1; write <= 40; ++write) scenario += "put x 1 via n1\n";
  session::Session run = run_of(scenario + "campaign n2\ntick 8\n");
  const ShownRows rows(run, {.box = {0, 0, 900, 312}});
  const auto& columns = rows.layout.columns.all;
  const auto fold = std::find_if(columns.begin(), columns.end(),
                                 [](const auto& one) { return one.is_fold() && one.last > 2; });
  ASSERT_NE(fold, columns.end());
  EXPECT_TRUE(
      std::any_of(rows.list.shapes().begin(), rows.list.shapes().end(), [&](const auto& one) {
        return one.kind == ShapeKind::kPath && one.count == 2 &&
               one.paint.stroke == dark_theme().danger && rows.list.points(one)->x > fold->x &&
               rows.list.points(one)->x < fold->x + fold->w;
      }));
}

TEST(Logs, SayWhatWasWrittenAndExplainOnlyWhatIsThere) {
  const std::string cut =
      "set election-tick 200\ncampaign n1\nuntil converged\nput x 1\ntick 6\npartition {n1 n3}\n"
      "put x mine via n1\ntick 4\ncampaign n2\ntick 6\nput x new via n2\ntick 6\n";
  const LogsLook look{.box = {0, 0, 1400, 312}, .legend = true};
  session::Session run = run_of(cut);
  const ShownRows rows(run, look);
  EXPECT_THAT(rows.texts(1), HasSubstr("|n1|term 1|"));
  EXPECT_THAT(rows.texts(1), HasSubstr("|1|no-op|1|x=1|1|x=mine|"));
  EXPECT_THAT(rows.texts(2), HasSubstr("|1|no-op|1|x=1|2|no-op|2|x=new|"));
  EXPECT_THAT(rows.texts(), HasSubstr("|committed: stays for ever|will be overwritten: another"));
  EXPECT_THAT(rows.texts(), Not(HasSubstr("a crash may take it")));
  EXPECT_THAT(rows.texts(), Not(HasSubstr("replaced by")));
  EXPECT_EQ(rows.layout.groups.size(), 2U);

  run = run_of(cut + "heal\nuntil converged\n");
  const std::string whole = ShownRows(run, look).texts();
  EXPECT_THAT(whole, HasSubstr("|1 x=mine|"));
  EXPECT_THAT(whole, HasSubstr("replaced by the new leader's"));
}

TEST(Logs, ThePostAndTheLineEndWhereTheirNumbersSay) {
  session::Session run = run_of("until leader any\nput a 1\nput b 2\ntick 5\n");
  sim::ClusterView view = run.view();
  view.nodes[0].applied = {1};
  view.nodes[0].commit = {2};
  view.nodes[1].unknown.commit = view.nodes[1].unknown.applied = sim::Untold::covered();
  const ShownRows rows(view);
  EXPECT_THAT(rows.texts(), HasSubstr("|commit|applied|"));
  EXPECT_THAT(rows.texts(1), HasSubstr("|n1|term 1|2|1|"));
  EXPECT_THAT(rows.texts(2), HasSubstr("|n2|term 1|?|?|"));
  EXPECT_NEAR(rows.end_of_mark(1, true), rows.end_of_entry(2) + 4, 1);
  EXPECT_NEAR(rows.end_of_mark(1, false), rows.end_of_entry(1), 1);
  EXPECT_NEAR(rows.end_of_mark(3, false), rows.end_of_entry(3), 1);
  EXPECT_EQ(rows.end_of_mark(2, true) + rows.end_of_mark(2, false), 0);
}

TEST(Logs, OfTheClassPictureHaveTheMarksInFreePlayAndBesideTheNumbers) {
  session::Session run = run_of("until leader any\nput a 1\ntick 5\n");
  presenting::Stage stage;
  stage.show(run);
  const auto marks = [&stage](picture::Form form, bool numbers) {
    const picture::Content content =
        presenting::content_of(stage, {.form = form, .numbers = numbers});
    const flaws::Drawn wall = flaws::drawn(
        flaws::slide_frames().front(), [&](const auto& pen, const picture::Frame& frame) {
          return picture::draw(pen, frame, {content, picture::needs_of(content, form), {}});
        });
    return std::count_if(
        wall.list.shapes().begin(), wall.list.shapes().end(), [](const Shape& shape) {
          return shape.kind == ShapeKind::kRect && std::min(shape.box.w, shape.box.h) <= 4 &&
                 shape.paint.fill == picture::palette_for(light_theme()).ink;
        });
  };
  EXPECT_EQ(marks(picture::Form::kFreePlay, false), 10);
  EXPECT_EQ(marks(picture::Form::kRows, true), 10);
  EXPECT_EQ(marks(picture::Form::kRows, false), 0);
}

TEST(Logs, ShortenAKeyBeforeItsValue) {
  session::Session run = run_of("until leader any\nput 城市 北京\nput color green\ntick 5\n");
  EXPECT_THAT(ShownRows(run, {.box = {0, 0, 300, 312}}).texts(), HasSubstr("…=green|"));
  EXPECT_THAT(ShownRows(run).texts(), HasSubstr("|1|城市=北京|1|color=green|"));
}

TEST(Logs, ACompareAndSwapNamesItsCondition) {
  session::Session run = run_of("until leader any\ncas x absent 1\ntick 5\ncas x 1 2\ntick 5\n");
  EXPECT_THAT(ShownRows(run).texts(), HasSubstr("|x=1 if no x|1|x=2 if x=1|"));
}

// The retry of x=5 becomes entry 9 after x=9, and the first copy has been compacted.
TEST(SkippedEntry, IsMarkedOnceItsNodeHasAppliedIt) {
  session::Session run = run_of(
      "seed 1\nnodes 5\nrules 7\nset apply-latency 0.5\ntick 17.157\ncut n1 n2\nheal\nput x 5\n"
      "put y 2\ncrash n1\nrestart n1\ntick 2.848\npartition {n2}\ntick 11.175\nput x 6\ntick "
      "2.147\n"
      "put x 7\ntick 7.087\nget x\ntick 5.03\nput x 8\ntick 3.233\ncrash n3\ntick 14.126\nput x 9\n"
      "tick 2.766\ncompact n1\ntick 2.013\nheal\ntick 4.763\nrestart n3\ntick 4.201\nput x 10\n"
      "tick 6\n");
  // A later write of the key must not take the mark away.
  EXPECT_THAT(ShownRows(run).texts(1), HasSubstr("|(x=5)|"));
  ASSERT_TRUE(run.seek(session::AtTick{{71200}}));
  const ShownRows rows(run);
  EXPECT_THAT(rows.texts(), HasSubstr("|9 skipped|"));
  EXPECT_THAT(rows.texts(1), HasSubstr("|x=9|"));
  EXPECT_THAT(rows.texts(1), HasSubstr("|(x=5)|"));
  EXPECT_THAT(rows.texts(5), HasSubstr("|x=5|"));
  lesson::Covers covers;
  covers.add({lesson::Coverable::kStore, {1}});
  EXPECT_THAT(ShownRows(run, {.box = kPanel}, covers).texts(), Not(HasSubstr("skipped")));

  presenting::Stage stage;
  stage.show(run);
  const picture::Content content = presenting::content_of(stage, {});
  const flaws::Drawn wall = flaws::drawn(
      flaws::slide_frames().front(), [&](const auto& pen, const picture::Frame& frame) {
        return picture::draw(pen, frame, {content, {.form = picture::Form::kFreePlay}, {}});
      });
  EXPECT_THAT(wall.text(), HasSubstr("\n(x=5)\n"));
  EXPECT_THAT(wall.text(), HasSubstr("\n9 skipped\n"));
}

TEST(SkippedEntry, IsNotMarkedIfTheStoreHasAppliedItAgain) {
  const auto texts_with = [](const std::string& before, const std::string& after) {
    session::Session run =
        run_of("set election-tick 200\ncampaign n1\nuntil converged\n" + before +
               "append x a\nuntil in-flight reply n1->* = 1\ndrop reply n1->*\ncrash n1\n"
               "campaign n2\ntick 60\n" +
               after + "put x b\ntick 40\n");
    EXPECT_EQ(run.view().nodes[1].applied, raft::Index{5});
    return ShownRows(run).texts();
  };
  EXPECT_THAT(texts_with("", ""), HasSubstr("|(x+=a)|"));
  EXPECT_THAT(texts_with("mistake no-dedupe on\n", ""), Not(HasSubstr("(x+=a)")));
  EXPECT_THAT(texts_with("mistake no-dedupe on\n", "mistake no-dedupe off\n"),
              Not(HasSubstr("(x+=a)")));
}

// Returns the texts that cannot be read, and the cells that lack their term.
std::string flaws_of_rows(const presenting::Stage& stage, const LogsLook& look) {
  const ShownRows rows(stage.view(), look, stage.marks());
  const Parts& parts = rows.parts;
  std::string found = unreadable(rows.list, look.box);
  std::vector<bool> has_text(parts.all.size() + 1);
  for (const Shape& shape : rows.list.shapes())
    has_text[shape.part] = has_text[shape.part] || shape.kind == ShapeKind::kText;
  for (std::size_t i = 0; i < parts.all.size(); ++i) {
    const Part& part = parts.all[i];
    if (part.kind == PartKind::kEntries && part.parent != 0 && !has_text[i + 1] && look.box.w > 800)
      found += "no term at entry " + std::to_string(part.subject.first) + "\n";
  }
  return found;
}

TEST(Logs, OfUntidyRunsStayReadableInAnyPanel) {
  const std::vector<LogsLook> looks = {{.box = {0, 0, 1920, 230}, .legend = true},
                                       {.box = {0, 0, 905, 166}, .legend = true},
                                       {.box = {0, 0, 1024, 130}},
                                       {.box = {0, 0, 660, 260}, .legend = true, .progress = true},
                                       {.box = {0, 0, 450, 180}},
                                       {.box = {0, 0, 390, 166}},
                                       {.box = {0, 0, 360, 520}, .upright = true, .legend = true}};
  for (const std::uint64_t seed : claims::seeds_to_play(12)) {
    const words::LanguageScope language(seed % 2 == 0 ? words::Language::kChinese
                                                      : words::Language::kEnglish);
    const claims::UntidyRun run = claims::untidy_run(seed);
    claims::keep_scenario(run, seed);
    session::Session session = *session::Session::replay(run.recording, session::AtEvent{0});
    presenting::Stage stage;
    for (const sim::Position moment : run.moments) {
      ASSERT_TRUE(session.seek(session::AtPosition{moment}));
      stage.show(session);
      for (const LogsLook& look : looks)
        ASSERT_EQ(flaws_of_rows(stage, look), "")
            << "seed " << seed << ", event " << moment.events << ", width " << look.box.w;
    }
  }
}

}  // namespace
}  // namespace scene
