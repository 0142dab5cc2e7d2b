// Draws the ring and the logs. Only this file fills the inputs of those scenes. A front end gives a
// "look": where the picture stands, and what the user has chosen.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/pictures/desk_picture/departures.h"
#include "app/pictures/desk_picture/drift.h"
#include "app/pictures/desk_picture/logs.h"
#include "app/presenting/marks.h"

namespace explain {
struct Differences;
}

namespace presenting {

// The animations of one ring. They follow the screen's clock, not the run's.
struct Motion {
  double now = 0;  // seconds
  bool reduced = false;
  scene::Drift drift;
  scene::Departures departures;
  bool moving() const { return drift.moving() || departures.moving(); }
};

enum class RingKind : std::uint8_t {
  kBare,    // the largest nodes that fit, without cards
  kAlone,   // a card beside each node, in the whole box
  kSimple,  // the same, with room for controls and a headline
};

struct RingLook {
  scene::Box box;
  RingKind kind = RingKind::kBare;
  std::optional<scene::Box> nodes{};  // the part of the box for the nodes, if it is not all of it
  bool small = true;
  bool labels = false;   // the newest messages have a few words
  bool puzzle = false;   // all messages are held, and fly to where they wait
  bool clients = false;  // see scene::RingInput
  bool islands = true;   // see scene::layout_bare_ring()
  bool inbox = false, heartbeat_replies = false;
  scene::Target selected{}, hovered{};
  bool keyboard_focus = false;
  Motion* motion = nullptr;                           // null: a still picture
  const explain::Differences* differences = nullptr;  // from another branch
  raft::NodeId differs_first{};
  std::uint64_t request = 0;  // see scene::RingInput
  bool skipping = false;      // likewise
  scene::Box headline{};      // see scene::RingRoom
  bool client_row = false;    // a bare ring has the clients below it
};
struct DrawnRing {
  scene::RingLayout layout;
  std::vector<scene::HitRegion> hits;
  scene::RingTexts texts{};
};
DrawnRing draw_ring(const scene::Pen& pen, const sim::ClusterView& view, const Marks& marks,
                    const RingLook& look);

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
