// The actions of Share and the links.
#pragma once

#include <span>

#include "app/front_ends/window/common/action_names.h"

namespace ui {

namespace action {
inline constexpr Action kShortFilm{"file.short_film"};
inline constexpr Action kCopyLink{"file.copy_link"};
inline constexpr Action kCopyLinkSaying{"file.copy_link_saying"};
}  // namespace action

std::span<const ActionInfo> sharing_actions();

// Opens the dialog Share. `course` is the file of the open playlist, or empty.
void ask_what_to_export(Common& app, std::string course);
// Copies a link to this moment, or says why not and offers to save the run.
void copy_link_with(Common& app, const std::string& sentence);

}  // namespace ui
