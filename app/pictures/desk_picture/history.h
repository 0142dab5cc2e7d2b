// Draws the clients' requests as bars from call to return, with one row for each client. A mark on
// a bar shows when the request took effect. The last row shows the key's value at each moment.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/pictures/desk_picture/tape.h"

namespace scene {

enum class BarLook : std::uint8_t {
  kDone,     // answered
  kOpen,     // not answered yet
  kUnknown,  // the client gave up; the bar is open to the right
  kRefused,  // never took effect; the label is struck out
  kNoPlace   // no order of the requests explains this answer
};

struct HistoryBar {
  std::uint64_t request = 0;
  std::string label;  // such as "put x 1" or "get x = 1"
  sim::Instant from{}, to{};
  BarLook look = BarLook::kDone;
  bool read = false;
  bool in_smallest = false;  // in the smallest set of requests that cannot be ordered
  std::optional<sim::Instant> effect{};
  raft::Term term{};  // the term of the entry, or of the node that answered
};

struct HistoryLane {
  std::uint64_t client = 0;
  std::vector<HistoryBar> bars;  // sorted by the time of the call
};

// The key's value from the time `from` on; nullopt: the key does not exist.
struct HistoryValue {
  sim::Instant from{};
  std::optional<std::string> value{};
};

struct HistoryInput {
  Box box;
  bool small = false;
  double from = 0, to = 1;  // the visible range, in ticks
  sim::Instant now;
  std::string key;
  std::vector<HistoryLane> lanes;
  std::vector<HistoryValue> values;
  std::vector<TapeBand> bands;
  std::vector<sim::Instant> cuts;
  std::uint64_t selected = 0, hovered = 0;  // request ids
};

struct HistoryLayout {
  Box plot;
  float band_y = 0, lane_y = 0, lane_step = 58, value_y = 0;
  double from = 0, to = 1;
  std::size_t lanes = 0;  // the number of client rows that fit
  float x_of(sim::Instant at) const;
};
HistoryLayout layout_history(const HistoryInput& input);

// The area in which the mouse can select a request's bar.
struct HistoryHit {
  std::uint64_t request = 0;
  Box box;
};
void build_history(const HistoryInput& input, const Theme& theme, DisplayList& list,
                   std::vector<HistoryHit>& hits);

}  // namespace scene
