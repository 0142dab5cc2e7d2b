// Draws a run for a web page: the ring, the logs or both, as SVG.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/pictures/explain/gone_entries.h"
#include "app/pictures/scene/departures.h"
#include "app/pictures/scene/drift.h"
#include "app/pictures/scene/tick_shares.h"
#include "app/simulation/session/session.h"
#include "app/teaching/lesson/cover.h"

namespace pages {

// The place of the picture in the browser. Sizes are in CSS pixels.
struct Room {
  float w = 560, h = 440;
  bool dark = false;
  bool calm = false;  // the user wants reduced motion
};

struct Look {
  bool ring = true, logs = false;
  bool upright = false;  // see scene::StoryLogsInput
  bool words = true;
  bool puzzle = false;  // all messages are held, and fly to where they wait
  lesson::Covers covers{};
  raft::NodeId selected{};
  std::vector<std::uint64_t> pointed{};                        // indexes in the logs
  std::optional<std::pair<scene::Point, scene::Point>> cut{};  // a line that is being drawn
};

class Stage {
 public:
  // `measure` must outlive the stage.
  explicit Stage(const scene::TextMeasure& measure) : list_(measure) {}

  // `seconds` have passed since the last call.
  std::string draw(session::Session& session, const Room& room, const Look& look,
                   double seconds = 0);
  // Call after a jump in time.
  void arrive();
  bool moving() const { return drift_.moving() || departures_.moving(); }

  // These describe the last picture. view() lacks what is covered, and is valid until the run
  // moves.
  const sim::ClusterView& view() const { return seen_; }
  const scene::RingLayout& ring() const { return ring_; }
  const scene::StoryLayout& logs() const { return logs_; }
  const std::vector<scene::HitRegion>& hits() const { return hits_; }
  // A line of HTML about a violated property, or else about a client's latest answer. May be empty.
  const std::string& note() const { return note_; }

 private:
  void draw_ring(session::Session& session, const Room& room, const Look& look, scene::Box box);
  void draw_logs(const Room& room, const Look& look, scene::Box box);

  scene::DisplayList list_;
  sim::ClusterView seen_;
  scene::RingLayout ring_;
  scene::StoryLayout logs_;
  std::vector<scene::HitRegion> hits_;
  std::string note_;
  double clock_ = 0;  // seconds
  scene::Drift drift_;
  scene::Departures departures_;
  scene::TickShares ticks_;
  explain::GoneEntries gone_;
};

// Returns the violations up to the current moment, one for each property.
std::vector<check::Violation> violations_so_far(session::Session& session);
// "Election safety is broken: n1 and n3 lead term 1"
std::string violation_words(const check::Violation& violation);

// Draws the moment in both themes. The page's style shows the one that the device asks for.
std::string still_html(const scene::TextMeasure& measure, session::Session& session, Room room,
                       const Look& look);

}  // namespace pages
