// The room that the table of logs asks for in a window.
#pragma once

#include <cstddef>

namespace picture {

// A partition takes its room from the rows, so that the picture above them keeps its size.
struct RowsHeights {
  float roomy = 0, small = 0, least = 0;
};
RowsHeights watch_rows_heights(std::size_t nodes, bool progress);
RowsHeights step_rows_heights(std::size_t nodes);
inline constexpr float kLeastStepTableWidth = 590;

}  // namespace picture
