// What the files of this folder share to find the hits of stops.
#pragma once

#include <bitset>
#include <cstdint>
#include <vector>

#include "app/explaining/step/stops.h"

namespace step {

// --- stop_kinds.cc
// The places in stop_kinds(), before kViolationStop.
enum StopPlace : std::uint8_t {
  kAppendRefusedStop,
  kEntriesRemovedStop,
  kElectionStop,
  kLeaderStop,
  kCompactionStop,
  kSnapshotSentStop,
  kSnapshotStop,
  kVoteRefusedStop,
  kRefusalSentStop,
  kTermStop,
  kCommitStop,
  kCommitHeldStop,
  kMessageLostStop,
  kNodeStopsStop,
  kApplyStop,
};
// Appends the hit, unless the last event has it already.
void add_hit(const Hit& hit, std::vector<Hit>& hits);
// Appends the hits of the event that has ended at `at`.
void add_hits(const decisions::Segment& of_event, const sim::Position& at, std::vector<Hit>& hits);
Hit hit_of(const check::Violation& violation);
// Sorts the hits by their events, and leaves at most one for each event, stop and node.
std::vector<Hit> in_order(std::vector<Hit> hits);

// What explain::Trace::hits() finds.
struct TraceHits {
  std::vector<Hit> hits;             // in order, without violations and differences
  std::bitset<kStopKinds> reported;  // the stops of which no hit would mean "never"
};

}  // namespace step
