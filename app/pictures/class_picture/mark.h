// A record of one thing that the class picture has drawn. Front ends find clicks with it, and tests
// compare it with the run.
#pragma once

#include <cstdint>
#include <vector>

#include "app/pictures/class_picture/content.h"
#include "app/pictures/scene/display_list.h"

namespace class_picture {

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
};

struct Mark {
  MarkKind kind = MarkKind::kWords;
  scene::Box box{};    // in the units of the display list
  bool round = false;  // it is the circle in its box
  NodeId node{};
  Stretch entries{};  // for kEntries and kSnapshot; a node has only the term
  // A message's or request's id, the place of an option, or the filled seats of a count.
  std::uint64_t number = 0;
};
using Marks = std::vector<Mark>;

bool overlap(const Mark& one, const Mark& other);
// Returns the mark of this kind at the point, or null.
const Mark* mark_at(const Marks& marks, MarkKind kind, scene::Point point);

}  // namespace class_picture
