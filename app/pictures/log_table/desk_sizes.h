// Chooses the sizes and the fields of the table for a panel of Watch or Step.
#pragma once

#include <cstdint>

#include "app/pictures/log_table/table.h"

namespace picture {

struct DeskPanel {
  Box box;
  Density density = Density::kWatch;
  bool stores = true;       // false: only the logs
  bool progress = false;    // Watch keeps room for the leader's match and next below each log
  std::uint64_t first = 0;  // the index of the leftmost cell; 0: show the newest entries
  // The nodes of both branches, so that their rows get the same columns. Null: there is one branch.
  const Content* both = nullptr;
};

// The table's units are those of the display list.
Table desk_table(const scene::TextMeasure& measure, const Content& content, const DeskPanel& panel,
                 const TableLook& look);

}  // namespace picture
