// Draws the ring and the logs. Only this file fills the inputs of those scenes. A front end gives a
// "look": where the picture stands, and what the user has chosen.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/pictures/scene/departures.h"
#include "app/pictures/scene/drift.h"
#include "app/pictures/scene/logs.h"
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
  kBare,     // the largest nodes that fit, without cards
  kAlone,    // a card beside each node, in the whole box
  kSimple,   // the same, with room for controls above and a sentence below
  kDetails,  // also disks, logs and indexes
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
  scene::Told told{};
  Motion* motion = nullptr;                           // null: a still picture
  const explain::Differences* differences = nullptr;  // from another branch
  raft::NodeId differs_first{};
};
struct DrawnRing {
  scene::RingLayout layout;
  std::vector<scene::HitRegion> hits;
};
DrawnRing draw_ring(const scene::Pen& pen, const sim::ClusterView& view, const Marks& marks,
                    const RingLook& look);

// The logs as cards.
struct LogsLook {
  scene::Box box;
  bool small = true;
  bool upright = false;  // see scene::SimpleLogsInput
  bool compact = false;  // likewise
  bool legend = false;
  bool islands = true;  // the rows are grouped by the parts of the network
  bool notes = true;    // a few words for each row, unless they would give an answer away
  raft::NodeId selected{};
  std::optional<scene::Point> mouse{};
};
scene::SimpleLogsLayout draw_logs(const scene::Pen& pen, const sim::ClusterView& view,
                                  const Marks& marks, const LogsLook& look);

// The logs as a table, with every index.
struct TableLook {
  scene::Box box;
  bool small = true;
  std::uint64_t first = 1;  // the index in the leftmost column
  raft::NodeId selected{};
  std::optional<std::uint64_t> hovered_index{};
  std::vector<scene::LogsInput::Changed> changed{};
  const explain::Differences* differences = nullptr;  // from another branch
  std::string title{};
};
scene::LogsHit hit_table(const sim::ClusterView& view, const TableLook& look, scene::Point point);
void draw_table(const scene::Pen& pen, const sim::ClusterView& view, const Marks& marks,
                const TableLook& look);

}  // namespace presenting
