// Draws the table of logs at a desk: in Watch, in Step, on pages and in exports.
#pragma once

#include <cstdint>
#include <optional>

#include "app/pictures/log_table/table.h"
#include "app/presenting/marks.h"

namespace explain {
struct Differences;
}

namespace presenting {

struct EarlierRows;

// Where the table stands, and what the user has chosen. picture::DeskPanel and picture::TableLook
// explain most fields.
struct LogsLook {
  scene::Box box;
  picture::Density density = picture::Density::kWatch;
  bool upright = false;
  bool legend = false;
  bool islands = true;  // Watch groups the rows by the parts of the network
  bool notes = true;    // a few words for each row, unless they would give an answer away
  bool stores = true, progress = false;
  raft::NodeId selected{}, acting{};
  std::optional<scene::Point> mouse{};
  std::uint64_t first = 0;
  // These entries do not fold, unless the user has scrolled away.
  std::uint64_t kept = 0, followed = 0;
  const EarlierRows* before = nullptr;  // what differs from these rows is lit
  // Another branch, whose rows get the same columns, and what differs from it.
  const sim::ClusterView* other = nullptr;
  const Marks* other_marks = nullptr;
  const explain::Differences* differences = nullptr;
};

// Returns the leader whose match and next the table shows: the selected one, or else the newest.
// May be null.
const sim::NodeView* marking_leader(const sim::ClusterView& view, raft::NodeId selected);

// Returns the layout that draw_logs() would use.
picture::Table layout_logs(const scene::TextMeasure& measure, const sim::ClusterView& view,
                           const Marks& marks, const LogsLook& look);
picture::Table draw_logs(const scene::Pen& pen, const sim::ClusterView& view, const Marks& marks,
                         const LogsLook& look);

}  // namespace presenting
