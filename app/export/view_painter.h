// Draws one of the views of a moment into a box. Stills, films and slides share it.
#pragma once

#include <optional>

#include "app/export/format.h"
#include "app/pictures/scene/glyphs.h"
#include "app/presenting/sequence_reading.h"
#include "app/presenting/stage.h"

namespace exporter {

struct ViewLook {
  View view = View::kRing;
  scene::Box box{};
  bool plain = false;  // for slides: clients, but no labels of messages and no panel
  std::optional<sim::Instant> from{};  // where the sequence begins; none: it follows the time
  bool all_messages = false;           // of the sequence
  lesson::Covers covers{};
  presenting::Pointed pointed{};
};

class ViewPainter {
 public:
  // Draws the session's current moment. A film calls this in time order.
  void draw(const scene::Pen& pen, session::Session& session, const ViewLook& look);

 private:
  void draw_ring_and_logs(const scene::Pen& pen, const ViewLook& look) const;
  void draw_sequence(const scene::Pen& pen, session::Session& session, const ViewLook& look);

  presenting::SequenceReading sequence_;
  presenting::Stage stage_;
};

}  // namespace exporter
