// What lies between the nodes of the rows: the ways of the messages, and the cuts in them.
#pragma once

#include <array>
#include <vector>

#include "app/pictures/class_picture/grid.h"
#include "app/pictures/signs/tokens.h"

namespace picture {

// A lower row has no room for two tracks with words.
inline constexpr float kLeastSplitPitch = 70;

// The part of the lane that belongs to one row.
struct Lane {
  float end = 0;    // before the node, its badge and its word
  float track = 0;  // the height at which its messages run
  int cuts = 0;     // how many tracks show a cut link to a node in front
  // The height of the red track of a one-way cut, by the rank of the node in front. 0: there is
  // none.
  std::array<float, 2> one_way{};
};
// Returns one for each row. Call it after the nodes and their words are drawn.
std::vector<Lane> lanes_of(const Stage& stage, const Grid& grid);

// Returns the way from a node in front to the start of the track at this height. Without such a
// node, the way is only that start.
std::vector<Point> way_from(const Grid& grid, const Row* trunk, float track);

// Moves the messages' track aside where a cut needs the room.
void draw_cuts(const Stage& stage, const Grid& grid, std::vector<Lane>& lanes, Lines& lines);
void draw_traffic(const Stage& stage, const Grid& grid, const std::vector<Lane>& lanes,
                  Lines& lines);

}  // namespace picture
