// Pictures of a node's disk, and of what a crash does to it.
#include <algorithm>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/drawings/drawings.h"
#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/signs/signs.h"
#include "app/presenting/for_class/content.h"
#include "app/simulation/teller/labels.h"

namespace ui::drawing {
namespace {

void draw_dashed_outline(Surface& s, const scene::Box& box) {
  s.list().path(
      {{box.x, box.y}, {box.right(), box.y}, {box.right(), box.bottom()}, {box.x, box.bottom()}},
      true, s.pen().dashed(s.t().ink2, 1.4f, 4, 3));
}

void draw_lost_cell(Surface& s, float x, float y) {
  for (const float d : {-4.0f, 4.0f})
    s.list().line({x - 4, y - d}, {x + 4, y + d},
                  {.stroke = s.t().danger, .width = 2 * s.t().line, .round = true});
}

}  // namespace

Piece cylinder(const sim::NodeView& node) {
  return piece::picture({16, 20}, [&node](Surface& s, const scene::Box& box) {
    const float level = 0.25f + static_cast<float>(node.disk_bytes) / 4194304.0f;
    picture::draw_disk(picture::Brush(s.pen()), box, presenting::disk_of(node),
                       std::min(0.9f, level));
  });
}

Piece named_cylinder(const sim::NodeView& node) {
  return piece::picture({40, 42}, [&node](Surface& s, const scene::Box& box) {
    const float x = box.x + box.w / 2;
    picture::draw_disk(picture::Brush(s.pen()), {x - 9, box.y + 2, 18, 22},
                       presenting::disk_of(node), 0.5f);
    s.list().text(x, box.y + 39, words::node_label(node.id),
                  {.size = 13, .color = s.t().ink2, .anchor = scene::Anchor::kMiddle});
  });
}

Piece torn_pieces(const sim::NodeView& node) {
  return piece::strip(16, [&node](Surface& s, const scene::Box& room) {
    constexpr float kStep = 16;
    const scene::Theme& t = s.t();
    const auto& [stored, lost, torn] = node.crashed;
    const auto shown = std::min(stored + lost + torn, static_cast<std::uint64_t>(room.w / kStep));
    for (std::uint64_t i = 0; i < shown; ++i) {
      const scene::Box box{room.x + kStep * static_cast<float>(i), room.y + 2, 12, 12};
      s.list().rect(box, 2,
                    i < stored ? s.pen().filled(t.control) : s.pen().stroked(t.control, 1.2f));
      if (i < stored || i >= stored + torn) continue;
      s.list().rect({box.x, box.y, box.w / 2, box.h}, 2, {.fill = t.danger});
      s.list().line({box.x + box.w / 2, box.y - 2}, {box.x + box.w / 2, box.bottom() + 2},
                    s.pen().stroked(t.danger, 1.4f));
    }
  });
}

Piece pending_epochs(const sim::NodeView& node) {
  return piece::strip(16, [&node](Surface& s, const scene::Box& room) {
    const auto shown = std::min<std::uint64_t>(node.pending_epochs, 8);
    const float step = (room.w + 6) / static_cast<float>(shown);
    for (std::uint64_t i = 0; i < shown; ++i) {
      const scene::Box bar{room.x + step * static_cast<float>(i), room.y, step - 6, room.h};
      // The oldest batch of writes is being synced, so a crash may keep it or lose it.
      if (i == 0) s.list().rect(bar, 3, {.fill = s.t().term(node.term).faded(0.3f)});
      draw_dashed_outline(s, bar);
    }
  });
}

Piece log_after_crash(const sim::NodeView& node, const sim::NodeView* leader, raft::Index survives,
                      raft::Index applied) {
  return piece::strip(70, [&node, leader, survives, applied](Surface& s, const scene::Box& box) {
    constexpr float kStep = 36, kWide = 32;
    const scene::Style side{.size = 13, .color = s.t().ink2};
    const scene::Style head{.size = 13,
                            .color = s.t().ink3,
                            .face = scene::Face::kMono,
                            .anchor = scene::Anchor::kMiddle};
    s.list().text(box.x, box.y + 35, tr("now"), side);
    float x = s.list().text(box.x, box.y + 63, tr("after a crash"), side) + 12;
    const std::uint64_t last = node.last.value;
    const auto fitting = static_cast<std::uint64_t>(std::max(1.0f, (box.right() - x) / kStep));
    const std::uint64_t count = std::min(fitting, last - node.first.value + 1);
    for (std::uint64_t i = last - count + 1; i <= last; ++i, x += kStep) {
      s.list().text(x + kWide / 2, box.y + 13, std::to_string(i), head);
      picture::Stretch cell = presenting::entry_look(node, i, leader);
      scene::draw_lone_entry(s.pen(), {x, box.y + 21, kWide, 20}, cell.term, cell.state, 13);
      // After a restart, a node's commit index is the last index that it applied durably.
      if (cell.state != picture::EntryState::kDoomed && i > applied.value)
        cell.state = picture::EntryState::kStored;
      if (i > survives.value) {
        draw_lost_cell(s, x + kWide / 2, box.y + 59);
      } else {
        scene::draw_lone_entry(s.pen(), {x, box.y + 49, kWide, 20}, cell.term, cell.state, 13);
      }
    }
  });
}

}  // namespace ui::drawing
