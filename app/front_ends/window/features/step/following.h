// What Step follows: one entry, request, election or snapshot, with the steps of its way.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "app/explaining/step/rerun.h"
#include "app/front_ends/window/common/panels.h"
#include "app/simulation/decisions/way.h"

namespace ui {

class Following {
 public:
  // The playback must outlive this object.
  explicit Following(Playback& playback) : playback_(playback) {}

  // If the run has no such thread, it says so and changes nothing.
  Status begin(const decisions::Thread& thread);
  // Returns false if it has followed nothing.
  bool stop();
  // Call it each frame, and whenever the run has gone on.
  void update();

  const std::optional<decisions::Thread>& thread() const { return thread_; }
  // Has no steps while an edit or a branch has taken the thread away. why_no_way() then says so.
  const decisions::Way& way() const { return way_; }
  const std::string& why_no_way() const { return why_no_way_; }
  // The number of the latest step up to the run's position, or 0 before the first.
  std::size_t reached() const;
  // The index of the followed entry, or 0.
  std::uint64_t index() const;
  // The thread of the latest event.
  std::optional<decisions::Thread> offer() const;

 private:
  // What the way was found in.
  struct Basis {
    std::uint64_t run = 0;
    step::BranchId branch;
    std::uint64_t end = 0;
  };

  Playback& playback_;
  std::optional<decisions::Thread> thread_;
  std::uint64_t begun_at_ = 0;  // an event
  decisions::Way way_;
  std::string why_no_way_;
  std::optional<Basis> basis_;
};

// See StepInWatch::draw_following().
scene::Box draw_following_head(PanelContext& c, Surface& s, scene::Box first,
                               const scene::Box& second);

}  // namespace ui
