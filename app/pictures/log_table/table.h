// The table of logs: one row for each node, with its values, its log and its key-value store.
// Watch, Step and the class picture all show it. Each only chooses its sizes and its fields:
// desk_sizes.h does that for Watch and Step, and class_picture/grid.h for the wall. Entries without
// room share a fold, so a log of a million entries costs as much as one of twenty.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/pictures/signs/columns.h"

namespace picture {

class Glide;

// How much each row says, the least first.
enum class Density : std::uint8_t { kWall, kWatch, kStep };

// The single values of a node.
enum class Field : std::uint8_t { kRole, kTerm, kVote, kFirst, kApplied, kCommit, kStabled, kLast };

struct FieldColumn {
  Field field = Field::kTerm;
  float x = 0, w = 0;
  bool operator==(const FieldColumn&) const = default;
  float middle() const { return x + w / 2; }
};

struct KeyColumn {
  std::string key;
  float x = 0, w = 0;
};

struct TableRow {
  NodeId node;
  float y = 0;         // the top of its cells
  float marks = 0;     // the top of the line with the leader's marks; 0: there is none
  float replaced = 0;  // the top of its replaced entries; 0: they follow the columns
  float store = 0;     // the top of its store
  float bottom = 0;
  float shown = 1;  // how far it has faded in
};

enum class StorePlace : std::uint8_t { kNowhere, kBeside, kSqueezed, kBelow };

enum class TablePart : std::uint8_t { kLog, kField, kStore, kBar, kMatch, kNext, kFormer };

// A sign whose place depends on what else is drawn in its row.
struct TableSpot {
  TablePart part = TablePart::kMatch;
  NodeId node;
  Box box;
  std::uint64_t index = 0;
};

// All lengths are in the units of the brush that draws the table.
struct Table {
  Density density = Density::kWatch;
  Box panel{};  // all that it may draw on
  std::vector<TableRow> rows{};
  // The rows of one island, from the top of the first to the end of the gap below the last.
  struct Group {
    float top = 0, bottom = 0;
  };
  std::vector<Group> groups{};
  std::vector<FieldColumn> fields{};  // from left to right
  Columns columns{};
  std::vector<KeyColumn> keys{};
  StorePlace place = StorePlace::kNowhere;

  float head = 0;  // the middle of the headings
  float cell_h = 26, store_h = 26;
  float gap = 0;                         // below each row
  float text_size = 13, value_size = 0;  // the font sizes of the cells and of the store
  float sign_scale = 1;                  // a desk draws the signs of the wall smaller
  float name_w = 0;                      // of each name; 0: the names stand in their circles
  // From left to right. `store` equals `right` if no store is shown.
  float left = 0, names = 0, logs = 0, logs_end = 0, store = 0, right = 0;
  Box foot{};  // below the rows; empty if the legend stands among the headings
  Box bar{};   // the scroll bar; empty if each entry has a cell
  // The leftmost cell can go from `oldest` to `newest`. There are `count` cells from `first`.
  struct Scroll {
    std::uint64_t oldest = 1, newest = 1, first = 1, count = 0;
  };
  Scroll scroll{};
  std::vector<TableSpot> spots{};  // draw_table() adds them

  const FieldColumn* column_of(Field field) const;  // null if it is not shown
  const TableRow* row_of(NodeId node) const;        // null if it is not shown
  // In a narrow Watch, the indexes stand below the log, each with its name.
  bool has_fields_below() const {
    return density == Density::kWatch && place == StorePlace::kBelow;
  }
  // Returns the box of these entries in a row. REQUIRES: the columns have them.
  Box cells_of(const TableRow& row, std::uint64_t first, std::uint64_t last) const;
};

// --- The layout (table.cc)

using RowGroups = std::vector<std::vector<TableRow>>;

// Where the rows begin, and the heights of what lies between their cells. 0: there is no such line.
struct RowLines {
  float top = 0;
  float caption = 0;  // above each group
  float between = 0;  // between two groups
  float marks = 0, store = 0;
  float note = 0;                                 // only in the rows that have one
  float end = std::numeric_limits<float>::max();  // rows that would pass it are left out
};
// Returns the height of the lines below a node's cells.
float lines_below(const Node& node, const RowLines& lines);
// Gives the table its rows and groups. A node that the content lacks keeps an empty place.
// REQUIRES: `cell_h` and `gap` are set.
void stack_rows(const Content& content, const RowGroups& groups, const RowLines& lines,
                Table& table);

// Gives these fields their columns, from `x` on. Returns where they end.
float add_fields(float x, const std::vector<std::pair<Field, float>>& widths, Table& table);
// Takes columns that were fitted in the units of the signs, and puts them at `table.logs`.
void set_columns(Columns columns, Table& table);

struct TableHit {
  std::optional<NodeId> node{};
  TablePart part = TablePart::kLog;
  Field field = Field::kTerm;  // for kField
  std::uint64_t index = 0;     // for kMatch, kNext and kFormer
  // These two point into the table.
  const Column* column = nullptr;
  const KeyColumn* key = nullptr;
};
TableHit hit_table(const Table& table, Point p);

// --- The drawing

// What the table points out, beyond its content.
struct TableLook {
  // The same nodes before the latest step, or in another branch. Each value that differs is lit.
  const Content* before = nullptr;
  NodeId selected{};
  NodeId acting{};                 // the node of the latest event
  std::uint64_t marked_index = 0;  // its heading stands out
  // Entries that differ from another branch. They get a frame, even if this log lacks them.
  std::vector<std::pair<NodeId, std::uint64_t>> boxed{};
  std::string foot{};     // a sentence about the leader's marks
  bool legend = false;    // explain the visible marks, as far as there is room
  bool upright = false;   // for a phone's whole screen: notes stand below their rows
  bool overview = false;  // show the scroll bar, if there is something to scroll to
  // A slide leaves out what its words do not speak of.
  bool posts = true;           // the commit post and the applied line
  bool counts_folds = true;    // a fold says how many entries it has
  bool names_entries = false;  // a heading reads "entry 4" if all have room for that
  Glide* glide = nullptr;      // null: a still picture
};

// The class picture draws its nodes between these two, because they stand among its messages.
void draw_table_ground(const Brush& brush, const Content& content, const Table& table,
                       const TableLook& look);
void draw_table(const Brush& brush, const Content& content, Table& table, const TableLook& look);

// The width of the wall's column for the stores, in rows of this height.
float wall_stores_width(const Ruler& ruler, const Content& content, float pitch);

}  // namespace picture
