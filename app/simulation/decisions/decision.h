// A decision is one rule that changes a value, keeps it over a restart, or refuses something. It
// holds numbers and shared values, and no sentence.
#pragma once

#include <compare>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/fact.h"
#include "app/simulation/decisions/rules.h"

namespace decisions {

// A decision's place in its run.
struct Id {
  std::uint64_t event = 0;
  std::uint32_t number = 0;  // within the event, from 0
  auto operator<=>(const Id&) const = default;
};
// The place after all decisions of the event.
constexpr Id after_event(std::uint64_t event) { return {event + 1, 0}; }

// The message that a decision handles, loses or copies.
struct Letter {
  std::uint64_t id = 0;   // 0: there is none
  std::string_view type;  // as in scenarios
  sim::Endpoint from, to;
  MessageHead head;  // only between nodes
  bool operator==(const Letter&) const = default;
};

struct Decision {
  Id id;
  sim::Instant at;
  AnyRule rule;
  bool answer = true;
  sim::Endpoint who;  // a node or a client. It is neither for a command and for the network
  raft::NodeId peer;  // the other node that it is about

  // --- Its input. A timer leaves all three empty.
  Letter letter;
  std::optional<std::uint32_t> after;  // the decision of this event that has led to it
  std::uint64_t cause = 0;             // the fact of an earlier event, such as a write's start

  Seen seen;
  std::vector<Write> writes;

  // --- What it is about
  Span indexes;
  std::vector<raft::EntryPtr> entries;  // those that it appends, stores or applies, if known
  std::uint64_t request = 0;
  sim::Detail detail;                           // of its fact
  std::shared_ptr<const sim::Command> command;  // for a command
  std::optional<raft::Mistake> mistake;         // it has changed a rule on the way here

  std::uint64_t fact = 0;  // the fact that tells it best; 0: none
  Span facts;              // the ids of all facts that belong to it

  const RuleInfo& info() const { return info_of(rule, seen.dialect); }
  const Effect& effect() const { return answer ? info().yes : info().no; }
  Rank rank() const;
  // Returns null unless this is a notable case of its rule.
  const char* nuance() const {
    return effect().nuance != nullptr ? effect().nuance(*this) : nullptr;
  }
  bool is_usual() const { return effect().is_usual && nuance() == nullptr; }
  // True if "What happens next" stops for it, and if it can be a headline.
  bool stops_class() const;
  sim::Position position() const { return {at, id.event}; }
  // Returns its last write of this kind, or null.
  const Write* write_of(ValueKind kind) const;
  // Returns the values that its row reads, for this node, follower, link or request.
  std::vector<Value> reads() const;
  bool operator==(const Decision&) const = default;
};

inline bool is_loss(const Decision& decision) {
  return decision.effect().blocks.has_any(ValueKind::kMessage);
}

// A snapshot, a start and a crash move the first index, too, but they also write the log.
inline bool compacts(const Decision& decision) {
  return decision.write_of(ValueKind::kFirst) != nullptr &&
         decision.write_of(ValueKind::kLog) == nullptr;
}
inline bool saves_snapshot(const Decision& decision) {
  return decision.rule == AnyRule(WorldRule::kStores) && decision.entries.empty() &&
         !decision.indexes.empty();
}

// A message that has left. Heartbeats and their replies get no record, because nothing decides
// them.
struct Sent {
  std::uint64_t message = 0;
  std::uint64_t event = 0;
  std::optional<std::uint32_t> by{};  // the sender's latest decision in that event
  std::uint64_t cause = 0;            // the fact behind it, if that is of an earlier event
  raft::NodeId refuser{};             // its sender, if it refuses a vote or an append
  bool operator==(const Sent&) const = default;
};

// The decisions of some events in a row, oldest first.
struct Segment {
  std::vector<Decision> decisions;
  std::vector<Sent> sent;

  bool empty() const { return decisions.empty() && sent.empty(); }
  void append(const Segment& later);
  bool operator==(const Segment&) const = default;
};

}  // namespace decisions
