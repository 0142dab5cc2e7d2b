// Turns a run's facts and milestones into what the window and exports show: the sentence below the
// picture, a node's decisions, recently lost messages, and the timeline (the tape).
#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/pictures/desk_picture/tape.h"
#include "app/pictures/scene/target.h"
#include "app/simulation/session/session.h"
#include "app/simulation/teller/narrate.h"

namespace explain {

using Words = std::function<words::Narration(const sim::Fact&)>;
// Describes the most important fact of the latest notable event. Skips facts for which `hides`, if
// given, returns true. Without `words`, it uses words::narrate().
scene::Told narration(const std::deque<sim::Fact>& facts, const Words& words = nullptr,
                      const std::function<bool(const sim::Fact&)>& hides = nullptr);

// True for the core's notes that repeat all the time, such as progress and stale replies.
bool is_routine_note(const sim::Fact& fact);

struct Reasoned {
  std::uint64_t fact = 0;
  sim::Instant at;
  words::Phrase what, why;
  std::string rule;
};
// Lists a node's decisions, newest first. The texts omit the node's name, which the heading shows.
std::vector<Reasoned> why_list(const std::deque<sim::Fact>& facts, raft::NodeId node,
                               std::size_t most, const Words& words);

// Converts milestones to the bands and marks of the timeline, incrementally.
class TapeBuilder {
 public:
  // Adds the new milestones to `input`. `tip` is the end of the branch, if that is later than
  // `now`. If only a part of the branch has been played, `known` is the time at which that part
  // ends.
  void update(const std::vector<session::Milestone>& milestones, sim::Instant now,
              sim::Instant tip = {}, std::optional<sim::Instant> known = std::nullopt);
  scene::TapeInput input;

 private:
  std::size_t seen_ = 0;
  bool open_ = false;
};

// True if the timeline marks a milestone of this kind.
bool has_tape_mark(session::MilestoneKind kind);

}  // namespace explain
