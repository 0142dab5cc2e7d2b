// How the rows share the stage. From left to right: the aside for clients and islands, the front
// for leaders and candidates, the lane for messages, the other nodes, and the table of logs.
#pragma once

#include <vector>

#include "app/pictures/class_picture/stage.h"
#include "app/pictures/log_table/table.h"
#include "app/pictures/signs/signs.h"

namespace picture {

// A slide keeps this much beside the logs for the reasons of a decision.
inline constexpr float kRoomForReasons = 380;

// A lower row has no room for two tracks with words.
inline constexpr float kLeastSplitPitch = 60;

struct Row {
  const Node* node = nullptr;
  NodeLook look{};  // where the node is now, also while it glides
  float y = 0;      // where it comes to rest
  // 0: it stands furthest to the front; 1: it is the second there; 2: it stands back.
  std::size_t rank = 2;
  // Its word and its marks stand in the upper half of its lane, so that messages pass below them.
  bool remarks_above = false;
  bool in_front() const { return rank < 2; }
};

struct Grid {
  std::vector<Row> rows;  // from top to bottom
  struct Plate {
    float top = 0, bottom = 0;
  };
  std::vector<Plate> plates;  // one for each group of rows, with its caption
  float pitch = 0, r = 0;
  float caption = 0;          // the height of the line above each group; 0: there is none
  float aside = 0;            // its width; 0: there is none
  float lane = 0;             // likewise
  float front = 0, head = 0;  // the middles of the nodes in front, and of the others
  float fitted = 0;           // the width into which the columns were fitted
  bool short_lane = false;    // messages keep less room around them
  bool arriving = false;      // the nodes are still gliding in from a ring
  Table table{.density = Density::kWall};  // it has the same rows

  const Row* row_of(NodeId node) const;
};

Grid grid_for(const Stage& stage);

void draw_notes(const Stage& stage, const Grid& grid);

// The width of a note, with its lost entry.
float note_width(const Ruler& ruler, const Note& note);

}  // namespace picture
