#include "app/support/os/window.h"

#include <GLFW/glfw3.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <string_view>
#include <thread>

#include "app/support/os/opengl.h"

namespace os {

namespace {

// GLFW 3.4 tries Wayland first. Where nothing leads to Wayland, its library would print an error.
void skip_absent_wayland() {
#ifdef GLFW_PLATFORM_X11
  for (const char* const name : {"XDG_RUNTIME_DIR", "WAYLAND_DISPLAY", "WAYLAND_SOCKET"}) {
    // NOLINTNEXTLINE(concurrency-mt-unsafe): nothing sets them
    if (std::getenv(name) != nullptr) return;
  }
  glfwInitHint(GLFW_PLATFORM, GLFW_PLATFORM_X11);
#endif
}

}  // namespace

bool start_glfw() {
  skip_absent_wayland();
  struct sigaction explain {};
  struct sigaction before {};
  explain.sa_handler = [](int) {
    constexpr std::string_view kWhy =
        "raftarium: cannot open a window: GLFW crashed at its start, as 3.4 does under Wayland "
        "without a keyboard or a mouse; `raftarium shot` draws without a display\n";
    [[maybe_unused]] const ssize_t written = ::write(STDERR_FILENO, kWhy.data(), kWhy.size());
    ::_exit(2);
  };
  ::sigaction(SIGSEGV, &explain, &before);
  const bool started = glfwInit() == GLFW_TRUE;
  ::sigaction(SIGSEGV, &before, nullptr);
  return started;
}

bool is_wayland() {
#ifdef GLFW_PLATFORM_WAYLAND
  return glfwGetPlatform() == GLFW_PLATFORM_WAYLAND;
#else
  return false;
#endif
}

void hint_window() {
#ifdef GLFW_WAYLAND_APP_ID
  glfwWindowHintString(GLFW_WAYLAND_APP_ID, "raftarium");  // lets the desktop find our icon
#endif
}

bool load_opengl() { return gladLoadGL(glfwGetProcAddress) != 0; }

void place_candidates(GLFWwindow* /*window*/, int /*x*/, int /*y*/) {}
void allow_input_method(GLFWwindow* /*window*/, bool /*allowed*/) {}
void sleep_exactly(std::chrono::nanoseconds time) { std::this_thread::sleep_for(time); }

}  // namespace os
