// A drag on the class picture: what it means there, and the line that shows it.
#pragma once

#include <cstdint>
#include <map>

#include "app/pictures/class_picture/picture.h"

namespace picture {

struct Drag {
  enum class Kind : std::uint8_t {
    kNone,
    kLine,       // cuts the links that it crosses
    kLooseNode,  // `node` has no target yet
    kCutTo,      // cuts the direction from `node` to `other`
    kJoin,       // `node` moves to the island of `other`
  };
  Kind kind = Kind::kNone;
  // For a line between two rows, these are the nodes above and below it.
  NodeId node{}, other{};
  scene::Point from{}, to{};  // in the picture on which the pointer is
  scene::Box picture{};       // the box of that picture
  // For kLine: the nodes' places. Rows stand below each other, halfway along the line.
  std::map<NodeId, scene::Point> places{};
};

// Returns null if the picture does not draw the node.
const Mark* mark_of_node(const Marks& marks, NodeId node);

// `held` is the node on which the drag has begun, or no node.
Drag read_drag(const Frame& frame, const Content& content, const Marks& marks, NodeId held,
               scene::Point from, scene::Point to);
// The picture may be another one than that of read_drag(), such as the class's.
void draw_drag(const scene::Pen& pen, const Frame& frame, const Marks& marks, const Drag& drag);

}  // namespace picture
