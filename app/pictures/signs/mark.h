// A record of one thing that the class picture has drawn. Front ends find clicks with it, and tests
// compare it with the run.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "app/pictures/scene/display_list.h"
#include "app/pictures/signs/content.h"

namespace picture {

enum class MarkKind : std::uint8_t {
  kNode,
  kCrown,
  kBadge,
  kEntries,
  kSnapshot,
  kMessage,
  kClient,
  kCount,
  kOption,
  kWords,
  kStore,
  kCut,  // the zigzag of the link between `node` and the node whose id is `number`
  // The kinds from here on are areas, which other marks may overlap.
  kRow,        // the whole width of a node's row
  kLogs,       // the room of all logs
  kPartition,  // the zigzag between the island at the place `number` and the next one
  // These show a value of `node`.
  kRole,
  kTerm,
  kCommit,
  kApplied,
  kKey,      // the line of its store at the place `number`
  kMembers,  // the seats of the cluster; it has no `node`
};

struct Mark {
  MarkKind kind = MarkKind::kWords;
  scene::Box box{};    // in the units of the display list
  bool round = false;  // it is the circle in its box
  NodeId node{};
  Stretch entries{};  // for kEntries and kSnapshot; a node has only the term
  // A message's or request's id, the place of an option, or the filled seats of a count.
  std::uint64_t number = 0;

  bool is_area() const { return kind >= MarkKind::kRow; }
};
using Marks = std::vector<Mark>;

bool overlap(const Mark& one, const Mark& other);
// Returns the mark of this kind at the point, or null.
const Mark* mark_at(const Marks& marks, MarkKind kind, scene::Point point);
// Returns the nearest mark of this kind that is at most `reach` away, or null. It is for small
// marks, such as dots and zigzags.
const Mark* mark_near(const Marks& marks, MarkKind kind, scene::Point point, float reach);
// Returns the cut directions, each as from and to, that a kCut or kPartition stands for.
std::vector<std::pair<NodeId, NodeId>> links_of(const Content& content, const Mark& zigzag);

}  // namespace picture
