// What the files that draw the table (table.h) share.
#pragma once

#include <bitset>
#include <cstdint>
#include <string>
#include <vector>

#include "app/pictures/log_table/table.h"

namespace picture {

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

struct TableCanvas {
  const Brush& brush;
  const Content& content;
  const Table& table;
  const TableLook& look;
  Brush signs = brush.shrunk({}, table.sign_scale);  // it draws cells and their marks
  // Only a desk uses these two. There, the brush's units are those of the list.
  scene::DisplayList& list = brush.list();
  const scene::Theme& theme = brush.pen().t;
  std::bitset<kLogMarks> seen{};  // the legend explains only the marks that were drawn
  std::vector<TableSpot> spots{};

  bool is(Density density) const { return table.density == density; }
  void see(LogMark mark) { seen.set(static_cast<std::size_t>(mark)); }
  Box for_signs(const Box& box) const {
    const float scale = table.sign_scale;
    return {box.x / scale, box.y / scale, box.w / scale, box.h / scale};
  }
  // The colour of headings and other texts that the eye should pass over.
  Color faint() const { return is(Density::kWall) ? brush.colours().second_ink : theme.ink3; }
  // Returns null unless the node is to be compared with an earlier self.
  const Node* before(NodeId node) const {
    return look.before == nullptr ? nullptr : look.before->node(node);
  }
  // The yellow patch under a value that has changed.
  void light(const Box& box) const;
};

// The smallest text at a desk, unless the rows themselves are lower.
inline constexpr float kDeskText = 12;
// The room for the word before a store that stands below the indexes.
inline constexpr float kStoreLabel = 44;

// Returns the height at which a row shows this field.
float field_middle(const Table& table, const TableRow& row, Field field);
// `row` 0 asks for a highlight in any row.
bool is_highlighted(const Content& content, const Column& column, NodeId row);

// --- headings.cc
void draw_headings(const TableCanvas& c);
void draw_scroll_bar(const TableCanvas& c);

// --- values.cc
// The English name of a field, for tr().
const char* field_name(Field field);
void draw_fields(const TableCanvas& c, const Node& node, const TableRow& row);

// --- cells.cc
// Draws a node's log with its marks. Returns where it ends.
float draw_log_cells(TableCanvas& c, const Node& node, const TableRow& row);
// The frame of an entry that a crash has taken, or that a leader has replaced.
void draw_former_frame(const TableCanvas& c, const Box& box, Term term, bool crash);

// --- leader_marks.cc
// Draws what the leader believes of a node. Call it after the node's log.
void draw_leader_marks(TableCanvas& c, const Node& node, const TableRow& row);
void draw_progress_sign(const TableCanvas& c, Point at, LogMark mark, Color color);

// --- legend.cc
void draw_foot(const TableCanvas& c);

// --- stores.cc
// Chooses the keys, and fits them between `table.store` and `table.right`.
void place_keys(const Content& content, Table& table);
// Draws a node's store. Returns where the room for the log's note begins.
float draw_store(const TableCanvas& c, const Node& node, const TableRow& row);

}  // namespace picture
