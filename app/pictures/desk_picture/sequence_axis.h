// Gives each stop of the sequence diagram its size and its place from left to right. The axis keeps
// the order of time, but not its scale: each stop gets the room that it needs.
#pragma once

#include <cstddef>
#include <cstdint>

#include "app/pictures/desk_picture/sequence_stops.h"
#include "app/pictures/scene/display_list.h"
#include "app/support/words/tr.h"

namespace scene {

inline constexpr float kLeastStopGap = 17, kSequenceFoldWidth = 84, kStopTextSize = 13;
inline constexpr sim::Duration kLongestUnfolded = sim::ticks(3);

class SequenceAxis {
 public:
  struct Options {
    std::size_t lines = 3;  // how many lines of text a box may have
    bool folds = true;      // otherwise quiet time gets room in proportion
    bool operator==(const Options&) const = default;
  };
  // Places the stops that have changed, and those after them.
  void place(SequenceStops& stops, const TextMeasure& measure, Options options);
  // Changes whenever a stop other than the present has changed or moved.
  std::uint64_t version() const { return version_; }
  // True if a fold lies between these neighbours.
  bool folds(const SequenceStop& before, const SequenceStop& after) const;

 private:
  void place_one(SequenceStops& stops, std::size_t index) const;

  Options options_;
  words::Language language_ = words::Language::kEnglish;
  float sample_width_ = 0;  // changes with the font
  std::uint64_t version_ = 0;
};

// Returns the place of any event. One without a stop lies between its neighbours, by its time.
double place_on_axis(const SequenceStops& stops, StopKey key, sim::Instant at);
// Returns the index of the first stop at or after this place, or else that of the present.
std::size_t stop_from_place(const SequenceStops& stops, double place);
sim::Instant instant_at_place(const SequenceStops& stops, double place);
// The style of the stop's words, without a colour.
Style style_of_stop(const SequenceStop& stop);

}  // namespace scene
