// A scenario's text while it is edited, with all that must stay on its lines: errors and stops.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/explaining/script/line_map.h"
#include "app/explaining/script/text_check.h"

namespace script {

class EditedText {
 public:
  const std::string& get() const { return text_; }
  // Returns where the old lines are now.
  LineMap set(std::string text);
  std::uint32_t revision() const { return revision_; }
  std::size_t lines() const { return lines_; }
  // Call go_on() on it until it is done.
  TextCheck& check();

  const std::set<std::size_t>& stops() const { return stops_; }
  void toggle_stop(std::size_t line);

  // From now on, is_edited() compares with the present text.
  void mark_saved();
  bool is_edited(std::size_t line);

 private:
  std::string text_;
  std::uint32_t revision_ = 0, checked_ = 0;
  std::size_t lines_ = 0;
  TextCheck check_;
  std::set<std::size_t> stops_;
  std::optional<std::string> saved_;
  std::vector<bool> edited_;  // for each line; empty until it is needed
};

}  // namespace script
