// Small charts on one time axis. Dots and bars have the colour of their term. Each node, or each
// kind of message, has its own row.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/cluster/time.h"

namespace scene {

struct ChartDot {
  double tick = 0;
  double value = 0;
  raft::Term term;  // gives the colour; term 0 is grey
};

// A row that is drawn as a step line or as bars. Its points are sorted by tick.
struct ChartRow {
  std::string label;
  std::string now;     // the current value
  bool leads = false;  // true: draw a crown beside the label
  std::vector<ChartDot> points;
};

// A leader's time in office, drawn as a bar above the rows. Its label is shown if it fits.
struct ChartBand {
  double from = 0, to = 0;  // ticks
  raft::Term term;
  std::string label;
};

enum class ChartKind : std::uint8_t { kDots, kBars, kSteps };

struct ChartInput {
  Box box;
  ChartKind kind = ChartKind::kDots;
  std::string title, unit;
  double from = 0, to = 1;  // ticks
  double now = 0;
  std::vector<ChartRow> rows;  // kDots has exactly one row
  bool banded = false;         // kSteps: draw `bands` above the rows
  std::vector<ChartBand> bands;
  std::vector<double> cuts;  // the ticks at which the network was cut
  bool median = false;       // kDots: draw the median as a line with its value
  std::string empty;         // shown if there is nothing to draw
};

// The median of the values between two ticks; nullopt if there are none.
std::optional<double> median_of(const std::vector<ChartDot>& points, double from, double to);

void build_chart(const ChartInput& input, const Theme& theme, DisplayList& list);

}  // namespace scene
