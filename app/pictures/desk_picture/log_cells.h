// Draws log entries as cells, and the small pictures of a node's log and disk.
#pragma once

#include <string>

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/cluster/view.h"

namespace scene {

enum class CellState : std::uint8_t {
  kMissing,
  kCompacted,
  kUnsynced,  // appended but not yet synced, so a crash may lose it
  kDurable,
  kCommitted,  // as far as this node knows
  kApplied,
  kHeld,      // in the log, but it is unknown whether the disk has it
  kConflict,  // here or earlier, the log differs from the committed one, or from a newer leader's
};

struct CellView {
  CellState state = CellState::kMissing;
  raft::Term term;
  bool doomed = false;  // kConflict: the other entry is committed, so this one will be replaced
};
// `leader` may be null if there is none.
CellView cell_view(const sim::NodeView& node, std::uint64_t index, const sim::NodeView* leader);

void draw_cell(const Pen& pen, Box box, CellView cell, float size);
// Draws the block for a snapshot that covers the entries up to `index`.
void draw_snapshot_block(const Pen& pen, Box box, raft::Index index, raft::Term term, float size,
                         bool tight);
// Draws the three lines that stand for a snapshot.
void draw_snapshot_sign(const Pen& pen, Box box, Color color);
// Draws the text at the left of the box. Returns false, and draws nothing, if it is too wide.
bool draw_if_it_fits(const Pen& pen, Box box, const std::string& text, const Style& style);
// Abbreviates a number, such as 10k or 1M. Below a billion, it needs at most four characters.
std::string short_count(std::uint64_t value);
// Draws a hatched box in place of something that a lesson hides.
void draw_covered(const Pen& pen, Box box);

enum class DiskLook : std::uint8_t { kOk, kFull, kError, kLies };
DiskLook disk_look(const sim::NodeView& node);
// Draws a disk as a cylinder that is filled to `level` (0 to 1). (x, y) is the top left corner.
void draw_cylinder(const Pen& pen, float x, float y, float w, float h, DiskLook look, float level);

}  // namespace scene
