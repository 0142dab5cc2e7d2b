// How safe one entry of a log is, and its cell for pictures that have no brush of their own.
#pragma once

#include <string>

#include "app/pictures/scene/glyphs.h"
#include "app/pictures/signs/content.h"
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

// Draws a cell with the term, and with the command if that is not null.
void draw_lone_entry(const Pen& pen, const Box& box, raft::Term term, picture::EntryState state,
                     float text_size, const std::string* command = nullptr);

}  // namespace scene
