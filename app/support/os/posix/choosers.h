// The ways to open the desktop's file dialog, which chooser.cc tries in turn. Each returns null if
// it is not available.
#pragma once

#include <memory>
#include <string_view>

#include "app/support/os/chooser.h"

namespace os {

// Whether there is a session bus, on which a portal may answer.
bool may_have_portal();
std::unique_ptr<Chooser> ask_portal(const FileQuestion& question);

// `program`: zenity, kdialog or osascript.
std::unique_ptr<Chooser> ask_program(std::string_view program, const FileQuestion& question);

}  // namespace os
