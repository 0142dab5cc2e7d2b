// What the files of this folder share to make a TickAccount.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "app/explaining/step/tick.h"
#include "app/simulation/decisions/weight.h"
#include "app/simulation/teller/deeds.h"

namespace step {

// One thing that a node does in an event.
struct Deed {
  // The headline names the deed of the greatest change.
  decisions::Weight weight{};
  words::Deed said{};
  words::Phrase why{};  // a whole sentence; may be empty
  raft::NodeId node{};
  // The value of the node that has changed. A deed that only sends or refuses something has none.
  std::optional<analysis::Aspect> aspect{};
  std::size_t event = 0;  // a place in TickAccount::events
};

struct SentEntries {
  raft::NodeId from;
  std::uint64_t first = 0, last = 0;
  std::vector<raft::NodeId> to;
};

// --- tick_deeds.cc
// A value that is reported for the first time makes no deed.
std::vector<Deed> deeds_of(const analysis::NodeChange& change);
Deed deed_of(const SentEntries& sent);
Deed deed_of(const TickValue& detail);
// Returns the deed of a fact that changes none of the node's aspects, such as a refused vote.
std::optional<Deed> deed_beside_aspects(const sim::Fact& fact);
// `line` is the scenario's line that made the request, or 0.
Deed answer_deed(raft::NodeId node, const sim::RequestView& request, bool refuses,
                 std::size_t line);

// --- tick_words.cc
// REQUIRES: there is a deed, and those of one node are next to each other.
words::Phrase event_sentence(const std::vector<Deed>& deeds);
// Adds the headline and the remarks. `end` is the cluster at the end of the tick. An event has
// changed a detail of each node in `with_details`.
void sum_up_tick(TickAccount& tick, const std::vector<Deed>& deeds,
                 const std::vector<raft::NodeId>& with_details, const sim::ClusterView& end);

}  // namespace step
