// The sequence diagram: a line for each client and node with time running to the right, an arrow
// for each message that matters, and a label for each event that changes something.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <vector>

#include "app/pictures/desk_picture/sequence_axis.h"
#include "app/pictures/desk_picture/sequence_model.h"
#include "app/pictures/desk_picture/sequence_plan.h"
#include "app/pictures/scene/glyphs.h"
#include "app/pictures/scene/target.h"

namespace scene {

struct SequenceInput {
  const sim::ClusterView& view;
  const std::deque<sim::Fact>& facts;
  Box stage{};
  bool all = false;      // adds the other messages and events faintly, and folds nothing
  bool folds = true;     // folds quiet time
  float controls_w = 0;  // the room to leave at the right end of the legend
  Target selected{}, hovered{};
  // The ids of highlighted facts, ascending; the others are dimmed. Null: nothing is dimmed.
  const std::vector<std::uint64_t>* lit = nullptr;
  std::function<words::Phrase(const sim::Fact&)> words{};  // optional; for the selected fact
  std::function<bool(const sim::Fact&)> hides{};           // as in SequenceSource
  bool (*is_notable)(const sim::Fact&) = nullptr;          // of the notes, `all` marks only these
};

// For each picture: update the model, call lay_out(), move the frame if needed, and call draw().
class SequenceDiagram {
 public:
  // A short run is stretched by at most this factor to fill the plot.
  static constexpr double kMostStretch = 2;

  SequenceModel& model() { return model_; }
  // The frame shows the whole run if that fits, or else its end.
  SequenceFrame lay_out(const SequenceInput& input, const TextMeasure& measure);
  // Fits the time from this instant to the present into the frame.
  void show_since(sim::Instant from, SequenceFrame& frame) const;
  void draw(const SequenceInput& input, const SequenceFrame& frame, const Pen& pen,
            std::vector<HitRegion>& hits);

  // The places of the beginning and of the present on the axis.
  double begin() const { return model_.stops().all().front().x; }
  double end() const { return model_.stops().all().back().x; }
  // The frame's `left` that shows the present.
  double last_left(const SequenceFrame& frame) const;
  // What the last call of draw() has shown.
  const SequencePlan& plan() const { return plan_; }

 private:
  SequenceModel model_;
  SequenceAxis axis_;
  SequencePlan plan_;
  std::uint64_t planned_version_ = 0;
  StopKey first_planned_ = kKeyOfNow;
};

}  // namespace scene
