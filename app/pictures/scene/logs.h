// Draws each node's log as a row, with one column for each index. Only the visible part is built,
// so a log of a million entries costs as much as one of twenty.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/cluster/view.h"

namespace scene {

struct LogsInput {
  Box panel;
  bool small = false;
  std::uint64_t first = 1;  // index of the leftmost column, see log_scroll_end()
  std::optional<std::uint64_t> hovered_index;
  raft::NodeId selected;  // 0: none
  // Which of a node's indexes changed in the last event.
  struct Changed {
    raft::NodeId node;
    bool durable = false, commit = false, applied = false;
  };
  std::vector<Changed> changed;
  // Cells that differ from another run. They get a frame, even if they are empty.
  std::vector<std::pair<raft::NodeId, std::uint64_t>> boxed;
  // Indexes that a lesson points at. They get a frame across all rows.
  std::vector<std::uint64_t> pointed;
  std::string title;  // empty: "Logs"
};

struct LogsLayout {
  float x0 = 0;       // the left edge of the first column
  float column = 50;  // width of a column
  float cell_h = 28;
  float top = 0, step = 0;  // the top of the first row; the distance between rows
  std::uint64_t columns = 0;
  float numbers = 0;  // the right edge of the column headed "durable"
  float number_step = 72;
  bool figures = true;  // true if the columns "durable", "commit" and "applied" fit
  float gap = 2;
  float left = 0;  // where the names begin
  Box bar;         // an overview of the whole log, shown if the log does not fit
};
LogsLayout layout_logs(const sim::ClusterView& view, Box panel, bool small);

// The largest index any node holds.
std::uint64_t last_index(const sim::ClusterView& view);
// The node with the longest log, or null if no log is known.
const sim::NodeView* longest_log(const sim::ClusterView& view);
// Returns the entry's term, or the snapshot's term if the entry is compacted. Returns 0 if a trace
// omits the entry.
raft::Term term_at(const sim::NodeView& node, std::uint64_t index);
// Draws the term badge, name and crown at the start of a node's row. The badge and the name shrink
// to fit `height`. `in_vain` marks a leader without a majority.
void draw_row_name(const Pen& pen, Point at, const sim::NodeView& node, bool small, float height,
                   bool in_vain);
// Returns the index to show in the leftmost column so that the end of the logs is visible. Returns
// 1 if everything fits.
std::uint64_t log_scroll_end(const sim::ClusterView& view, const LogsLayout& layout);

struct LogsHit {
  std::optional<raft::NodeId> node;
  std::optional<std::uint64_t> index;
  bool in_bar = false;
};
LogsHit hit_logs(const sim::ClusterView& view, const LogsInput& input, Point p);

void build_logs(const sim::ClusterView& view, const LogsInput& input, const Theme& theme,
                DisplayList& list);

}  // namespace scene
