// A cut network as islands, on stages of every width.

#include <gtest/gtest.h>

#include "tests/scene/sample_view.h"

namespace scene {
namespace {

// Nothing passes between the first `count` nodes and the others.
void cut_off(sim::ClusterView& view, std::uint64_t count) {
  for (sim::LinkView& link : view.links)
    link.cut = (link.from.node.value <= count) != (link.to.node.value <= count);
}

TEST(Islands, LieOnTheStageWithTheirShores) {
  for (const std::uint64_t count : {1u, 2u, 3u}) {
    Sample sample;
    cut_off(sample.view, count);
    for (float w = 440; w < 1700; w += 60) {
      const Box stage{0, 0, w, 420};
      const bool small = w < 500;
      const RingLayout layout = layout_ring(sample.view, {stage, small});
      ASSERT_EQ(layout.islands.size(), 2u);
      EXPECT_GE(layout.islands[0].land.x, stage.x) << w;
      EXPECT_LT(layout.islands[0].land.right(), layout.islands[1].land.x) << w;
      EXPECT_LE(layout.islands[1].land.right(), stage.right()) << w;
      for (const Island& island : layout.islands) {
        for (const NodeId node : island.nodes)
          EXPECT_TRUE(island.land.inset(layout.r + layout.rim).contains(layout.places.at(node)))
              << w << ": n" << node.value << " of " << count;
      }
    }
  }
}

}  // namespace
}  // namespace scene
