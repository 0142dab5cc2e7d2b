// Of nodes that run the user's own program: that they do, and what one has just printed.
#include <algorithm>

#include "app/pictures/scene/ring_parts.h"
#include "app/support/words/note.h"
#include "app/support/words/tr.h"

namespace scene {

void draw_yours(const RingContext& c, NodeId node) {
  // Smaller nodes would lie below it, and in a narrow ring their words have the place.
  if (c.view.config.program == nullptr || c.layout.below || c.layout.r < 22) return;
  const Point p = c.layout.places.at(node);
  const Style style{.size = 13, .color = c.t.ink, .weight = 600, .anchor = Anchor::kMiddle};
  const std::string word = words::tr("yours");
  const float w = c.list.width(word, style) + 14, y = p.y + c.layout.r + 0.25f * c.layout.rim;
  c.list.rect({p.x - w / 2, y - 10, w, 20}, 6,
              {.fill = c.t.raised, .stroke = c.t.control, .width = 1.2f * c.t.line});
  c.list.text(p.x, y + 4.6f, word, style);
}

void draw_just_printed(const RingContext& c, const sim::NodeView& node, float x, float y) {
  const bool now = !node.printed.empty() && node.printed_event == c.view.position.events;
  if (!now || !has_room_down_to(c, node.id, y + 4)) return;
  const bool left = on_left(c, node.id);
  const float room = (left ? x - c.input.stage.x : c.input.stage.right() - x) - 20;
  const Style style{.size = c.input.small ? 13.0f : 14.0f, .color = c.t.ink, .face = Face::kMono};
  const std::string line =
      shortened(c.list.measure(), words::printed_lines(node.printed).back(), room, style);
  const float from = left ? x - c.list.width(line, style) : x + 8;
  c.list.rect({from - 8, y - 12, 2.5f, 16}, 1, {.fill = c.t.ink3});
  c.list.text(from, y, line, style);
}

}  // namespace scene
