// Draws the side of the rows: each node's commit index, applied index and store.
#include <algorithm>
#include <cmath>

#include "app/pictures/class_picture/grid.h"
#include "app/pictures/scene/parts.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

// In a lower row, the values of a store stand side by side.
constexpr float kLeastPitchForTwoValues = 46, kStoreRim = 4;

// The room for "+3", which counts the keys that a store does not show.
float further_width(const Content& content) {
  constexpr float kSign = 16;
  std::size_t most = 0;
  for (const Node& node : content.nodes) most = std::max(most, node.further_keys);
  return most == 0 ? 0 : kSign * real(1 + std::to_string(most).size()) + kStoreRim;
}

void draw_store(const Stage& stage, const Grid& grid, const Row& row, float x) {
  const scene::PartScope part(stage.brush.list(), scene::PartKind::kStore, {row.node->id.value});
  const Brush& brush = stage.brush;
  const Palette& c = brush.colours();
  const std::vector<std::string>& values = row.node->store;
  const Box box =
      box_around({x, row.y}, grid.store - 2 * kStoreRim, std::min(68.0F, grid.pitch - 1));
  brush.box(box, 8, c.paper, {c.line, box.h < 56 ? 1.0F : 2.0F});
  brush.take({.kind = MarkKind::kStore, .box = box, .node = row.node->id});
  const Type type{kSmallestText, row.node->health == Health::kDown ? c.second_ink : c.ink,
                  Font::kCode, Anchor::kMiddle};
  const float further = further_width(stage.content);
  const Point step = grid.pitch < kLeastPitchForTwoValues
                         ? Point{(box.w - further) / 2, 0}
                         : Point{0, std::min(28.0F, box.h / 2 - 1.5F)};
  for (std::size_t i = 0; i < values.size(); ++i) {
    const float place = real(i) - real(values.size() - 1) / 2;
    const Point at{x - further / 2 + place * step.x, row.y - 2 + place * step.y};
    brush.text(at, values[i], type);
    brush.take({MarkKind::kKey, brush.box_of(at, values[i], type), false, row.node->id, {}, i});
  }
  if (row.node->further_keys == 0) return;
  brush.text({box.right() - 6, row.y}, "+" + std::to_string(row.node->further_keys),
             {kSmallestText, c.second_ink, Font::kPlain, Anchor::kEnd});
}

}  // namespace

float stores_width(const Ruler& ruler, const Content& content, float pitch) {
  float widest = 72;
  const Node* before = nullptr;
  for (const Node& node : content.nodes) {
    if (before != nullptr && before->store == node.store) continue;
    before = &node;
    for (const std::string& value : node.store)
      widest = std::max(widest, std::ceil(ruler.width(value, kSmallestText, Font::kCode)) + 12);
  }
  return (pitch < kLeastPitchForTwoValues ? 2 * widest : widest) + further_width(content) +
         2 * kStoreRim;
}

void draw_side(const Stage& stage, const Grid& grid) {
  if (!stage.content.numbers || grid.number == 0) return;
  const Palette& c = stage.brush.colours();
  const Type heading{kSmallestText, c.second_ink, Font::kPlain, Anchor::kMiddle};
  const float end = stage.box.right() - grid.store;
  for (const bool applied : {false, true}) {
    const float x = end + 2 - (applied ? 0.5F : 1.5F) * grid.number;
    stage.brush.label({x, grid.index_y}, applied ? words::tr("applied") : words::tr("commit"),
                      heading);
    for (const Row& row : grid.rows) {
      const std::optional<std::uint64_t>& value = applied ? row.node->applied : row.node->commit;
      const bool down = row.node->health == Health::kDown;
      stage.brush.label({x, row.y}, value ? std::to_string(*value) : "?",
                        {grid.pitch < 60 ? 26.0F : 32.0F, down ? c.second_ink : c.ink,
                         down ? Font::kPlain : Font::kStrong, Anchor::kMiddle});
      stage.brush.take({applied ? MarkKind::kApplied : MarkKind::kCommit,
                        box_around({x, row.y}, grid.number / 2, std::min(36.0F, grid.pitch)), false,
                        row.node->id});
    }
  }
  if (grid.store == 0) return;
  stage.brush.label({end + grid.store / 2, grid.index_y}, words::tr("store"), heading);
  for (const Row& row : grid.rows) draw_store(stage, grid, row, end + grid.store / 2);
}

}  // namespace picture
