// Fits the logs into a width. Nothing scrolls: from the oldest column on, columns first lose their
// commands, and then fold into one.
#pragma once

#include <cstdint>
#include <vector>

#include "app/pictures/class_picture/brush.h"
#include "app/pictures/class_picture/needs.h"

namespace class_picture {

struct Column {
  std::uint64_t first = 0, last = 0;
  bool wide = false;  // it shows commands
  float x = 0, w = 0;

  bool is_fold() const { return first < last; }
  // "7" or "25–30"
  std::string heading() const;
};

struct Columns {
  std::vector<Column> all;
  bool tight = false;     // some column is narrower than it wanted to be
  bool gave_way = false;  // some command or column is lost

  float width() const { return all.empty() ? 0 : all.back().x + all.back().w; }
  // Returns where the entries begin and end. In a fold, each has its true part of the width.
  // REQUIRES: a column has `first`, and one has `last`.
  std::pair<float, float> span(std::uint64_t first, std::uint64_t last) const;
};

// The first column begins at 0. `text_size` is that of the commands.
Columns columns_for(const Ruler& ruler, const Needs& needs, float room, float text_size);

}  // namespace class_picture
