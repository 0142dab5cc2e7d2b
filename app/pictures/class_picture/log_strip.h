// The few columns that a close-up has for the logs that it compares, and the signs that both
// close-ups share.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/pictures/signs/brush.h"

namespace picture {

class LogStrip {
 public:
  struct Wish {
    std::vector<const Log*> logs{};
    // These entries get their own columns first, then their neighbours. 0 stands for none.
    std::vector<std::uint64_t> named{};
    float x = 0, width = 0;
    bool names_entries = false;  // an index reads "entry 4" if it has room
  };
  // The brush and the logs must outlive the strip.
  LogStrip(const Brush& brush, Wish wish);

  // Returns the part of the row that the columns of these entries take.
  Box place(std::uint64_t first, std::uint64_t last, const Box& row) const;
  // Where an arrow points at a named entry. In a fold or a snapshot, that is near the end.
  float middle(std::uint64_t index) const;
  std::uint64_t last() const { return spans_.empty() ? 0 : spans_.back().last; }

  // Writes the indexes of the columns up to `last`.
  void draw_indexes(float y, std::uint64_t last, std::uint64_t strong) const;
  // A snapshot is drawn as sheets, unless it has one of the states of an unfinished write.
  void draw_log(const Log& log, const Box& row, EntryState snapshot = EntryState::kCommitted) const;

 private:
  struct Span {
    std::uint64_t first = 0, last = 0;
    float x = 0, width = 0;
  };
  // Ends a column after each of these indexes. Returns the width of all columns.
  float lay_out(const std::set<std::uint64_t>& ends);
  float width_of(std::uint64_t first, std::uint64_t last) const;
  void draw_snapshot(const Log& log, const Box& box, EntryState state) const;

  const Brush& brush_;
  Wish wish_;
  std::vector<Span> spans_;
};

// The head is at the last point. REQUIRES: the last two points differ.
void draw_pointer(const Brush& brush, std::vector<Point> points, const Edge& edge);
// Returns "?" if there is no value.
std::string figure_or_unknown(const std::optional<std::uint64_t>& value);

}  // namespace picture
