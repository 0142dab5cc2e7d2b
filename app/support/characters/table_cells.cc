#include "app/support/characters/table_cells.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "app/support/characters/table_measure.h"

namespace characters {

std::vector<float> column_widths(const std::vector<ColumnNeeds>& columns, float room) {
  float words = 0;
  for (const ColumnNeeds& column : columns) words += column.word;
  const auto width_at = [&](const ColumnNeeds& column, float limit) {
    return words > room ? std::min(column.word, limit)
                        : std::max(column.word, std::min(column.line, limit));
  };
  // Searches for the largest limit at which all columns fit.
  constexpr int kHalvings = 16;
  float low = 0, high = std::max(room, 0.0F);
  for (int round = 0; round < kHalvings; ++round) {
    const float limit = (low + high) / 2;
    float all = 0;
    for (const ColumnNeeds& column : columns) all += width_at(column, limit);
    (all <= room ? low : high) = limit;
  }
  std::vector<float> widths;
  for (const ColumnNeeds& column : columns) widths.push_back(width_at(column, low));
  return widths;
}

float width_of_line(Paragraph::Line line) {
  float width = 0;
  for (const Paragraph::Piece& piece : line) width += piece.width + piece.blanks;
  return line.empty() ? 0 : width - line.back().blanks;
}

void make_room_for(const Paragraph& cell, ColumnNeeds& column) {
  // A rounding error must not wrap a line.
  const auto rounded_up = [](float width) { return std::ceil(width + 0.01F); };
  for (const Paragraph::Line line : cell.lines(std::numeric_limits<float>::max())) {
    column.line = std::max(column.line, rounded_up(width_of_line(line)));
    float word = 0;
    for (const Paragraph::Piece& piece : line) {
      word = piece.width + (piece.glued ? word : 0);
      column.word = std::max(column.word, rounded_up(word));
    }
  }
}

float aligned_offset(CellAlignment alignment, float spare) {
  if (alignment == CellAlignment::kLeft || spare < 0) return 0;
  return alignment == CellAlignment::kCentre ? spare / 2 : spare;
}

}  // namespace characters
