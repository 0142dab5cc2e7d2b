// What a lesson keeps covered until its next question is answered, and how a run looks then. The
// window reads a run through this, so that nothing on the screen gives an answer away.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/view.h"
#include "app/teaching/lesson/lesson.h"

namespace lesson {

class Walkthrough;

// As a block `cover` says it: "vote", "checks".
std::string_view cover_word(Coverable what);
std::string print(const CoverItem& item);  // "vote n2"
bool is_of_node(Coverable what);

class Covers {
 public:
  void add(const CoverItem& item);
  bool any() const { return *this != Covers(); }
  // Node 0: of some node, or of the run.
  bool hides(Coverable what, sim::NodeId node = {}) const;
  // A sentence about it would tell what is covered.
  bool hides(const sim::Fact& fact) const;
  // The moment as one sees it: figures that are covered are 0 and marked as such, logs are empty.
  sim::ClusterView seen(const sim::ClusterView& view) const;
  bool operator==(const Covers&) const = default;

 private:
  bool hides_answer(std::string_view type, sim::NodeId from) const;
  void cover(sim::NodeView& node) const;
  void cover(sim::MessageView& message) const;

  std::array<std::uint16_t, kCoverables> nodes_{};  // bit i: of n(i), bit 0: of all, or of the run
};

// What is covered while `part` is the next of its step: what the blocks before it say for the
// question that comes. A question also covers the steps before it, as far back as nothing is played
// between: there one sees what it asks about. Then forecasts are covered, whatever it says.
Covers covers_at(const Lesson& lesson, std::size_t step, std::size_t part);
// Where the learner is; nothing once the question was answered or passed.
Covers covers_of(const Walkthrough& walk);

}  // namespace lesson
