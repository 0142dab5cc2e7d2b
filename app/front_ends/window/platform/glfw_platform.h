// GLFW's window as ImGui needs it, under X11, Wayland and macOS. The window is drawn in pixels of
// its framebuffer; on a dense screen the last two count its size and its pointer in larger units.
#pragma once

#include <imgui.h>

#include <cstdint>
#include <map>
#include <string>

#include "raft/result.h"

struct GLFWwindow;
struct GLFWcursor;

namespace ui {

// glfwInit(). If GLFW crashes in it, the program ends with a sentence and exit code 2.
bool start_glfw();

bool is_wayland();

// GLFW's words for what went wrong last.
std::string glfw_error();

// A window with a current context of OpenGL 3.3. REQUIRES: start_glfw(). Errors: kUnavailable.
Result<GLFWwindow*> open_gl_window(int width, int height);

ImVec2 pixels_of(GLFWwindow* window);
// Converts a position from GLFW's units to pixels.
ImVec2 in_pixels(GLFWwindow* window, double x, double y);

// 0: it is no window of X11.
std::uint64_t x_window_of(GLFWwindow* window);

// Gives the pointer the shape that ImGui asks for. GLFW destroys the shapes when it ends.
class Cursors {
 public:
  void follow(GLFWwindow* window);

 private:
  std::map<int, GLFWcursor*> made_;
  ImGuiMouseCursor shown_ = ImGuiMouseCursor_Arrow;
};

}  // namespace ui
