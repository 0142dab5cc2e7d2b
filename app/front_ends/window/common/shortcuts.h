// Which keys of the table of actions work in the mode that is shown.
#pragma once

#include <string>

#include "app/front_ends/window/common/actions.h"

namespace ui {

// True if the action's key is switched off. In Step, a command or a bookmark becomes a line of the
// scenario, and a key that was meant for the editor must not write one.
bool is_key_off(const ActionInfo& row, const Shown& shown);
// Like key_of(), but empty if the key is switched off, or if Step has another use for it.
std::string working_key_of(const ActionInfo& row, const Shown& shown);

}  // namespace ui
