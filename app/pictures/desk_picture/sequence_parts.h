// The layers of the sequence diagram, and what they share. Only sequence*.cc include this.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "app/pictures/desk_picture/sequence.h"

namespace scene {

struct SequenceCanvas {
  const SequenceInput& in;
  const SequenceModel& model;
  const SequenceAxis& axis;
  const SequencePlan& plan;
  const SequenceFrame& g;
  const Pen& pen;
  std::vector<HitRegion>& hits;
  sim::Instant from, to;  // the times at the edges of the plot

  float x_of(StopKey key, sim::Instant at) const {
    return g.x_of(place_on_axis(model.stops(), key, at));
  }
  float x_of_now() const { return g.x_of(model.stops().all().back().x); }
  bool shows(float x) const { return x >= g.plot.x - 1 && x <= g.plot.right() + 1; }
  bool is_lit(std::uint64_t fact) const {
    return in.lit == nullptr || std::binary_search(in.lit->begin(), in.lit->end(), fact);
  }
};

// sequence_ground.cc
// The bands go behind the shapes from `first_shape` on, and their words in front.
void draw_sequence_folds(const SequenceCanvas& c, std::size_t first_shape);
void draw_sequence_rows(const SequenceCanvas& c);
void draw_sequence_ticks(const SequenceCanvas& c);

// sequence_arrows.cc
void draw_sequence_arrow(const Pen& pen, Point from, Point to, const Paint& paint, bool is_reply);
// Returns how many of the messages that were sent in the visible time are important.
std::size_t draw_sequence_arrows(const SequenceCanvas& c);

// sequence_signs.cc
void draw_sequence_mark(const Pen& pen, StopLook look, Point at, float r, Color color);
void draw_sequence_signs(const SequenceCanvas& c);

}  // namespace scene
