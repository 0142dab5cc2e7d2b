// Chooses which commands the next replay leaves out (delta debugging, Zeller 1999). It plays
// nothing itself.
//
// A long list first loses whole stretches. Then single commands go, the last first, until none can.
// A fault goes together with its repair. A repair goes alone only at the very end: a fault that
// stayed for longer could otherwise take the place of the one that did the harm.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "app/checking/experiment/script.h"

namespace experiment {

// Says if a command may be left out. An empty one allows all.
using MayGo = std::function<bool(const sim::Command&)>;

// With Story's plans, kSlips and kThorough, a command goes only with all of given_together().
enum class ThinningPlan : std::uint8_t {
  kUsual,
  // A partition that a later one has corrected goes before all others, and no repair goes alone.
  kSlips,
  // At the end, commands also go in pairs. If any has gone by then, single ones are tried again.
  kThorough,
};

class Thinning {
 public:
  explicit Thinning(MayGo may_go = {}, ThinningPlan plan = ThinningPlan::kUsual)
      : may_go_(std::move(may_go)), plan_(plan) {}

  // `best` is the shortest list so far that has the outcome. Returns the next list to try, or
  // nullopt if all are tried.
  std::optional<Steps> next(const Steps& best);
  // Estimates how many lists are still to try.
  std::size_t left(const Steps& best) const;

 private:
  enum class Stage : std::uint8_t {
    kStretches,
    kCorrected,
    kSingles,
    kLostDisks,
    kRepairs,
    kPairs,
    kDone
  };

  std::optional<Steps> next_in_stage(const Steps& best);
  std::optional<Steps> next_pair(const Steps& best);
  std::set<std::size_t> with_companions(const Steps& best,
                                        const std::set<std::size_t>& places) const;

  MayGo may_go_;
  ThinningPlan plan_;
  bool repeats_ = false;  // single commands will be tried again
  Stage stage_ = Stage::kStretches;
  std::size_t stretch_ = SIZE_MAX;  // how many commands go at once
  std::uint64_t below_ = 0;         // this pass goes on with the steps given before that event
  std::set<std::uint64_t> tried_;   // the steps that could not go alone from the best list
  std::size_t size_ = 0;            // of that list
};

// Returns the places of the faults that the step at `place` repairs, the latest first. Empty if it
// is no repair.
std::vector<std::size_t> faults_repaired_by(const Steps& steps, std::size_t place);
// Returns the places of the steps that form one act with the one at `place`, which is among them.
// Of the commands of one moment, the requests are one act, the repairs another, and the rest a
// third. A fault that is undone in the same moment belongs to none.
std::vector<std::size_t> given_together(const Steps& steps, std::size_t place);
// Returns the list from `first` on, with the earlier settings, busy clients and changes of members.
Steps tail_from(const Steps& steps, std::size_t first);
// Returns the list without the step at `place` and its repair. Of a crash that loses the disk, it
// takes only the loss.
Steps without_harm_of(const Steps& steps, std::size_t place);

}  // namespace experiment
