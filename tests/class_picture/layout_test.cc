// The layout of the class picture at its limits.
#include <gmock/gmock.h>

#include "tests/class_picture/flaws.h"

namespace picture {
namespace {

Content cluster_of(std::uint64_t nodes, const std::vector<Stretch>& stretches) {
  Content content;
  content.islands = {{}};
  for (std::uint64_t id = 1; id <= nodes; ++id) {
    const Log log{.last = stretches.back().last,
                  .stretches = stretches,
                  .commands = {{stretches.back().last, "x=1"}}};
    content.nodes.push_back({.id = {id},
                             .name = "n" + std::to_string(id),
                             .role = id == 1 ? Role::kLeader : Role::kFollower,
                             .term = stretches.back().term,
                             .log = log});
    content.islands.front().nodes.push_back({id});
  }
  return content;
}

std::string flaws_of(const Content& content, const Words& words, Form form) {
  std::string found;
  for (const Frame& frame : flaws::slide_frames()) {
    const flaws::Drawn picture = flaws::drawn(frame, [&](const auto& pen, const Frame& in) {
      return draw(pen, in, {content, needs_of(content, form), words});
    });
    found +=
        flaws::of_layout(picture) + flaws::of_covering(picture) + flaws::of_words(picture, words);
    if (picture.all(MarkKind::kNode).size() != content.nodes.size()) found += "a node is missing\n";
  }
  return found;
}

std::string repeated(const std::string& text, int times) {
  std::string all;
  while (times-- > 0) all += text;
  return all;
}

TEST(ClassLayout, NoTextIsEverCut) {
  const Content content = cluster_of(5, {{1, 3, {1}}});
  for (const std::string& text :
       {repeated("A long sentence. ", 12), repeated("A long sentence. ", 150), repeated("W", 400),
        repeated("很长的一句话，", 60), std::string("a\x01\xFF b")}) {
    for (const Form form : {Form::kRing, Form::kRows}) {
      EXPECT_EQ(flaws_of(content, {.headline = text}, form), "");
      EXPECT_EQ(flaws_of(content, {.headline = "H", .text = {{{text}, {"bold", true}}}}, form), "");
      EXPECT_EQ(flaws_of(content,
                         {.headline = "H",
                          .options = {{text, true, 0.7F}, {"B", false, 0.3F}},
                          .tallied = true},
                         form),
                "");
    }
  }
  EXPECT_EQ(
      flaws_of(content, {.headline = "H", .options = std::vector<Option>(30, {"One of many"})},
               Form::kRows),
      "");
}

TEST(ClassLayout, OneToNineNodesWithHugeLogsAndTermsFit) {
  for (std::uint64_t nodes = 1; nodes <= 9; ++nodes) {
    Content content = cluster_of(
        nodes, {{1, 999'990, {7}, EntryState::kCommitted}, {999'991, 1'000'000, {12345}}});
    content.nodes.back().term = Term{54321};
    content.highlights = {{500, 500}};
    for (const Form form : {Form::kRing, Form::kRows, Form::kFreePlay})
      EXPECT_EQ(flaws_of(content, {.headline = "H"}, form), "") << nodes << " nodes";
  }
}

}  // namespace
}  // namespace picture
