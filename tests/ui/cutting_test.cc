// A line drawn across the ring cuts what it crosses, and the nodes go where their islands are.
#include <gtest/gtest.h>

#include <cmath>

#include "tests/ui/harness.h"

namespace ui {
namespace {

ImVec2 middle(Harness& h, const std::string& name) {
  const auto place = h.app().gui().widgets.find(name);
  if (!place) ADD_FAILURE() << "there is no " << name;
  return place ? ImVec2{(place->min.x + place->max.x) / 2, (place->min.y + place->max.y) / 2}
               : ImVec2{};
}

std::string last_line(Harness& h) {
  const auto commands = h.session().commands();
  return commands.empty() ? "" : commands.back().line;
}

TEST(Cutting, ALineAcrossTheRingPartsTheNodes) {
  Harness h(with_leader());
  h.frame(2);
  // Between n1 and n5 above, n3 and n4 below.
  const ImVec2 n1 = middle(h, "node:n1"), n5 = middle(h, "node:n5"), n4 = middle(h, "node:n4"),
               n3 = middle(h, "node:n3");
  h.drag({(n1.x + n5.x) / 2, n5.y - 90}, {(n3.x + n4.x) / 2, n4.y + 60});
  EXPECT_EQ(last_line(h), "partition {n4 n5} {n1 n2 n3}");
  EXPECT_EQ(h.view().partition.size(), 2u);
  // A line through one of the islands makes three.
  h.frame(60);
  const ImVec2 a = middle(h, "node:n4"), b = middle(h, "node:n5");
  const ImVec2 between{(a.x + b.x) / 2, (a.y + b.y) / 2};
  const float dx = b.y - a.y, dy = a.x - b.x, far = 70 / std::hypot(dx, dy);
  h.drag({between.x - dx * far, between.y - dy * far},
         {between.x + dx * far, between.y + dy * far});
  EXPECT_EQ(h.view().partition.size(), 3u);
}

TEST(Cutting, AShortLineCutsTheOneLinkThatItCrosses) {
  Harness h(with_leader());
  h.frame(2);
  const ImVec2 a = middle(h, "node:n1"), b = middle(h, "node:n2");
  const ImVec2 between{(a.x + b.x) / 2, (a.y + b.y) / 2};
  h.drag({between.x + 18, between.y - 30}, {between.x - 12, between.y + 20});
  EXPECT_EQ(last_line(h), "cut n1 n2");
  EXPECT_TRUE(h.view().partition.empty());
}

TEST(Cutting, AClickAndWhatBeginsAtANodeCutNothing) {
  Harness h(with_leader());
  h.frame(2);
  const std::size_t before = h.session().commands().size();
  const ImVec2 n1 = middle(h, "node:n1"), n3 = middle(h, "node:n3");
  h.drag(n1, n3);
  h.drag({n1.x - 150, n1.y + 120}, {n1.x - 147, n1.y + 121});
  EXPECT_EQ(h.session().commands().size(), before);
}

}  // namespace
}  // namespace ui
