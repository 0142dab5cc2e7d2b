#include "app/pictures/class_picture/majorities.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "app/pictures/class_picture/stage.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;

// The nodes in the dotted circle alone, in both circles, and in the solid one alone.
std::array<std::vector<const Node*>, 3> groups_of(const Majorities& majorities,
                                                  const Content& content) {
  std::array<std::vector<const Node*>, 3> groups;
  auto& [others, shared, own] = groups;
  for (const Node& node : content.nodes) {
    const bool is_given = std::count(majorities.given.begin(), majorities.given.end(), node.id) > 0;
    if (!is_given) others.push_back(&node);
  }
  for (const NodeId id : majorities.given) {
    if (const Node* node = content.node(id)) own.push_back(node);
  }
  while (!own.empty() && 2 * (others.size() + shared.size()) <= content.nodes.size()) {
    const auto taken = own.end() - 1 - static_cast<std::ptrdiff_t>(majorities.turn % own.size());
    shared.push_back(*taken);
    own.erase(taken);
  }
  return groups;
}

// Returns the outline of what two circles at one height share. It is empty if they do not cross.
std::vector<Point> lens_of(Point left, float left_r, Point right, float right_r) {
  constexpr int kPoints = 24;
  const float apart = right.x - left.x;
  std::vector<Point> outline;
  if (apart >= left_r + right_r) return outline;
  const auto add_arc = [&](Point centre, float r, float other_r, float side) {
    const float half = std::acos((apart * apart + r * r - other_r * other_r) / (2 * apart * r));
    for (int i = 0; i < kPoints; ++i) {
      const float angle = half * (2 * real(i) / kPoints - 1);
      outline.push_back(
          {centre.x + side * r * std::cos(angle), centre.y + side * r * std::sin(angle)});
    }
  };
  add_arc(left, left_r, right_r, 1);
  add_arc(right, right_r, left_r, -1);
  return outline;
}

}  // namespace

float least_height(const Majorities& /*majorities*/, bool /*narrow*/) { return 380; }

void draw_on(const Stage& stage, const Majorities& majorities) {
  constexpr float kLabels = 76, kApart = 0.63F;
  const Brush& brush = stage.brush;
  const Palette& c = brush.colours();
  const auto groups = groups_of(majorities, stage.content);
  const float r = std::min((stage.box.h - kLabels) / 2, stage.box.w / (2 + 2 * kApart) - 4);
  const Point middle{centre_of(stage.box).x, centre_of(stage.box).y + kLabels / 2};
  const float grown = stage.glide == nullptr ? 1 : stage.glide->grow(majorities.turn);
  const Point solid{middle.x + kApart * r, middle.y};
  const Point dotted_at{middle.x - r * (0.9F - (0.9F - kApart) * grown), middle.y};
  const float dotted_r = r * (0.68F + 0.32F * grown);
  brush.disc(solid, r, c.plate);
  if (const auto lens = lens_of(dotted_at, dotted_r, solid, r); !lens.empty())
    brush.shape(lens, c.highlight);
  brush.disc(solid, r, {}, {c.ink, 4});
  brush.disc(dotted_at, dotted_r, {}, dotted(c.ink, 5, 14));
  for (std::size_t group = 0; group < groups.size(); ++group) {
    const float count = real(groups[group].size()), row = r * std::min(0.84F, 1.5F / count);
    for (std::size_t i = 0; i < groups[group].size(); ++i) {
      const Point at{middle.x + 0.9F * r * (real(group) - 1),
                     middle.y + row * (real(i) - (count - 1) / 2)};
      Node node = *groups[group][i];
      node.timer = 0;
      draw_node(brush, node, {.at = at, .r = std::min(0.21F * r, 0.4F * row)});
    }
  }
  const bool has_reached = grown > 0.9F;
  const auto label = [&](float x, const std::string& words, std::size_t count) {
    brush.label({x, middle.y - r - 58}, words,
                {kSmallestText, c.ink, Font::kStrong, Anchor::kMiddle});
    brush.label({x, middle.y - r - 26}, tr("{1} of {2}", count, stage.content.nodes.size()),
                {kSmallestText, c.second_ink, Font::kPlain, Anchor::kMiddle});
  };
  label(middle.x - 0.8F * r, has_reached ? tr("another majority") : tr("too few"),
        groups[0].size() + (has_reached ? groups[1].size() : 0));
  label(middle.x + 0.8F * r, tr("a majority"), groups[1].size() + groups[2].size());
  if (has_reached && groups[1].size() == 1)
    brush.label({middle.x, middle.y + 0.21F * r + 30}, tr("in both"),
                {kSmallestText, c.ink, Font::kStrong, Anchor::kMiddle});
}

std::vector<std::string> described(const Majorities& majorities, const Content& content) {
  const auto groups = groups_of(majorities, content);
  const auto names = [&groups](std::size_t first, std::size_t last) {
    std::string all;
    for (std::size_t group = first; group <= last; ++group) {
      for (const Node* node : groups[group])
        all = all.empty() ? node->name : tr("{1}, {2}", all, node->name);
    }
    return all;
  };
  return {tr("A circle holds a majority: {1}.", names(1, 2)),
          tr("Another circle holds another majority: {1}.", names(0, 1)),
          tr("Both circles hold {1}.", names(1, 1))};
}

}  // namespace picture
