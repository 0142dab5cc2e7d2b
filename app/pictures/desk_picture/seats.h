// Draws the members as seats. A row has a seat for each voter, and a bar after the last seat that a
// majority needs. A joint configuration has two rows, because both majorities count.
#pragma once

#include <cstdint>
#include <vector>

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/cluster/view.h"

namespace scene {

struct Seat {
  enum class Move : std::uint8_t { kStays, kJoins, kLeaves };
  raft::NodeId node;
  // It has voted for the candidate. Otherwise: it runs, and the leader can reach it.
  bool counts = false;
  Move move = Move::kStays;
  bool operator==(const Seat&) const = default;
};

struct Seats {
  std::vector<std::vector<Seat>> rows;  // the old voters first; in each, those that count first
  std::vector<Seat> standing;           // learners, and nodes that wait for a seat
  bool majority = true;                 // false: a lesson hides the bar
  bool election = false;                // the seats that count are a candidate's votes
};
Seats seats_of(const sim::ClusterView& view);

struct SeatStyle {
  float r = 11;
  bool stacked = true;  // the rows stand above each other
};
Point seats_size(const Seats& seats, const SeatStyle& style);
void draw_seats(const Pen& pen, const Seats& seats, Point corner, const SeatStyle& style);

}  // namespace scene
