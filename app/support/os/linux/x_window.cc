#include <X11/Xlib.h>
#include <X11/Xutil.h>

#include "app/support/os/window.h"

// Only a GLFW that was built for X11 has these. Under Wayland they return nothing.
// NOLINTBEGIN(readability-identifier-naming)
extern "C" {
__attribute__((weak)) Display* glfwGetX11Display();
__attribute__((weak)) Window glfwGetX11Window(GLFWwindow* window);
}
// NOLINTEND(readability-identifier-naming)

namespace os {

std::uint64_t native_window(GLFWwindow* window) {
  return glfwGetX11Window == nullptr ? 0 : glfwGetX11Window(window);
}

bool can_show_pixels() {
  Display* const display = glfwGetX11Display == nullptr ? nullptr : glfwGetX11Display();
  constexpr int kFullDepth = 24;
  constexpr std::uint32_t kRed = 0xFF0000;
  return display != nullptr && XDefaultDepth(display, XDefaultScreen(display)) == kFullDepth &&
         XDefaultVisual(display, XDefaultScreen(display))->red_mask == kRed;
}

void show_pixels(GLFWwindow* window, std::span<std::uint8_t> pixels, int width, int height) {
  constexpr int kBitsInPixel = 32;
  Display* const display = glfwGetX11Display();
  const int screen = XDefaultScreen(display);
  put_blue_first(pixels);
  const auto wide = static_cast<unsigned>(width), high = static_cast<unsigned>(height);
  XImage* const image =
      XCreateImage(display, XDefaultVisual(display, screen),
                   static_cast<unsigned>(XDefaultDepth(display, screen)), ZPixmap, 0,
                   reinterpret_cast<char*>(pixels.data()), wide, high, kBitsInPixel, 0);
  if (image == nullptr) return;
  image->byte_order = LSBFirst;
  XPutImage(display, glfwGetX11Window(window), XDefaultGC(display, screen), image, 0, 0, 0, 0, wide,
            high);
  image->data = nullptr;
  XDestroyImage(image);
  XFlush(display);
}

}  // namespace os

// Other files use these Xlib macros as ordinary names, and the linter reads several files as one.
#undef Always
#undef Below
#undef Bool
#undef False
#undef None
#undef RootWindow
#undef Status
#undef Success
#undef True
