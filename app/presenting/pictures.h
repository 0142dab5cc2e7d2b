// Draws the logs. Only this file fills their input. A front end gives a
// "look": where the picture stands, and what the user has chosen.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/pictures/desk_picture/logs.h"
#include "app/pictures/scene/target.h"
#include "app/presenting/for_desk/ring.h"
#include "app/presenting/marks.h"

namespace explain {
struct Differences;
}

namespace presenting {

// The rows: log, commit index, applied index and store. scene::SimpleLogsInput explains most
// fields.
struct LogsLook {
  scene::Box box;
  bool upright = false;
  bool legend = false;
  bool islands = true;  // the rows are grouped by the parts of the network
  bool notes = true;    // a few words for each row, unless they would give an answer away
  bool stores = true, progress = false, merges = false;
  raft::NodeId selected{};
  std::optional<scene::Point> mouse{};
  std::uint64_t first = 0, last = 0;
  std::vector<scene::ChangedIndexes> changed{};
  const explain::Differences* differences = nullptr;  // from another branch
};
// Returns the layout that draw_logs() would use.
scene::SimpleLogsLayout layout_logs(const sim::ClusterView& view, const Marks& marks,
                                    const LogsLook& look);
scene::SimpleLogsLayout draw_logs(const scene::Pen& pen, const sim::ClusterView& view,
                                  const Marks& marks, const LogsLook& look);

}  // namespace presenting
