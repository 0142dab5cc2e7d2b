// Without Xlib, a window has no number that we could use, and shows only what OpenGL draws.
#include "app/support/os/window.h"

namespace os {

std::uint64_t native_window(GLFWwindow* /*window*/) { return 0; }
bool can_show_pixels() { return false; }
void show_pixels(GLFWwindow* /*window*/, std::span<std::uint8_t> /*pixels*/, int /*width*/,
                 int /*height*/) {}

}  // namespace os
