// What lies between the nodes of the rows: the ways of the messages, the cuts in them, and the
// lines to the clients.
#pragma once

#include <array>
#include <string_view>
#include <vector>

#include "app/pictures/class_picture/grid.h"
#include "app/pictures/signs/tokens.h"

namespace picture {

// The room that a word leaves for the arrow in front of it.
inline constexpr float kArrowRoom = 24;

// The part of the lane that belongs to one row.
struct Lane {
  float end = 0;    // before the node, its badge and its word
  float track = 0;  // the height at which its messages run
  int cuts = 0;     // how many tracks show a cut link to a node in front
  // The height of the red track of a one-way cut, by the rank of the node in front. 0: there is
  // none.
  std::array<float, 2> one_way{};
  float upper_end = 0;  // like `end`, for the upper one of two tracks
};
// Returns one for each row. Call it after the nodes and their words are drawn.
std::vector<Lane> lanes_of(const Stage& stage, const Grid& grid);

// Returns the way from a node in front to the start of the track at this height. Without such a
// node, the way is only that start.
std::vector<Point> way_from(const Grid& grid, const Row* trunk, float track);

// Like Brush::try_label(), and the lines leave a gap for the text.
bool try_label_between(Lines& lines, const Brush& brush, Point at, std::string_view text,
                       const Type& type, const Box& room);

// Moves the messages' track aside where a cut needs the room.
void draw_cuts(const Stage& stage, const Grid& grid, std::vector<Lane>& lanes, Lines& lines);
// Draws the clients of free play above the rows, with their requests and answers. Returns the
// messages whose words have found no room there.
std::vector<const Message*> draw_client_strip(const Stage& stage, const Grid& grid, Lines& lines);
// Draws the messages between the nodes. The words of `stray` only get a place by draw_stray_word().
void draw_traffic(const Stage& stage, const Grid& grid, const std::vector<Lane>& lanes,
                  const std::vector<const Message*>& stray, Lines& lines);
// Draws a word that has no room on its own line at a free place, with its route: "n1→n3". Returns
// false if there is no such place.
bool draw_stray_word(const Stage& stage, const Grid& grid, const Message& message);

}  // namespace picture
