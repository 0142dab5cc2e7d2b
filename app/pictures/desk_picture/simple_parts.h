// What the files that draw the rows (simple_logs.h) share.
#pragma once

#include <bitset>
#include <cstdint>
#include <string>

#include "app/pictures/desk_picture/simple_logs.h"

namespace scene {

// The marks of a log, in the order of the legend.
enum class LogMark : std::uint8_t {
  kCommitted,
  kStored,
  kUnsynced,
  kDoomed,
  kUntold,
  kCommitPost,
  kAppliedLine,
  kSkipped,
  kReplaced,
  kCrashed,
  kMatch,
  kNext
};
inline constexpr std::size_t kLogMarks = 12;

// The layout is in the units of the display list. The brush draws the signs in its own.
struct RowsCanvas {
  const picture::Content& content;
  const SimpleLogsInput& input;
  const SimpleLogsLayout& layout;
  const Pen& pen;
  picture::Brush brush{pen, {}, layout.text_size / picture::kSmallestText};
  std::bitset<kLogMarks> seen{};  // the legend explains only the marks that were drawn

  void see(LogMark mark) { seen.set(static_cast<std::size_t>(mark)); }
  Box for_brush(const Box& box) const {
    const float scale = brush.scale();
    return {box.x / scale, box.y / scale, box.w / scale, box.h / scale};
  }
};

inline constexpr float kRowTermSize = 12;
// Returns the value, or "?" if a lesson hides it, or "–" if a trace does not tell it.
std::string figure_or_sign(const picture::Node& node, const std::uint64_t* value);

// Draws a node's log with its marks. Returns where it ends.
float draw_log_cells(RowsCanvas& c, const picture::Node& node, const SimpleRow& row);
// The frame of an entry that a crash has taken, or that a leader has replaced.
void draw_former_frame(const RowsCanvas& c, const Box& box, raft::Term term, bool crash);
void draw_log_legend(const RowsCanvas& c);

// Chooses the keys, and fits them between `layout.store` and `layout.right`.
void place_keys(const picture::Content& content, SimpleLogsLayout& layout);
void draw_store_heads(const RowsCanvas& c);
// Draws a node's indexes and store. Returns where the room for the log's note begins.
float draw_store_row(const RowsCanvas& c, const picture::Node& node, const SimpleRow& row);

}  // namespace scene
