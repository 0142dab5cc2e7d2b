// The actions of the shell: files, settings and help.
#pragma once

#include <span>

#include "app/front_ends/window/common/action_names.h"

namespace ui {

namespace action {
inline constexpr Action kRecent{"file.recent"};
inline constexpr Action kRecover{"file.recover"};
inline constexpr Action kMode{"view.modes"};
inline constexpr Action kDark{"view.dark"};
inline constexpr Action kLight{"view.light"};
inline constexpr Action kProjector{"view.projector"};
inline constexpr Action kLanguageAndSize{"view.language"};
inline constexpr Action kLarger{"view.larger"};
inline constexpr Action kSmaller{"view.smaller"};
inline constexpr Action kNaturalSize{"view.natural"};
inline constexpr Action kSettings{"view.settings"};
inline constexpr Action kManual{"help.manual"};
inline constexpr Action kKeys{"help.keys"};
inline constexpr Action kMenuEntry{"file.menu_entry"};
}  // namespace action

std::span<const ActionInfo> shell_actions();

}  // namespace ui
