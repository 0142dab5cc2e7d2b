// The class picture in motion.
#include <gtest/gtest.h>

#include <cmath>

#include "app/pictures/signs/brush.h"
#include "tests/class_picture/flaws.h"

namespace picture {
namespace {

Content three_nodes(Role first, std::uint64_t last) {
  Content content;
  content.islands = {{.nodes = {{1}, {2}, {3}}}};
  for (std::uint64_t id = 1; id <= 3; ++id) {
    content.nodes.push_back({.id = {id},
                             .name = "n" + std::to_string(id),
                             .role = id == 1 ? first : Role::kFollower,
                             .term = Term{1},
                             .log = Log{.last = last, .stretches = {{1, last, {1}}}}});
  }
  return content;
}

flaws::Drawn frame_of(const Content& content, Form form, Glide* glide) {
  if (glide != nullptr) glide->pass(1.0 / 60);
  return flaws::drawn(flaws::slide_frames().front(), [&](const auto& pen, const Frame& frame) {
    return draw(pen, frame, {content, needs_of(content, form), {}, {}, glide});
  });
}

TEST(Glide, NodesMoveInSmallStepsAndEndExactlyAtTheStillPicture) {
  Content after = three_nodes(Role::kLeader, 2);
  after.messages = {
      {.id = 7, .from = {1}, .to = {2}, .kind = MessageKind::kVoteRequest, .term = {1}}};
  Glide glide;
  Point was = centre_of(frame_of(three_nodes(Role::kFollower, 1), Form::kRing, &glide)
                            .all(MarkKind::kNode)
                            .front()
                            .box);
  EXPECT_FALSE(glide.moving());
  int frames = 0;
  for (; frames == 0 || glide.moving(); ++frames) {
    const Point now =
        centre_of(frame_of(after, Form::kRows, &glide).all(MarkKind::kNode).front().box);
    ASSERT_LT(std::hypot(now.x - was.x, now.y - was.y), 30) << "frame " << frames;
    ASSERT_LT(frames, 60);
    was = now;
  }
  EXPECT_GT(frames, 30);
  EXPECT_TRUE(frame_of(after, Form::kRows, &glide)
                  .list.looks_as(frame_of(after, Form::kRows, nullptr).list));
}

TEST(Glide, AHeldMessageTravelsToItsPlaceAndIsGoneWhenItIsDelivered) {
  const Content without = three_nodes(Role::kLeader, 1);
  Content with = without;
  with.messages = {
      {.id = 7, .from = {1}, .to = {2}, .kind = MessageKind::kVoteRequest, .term = {1}}};
  Glide glide;
  frame_of(without, Form::kRows, &glide);
  float x = 0;
  int frames = 0;
  for (auto marks = frame_of(with, Form::kRows, &glide).all(MarkKind::kMessage); glide.moving();
       marks = frame_of(with, Form::kRows, &glide).all(MarkKind::kMessage), ++frames) {
    ASSERT_GT(marks.at(0).box.x, x);
    x = marks[0].box.x;
  }
  EXPECT_GT(frames, 5);
  EXPECT_TRUE(frame_of(without, Form::kRows, &glide).all(MarkKind::kMessage).empty());
}

TEST(Glide, AfterAJumpNothingMoves) {
  Glide glide;
  frame_of(three_nodes(Role::kFollower, 1), Form::kRing, &glide);
  glide.jump();
  const Content after = three_nodes(Role::kLeader, 3);
  EXPECT_TRUE(frame_of(after, Form::kRows, &glide)
                  .list.looks_as(frame_of(after, Form::kRows, nullptr).list));
  EXPECT_FALSE(glide.moving());
}

}  // namespace
}  // namespace picture
