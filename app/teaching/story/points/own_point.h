// The teacher's own point: the answer to a question of `why`, at one moment of a run.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/checking/experiment/replay.h"
#include "app/explaining/why/answer.h"
#include "app/simulation/decisions/decision.h"
#include "app/teaching/story/points/point.h"

namespace story {

struct OwnPoint {
  // A decision without the numbers that differ from replay to replay.
  struct Sign {
    decisions::AnyRule rule;
    bool answer = true;
    raft::NodeId node{};
    raft::Role role{};    // of that node, before the decision
    std::string about{};  // its command, its request or its entry
    bool operator==(const Sign&) const = default;
  };

  why::Question question{};
  words::Phrase title{}, sentence{}, principle{};

  // The rest makes it the same point in another replay.
  std::string asked_about{};  // the request or the entry that the question names
  std::string shape{};        // the templates of the answer's reason
  std::vector<Sign> deciding{};
  std::optional<Sign> last{};  // the decision at Point::seen; none if something is missing
  sim::Duration wait{};        // from the chain's last command to that decision
};

// Returns the point that the answer makes at the session's position. Errors: those of
// why::answer(); kInvalidArgument, with the answer, if no decision explains it.
Result<Point> own_point(session::Session& session, const why::Question& question);

// Returns the question whose chain of decisions shows the point. It is asked at Point::seen.
why::Question question_of(const Point& point, const session::Session& run);
// Asks for the event's weightiest decision. REQUIRES: the run has reached the event.
why::Question about_event(const session::Session& run, std::uint64_t event);

// Looks for an own point in one replay. It is there if the same decisions explain the same answer.
class OwnWatch {
 public:
  OwnWatch(Point wanted, Likeness likeness) : wanted_(std::move(wanted)), likeness_(likeness) {}
  // Call it after each event. Returns null until the replay has the point.
  const Point* look(experiment::Replay& replay);

 private:
  std::optional<why::Question> question_now(session::Session& session);
  bool is_same(const OwnPoint::Sign& one, const OwnPoint::Sign& other) const;
  bool is_same(const OwnPoint& found) const;

  Point wanted_;
  Likeness likeness_;
  sim::Instant next_try_;
  std::optional<Point> found_;
};

}  // namespace story
