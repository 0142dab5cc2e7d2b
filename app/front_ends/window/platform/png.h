// Writes PNG files with the stb library.
#pragma once

#include <string>

#include "app/front_ends/window/widgets/rasteriser.h"
#include "raft/result.h"

namespace ui {

// Writes the file atomically. Errors: kIo, with the path in the message.
Status write_png(const Image& image, const std::string& path);

}  // namespace ui
