// Decides which captions and bookmarks a short run keeps, and at which of its moments they stand.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include "app/checking/experiment/script.h"
#include "app/teaching/story/choosing/favourites.h"
#include "app/teaching/story/points/point.h"

namespace story {

struct LostMark {
  session::Mark mark{};
  std::size_t command = 0;  // it went with this command of the original run
};

struct SortedMarks {
  std::vector<session::Mark> kept{};
  std::vector<LostMark> lost{};
};

// A mark goes with a command that is left out if it announces that command, comes soon after it, or
// comes while its effect lasts. `marks`, `all` and `points` are those of the original run.
SortedMarks sort_marks(const std::vector<session::Mark>& marks, const experiment::Steps& all,
                       const experiment::Steps& kept, const std::vector<Point>& points);

// Maps moments of the original run to the short run. An election or the point may come earlier or
// later there. A moment stays between the same two such events, as long after the first as before.
class MomentMap {
 public:
  // `instants` are those of the short run's events.
  MomentMap(std::vector<sim::Instant> instants, const sim::Position& end)
      : instants_(std::move(instants)), end_(end) {}

  // Takes the positions just after the same event in both runs. It ignores an event that has
  // changed places with one that was added before.
  void add(const sim::Position& original, const sim::Position& moved);
  // Takes the positions just before the same command.
  void add_command(const sim::Position& original, const sim::Position& moved);
  void add_elections(const ElectionCourse& original, const ElectionCourse& moved);
  sim::Position moved(const sim::Position& original) const;

 private:
  struct Anchor {
    sim::Position original{}, moved{};
  };
  std::vector<Anchor>::const_iterator anchor_after(const sim::Position& original) const;

  std::vector<sim::Instant> instants_;
  sim::Position end_;
  std::vector<Anchor> anchors_ = std::vector<Anchor>(1);  // the first one is the boot
};

}  // namespace story
