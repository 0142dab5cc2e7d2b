// Finds the lines of a text again after any edit, so that the position, the stops and the results
// stay on their lines.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

namespace script {

// Lines count from 1, and 0 means none. A line in which the user has typed is still the same line.
// Of the parts of a split wait, the first one with the same command is the old line.
class LineMap {
 public:
  LineMap() = default;  // for a text that has not changed
  LineMap(std::string_view before, std::string_view after);

  // Returns the new number of an old line, or 0 if it was deleted.
  std::size_t now(std::size_t old_line) const;
  // Returns the old number of a line, or 0 if it is new.
  std::size_t was(std::size_t new_line) const;

 private:
  std::size_t same_ = 0;  // so many lines at the start have not changed
  // For the lines after these, up to the part at the end that has not changed.
  std::vector<std::size_t> now_, was_;
};

}  // namespace script
