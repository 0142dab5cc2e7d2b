// The sequence view: a line for each node with time running to the right, and an arrow for each
// message. Marks on the lines show elections, commits, crashes and syncs.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "app/pictures/scene/glyphs.h"
#include "app/pictures/scene/ring.h"
#include "app/pictures/scene/sequence_model.h"

namespace scene {

struct SequenceInput {
  Box stage;
  bool small = false;
  bool below = false;  // true if this view lies below another, away from the controls
  const SequenceModel* model = nullptr;          // never null
  const std::deque<sim::Fact>* facts = nullptr;  // never null; what the model was made from
  const TimeAxis* axis = nullptr;                // never null
  std::vector<NodeId> nodes;                     // the rows, from the top
  double left = 0;                               // the axis position at the left edge
  double ticks = 16;                             // the visible length of the axis; more than 0
  sim::Instant now;
  Target selected, hovered;
  bool show_heartbeat_replies = false;
  // The ids of highlighted facts, ascending; the others are dimmed. Null: nothing is dimmed.
  const std::vector<std::uint64_t>* lit = nullptr;
  // Gives the label of the selected fact.
  std::function<words::Phrase(const sim::Fact&)> words;
  std::function<bool(const sim::Fact&)> hides;  // optional; true for facts that get no mark
};

struct SequenceLayout {
  Box plot;        // the area for lines and arrows
  float row0 = 0;  // y of the first line
  float step = 0;  // the distance between two lines
  float r = 18;    // the radius of the nodes at the left
  double left = 0, ticks = 1;

  // Convert places on the axis to scene units, and back.
  float x_of(double place) const;
  double place_at(float x) const;
};
SequenceLayout layout_sequence(const SequenceInput& input);

void build_sequence(const SequenceInput& input, const Theme& theme, DisplayList& list,
                    std::vector<HitRegion>& hits);

}  // namespace scene
