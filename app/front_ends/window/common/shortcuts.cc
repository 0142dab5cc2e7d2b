#include "app/front_ends/window/common/shortcuts.h"

#include "app/front_ends/window/common/action_names.h"

namespace ui {

bool is_key_off(const ActionInfo& row, const Shown& shown) {
  const bool writes_line =
      !std::holds_alternative<OnWindow>(row.does) || row.action == action::kBookmark;
  return writes_line && !row.control && shown.has(Show::kStep);
}

std::string working_key_of(const ActionInfo& row, const Shown& shown) {
  const bool yields_to_step =
      shown.has(Show::kStep) && row.code != 0 && row.scope == KeyScope::kAlways &&
      action_of_key(row.code, row.control, {.stepping = true}) != row.action;
  return yields_to_step || is_key_off(row, shown) ? "" : key_of(row);
}

}  // namespace ui
