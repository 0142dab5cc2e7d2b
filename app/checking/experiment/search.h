// Finds a small set of a run's commands that is enough for an outcome, by replaying the run without
// the others. Another set may be enough, too. The search works in slices of a few events, so it
// needs no thread. Its result does not depend on the slices.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "app/checking/experiment/replay.h"
#include "app/checking/experiment/thinning.h"

namespace experiment {

struct SearchOptions {
  MayGo may_go{};
  // How much later the outcome may come in a replay. With another seed, it gets three times as
  // long.
  sim::Duration leeway = sim::ticks(10);
  std::uint64_t other_seeds = 4;
  std::uint64_t most_events = UINT64_MAX;  // of all replays; then the search stops early
  // Called while an own core takes its time to answer. False stops the search.
  std::function<bool()> patience{};
  ThinningPlan plan = ThinningPlan::kUsual;
};

enum class SearchState : std::uint8_t {
  kRunning,
  kComplete,
  kStoppedEarly,
  kNotRepeated,  // a replay with all commands does not have the outcome
  kNoProgram,    // the user has not allowed the own core to run
  kCoreFailed,   // the own core did not start, or did not repeat its earlier answers
};

struct Finding {
  SearchState state = SearchState::kRunning;
  // The shortest list so far with which a replay had the outcome. Nullopt before the first.
  std::optional<Steps> enough{};
  std::size_t commands = 0;          // of the original run, up to the outcome
  sim::Instant original_at{}, at{};  // the outcome in the original run, and with `enough`
  // Steps are named by `given.events`. With another seed, the outcome also came without these.
  std::set<std::uint64_t> by_chance{};
  std::set<std::uint64_t> disks_kept{};  // these crashes lost the disk only in the original run
  std::uint64_t seeds = 0, seeds_with_outcome = 0;  // the other seeds tried with `enough`
  std::uint64_t replays = 0, events = 0;
  std::uint64_t permille = 0;  // an estimate of the progress, which never falls
  sim::NodeId failed_node{};   // kCoreFailed
  std::string failure{};
  bool core_differs = false;  // it has not repeated an answer of the run, as after a repair

  bool depends_on_timing() const { return seeds_with_outcome < seeds; }
  // Returns the steps that a sentence may blame: the search is complete, and no replay without one
  // of them had the outcome.
  Steps blamed() const;
};

class Search {
 public:
  // The run is the recording's active branch up to `end`. The search keeps its own copy.
  Search(const session::Recording& recording, const sim::Position& end,
         std::unique_ptr<Outcome> outcome, SearchOptions options = {});
  Search(const Search&) = delete;
  Search& operator=(const Search&) = delete;
  ~Search();

  // Works until `more`, which it calls every few events, returns false. Returns true once the
  // search has ended.
  bool go_on(const std::function<bool()>& more = {});
  // Ends a running search early. The finding keeps its shortest list.
  void stop();

  const Finding& finding() const { return finding_; }
  // The replay of Finding::enough, stopped at the outcome. Null if there is none.
  session::Session* shortest_run() { return shortest_ ? &shortest_->session() : nullptr; }
  // The script of Finding::enough. It ends at the latest moment at which the outcome may come.
  const Script& shortest_script() const { return best_; }

 private:
  // A replay of the best list with another seed, whole or without one step.
  struct SeedTrial {
    std::uint64_t round = 0;
    std::optional<std::size_t> without{};
  };

  void end(SearchState state);
  void begin_next();
  void begin(Steps steps, const ReplayOptions& options = {});
  void plan_trials_without_steps();
  bool has_core_failed();
  void conclude(bool has_outcome);
  void keep_replay();

  std::unique_ptr<Outcome> outcome_;
  SearchOptions options_;
  Thinning thinning_;
  Script best_;
  std::set<std::uint64_t> disks_lost_;  // in the original run
  std::unique_ptr<Replay> replay_, shortest_;
  std::deque<SeedTrial> trials_;
  std::optional<SeedTrial> trial_;                      // what replay_ is, after the thinning
  std::size_t recorded_calls_ = 0, checked_calls_ = 0;  // of an own core
  bool impatient_ = false;
  Finding finding_;
};

}  // namespace experiment
