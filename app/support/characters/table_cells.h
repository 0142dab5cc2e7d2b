// A table travels as one row of styled pieces, like a paragraph. A piece of its own begins each
// cell, and its text is a separator. So code that knows no tables still finds all words, in their
// order.
#pragma once

#include <cstdint>
#include <vector>

namespace characters {

enum class CellAlignment : std::uint8_t { kLeft, kCentre, kRight };

struct CellStart {
  std::uint8_t column = 0;  // counted from 1; 0: the piece begins no cell
  CellAlignment alignment = CellAlignment::kLeft;
  bool operator==(const CellStart&) const = default;
};

template <class Piece>
struct TableCell {
  CellAlignment alignment = CellAlignment::kLeft;
  std::vector<Piece> text{};
};

template <class Piece>
bool is_table(const std::vector<Piece>& text) {
  return !text.empty() && text.front().cell.column == 1;
}

// The first row is the header, and all rows have the same length. REQUIRES: is_table(table).
template <class Piece>
std::vector<std::vector<TableCell<Piece>>> table_rows(const std::vector<Piece>& table) {
  std::vector<std::vector<TableCell<Piece>>> rows;
  for (const Piece& piece : table) {
    if (piece.cell.column == 1) rows.emplace_back();
    if (piece.cell.column == 0) {
      rows.back().back().text.push_back(piece);
    } else {
      rows.back().push_back({piece.cell.alignment});
    }
  }
  return rows;
}

struct ColumnNeeds {
  float word = 0;  // the width of its widest word
  float line = 0;  // the width at which none of its cells wraps
};
// Returns widths that add up to at most `room`. The widest columns wrap first, and a column is
// narrower than its widest word only if the room demands that.
std::vector<float> column_widths(const std::vector<ColumnNeeds>& columns, float room);

// Returns how far a line moves to the right, if it leaves `spare` of its cell empty.
float aligned_offset(CellAlignment alignment, float spare);

}  // namespace characters
