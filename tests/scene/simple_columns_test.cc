// What stands for entries that have no card of their own.
#include "app/pictures/desk_picture/simple_columns.h"

#include <gtest/gtest.h>

#include "tests/scene/sample_view.h"

namespace scene {
namespace {

TEST(SimpleColumns, AFoldedColumnTellsWhereLogsDiffer) {
  Sample sample;
  const SampleLog longest(1, {1, 2, 2, 3, 3, 3, 4}), other(1, {1, 1, 1});
  for (sim::NodeView& node : sample.view.nodes) {
    node.log = &longest;
    node.last = node.durable = {7};
    node.commit = node.applied = {1};
  }
  sim::NodeView& behind = sample.view.nodes[4];
  behind.log = &other;
  behind.last = behind.durable = {3};
  sample.view.commit = {1};

  const std::vector<SimpleColumn> columns = simple_columns(sample.view, {.width = 130});
  ASSERT_FALSE(columns.empty());
  std::uint64_t folded = 0, differ = 0;
  for (const SimpleColumn& column : columns) {
    if (!column.folded) continue;
    ++folded;
    const bool same = column.last < 2 || column.first > 3;
    differ += !same;
    EXPECT_EQ(agree_on(sample.view, column), same) << column.first;
    for (const SimplePiece& piece : pieces_of(behind, nullptr, column, 5))
      EXPECT_EQ(piece.cell.term, raft::Term{1}) << column.first;
  }
  EXPECT_GT(folded, 0u);
  EXPECT_GT(differ, 0u);
}

TEST(SimpleColumns, AFoldedConflictIsStruckOutWithoutALeader) {
  Sample sample;
  const SampleLog stale(1, std::vector<std::uint64_t>(6, 1));
  sim::CommittedTerms committed;
  committed.learn(*sample.logs[1], {1}, {18});
  sim::NodeView& node = sample.view.nodes[4];
  node.log = &stale;
  node.commit = node.applied = {4};
  node.committed = &committed;
  sample.view.nodes[1].role = sim::RoleName::kFollower;
  sample.view.leader = {};

  SimpleLogsInput input;
  input.panel = {0, 0, 400, 300};
  const RoughMeasure measure;
  DisplayList list(measure);
  build_simple_logs(sample.view, input, layout_simple_logs(sample.view, input), dark_theme(), list);
  int struck = 0;
  for (const Shape& shape : list.shapes()) struck += shape.paint.stroke == dark_theme().danger;
  EXPECT_EQ(struck, 1);
}

TEST(SimpleColumns, PiecesAreOfOneTermAndAsSafeAsEachOther) {
  const Sample sample;
  const sim::NodeView& node =
      sample.view.nodes[3];  // terms 1 to 4; committed to 18, all applied to 17
  const SimpleColumn all{1, 20, true, 0, 0};
  std::vector<std::uint64_t> ends;
  for (const SimplePiece& piece : pieces_of(node, nullptr, all, 10)) {
    ends.push_back(piece.last);
    for (std::uint64_t i = piece.first; i <= piece.last; ++i)
      EXPECT_EQ(cell_view(node, i, nullptr).term, piece.cell.term) << i;
  }
  EXPECT_EQ(ends, (std::vector<std::uint64_t>{4, 9, 13, 18, 20}));
  const std::vector<SimplePiece> few = pieces_of(node, nullptr, all, 2);
  ASSERT_EQ(few.size(), 2u);
  EXPECT_EQ(few[1].last, 20u);
  EXPECT_EQ(few[1].cell.term, raft::Term{}) << "several";
}

}  // namespace
}  // namespace scene
