#include "app/support/os/window.h"

#include <GLFW/glfw3.h>
#include <objc/message.h>
#include <objc/runtime.h>

#include <thread>

// GLFW's own header for this would include Apple's frameworks.
extern "C" id glfwGetCocoaWindow(GLFWwindow* window);
extern "C" std::uint32_t glfwGetCocoaMonitor(GLFWmonitor* monitor);
extern "C" int CGDisplayIsBuiltin(std::uint32_t display);

namespace os {
namespace {

// Calls a method of an Objective-C object. The types must be exactly those of the method.
template <class Returned, class... Arguments>
Returned call_method(id object, const char* name, Arguments... arguments) {
  const auto send = reinterpret_cast<Returned (*)(id, SEL, Arguments...)>(objc_msgSend);
  return send(object, sel_registerName(name), arguments...);
}

}  // namespace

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

bool is_built_in_screen(GLFWmonitor* monitor) {
  return CGDisplayIsBuiltin(glfwGetCocoaMonitor(monitor)) != 0;
}

void keep_in_front(GLFWwindow* window, bool in_front) {
  constexpr long kNormalLevel = 0, kAboveMenuBar = 25;
  call_method<void>(glfwGetCocoaWindow(window),
                    "setLevel:", in_front ? kAboveMenuBar : kNormalLevel);
}

void cover_desktop(GLFWwindow* window, bool covers) {
  const id native = glfwGetCocoaWindow(window);
  glfwSetWindowAttrib(window, GLFW_DECORATED, covers ? GLFW_FALSE : GLFW_TRUE);
  glfwSetWindowAttrib(window, GLFW_RESIZABLE, covers ? GLFW_FALSE : GLFW_TRUE);
  keep_in_front(window, covers);
  call_method<void>(native, "setHasShadow:", static_cast<BOOL>(!covers));
  // A window without a frame forgets its title. GLFW gives the same one to its icon in the Dock.
  if (!covers) call_method<void>(native, "setTitle:", call_method<id>(native, "miniwindowTitle"));
}

void sleep_exactly(std::chrono::nanoseconds time) { std::this_thread::sleep_for(time); }

}  // namespace os
