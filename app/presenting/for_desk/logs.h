// Draws the rows of a desk: each node's log, commit index, applied index and store.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "app/pictures/desk_picture/simple_logs.h"
#include "app/presenting/marks.h"

namespace explain {
struct Differences;
}

namespace presenting {

// Where the rows stand, and what the user has chosen. scene::SimpleLogsInput explains most fields.
struct LogsLook {
  scene::Box box;
  bool upright = false;
  bool legend = false;
  bool islands = true;  // the rows are grouped by the parts of the network
  bool notes = true;    // a few words for each row, unless they would give an answer away
  bool stores = true, progress = false, merges = false;
  raft::NodeId selected{};
  std::optional<scene::Point> mouse{};
  std::uint64_t first = 0;
  std::uint64_t kept = 0;  // this entry does not fold, unless the user has scrolled away
  std::vector<scene::ChangedIndexes> changed{};
  // Another branch, whose rows get the same columns, and what differs from it.
  const sim::ClusterView* other = nullptr;
  const Marks* other_marks = nullptr;
  const explain::Differences* differences = nullptr;
};

// Returns the layout that draw_logs() would use.
scene::SimpleLogsLayout layout_logs(const scene::TextMeasure& measure, const sim::ClusterView& view,
                                    const Marks& marks, const LogsLook& look);
scene::SimpleLogsLayout draw_logs(const scene::Pen& pen, const sim::ClusterView& view,
                                  const Marks& marks, const LogsLook& look);

}  // namespace presenting
