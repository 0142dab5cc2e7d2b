#include "app/front_ends/window/common/shortcuts.h"

namespace ui {

bool is_key_off(const ActionInfo& row, const Shown& shown) {
  const bool writes_line =
      !std::holds_alternative<OnWindow>(row.does) || row.action.name == "session.bookmark";
  return writes_line && !row.control && shown.has(Show::kStep);
}

std::string working_key_of(const ActionInfo& row, const Shown& shown) {
  return is_key_off(row, shown) ? "" : key_of(row);
}

}  // namespace ui
