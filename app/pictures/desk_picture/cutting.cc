#include "app/pictures/desk_picture/cutting.h"

#include <string>

#include "app/pictures/desk_picture/leadership.h"
#include "app/pictures/signs/ring_places.h"
#include "app/pictures/signs/signs.h"
#include "app/simulation/analysis/nodes.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;

namespace {

// Returns a positive number if `p` lies on one side of the line from `a` to `b`, and a negative
// number if it lies on the other.
float side_of(Point a, Point b, Point p) {
  return (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x);
}

bool cross(Point a, Point b, Point p, Point q) {
  return side_of(a, b, p) * side_of(a, b, q) < 0 && side_of(p, q, a) * side_of(p, q, b) < 0;
}

}  // namespace

bool is_whole(const sim::ClusterView& view, const std::vector<std::vector<raft::NodeId>>& islands) {
  return std::none_of(view.links.begin(), view.links.end(), [&](const sim::LinkView& link) {
    return link.cut && std::any_of(islands.begin(), islands.end(), [&](const auto& island) {
             return analysis::lists(island, link.from.node) &&
                    analysis::lists(island, link.to.node);
           });
  });
}

std::vector<sim::Command> commands_of(const sim::ClusterView& view, const Parting& parting) {
  if (parting.empty()) return {};
  if (parting.parts && is_whole(view, parting.islands)) return {sim::Partition{parting.islands}};
  std::vector<sim::Command> out;
  for (const auto& [a, b] : parting.links) out.emplace_back(sim::Cut{{a, 0}, {b, 0}, true});
  return out;
}

Parting parting_of(const sim::ClusterView& view, const std::map<NodeId, Point>& places, Point from,
                   Point to) {
  Parting out;
  for (const auto& island : analysis::islands_of(view)) {
    std::vector<std::pair<NodeId, NodeId>> crossed, between;
    std::vector<NodeId> left, right;
    for (std::size_t i = 0; i < island.size(); ++i) {
      const Point p = places.at(island[i]);
      (side_of(from, to, p) > 0 ? left : right).push_back(island[i]);
      for (std::size_t j = i + 1; j < island.size(); ++j) {
        if (analysis::are_apart(view, island[i], island[j])) continue;
        const Point q = places.at(island[j]);
        if (cross(from, to, p, q)) crossed.emplace_back(island[i], island[j]);
        if (side_of(from, to, p) * side_of(from, to, q) < 0)
          between.emplace_back(island[i], island[j]);
      }
    }
    // If the line crosses only one of several links between its two sides, cut only that link. If
    // it crosses more, cut all links between the sides.
    const bool parts = !crossed.empty() && (crossed.size() > 1 || between.size() == 1);
    const auto& links = parts ? between : crossed;
    out.links.insert(out.links.end(), links.begin(), links.end());
    out.parts = out.parts || parts;
    if (parts) {
      out.islands.push_back(std::move(left));
      out.islands.push_back(std::move(right));
    } else {
      out.islands.push_back(island);
    }
  }
  return out;
}

void draw_parting(const Pen& pen, const sim::ClusterView& view, const picture::DrawnRing& ring,
                  Point from, Point to) {
  const Theme& theme = pen.t;
  DisplayList& list = pen.list;
  const Parting parting = parting_of(view, ring.places, from, to);
  for (const auto& [a, b] : parting.links)
    list.line(ring.places.at(a), ring.places.at(b),
              pen.dashed(theme.danger.faded(0.8F), 1.6F, 3, 6));
  if (from != to) picture::draw_zigzag(picture::Brush(pen), from, to, 9);
  if (parting.empty()) return;
  std::string words;
  if (parting.parts) {
    for (const auto& island : parting.islands) {
      const analysis::Strength strength = analysis::strength_of(view, island);
      const bool majority = strength.tally.is_majority() && !covers_majority(view);
      std::vector<Point> nodes;
      for (const NodeId node : island) nodes.push_back(ring.places.at(node));
      list.path(picture::hull_of(nodes, ring.r + 20), true,
                majority ? pen.stroked(theme.accent, 2) : pen.dashed(theme.control, 1.8f, 6, 5));
      words += (words.empty() ? "" : "  |  ") +
               (covers_majority(view)
                    ? "?"
                    : tr("{1} of {2}", strength.tally.voters.have, strength.tally.voters.of));
    }
  } else {
    words = tr("cuts {1} and {2} from each other", words::node_label(parting.links.front().first),
               words::node_label(parting.links.front().second));
  }
  const Style style{.size = 16, .color = theme.ink, .weight = 600, .anchor = Anchor::kMiddle};
  const float w = list.width(words, style) + 24;
  const Point at{to.x, to.y - 30};
  list.rect({at.x - w / 2, at.y - 15, w, 30}, 15, {.fill = theme.raised, .stroke = theme.control});
  list.text(at.x, at.y + 5.5f, words, style);
}

}  // namespace scene
