// The data of the sequence view. Each fact is processed only once, so the time to draw a frame
// depends only on the visible facts.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "app/pictures/scene/glyphs.h"
#include "app/pictures/scene/ring.h"
#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/view.h"

namespace scene {

// A node's state from `from` until the next LineState.
struct LineState {
  sim::Instant from;
  raft::Term term;
  raft::Role role = raft::Role::kFollower;
  sim::NodeState state = sim::NodeState::kUp;
};

// A message, from when it is sent until it is received or lost.
struct Arrow {
  std::uint64_t message = 0;
  std::uint64_t send = 0;  // the id of the send fact
  std::uint64_t end = 0;   // the id of the receive or drop fact; 0: unknown or in flight
  NodeId from, to;         // 0 for a client
  raft::Term term;         // the message's term
  sim::Instant sent, ended;
  bool lost = false;
  bool heartbeat = false;  // also true for a heartbeat's reply
  bool answer = false;
  // What the message's sign shows, taken from the send fact.
  std::string_view type;  // the same as sim::Fact::message_type
  Answer says = Answer::kRequest;
  std::string label;
  MessageGlyph glyph(float r) const;
};

// A fact that is drawn as a small sign on a node's line.
struct Mark {
  std::uint64_t fact = 0;
  sim::Instant at;
  NodeId node;
  sim::FactKind kind = sim::FactKind::kNote;
};

class SequenceModel {
 public:
  // Adds the new facts, and forgets those that `facts` no longer holds. Starts over after a rewind.
  void update(const std::deque<sim::Fact>& facts);
  // Call after update(). Adds the line of each node that has not run since before the oldest fact.
  // The next update() takes these lines back, so that the model does not depend on earlier views.
  void add_stopped_nodes(const sim::ClusterView& view);

  const std::map<NodeId, std::vector<LineState>>& lines() const { return lines_; }
  std::span<const Arrow> arrows() const {  // sorted by send time
    return std::span(arrows_).subspan(arrows_old_);
  }
  const std::deque<Mark>& marks() const { return marks_; }        // sorted by time
  const std::deque<Mark>& commands() const { return commands_; }  // sorted by time
  // Instants at which something besides heartbeats happened, ascending.
  const std::deque<sim::Instant>& busy() const { return busy_; }
  // Two consecutive instants of busy() that are far enough apart to fold the axis between them.
  struct Gap {
    sim::Instant from, to;
  };
  const std::deque<Gap>& gaps() const { return gaps_; }
  sim::Duration longest_flight() const { return longest_; }
  sim::Instant first() const { return first_; }

 private:
  void take(const sim::Fact& fact);
  void take_message(const sim::Fact& fact);
  void forget(const std::deque<sim::Fact>& facts);

  std::map<NodeId, std::vector<LineState>> lines_;
  std::map<NodeId, std::vector<LineState>> replaced_;  // by add_stopped_nodes(); may be empty lines
  // This is a vector because each frame reads hundreds of arrows. The first `arrows_old_` arrows
  // are no longer needed. They are erased once they make up more than half of the vector.
  std::vector<Arrow> arrows_;
  std::size_t arrows_old_ = 0;
  std::uint64_t arrows_gone_ = 0;  // the number of arrows erased so far
  // For each message in flight, maps its id to arrows_gone_ plus its index in arrows_.
  std::map<std::uint64_t, std::uint64_t> flying_;
  std::deque<Mark> marks_, commands_;
  std::deque<sim::Instant> busy_;
  std::deque<Gap> gaps_;
  sim::Duration longest_;
  sim::Instant first_;
  std::uint64_t last_ = 0;  // id of the newest fact seen
};

// The time axis. A span with nothing but heartbeats is folded, which means compressed to a length
// of kFoldTicks. A "place" is a position on the folded axis, in ticks.
class TimeAxis {
 public:
  struct Fold {
    sim::Instant from, to;
    double place = 0;  // the axis position of `from`
  };
  TimeAxis() = default;
  TimeAxis(const SequenceModel& model, sim::Instant now, bool fold);

  // These are inverse functions, apart from rounding inside a fold.
  double place_of(sim::Instant at) const;
  sim::Instant instant_at(double place) const;
  const std::vector<Fold>& folds() const { return folds_; }

  static constexpr double kFoldTicks = 0.5;

 private:
  std::vector<Fold> folds_;
};

}  // namespace scene
