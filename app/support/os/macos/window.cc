#include "app/support/os/window.h"

#include <GLFW/glfw3.h>

#include <thread>

namespace os {

// In a bundle, GLFW would change the current folder, and so the meaning of the arguments.
bool start_glfw() {
  glfwInitHint(GLFW_COCOA_CHDIR_RESOURCES, GLFW_FALSE);
  return glfwInit() == GLFW_TRUE;
}

bool is_wayland() { return false; }
void hint_window() { glfwWindowHint(GLFW_OPENGL_FORWARD_COMPAT, GLFW_TRUE); }
bool load_opengl() { return true; }
void place_candidates(GLFWwindow* /*window*/, int /*x*/, int /*y*/) {}
void allow_input_method(GLFWwindow* /*window*/, bool /*allowed*/) {}
void sleep_exactly(std::chrono::nanoseconds time) { std::this_thread::sleep_for(time); }

}  // namespace os
