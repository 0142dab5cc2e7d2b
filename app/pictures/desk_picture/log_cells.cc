#include "app/pictures/desk_picture/log_cells.h"

#include <algorithm>

#include "app/pictures/signs/signs.h"
#include "app/simulation/analysis/entries.h"

namespace scene {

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
                        {.command = command, .size = picture::kSmallestText, .shortens = true});
}

}  // namespace scene
