// The pictures on Watch's pages. Each is a Piece that keeps references to its arguments, so draw it
// in the same frame in which you create it.
#pragma once

#include <set>

#include "app/front_ends/window/common/signs.h"

namespace ui {

namespace drawing {

// --- Disks (disk_pictures.cc).
Piece cylinder(const sim::NodeView& node);
Piece named_cylinder(const sim::NodeView& node);
// One square for each part of a write that was in progress when the node lost power.
Piece torn_pieces(const sim::NodeView& node);
// One bar for each epoch (the writes between two syncs) that is not durable yet, oldest first.
Piece pending_epochs(const sim::NodeView& node);
// The last entries as they are, and as a crash would leave them. REQUIRES: the log has entries.
Piece log_after_crash(const sim::NodeView& node, const sim::NodeView* leader, raft::Index survives,
                      raft::Index applied);

// --- Tables of nodes (matrices.cc).
// A table of all links, with a row for each sender and a column for each receiver. A click on a
// cell cuts or restores that direction.
Piece link_matrix(PanelContext& c);
struct Elected {
  raft::NodeId leader;
  std::set<raft::NodeId> voters;
};
// A table of the votes for two leaders of the same term. It marks nodes that voted for both.
Piece vote_matrix(const sim::ClusterView& view, raft::Term term, const Elected& one,
                  const Elected& other);

}  // namespace drawing

}  // namespace ui
