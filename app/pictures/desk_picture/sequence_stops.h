// The events that the sequence diagram shows, in their true order. Each is a "stop" on one row.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "app/pictures/scene/target.h"
#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/time.h"
#include "app/support/words/phrase.h"

namespace scene {

// Keys order the stops. The keys between those of two facts are for commands, which have no facts.
using StopKey = std::uint64_t;
inline constexpr StopKey kKeysPerFact = 1U << 16, kKeyOfNow = UINT64_MAX;
constexpr StopKey key_of_fact(std::uint64_t fact) { return fact * kKeysPerFact; }

enum class StopLook : std::uint8_t {
  // These have no row.
  kEdge,  // the beginning, and the present
  kFault,
  kRepair,
  // Small marks, with their words beside them.
  kDot,
  kEntry,
  kVote,
  kRefusal,
  kCall,
  kAnswer,
  // Boxes, with their words inside. If an event has several looks, the last one wins.
  kPlain,
  kCampaign,
  kOpen,
  kFinal,
  kBad,
};

struct SequenceStop {
  StopKey key = 0;
  sim::Instant at;
  sim::Endpoint row;
  StopLook look = StopLook::kDot;
  raft::Term term;
  Target target;                       // what a click selects
  std::vector<words::Phrase> label;    // what happened, in order
  std::optional<words::Phrase> brief;  // replaces the label beside a small mark
  words::Phrase count;                 // stands above a box: "3 votes"
  std::uint64_t lost = 0;              // how many of its messages a link has lost
  std::uint64_t incoming = 0;          // see analysis::Transit::send; 0: none
  StopKey source = 0;                  // where the incoming arrow starts
  std::vector<std::uint64_t> outgoing;

  // SequenceAxis sets the rest.
  bool is_measured = false;
  std::vector<std::string> lines;  // the text in its box
  std::string caption;             // the text beside it
  float w = 0, h = 0, caption_w = 0;
  double x = 0;
  double edge = 0;  // the right end of this stop and of all earlier ones

  bool has_row() const { return look >= StopLook::kDot; }
  bool is_box() const { return look >= StopLook::kPlain || label.size() > 1 || lost > 0; }
};

// The first stop is always the beginning, and the last one the present.
class SequenceStops {
 public:
  SequenceStops();

  const std::deque<SequenceStop>& all() const { return stops_; }
  // Returns the index of the first stop that has at least this key.
  std::size_t index_from(StopKey key) const;
  const SequenceStop* find(StopKey key) const;
  // Adds the stop if it is new. The result is valid until the next change.
  SequenceStop& edit(StopKey key, sim::Instant at, sim::Endpoint row);
  // Forgets the stops before `first`.
  void set_span(StopKey first, sim::Instant begin, sim::Instant now);

 private:
  friend class SequenceAxis;

  std::deque<SequenceStop> stops_;
  StopKey changed_from_ = 0;  // the stops from this key on need a new place
  bool has_forgotten_ = false;
};

}  // namespace scene
