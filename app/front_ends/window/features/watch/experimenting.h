// The window's experiments, which run beside the frames: which commands a violation needs, and
// which mistakes have done anything.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "app/front_ends/window/state/waiting.h"
#include "app/simulation/session/session.h"

namespace experiment {
class Search;
struct Finding;
}  // namespace experiment

namespace ui {

class Playback;

class Experimenting {
 public:
  // The references must outlive this object. `wait` is shown while an own core does not answer.
  Experimenting(session::Session& session, const Playback& playback, Wait wait);
  ~Experimenting();

  // Replaces an earlier search.
  void find_needs(const check::Violation& violation);
  void cancel();
  // Returns what the search has found so far. Null unless there has been one for this violation.
  const experiment::Finding* needs_of(const check::Violation& violation) const;
  // Returns the violation of the latest search on this branch, also after a jump back. May be null.
  const check::Violation* searched() const;

  // Brings acting_mistakes() up to the session's position, over the next frames.
  void test_mistakes() { tests_mistakes_ = true; }
  // Nullopt unless the run has been tested up to its position.
  std::optional<raft::MistakeSet> acting_mistakes() const;

  // Call it once per frame, before the frame begins.
  void work();
  bool busy() const;

 private:
  // Identifies a branch of a run. A deleted branch's name may be used again.
  struct Past {
    std::uint64_t run = 0;
    std::string branch{};
    sim::Position fork{};
    bool operator==(const Past&) const = default;
  };
  Past shown_past() const;
  void forget_other_past();
  void keep_finding();

  session::Session& session_;
  const Playback& playback_;
  Wait wait_;
  Past past_;
  check::Violation violation_;
  std::unique_ptr<experiment::Search> needs_search_, mistakes_search_;
  std::unique_ptr<experiment::Finding> found_;  // once needs_search_ has ended
  std::chrono::steady_clock::time_point slice_began_;
  bool tests_mistakes_ = false;
  std::optional<raft::MistakeSet> acting_;
  std::uint64_t tested_events_ = 0;  // how far the latest test of mistakes reaches
};

}  // namespace ui
