// Watches a replay, and remembers which line has caused each fault, and how long it lasted.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "app/explaining/script/reason.h"
#include "app/explaining/script/run.h"
#include "app/simulation/analysis/reach.h"

namespace script {

class FaultLines {
 public:
  struct Fault {
    analysis::Obstacle obstacle{};
    std::size_t line = 0;  // 0 if no command did it, as when a node halts
    why::Cause cause{};
    std::uint64_t end = UINT64_MAX;     // the event that has ended it
    std::optional<sim::Ratio> clock{};  // the speed of the node's clock, if that is the fault
  };

  // `lines` must outlive this object.
  explicit FaultLines(const std::vector<Line>& lines) : lines_(lines) {}

  // Call it after each event.
  void look(session::Session& session);
  const std::deque<Fault>& all() const { return faults_; }
  // Returns a line's fault that was in the way between the two nodes at any of these events, or
  // null.
  const Fault* between(raft::NodeId from, raft::NodeId to, std::uint64_t first,
                       std::uint64_t last) const;
  // Returns the fault by which the node's clock is slow, or else fast, at this event. May be null.
  const Fault* clock_of(raft::NodeId node, bool is_slow, std::uint64_t event) const;
  bool has_begun_after(std::uint64_t event) const {
    return !faults_.empty() && faults_.back().cause.at.events > event;
  }
  // Returns the events that stopped the nodes and disturbed the links which are still so.
  std::vector<why::Cause> in_force() const;
  // Returns the commands so far that switched on a mistake, or made a disk lose data.
  const std::vector<why::Cause>& against_rules() const { return against_rules_; }

 private:
  const std::vector<Line>& lines_;
  std::deque<Fault> faults_;  // oldest first
  // Those in force, by the two ends of a link. A node's own fault has no second end, and its disk's
  // no first one. Its clock has the node at both ends.
  std::map<std::pair<raft::NodeId, raft::NodeId>, Fault*> open_;
  std::map<std::pair<sim::Endpoint, sim::Endpoint>, why::Cause>
      link_settings_;  // the latest `link`
  std::vector<why::Cause> against_rules_;
};

// "n2 was down (line 7)"
words::Phrase past_words(const FaultLines::Fault& fault);

}  // namespace script
