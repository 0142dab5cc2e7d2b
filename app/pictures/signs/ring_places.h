// Where the nodes of a ring stand, and where the zigzags of a partition run between them.
#pragma once

#include <cstddef>
#include <map>
#include <vector>

#include "app/pictures/signs/brush.h"
#include "app/pictures/signs/glide.h"

namespace picture {

// A node of this radius has room for its term below its name.
inline constexpr float kLeastForTwoLines = 46;

struct RingRoom {
  Box box{};
  // The nodes that get a place, by the sides of a partition. Some may not be there yet.
  std::vector<std::vector<NodeId>> sides{};
  float margin = 0;        // stays free at the left and the right, for words and clients
  Glide* glide = nullptr;  // null: a still picture
  float covered = 0;       // so much of the box is out of sight, at its right
};

// A red line through these points. It divides the island at the place `island` from the next one.
struct Divide {
  std::vector<Point> points;
  std::size_t island = 0;
};

struct RingPlaces {
  Box room{};
  Point centre{};
  float r = 0;                  // of a node
  float rx = 0, ry = 0;         // of the ellipse
  std::vector<NodeId> order{};  // clockwise
  std::map<NodeId, Point> at{};

  std::vector<Divide> divides(const Content& content) const;
  // Returns the node whose centre is nearest to the box.
  NodeId nearest_to(const Box& box) const;
};

// The nodes stand in the order of their ids. They leave it only if the nodes of one side would
// otherwise not be neighbours.
RingPlaces ring_places(const Content& content, const RingRoom& room);

// Returns the outline of the points with a rim around them.
std::vector<Point> hull_of(const std::vector<Point>& points, float rim);
// Returns the point `by` to the right of `on`, seen in the direction from `from` to `to`.
Point beside(Point on, Point from, Point to, float by);
float distance(const Box& box, Point point);

}  // namespace picture
