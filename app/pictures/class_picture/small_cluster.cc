#include "app/pictures/class_picture/small_cluster.h"

#include <algorithm>

#include "app/pictures/scene/parts.h"
#include "app/pictures/signs/needs.h"
#include "app/pictures/signs/signs.h"

namespace picture {
namespace {

constexpr float kSmallLog = 100;

// The first place is that of entry `first`. In a long log it stands for the earlier entries, too.
void draw_small_log(const Brush& brush, const Log& log, std::uint64_t first, Point left,
                    float place) {
  // A log that ends before the first place still shows its last entry there.
  if (log.last > 0) first = std::min(first, log.last);
  const auto places = [&](std::uint64_t from, std::uint64_t to) {
    return Box{left.x + place * real(from - first), left.y - 15, place * real(to - from + 1) - 3,
               30};
  };
  std::uint64_t next = first;
  if (log.compacted >= first) {
    draw_compacted(brush, places(first, log.compacted));
    next = log.compacted + 1;
  } else if (first > 1 && log.last > first) {
    brush.line({{left.x + place - 17, left.y}, {left.x + place - 6, left.y}},
               dotted(brush.colours().second_ink, 3, 5));
    ++next;
  }
  for (; next <= log.last; ++next) {
    if (const Stretch* entry = log.stretch_at(next))
      draw_entries(brush, places(next, next), {next, next, entry->term, entry->state},
                   {.size = kSmallestText});
  }
}

}  // namespace

Box small_cluster_row(const Content& content, const Box& box, NodeId node) {
  const float count = real(content.nodes.size()), pitch = std::min(76.0F, box.h / count);
  const float place = real(content.node(node) - content.nodes.data());
  return {box.x, centre_of(box).y + (place - count / 2) * pitch, box.w, pitch};
}

void draw_small_cluster(const Brush& brush, const Content& content, const Box& box) {
  const Needs needs = needs_of(content, Form::kFreePlay);
  const auto places = std::max<std::uint64_t>(
      1, static_cast<std::uint64_t>(kSmallLog / (term_part_width(needs.highest_term) - 6)));
  const bool is_wide = needs.highest_term.value > 9;  // the term needs room beside the circle
  for (Node node : content.nodes) {
    const Box row = small_cluster_row(content, box, node.id);
    const float y = centre_of(row).y, within = std::min(33.0F, row.h / 2 - 0.5F);
    node.timer = 0;
    draw_node(brush, node,
              {.at = {row.x + (is_wide ? 40.0F : 26.0F), y},
               .r = std::min(is_wide ? 19.0F : 26.0F, within),
               .within = within,
               .badge_left = row.h < 66 || is_wide});
    const Point left{row.right() - kSmallLog + 6, y};
    if (node.log) {
      const scene::PartScope part(brush.list(), scene::PartKind::kLog, {node.id.value});
      draw_small_log(brush, *node.log, std::max(needs.last, places) + 1 - places, left,
                     kSmallLog / real(places));
    } else {
      brush.label(left, "?", {.color = brush.colours().second_ink});
    }
  }
}

}  // namespace picture
