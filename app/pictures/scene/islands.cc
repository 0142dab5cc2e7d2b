#include "app/pictures/scene/islands.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "app/pictures/scene/log_cells.h"
#include "app/pictures/scene/node_glyph.h"
#include "app/pictures/scene/ring_parts.h"
#include "app/simulation/analysis/island_verdict.h"
#include "app/simulation/analysis/reach.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;

bool holds(const std::vector<NodeId>& nodes, NodeId id) {
  return std::find(nodes.begin(), nodes.end(), id) != nodes.end();
}

namespace {

// Assigns the nodes to `slots`. They keep their order around the ring, rotated so that they move as
// little as possible.
std::vector<NodeId> turned(std::vector<NodeId> nodes, const std::vector<Point>& slots,
                           const std::map<NodeId, Point>& places) {
  const std::size_t n = nodes.size();
  Point middle{0, 0};
  for (const NodeId node : nodes) {
    middle.x += places.at(node).x / static_cast<float>(n);
    middle.y += places.at(node).y / static_cast<float>(n);
  }
  const auto from_middle = [&](NodeId node) {
    return Point{places.at(node).x - middle.x, places.at(node).y - middle.y};
  };
  std::stable_sort(nodes.begin(), nodes.end(), [&](NodeId a, NodeId b) {
    const Point p = from_middle(a), q = from_middle(b);
    return std::atan2(p.x, -p.y) < std::atan2(q.x, -q.y);
  });
  std::vector<NodeId> best = nodes;
  float least = -1;
  for (std::size_t turn = 0; turn < n; ++turn) {
    float way = 0;
    for (std::size_t i = 0; i < n; ++i) {
      const Point p = from_middle(nodes[i]);
      way += std::hypot(p.x - slots[i].x, p.y - slots[i].y);
    }
    if (least < 0 || way < least - 0.5f) {
      least = way;
      best = nodes;
    }
    std::rotate(nodes.begin(), nodes.begin() + 1, nodes.end());
  }
  return best;
}

// Divides the total width `lands` among the islands. Those with more nodes get more, and none gets
// less than `least`, the width that one node needs.
std::vector<float> widths_of(const std::vector<Island>& islands, float lands, float least) {
  std::vector<float> out(islands.size(), 0);
  const auto share = [](const Island& island) {
    return island.nodes.size() == 1 ? 0.5f : island.nodes.size() == 2 ? 0.8f : 1.5f;
  };
  // Widening one island to `least` leaves less room for the others, so repeat.
  for (bool raised = true; raised;) {
    raised = false;
    float free = lands, shares = 0;
    for (std::size_t i = 0; i < islands.size(); ++i) {
      if (out[i] == least) free -= least;
      if (out[i] != least) shares += share(islands[i]);
    }
    for (std::size_t i = 0; i < islands.size(); ++i) {
      if (out[i] == least) continue;
      out[i] = free * share(islands[i]) / shares;
      if (out[i] >= least) continue;
      out[i] = least;
      raised = true;
    }
  }
  return out;
}

}  // namespace

std::vector<Island> place_islands(const std::vector<std::vector<NodeId>>& groups,
                                  const IslandRoom& room, std::map<NodeId, Point>& places) {
  std::vector<Island> out;
  for (const auto& nodes : groups) out.push_back({nodes, {}});
  // Keep the islands in the left-to-right order that their nodes have in the ring.
  const auto middle = [&](const Island& island) {
    float sum = 0;
    for (const NodeId node : island.nodes) sum += places.at(node).x;
    return sum / static_cast<float>(island.nodes.size());
  };
  std::stable_sort(out.begin(), out.end(),
                   [&](const Island& a, const Island& b) { return middle(a) < middle(b); });

  const float shore = room.node + (room.small ? 8 : 22);
  // With two islands on a wide stage, the captions lie at the left and right of the picture.
  const bool beside = !room.small && out.size() == 2 && room.stage.w > 1250;
  const float margin = beside ? 280 : 10, foot = beside ? 0 : 42;
  // With many islands, the gaps between them get narrow.
  const auto count = static_cast<float>(out.size());
  const float water = std::clamp((room.stage.w - 2 * margin - 2 * shore * count) / (count - 1),
                                 4.0f, room.small ? 44.0f : 120.0f);
  const float lands = room.stage.w - 2 * margin - water * static_cast<float>(out.size() - 1);
  const std::vector<float> widths = widths_of(out, lands, 2 * shore);
  float x = room.stage.x + margin;
  for (Island& island : out) {
    const float w = widths[static_cast<std::size_t>(&island - out.data())];
    const Box land{x + shore, room.stage.y + shore, std::max(2.0f, w - 2 * shore),
                   std::max(2.0f, room.stage.h - 2 * shore - foot)};
    x += w + water;
    const Point centre{land.x + land.w / 2, land.y + land.h / 2};
    const std::size_t n = island.nodes.size();
    const float ry = std::min(land.h / 2, std::max(1.1f * land.w, 2.2f * room.node)),
                rx = std::min(land.w / 2, 1.6f * ry);
    // On a narrow island a ring of nodes would overlap, so they stand in a column.
    const bool column = n > 2 && rx < room.node && land.h > static_cast<float>(n - 1) * room.node;
    std::vector<Point> slots;
    for (std::size_t i = 0; i < n; ++i) {
      Point unit{0, 0};
      if (n == 2) unit = {i == 0 ? -0.25f : 0.25f, i == 0 ? -0.8f : 0.8f};
      if (n > 2) unit = polar(0, 0, 1, 360 * static_cast<float>(i) / static_cast<float>(n));
      const float down =
          static_cast<float>(i) / static_cast<float>(std::max<std::size_t>(n, 2) - 1);
      slots.push_back(column ? Point{0, (down - 0.5f) * land.h} : Point{unit.x * rx, unit.y * ry});
    }
    const std::vector<NodeId> order = turned(island.nodes, slots, places);
    for (std::size_t i = 0; i < n; ++i)
      places[order[i]] = {centre.x + slots[i].x, centre.y + slots[i].y};
    island.below = !beside;
    const bool first = &island == &out.front();
    if (beside) {
      island.anchor = first ? Anchor::kEnd : Anchor::kStart;
      island.words = {first ? centre.x - rx - shore - 24 : centre.x + rx + shore + 24,
                      room.stage.y + room.stage.h * 0.36f};
    } else {
      island.anchor = Anchor::kMiddle;
      island.words = {centre.x, room.stage.bottom() - foot + 24};
    }
  }
  return out;
}

bool covers_majority(const sim::ClusterView& view) {
  return !view.nodes.empty() && view.nodes.front().unknown.majority;
}

bool leads_in_vain(const sim::ClusterView& view, const sim::NodeView& node) {
  return analysis::is_up(node) && analysis::leads(node) && !covers_majority(view) &&
         analysis::is_cut_off(view, node);
}

void draw_islands(const RingContext& c) {
  for (const Island& island : c.layout.islands) {
    const float shore = c.layout.r + (c.input.small ? 26.0f : 44.0f);
    for (const float wide : {9.0f, 0.0f}) {
      Paint paint = c.pen().stroked(wide > 0 ? c.t.mesh.faded(0.5f) : c.t.mesh, 1.3f);
      if (wide == 0) paint.fill = c.t.floor;
      c.list.path(outline_of(c.layout, island.nodes, shore + wide, 36), true, paint);
    }
  }
}

namespace {

using analysis::IslandVerdict;

std::string island_title(IslandVerdict verdict, NodeId centre) {
  if (verdict == IslandVerdict::kNotKnown) return tr("A majority?");
  if (verdict == IslandVerdict::kNotForCentre) return tr("No majority for {1}", node_label(centre));
  return tr(verdict == IslandVerdict::kMajority ? "Majority" : "No majority");
}

std::string ruler_words(const sim::ClusterView& view, const Island& island, IslandVerdict verdict) {
  const sim::NodeView* leader = analysis::leader_among(view, island.nodes);
  if (leader == nullptr)
    return tr(verdict == IslandVerdict::kNoMajority ? "nobody can be elected" : "nobody leads yet");
  const std::string name = node_label(leader->id);
  if (leader->unknown.running) return tr("{1}: {2}", name, role_label(*leader));
  return verdict == IslandVerdict::kMajority
             ? tr("{1} leads term {2}", name, term_text(leader->term))
             : tr("{1} still leads term {2}", name, term_text(leader->term));
}

// Draws the voters that count for this island, then a dividing line, then the other voters.
void draw_voters(const RingContext& c, const Island& island, const analysis::Strength& strength,
                 const std::string& count, Point at) {
  const raft::ConfState* members = c.view.members();
  if (members == nullptr) return;
  constexpr float kStep = 30, kR = 12;
  const Style figure{.size = 16, .color = c.t.ink, .weight = 600};
  const float words = c.list.width(count, figure) + 14;
  const float wide = words + kStep * static_cast<float>(members->voters.size()) + 8;
  float x = island.anchor == Anchor::kEnd ? at.x - wide : at.x;
  c.list.text(x, at.y + 5.5f, count, figure);
  x += words + kR;
  const Style name{.size = 13, .color = c.t.on_accent, .weight = 600, .anchor = Anchor::kMiddle};
  Style other = name;
  other.color = c.t.ink3;
  for (const bool here : {true, false}) {
    for (const NodeId voter : members->voters) {
      if (holds(strength.nodes, voter) != here) continue;
      c.list.circle(x, at.y, kR,
                    here ? Paint{.fill = c.t.accent} : c.pen().dashed(c.t.control, 1.3f, 3, 2.5f));
      c.list.text(x, at.y + 4.5f, node_label(voter), here ? name : other);
      x += kStep;
    }
    if (!here) continue;
    c.list.line({x - kStep / 2 + 4, at.y - kR}, {x - kStep / 2 + 4, at.y + kR},
                c.pen().stroked(c.t.ink, 2));
    x += 8;
  }
}

}  // namespace

void draw_island_words(const RingContext& c) {
  for (const Island& island : c.layout.islands) {
    const analysis::Strength strength = analysis::strength_of(c.view, island.nodes);
    std::string count = tr("{1} out of {2}", strength.tally.voters.have, strength.tally.voters.of);
    if (strength.tally.outgoing.of > 0)
      count = tr("{1} and {2}", count,
                 tr("{1} out of {2}", strength.tally.outgoing.have, strength.tally.outgoing.of));
    const IslandVerdict verdict = analysis::verdict_of(c.view, island.nodes, strength);
    const std::string title = island_title(verdict, strength.centre);
    Point at = island.words;
    if (covers_majority(c.view)) {
      // The lesson asks which island has a majority, so do not show the answer.
      c.list.text(at.x, at.y, tr("A majority?"),
                  {.size = island.below ? 14.0f : 20.0f,
                   .color = c.t.ink2,
                   .weight = 600,
                   .anchor = island.anchor});
      continue;
    }
    if (island.below) {
      const Style style{.size = 14, .color = c.t.ink, .weight = 600, .anchor = island.anchor};
      std::string words = title + ", " + count;
      // With little room, only the island with a majority says so.
      const float room = c.input.stage.w / static_cast<float>(c.layout.islands.size());
      if (c.list.width(words, style) + 8 > room)
        words = verdict == IslandVerdict::kNoMajority ? count : title;
      const float half = c.list.width(words, style) / 2 + 4;
      const Box& stage = c.input.stage;
      at.x = std::max(std::min(at.x, stage.right() - half), stage.x + half);
      c.list.text(at.x, at.y, words, style);
      continue;
    }
    c.list.text(at.x, at.y, title,
                {.size = 20, .color = c.t.ink, .weight = 600, .anchor = island.anchor});
    const float room = island.anchor == Anchor::kEnd ? at.x - c.input.stage.x - 12
                                                     : c.input.stage.right() - at.x - 12;
    const Style line{.size = 14, .color = c.t.ink2, .anchor = island.anchor};
    c.list.text_within(at.x, at.y + 26, ruler_words(c.view, island, verdict), room, line);
    float y = at.y + 26;
    if (!strength.tally.is_majority() && analysis::leader_among(c.view, island.nodes) != nullptr)
      c.list.text(at.x, y += 20, tr("and can commit nothing"), line);
    draw_voters(c, island, strength, count, {at.x, y + 30});
    std::size_t waiting = 0;
    for (const sim::RequestView& request : c.view.requests)
      waiting += request.outcome == sim::Outcome::kPending && holds(island.nodes, request.asked);
    if (waiting > 0) c.list.text(at.x, y + 66, waiting_words(waiting), line);
  }
}

}  // namespace scene
