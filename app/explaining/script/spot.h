// A position of a run, given by its line. Unlike a tick or an event, it keeps its meaning when the
// text is edited:  position_of(moved(spot_at(old_run, at), LineMap(old_text, text)), new_run).
#pragma once

#include <cstddef>
#include <cstdint>

#include "app/explaining/script/line_map.h"
#include "app/explaining/script/played.h"

namespace script {

struct Spot {
  std::size_t line = 0;  // 0: the boot
  bool at_end = true;
  // Unless `at_end`: the time since the line began, and its events at that last instant.
  sim::Duration into{};
  std::uint64_t events = 0;
  bool operator==(const Spot&) const = default;
};

// If several lines end at `at`, it takes `line` if that is one of them, and otherwise the last. A
// position after the last line counts as the end of that line.
Spot spot_at(const Played& played, const sim::Position& at, std::size_t line = 0);
// If the spot's line was deleted, returns the end of the line before it.
Spot moved(const Spot& spot, const LineMap& map);

struct SpotInRun {
  sim::Position at{};
  std::size_t line = 0;
};
// Goes as far into the line as still fits. If the line has not run, returns the end of the last
// line before it that has.
SpotInRun position_of(const Spot& spot, const Played& played);

}  // namespace script
