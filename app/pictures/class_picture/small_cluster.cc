#include "app/pictures/class_picture/small_cluster.h"

#include <algorithm>

#include "app/pictures/scene/parts.h"
#include "app/pictures/signs/signs.h"

namespace picture {
namespace {

constexpr std::uint64_t kSmallPlaces = 7;
constexpr float kSmallPlace = 15;

// The first place is that of entry `first`. In a long log it stands for the earlier entries, too.
void draw_small_log(const Brush& brush, const Log& log, std::uint64_t first, Point left) {
  // A log that ends before the first place still shows its last entry there.
  if (log.last > 0) first = std::min(first, log.last);
  const auto places = [&](std::uint64_t from, std::uint64_t to) {
    return Box{left.x + kSmallPlace * real(from - first), left.y - 15,
               kSmallPlace * real(to - from + 1) - 3, 30};
  };
  std::uint64_t next = first;
  if (log.compacted >= first) {
    draw_compacted(brush, places(first, log.compacted));
    next = log.compacted + 1;
  } else if (first > 1 && log.last > first) {
    brush.line({{left.x + 1, left.y}, {left.x + 12, left.y}},
               dotted(brush.colours().second_ink, 3, 5));
    ++next;
  }
  for (; next <= log.last; ++next) {
    const scene::PartScope part(brush.list(), scene::PartKind::kEntries,
                                {.first = next, .last = next});
    if (const Stretch* entry = log.stretch_at(next))
      draw_entries(brush, places(next, next), *entry, {.blank = true});
  }
}

}  // namespace

Box small_cluster_row(const Content& content, const Box& box, NodeId node) {
  const float count = real(content.nodes.size()), pitch = std::min(76.0F, box.h / count);
  const float place = real(content.node(node) - content.nodes.data());
  return {box.x, centre_of(box).y + (place - count / 2) * pitch, box.w, pitch};
}

void draw_small_cluster(const Brush& brush, const Content& content, const Box& box) {
  std::uint64_t last = kSmallPlaces;
  for (const Node& node : content.nodes) last = std::max(last, node.log ? node.log->last : 0);
  for (Node node : content.nodes) {
    const Box row = small_cluster_row(content, box, node.id);
    const float y = centre_of(row).y, within = std::min(33.0F, row.h / 2 - 0.5F);
    node.timer = 0;
    draw_node(brush, node,
              {.at = {row.x + 26, y},
               .r = std::min(26.0F, within),
               .within = within,
               .badge_left = row.h < 66});
    const Point left{row.right() - kSmallPlace * kSmallPlaces + 2, y};
    if (node.log) {
      const scene::PartScope part(brush.list(), scene::PartKind::kLog, {node.id.value});
      draw_small_log(brush, *node.log, last + 1 - kSmallPlaces, left);
    } else {
      brush.label(left, "?", {.color = brush.colours().second_ink});
    }
  }
}

}  // namespace picture
