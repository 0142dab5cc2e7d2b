// The example scenarios and the manual. They are a part of the program, so a browser has them, too.
#pragma once

#include "app/support/files/embedded.h"

namespace ui {

std::span<const files::Embedded> example_files();
std::span<const files::Embedded> manual_files();

}  // namespace ui
