#include "app/pictures/desk_picture/log_cells.h"

#include <algorithm>

#include "app/pictures/signs/signs.h"
#include "app/simulation/analysis/entries.h"

namespace scene {
namespace {

void draw_hatching(const Pen& pen, Box box, Color color) {
  pen.list.push_clip(box);
  for (float x = box.x; x < box.right() + box.h; x += 9)
    pen.list.line({x - box.h, box.bottom()}, {x, box.y}, pen.stroked(color, 1.1f));
  pen.list.pop_clip();
}

}  // namespace

CellView cell_view(const sim::NodeView& node, std::uint64_t index, const sim::NodeView* leader) {
  if (index < node.first.value)
    return {node.snapshot_index.value > 0 ? CellState::kCompacted : CellState::kMissing,
            node.snapshot_term};
  if (index > node.last.value || node.log == nullptr) return {};
  const raft::EntryPtr entry = node.log->entry({index});
  // A trace may show that a log has an entry, but not its term.
  if (entry == nullptr && !node.unknown.disk) return {};
  CellView cell{CellState::kDurable, entry == nullptr ? raft::Term{} : entry->term};
  if (node.foretells && index > node.commit.value && cell.term.value > 0) {
    const analysis::Threat threat = analysis::threat_to(node, {index}, leader);
    if (threat != analysis::Threat::kNone)
      return {CellState::kConflict, cell.term, threat == analysis::Threat::kDoomed};
  }
  if (node.unknown.durable || node.unknown.commit.is_covered()) {
    cell.state = CellState::kHeld;
    if (index <= node.commit.value) cell.state = CellState::kCommitted;
    if (index <= node.applied.value) cell.state = CellState::kApplied;
  } else if (index > node.durable.value) {
    cell.state = CellState::kUnsynced;
  } else if (index <= node.applied.value) {
    cell.state = CellState::kApplied;
  } else if (index <= node.commit.value) {
    cell.state = CellState::kCommitted;
  }
  return cell;
}

void draw_lone_entry(const Pen& pen, const Box& box, raft::Term term, picture::EntryState state,
                     float text_size, const std::string* command) {
  // The text shrinks until the term fits.
  const float scale =
      std::min(text_size / picture::kSmallestText, box.w / (picture::term_part_width(term) - 8));
  picture::draw_entries(picture::Brush(pen, {box.x, box.y}, scale),
                        {0, 0, box.w / scale, box.h / scale}, {0, 0, term, state},
                        {.command = command, .size = picture::kSmallestText, .with_term = true});
}

std::string short_count(std::uint64_t value) {
  if (value < 10000) return std::to_string(value);
  if (value < 1000000) return std::to_string(value / 1000) + "k";
  return std::to_string(value / 1000000) + "M";
}

void draw_covered(const Pen& pen, Box box) {
  const Box inner = box.inset(1);
  pen.list.rect(inner, 4, {.fill = pen.t.sunken});
  draw_hatching(pen, inner, pen.t.control.faded(0.35f));
  const float size = std::clamp(box.h * 0.6f, 10.0f, 17.0f), mid = box.x + box.w / 2;
  const float half = size * 0.7f;
  pen.list.rect({mid - half, box.y + 1, 2 * half, box.h - 2}, 0, {.fill = pen.t.sunken});
  pen.list.text(mid, box.y + box.h / 2 + size * 0.36f, "?",
                {.size = size, .color = pen.t.ink2, .weight = 600, .anchor = Anchor::kMiddle});
}

}  // namespace scene
