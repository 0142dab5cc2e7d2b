// Finds the points of a run, and finds one of them again in another replay.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "app/checking/experiment/outcome.h"
#include "app/simulation/session/recording.h"
#include "app/teaching/story/points/point.h"
#include "raft/result.h"

namespace story {

struct FoundPoints {
  std::vector<Point> all{};  // in the order in which they are offered
  // So many of them get a card at once: one to three, unless there is no point.
  std::size_t in_front = 0;
  std::size_t preselected = 0;  // among those: a violation, or else the last that is not minor
};

// Plays the recording's active branch up to `end` once, in slices. It keeps its own copy.
class PointScan {
 public:
  PointScan(const session::Recording& recording, const sim::Position& end);
  PointScan(const PointScan&) = delete;
  PointScan& operator=(const PointScan&) = delete;
  ~PointScan();

  // Works until `more`, which it calls every few events, returns false. Returns true at the end of
  // the run. Errors: those of experiment::script_of() and of Session::start().
  Result<bool> go_on(const std::function<bool()>& more = {});
  std::uint64_t permille() const;
  // Returns the points of what has been played so far.
  FoundPoints points() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

// Scans a run in one go.
Result<FoundPoints> find_points(const session::Recording& recording, const sim::Position& end);

// Returns the outcome "all these points happen". A replay has it from the last Point::ends on.
// `found`, if given, then has the points as they are in that replay. It must outlive the outcome.
std::unique_ptr<experiment::Outcome> same_points(std::vector<Point> wanted, Likeness likeness,
                                                 std::vector<Point>* found = nullptr);
inline std::unique_ptr<experiment::Outcome> same_point(const Point& wanted, Likeness likeness) {
  return same_points({wanted}, likeness);
}

// Returns the point that ends last. REQUIRES: there is one.
const Point& last_to_end(const std::vector<Point>& points);

}  // namespace story
