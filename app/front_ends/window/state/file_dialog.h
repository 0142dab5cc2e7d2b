// Opens and closes the dialog for files, and remembers its folder.
#pragma once

#include <string>

#include "app/front_ends/window/state/ui_state.h"

namespace ui {

// `proposed` is the initial path. A bare file name is placed in the last used folder.
void ask_which_file(UiState& state, const std::string& proposed, Sought what = Sought::kAnything);
void ask_where_to_write(UiState& state, Writing what, const std::string& proposed);
void ask_which_folder(UiState& state, const std::string& proposed);
bool chooses_folder(const DialogState& dialog);
std::string choosing_title(const DialogState& dialog);
// Closes the file dialog, and returns to the dialog that opened it, if any.
void give_up_choosing(UiState& state);

// Returns the absolute path, with a bare file name placed in the last used folder. In a browser,
// returns `path` unchanged.
std::string in_last_folder(const UiState& state, const std::string& path);
void remember_folder_of(UiState& state, const std::string& file);

}  // namespace ui
