// Finds commands that are enough for some points, in slices.
//
// experiment::Search leaves out what it can. A slip may survive that by luck: without it the delays
// and timeouts move, and another node wins. So the rest is thinned again, in replays whose timers
// favour the same winners. No recording can repeat those. If they need fewer commands, a seed is
// looked for with which an ordinary replay of these commands has the point.
//
// In a long run, each early command moves all that follows, so the search would take many replays.
// There it is skipped if a steered replay of only the last few commands has the point.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "app/checking/experiment/search.h"
#include "app/teaching/story/choosing/favourites.h"
#include "app/teaching/story/points/point.h"

namespace story {

struct Shortened {
  experiment::SearchState state = experiment::SearchState::kRunning;
  // An ordinary replay of it has the point. Its seed may be another one than the original's.
  // Nullopt if the search has ended before any replay had the point.
  std::optional<experiment::Script> script{};
  // These steps, named by `given.events`, could go in steered replays, but no seed was found for
  // that.
  std::set<std::uint64_t> by_chance{};
  // With the same winners but other delays, a replay lacked the point.
  bool depends_on_timing = false;
};

class Shortening {
 public:
  // The recording must outlive it.
  Shortening(const session::Recording& recording, std::vector<Point> points);

  // Works until `more`, which it calls every few events, returns false. Returns true at the end.
  bool go_on(const std::function<bool()>& more);
  void stop();
  std::uint64_t permille() const;
  const Shortened& result() const { return result_; }

 private:
  enum class Stage : std::uint8_t {
    kWholeRun,
    kTails,
    kSearch,
    kTiming,
    kLuck,
    kSeeds,
    kThinningAgain,
    kTimingAgain
  };
  // A trial replays one list of commands in several ways, until one of them has the point.
  struct Attempt {
    std::uint64_t seed = 0;
    std::optional<experiment::Favourites> favourites{};  // none: an ordinary replay
  };

  void begin_search(Stage stage);
  void take_search();
  bool plan_tail();
  bool plan_trial();
  bool plan_fewer_commands();
  bool steers_election(const experiment::Step& step) const;
  bool has_search_tried() const;
  void next_stage();
  void add_steered_attempts(std::uint64_t round);
  void begin_attempt();
  bool has_other_winner();
  void end_attempt(bool has_point);

  const session::Recording& recording_;
  std::vector<Point> points_;
  std::unique_ptr<experiment::Search> search_;  // null if it is not needed
  std::unique_ptr<experiment::Outcome> outcome_;
  experiment::Thinning thinning_;
  Shortened result_;
  Stage stage_ = Stage::kSearch;
  std::uint64_t seed_ = 0;    // of the original run
  experiment::Steps fewest_;  // with which any replay had the point
  ElectionCourse course_;     // of that replay
  experiment::Steps tried_;
  std::deque<Attempt> attempts_;
  std::unique_ptr<experiment::Replay> replay_;
  std::uint64_t trials_ = 0;  // in this stage
  std::uint64_t events_ = 0;
};

}  // namespace story
