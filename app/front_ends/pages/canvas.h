// Draws a run for a puzzle or for free play: Watch's ring, its logs or both, as SVG.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/presenting/pictures.h"
#include "app/presenting/stage.h"

namespace pages {

// The place of the picture in the browser. Sizes are in CSS pixels.
struct Room {
  float w = 560, h = 440;
  bool dark = false;
  bool calm = false;  // the user wants reduced motion
};

const scene::Theme& theme_of(const Room& room);
// Draws a still picture twice. The page's style shows the theme that the device asks for.
std::string in_both_themes(Room room, const std::function<std::string(const Room&)>& draw);

struct Look {
  bool ring = true, logs = false;
  bool upright = false;  // see picture::TableLook
  bool words = true;
  bool islands = true;  // see presenting::LogsLook
  bool puzzle = false;  // all messages are held, and fly to where they wait
  lesson::Covers covers{};
  raft::NodeId selected{};
  presenting::Pointed pointed{};
  std::optional<std::pair<scene::Point, scene::Point>> cut{};  // a line that is being drawn
  bool client_row = false, skipping = false;                   // see presenting::RingLook
  std::uint64_t request = 0;                                   // likewise
  double ticks_per_second = 0;                                 // likewise
};

class Canvas {
 public:
  // `measure` must outlive the canvas.
  explicit Canvas(const scene::TextMeasure& measure) : list_(measure) {}

  // `seconds` have passed since the last call.
  std::string draw(session::Session& session, const Room& room, const Look& look,
                   double seconds = 0);
  // Call after a jump in time.
  void arrive() { stage_.arrive(); }
  bool moving() const { return motion_.moving(); }

  // These describe the last picture. view() lacks what is covered, and is valid until the run
  // moves.
  const sim::ClusterView& view() const { return stage_.view(); }
  const presenting::Marks& marks() const { return stage_.marks(); }
  const picture::DrawnRing& ring() const { return ring_; }
  const picture::Table& logs() const { return logs_; }
  const std::vector<scene::HitRegion>& hits() const { return ring_.hits; }
  // A line of HTML about a violated property, or else about a client's latest answer. May be empty.
  const std::string& note() const { return note_; }

 private:
  void draw_ring(const Room& room, const Look& look, scene::Box box);
  void draw_logs(const Room& room, const Look& look, scene::Box box);

  scene::DisplayList list_;
  presenting::Stage stage_;
  presenting::Motion motion_;
  picture::DrawnRing ring_;
  picture::Table logs_;
  std::string note_;
};

// Returns the violations up to the current moment, one for each property.
std::vector<check::Violation> violations_so_far(session::Session& session);
// "Election safety is broken: n1 and n3 lead term 1"
std::string violation_words(const check::Violation& violation);

// Draws the moment in both themes.
std::string still_html(const scene::TextMeasure& measure, session::Session& session, Room room,
                       const Look& look);

}  // namespace pages
