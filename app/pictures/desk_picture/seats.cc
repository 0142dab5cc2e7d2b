#include "app/pictures/desk_picture/seats.h"

#include <algorithm>

#include "app/pictures/desk_picture/leadership.h"
#include "app/simulation/analysis/nodes.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/teller/labels.h"
#include "raft/conf_change.h"

namespace scene {
namespace {

using raft::NodeId;
using Move = Seat::Move;

// In radii.
constexpr float kSeatStep = 2.7F, kSeatHeight = 3, kMajorityBar = 0.7F, kBetweenRows = 1.6F;

// Returns the candidate of the highest term. Returns null if there is none, or if a node leads.
const sim::NodeView* seeking_votes(const sim::ClusterView& view) {
  const sim::NodeView* asking = nullptr;
  for (const sim::NodeView& node : view.nodes) {
    const bool asks = node.state == sim::NodeState::kUp && node.role == sim::RoleName::kCandidate;
    if (asks && (asking == nullptr || node.term > asking->term)) asking = &node;
  }
  return view.leader == raft::kNoNode ? asking : nullptr;
}

// Returns the nodes that count for a majority now.
std::vector<NodeId> counting(const sim::ClusterView& view) {
  if (const sim::NodeView* asking = seeking_votes(view)) return asking->votes.granted;
  std::vector<NodeId> all;
  for (const sim::NodeView& node : view.nodes) all.push_back(node.id);
  return analysis::strength_of(view, all).nodes;
}

// Returns the changes that the leader has appended, but not applied yet.
std::vector<raft::ConfChangeSingle> proposed(const sim::ClusterView& view) {
  constexpr std::uint64_t kMostLooks = 64;
  const sim::NodeView* leader = view.node(view.leader);
  if (leader == nullptr || leader->log == nullptr || leader->unknown.applied) return {};
  const std::uint64_t first = std::max(leader->applied.value + 1, leader->first.value);
  for (std::uint64_t i = first; i <= std::min(leader->last.value, first + kMostLooks); ++i) {
    const raft::EntryPtr entry = leader->log->entry({i});
    if (entry == nullptr || entry->type == raft::EntryType::kNormal) continue;
    if (const auto change = raft::decode_conf_change(entry->type, entry->data))
      return change->changes;
  }
  return {};
}

float row_width(std::size_t seats) { return kSeatStep * static_cast<float>(seats) + kMajorityBar; }

float standing_width(const Seats& seats) {
  return seats.standing.empty() ? 0 : row_width(seats.standing.size());
}

// An arrow points into the seat of a node that joins, and out of the seat of one that leaves.
void draw_move(const Pen& pen, Move move, Point at, float r) {
  if (move == Move::kStays) return;
  const Point badge{at.x + 1.05F * r, at.y - 1.05F * r};
  const float heading = move == Move::kLeaves ? 45 : 225, size = 0.5F * r;
  pen.list.circle(badge.x, badge.y, size + 1, {.fill = pen.t.canvas});
  pen.list.circle(badge.x, badge.y, size,
                  {.fill = move == Move::kLeaves ? pen.t.danger : pen.t.ink2});
  const Point tip = polar(badge.x, badge.y, 0.6F * size, heading);
  const Paint line{.stroke = pen.t.canvas, .width = 0.26F * size, .round = true};
  pen.list.line(polar(badge.x, badge.y, -0.6F * size, heading), tip, line);
  pen.list.path({polar(tip.x, tip.y, 0.7F * size, heading + 135), tip,
                 polar(tip.x, tip.y, 0.7F * size, heading - 135)},
                false, line);
}

void draw_member(const Pen& pen, const Seat& seat, Point at, float r, bool seated) {
  if (seated) {
    const float side = 1.16F * r, floor = at.y + 1.22F * r;
    pen.list.path({{at.x - side, at.y + 0.4F * r},
                   {at.x - side, floor},
                   {at.x + side, floor},
                   {at.x + side, at.y + 0.4F * r}},
                  false, {.stroke = pen.t.ink2, .width = 0.16F * r, .round = true});
  }
  const bool filled = seated && seat.counts;
  const Paint hollow{.fill = pen.t.canvas,
                     .stroke = pen.t.control,
                     .width = 0.1F * r,
                     .dash_on = seated ? 0.28F * r : 0,
                     .dash_off = 0.2F * r};
  pen.list.circle(at.x, at.y, 0.96F * r, filled ? Paint{.fill = pen.t.ink} : hollow);
  pen.list.text(at.x, at.y + 0.36F * r, words::node_label(seat.node),
                {.size = r,
                 .color = filled ? pen.t.canvas : pen.t.ink2,
                 .weight = 600,
                 .anchor = Anchor::kMiddle});
  draw_move(pen, seat.move, at, r);
}

void draw_seat_row(const Pen& pen, const std::vector<Seat>& row, bool majority, Point left,
                   float r) {
  float x = left.x;
  for (std::size_t i = 0; i < row.size(); ++i) {
    draw_member(pen, row[i], {x + kSeatStep * r / 2, left.y}, r, true);
    x += kSeatStep * r;
    if (!majority || i + 1 != analysis::majority_of(row.size())) continue;
    const float bar = x + kMajorityBar * r / 2;
    pen.list.line({bar, left.y - 1.3F * r}, {bar, left.y + 1.3F * r},
                  {.stroke = pen.t.ink, .width = 0.18F * r});
    x += kMajorityBar * r;
  }
}

}  // namespace

Seats seats_of(const sim::ClusterView& view) {
  const raft::ConfState* members = view.members();
  if (members == nullptr || members->voters.empty()) return {};
  const std::vector<NodeId> counted = counting(view);
  const std::vector<raft::ConfChangeSingle> changes = proposed(view);
  const auto is_proposed = [&](NodeId node, bool as_voter) {
    return std::any_of(changes.begin(), changes.end(), [&](const raft::ConfChangeSingle& change) {
      return change.node == node && (change.type == raft::ConfChangeType::kAddNode) == as_voter;
    });
  };
  const bool joint = !members->outgoing.empty();
  Seats seats{.rows = {},
              .standing = {},
              .majority = !covers_majority(view),
              .election = seeking_votes(view) != nullptr};
  for (const std::vector<NodeId>* voters : {&members->outgoing, &members->voters}) {
    if (voters->empty()) continue;
    std::vector<Seat>& row = seats.rows.emplace_back();
    for (const NodeId node : *voters) {
      const bool leaves = !analysis::lists(members->voters, node) || is_proposed(node, false);
      const bool joins = joint && !analysis::lists(members->outgoing, node);
      row.push_back({node, analysis::lists(counted, node),
                     leaves  ? Move::kLeaves
                     : joins ? Move::kJoins
                             : Move::kStays});
    }
    std::stable_partition(row.begin(), row.end(), [](const Seat& seat) { return seat.counts; });
  }
  for (const sim::NodeView& node : view.nodes) {
    const bool waits = is_proposed(node.id, true) && !analysis::lists(members->voters, node.id);
    if (waits || analysis::lists(members->learners, node.id))
      seats.standing.push_back({node.id, false, waits ? Move::kJoins : Move::kStays});
  }
  return seats;
}

Point seats_size(const Seats& seats, const SeatStyle& style) {
  if (seats.rows.empty()) return {};
  float widest = 0, all = -kBetweenRows;
  for (const std::vector<Seat>& row : seats.rows) {
    widest = std::max(widest, row_width(row.size()));
    all += row_width(row.size()) + kBetweenRows;
  }
  const float rows = style.stacked ? static_cast<float>(seats.rows.size()) : 1;
  return {((style.stacked ? widest : all) + standing_width(seats)) * style.r,
          rows * kSeatHeight * style.r};
}

void draw_seats(const Pen& pen, const Seats& seats, Point corner, const SeatStyle& style) {
  const float r = style.r;
  const Point size = seats_size(seats, style);
  Point left{corner.x, corner.y + (kSeatHeight / 2 + 0.1F) * r};
  for (const std::vector<Seat>& row : seats.rows) {
    draw_seat_row(pen, row, seats.majority, left, r);
    if (style.stacked) {
      left.y += kSeatHeight * r;
      continue;
    }
    left.x += (row_width(row.size()) + kBetweenRows) * r;
    if (&row != &seats.rows.back())
      pen.list.text(left.x - kBetweenRows * r / 2, left.y + 0.45F * r, "&",
                    {.size = 1.3F * r, .color = pen.t.ink2, .anchor = Anchor::kMiddle});
  }
  float x = corner.x + size.x - kSeatStep * r * static_cast<float>(seats.standing.size());
  for (const Seat& seat : seats.standing) {
    draw_member(pen, seat, {x + kSeatStep * r / 2, corner.y + size.y / 2 + 0.1F * r}, r, false);
    x += kSeatStep * r;
  }
}

}  // namespace scene
