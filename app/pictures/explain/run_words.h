// Derives what the window and exports say about a run from its facts and milestones: the sentence
// below the stage, a node's reasons, recently lost messages, and the bands of the tape.
#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/pictures/scene/ring.h"
#include "app/pictures/scene/tape.h"
#include "app/simulation/session/session.h"
#include "app/support/words/narrate.h"

namespace explain {

// Rates how much a fact deserves the sentence below the stage, from 0 (not at all) to 10.
int weight(const sim::Fact& fact);

// Turns a fact into words.
using Words = std::function<words::Narration(const sim::Fact&)>;
// Describes the most important fact of the latest notable event. Skips facts for which `hides`, if
// given, returns true.
scene::Told narration(const std::deque<sim::Fact>& facts, const Words& words,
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

// Messages lost within the last tick.
std::vector<scene::LostMessage> lost_messages(const std::deque<sim::Fact>& facts, sim::Instant now);

// Converts milestones to the tape's bands and marks, incrementally.
class TapeBuilder {
 public:
  // `tip` is the end of the branch, if that is later than `now`. `known` is how far the branch has
  // been played, if not to its tip.
  void update(const std::vector<session::Milestone>& milestones, sim::Instant now,
              sim::Instant tip = {}, std::optional<sim::Instant> known = std::nullopt);
  scene::TapeInput input;

 private:
  std::size_t seen_ = 0;
  bool open_ = false;
};

}  // namespace explain
