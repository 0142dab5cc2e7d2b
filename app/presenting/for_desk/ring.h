// Draws the ring of a run's current moment. A front end gives a "look": where the picture stands,
// and what the user has chosen.
#pragma once

#include <cstdint>

#include "app/pictures/desk_picture/desk_ring.h"

namespace explain {
struct Differences;
}

namespace presenting {

class Stage;

// The animation of one ring. It follows the screen's clock, not the run's.
struct Motion {
  double now = 0;  // seconds
  bool reduced = false;
  double drawn_at = 0;
  scene::Box box{};  // of the last picture
  picture::Glide glide{};
  bool under_pointer = false;  // the pointer was on the ring when the right pane was last closed
  bool moving() const { return glide.moving(); }
};

struct RingLook {
  scene::Box box;
  float covered = 0;    // a pane takes so much room right of the box; the ring counts it as its own
  bool bare = false;    // a page has its own text, so nodes and sides get no remarks
  bool clients = true;  // false: only their messages are drawn
  bool puzzle = false;  // all messages are held, and fly to where they wait
  bool inbox = false;   // see picture::DeskLook
  bool heartbeat_replies = false;
  bool skipping = false;  // idle time is skipped, so heartbeats are steady lines
  // An exported page keeps a picture for each event. So its words stand in the middle of their
  // links, its timers move only with their ticks, and the page draws the dots by itself.
  bool for_each_event = false;
  double ticks_per_second = 0;  // 0: time stands still
  scene::Target selected{}, hovered{};
  raft::NodeId acting{};
  bool keyboard_focus = false;
  bool pane_closed = false;  // the `covered` room is still in sight, so the count may stand there
  Motion* motion = nullptr;  // null: a still picture
  const explain::Differences* differences = nullptr;  // from another branch
  raft::NodeId differs_first{};
  std::uint64_t request = 0;  // its client is drawn, however many there are
};

// REQUIRES: the run has not moved since Stage::show().
picture::DrawnRing draw_ring(const scene::Pen& pen, const Stage& stage, const RingLook& look);

}  // namespace presenting
