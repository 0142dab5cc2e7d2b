// Hides values of a run until the lesson's next question is answered. The window reads the run
// through Covers, so that nothing on the screen gives the answer away.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/view.h"
#include "app/teaching/lesson/lesson.h"

namespace lesson {

class Walkthrough;

class Covers {
 public:
  void add(const CoverItem& item);
  bool any() const { return *this != Covers(); }
  // True if `what` is hidden for the node. If `node` is 0, true if `what` is hidden for any node or
  // for the whole run.
  bool hides(Coverable what, sim::NodeId node = {}) const;
  // True if a sentence about the fact would reveal a hidden value.
  bool hides(const sim::Fact& fact) const;
  // Returns the learner's view. Hidden numbers are 0 and marked as covered; hidden logs are empty.
  sim::ClusterView seen(const sim::ClusterView& view) const;
  bool operator==(const Covers&) const = default;

 private:
  bool hides_answer(std::string_view type, sim::NodeId from) const;
  void cover(sim::NodeView& node) const;
  void cover(sim::MessageView& message) const;

  // For each Coverable, bit i is set if it is hidden for node i. Bit 0 hides it for all nodes, or
  // for the whole run.
  std::array<std::uint16_t, kCoverables> nodes_{};
};

// Returns the `cover` blocks between the previous question and the given part of the step.
std::vector<const Cover*> covers_before(const Lesson& lesson, std::size_t step, std::size_t part);
// Returns what is hidden for the next question when the lesson has reached `part`. A `cover` block
// after `part` already applies if no command comes before it, because the screen will not change
// until then. If no command comes before the question, the window's forecasts of what each message
// will do are hidden too. So they are while a question about an entry's loss is still to come.
Covers covers_at(const Lesson& lesson, std::size_t step, std::size_t part);
// Like covers_at(), at the learner's position. An answered or skipped question hides nothing.
Covers covers_of(const Walkthrough& walk);

// True if the step's pictures must not name the mistakes that are on. A `raft hidden` block may
// have switched one on, and only the last step reveals it.
bool hides_mistakes(const Lesson& lesson, std::size_t step);

}  // namespace lesson
