// All logs side by side, each entry a card that says what it writes. Old entries on which all agree
// fold into a block for each term, so that a log of a million entries is as easy to read as one of
// five.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/cluster/view.h"

namespace scene {

// An entry that is gone, shown for a while where it was.
struct GoneEntry {
  raft::NodeId node;
  std::uint64_t index = 0;
  raft::Term term;
  raft::EntryPtr entry;  // null: nobody remembers what it wrote
  bool crash = false;    // a crash took it, since the disk had not stored it; else it was replaced
};

struct StoryLogsInput {
  Box panel;
  bool small = false;     // the sizes of a window below 70 em
  bool legend = false;    // a line that explains the marks which are to be seen
  bool foretells = true;  // what a newer leader will replace is struck out
  raft::NodeId selected;
  std::optional<std::uint64_t> hovered_index;
  std::vector<GoneEntry> gone;
  // Framed over all rows: what somebody is asked to look at.
  std::vector<std::uint64_t> pointed;
  // A few words at the right end of a row, where there is room.
  std::vector<std::pair<raft::NodeId, std::string>> notes;
  // Nodes that hear of each other, each island a group of rows; empty: all in their order.
  std::vector<std::vector<raft::NodeId>> islands;
};

// Entries `first` to `last`: one, or a folded block of one term.
struct StoryColumn {
  std::uint64_t first = 0, last = 0;
  raft::Term term;  // of a block; 0: of several terms
  bool folded = false;
  float x = 0, w = 0;
};

struct StoryRow {
  raft::NodeId node;
  float y = 0;  // top of its cards
};

struct StoryLayout {
  std::vector<StoryColumn> columns;
  std::vector<StoryRow> rows;
  std::vector<float> waters;  // between islands: a dotted line
  float left = 0;             // text of the rows
  float head = 0;             // baseline of the indexes
  float cell_h = 34;
  float notes = 0;                // where they begin; 0: there is no room for them
  float commit = 0, applied = 0;  // where the columns of these indexes end
  float cards = 0;                // where they begin
  float right = 0;
  Box legend;
};
StoryLayout layout_story_logs(const sim::ClusterView& view, const StoryLogsInput& input);

struct StoryHit {
  std::optional<raft::NodeId> node;
  const StoryColumn* column = nullptr;  // of the layout
};
StoryHit hit_story_logs(const StoryLayout& layout, Point p);

void build_story_logs(const sim::ClusterView& view, const StoryLogsInput& input,
                      const StoryLayout& layout, const Theme& theme, DisplayList& list);

}  // namespace scene
