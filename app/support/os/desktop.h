// What the user's desktop does for a program.
#pragma once

#include <string>

#include "raft/result.h"

namespace os {

// Opens the file as a double click would, without waiting. Errors: kIo.
Status open_in_desktop(const std::string& path);

bool can_copy_pictures();
// Puts a PNG file on the clipboard. The file may be removed afterwards. Errors: kIo.
Status copy_picture(const std::string& path);

// Shows the text in a box if standard error leads nowhere, as after a double click.
void show_if_unseen(const std::string& text);

// Adds this program, where it is now, to the user's menu, and lets it open recordings and
// scenarios. `parts` is a folder with the files of assets/desktop. Errors: kIo.
Status add_to_menu(const std::string& parts);
Status remove_from_menu();
bool is_in_menu();

}  // namespace os
