// What is selected or hovered in a picture, and the sentence below the picture.
#pragma once

#include <cstdint>
#include <vector>

#include "app/pictures/scene/display_list.h"
#include "app/support/words/phrase.h"
#include "raft/types.h"

namespace scene {

using raft::NodeId;

struct Target {
  enum class Kind : std::uint8_t { kNone, kNode, kMessage, kLink, kFact };
  Kind kind = Kind::kNone;
  NodeId node{};  // for a fact: where it happened; 0: at a client or on the network
  std::uint64_t fact = 0;
  std::uint64_t message = 0;  // for a fact: the message that it is about
  NodeId from{}, to{};        // the sender and the receiver of a link
  bool operator==(const Target&) const = default;

  static Target of_node(NodeId id) { return {.kind = Kind::kNode, .node = id}; }
  static Target of_message(std::uint64_t id) { return {.kind = Kind::kMessage, .message = id}; }
  // True if this is the node, or a fact that happened at it.
  bool is_at(NodeId id) const { return (kind == Kind::kNode || kind == Kind::kFact) && node == id; }
};

// An area in which the mouse points at `target`. It is a disc, or a strip along a line (a lane).
struct HitRegion {
  Target target;
  bool is_lane = false;
  Point a, b;       // the ends of a lane; a disc has its centre at `a`
  float reach = 0;  // radius, or half the width
  float distance_to(Point point) const;
};

// Returns the target of the last region that contains the point, because that one lies on top.
Target hit(const std::vector<HitRegion>& regions, Point point);

struct Told {
  std::uint64_t event = 0;
  words::Phrase what, why;
};

}  // namespace scene
