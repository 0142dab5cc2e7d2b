#include "app/front_ends/window/platform/glfw_platform.h"

#include <GLFW/glfw3.h>

#include <algorithm>

#include "app/front_ends/window/common/actions.h"
#include "app/support/os/window.h"

namespace ui {
namespace {

// Returns the ASCII character that the key prints without modifiers, or 0 if there is none.
char printed_sign(int place, int scancode) {
  const char* const name = glfwGetKeyName(place, scancode);
  return name != nullptr && name[0] > ' ' && name[1] == '\0' ? name[0] : '\0';
}

KeyGives gives_alone(int place, int scancode) {
  KeyGives out;
  if (place == GLFW_KEY_KP_ENTER) out.named = key::kEnter;
  out.sign = printed_sign(place, scancode);
  out.latin = false;
  for (int letter = GLFW_KEY_A; letter <= GLFW_KEY_Z && !out.latin; ++letter) {
    const char sign = printed_sign(letter, 0);
    out.latin = sign >= 'a' && sign <= 'z';
  }
  return out;
}

// Returns the keys that type `sign`, such as "Shift+7". An empty string means that the caller
// should use the US name.
std::string keys_for(char sign) {
  if (x_keyboard::listens()) return x_keyboard::keys_for(sign);
  for (int place = GLFW_KEY_SPACE; place <= GLFW_KEY_WORLD_2; ++place) {
    if (printed_sign(place, 0) == sign) return std::string(1, sign);
  }
  return "";
}

}  // namespace

std::string glfw_error() {
  const char* description = nullptr;
  glfwGetError(&description);
  return description == nullptr ? "no reason given" : description;
}

Result<GLFWwindow*> open_gl_window(int width, int height) {
  glfwWindowHint(GLFW_CONTEXT_VERSION_MAJOR, 3);
  glfwWindowHint(GLFW_CONTEXT_VERSION_MINOR, 3);
  glfwWindowHint(GLFW_OPENGL_PROFILE, GLFW_OPENGL_CORE_PROFILE);
  os::hint_window();
  GLFWwindow* const window = glfwCreateWindow(width, height, "Raftarium", nullptr, nullptr);
  if (window == nullptr)
    return Error{Code::kUnavailable, "cannot open a window with OpenGL 3.3: " + glfw_error()};
  glfwMakeContextCurrent(window);
  if (os::load_opengl()) return window;
  glfwDestroyWindow(window);
  return Error{Code::kUnavailable, "OpenGL 3.3 cannot be loaded"};
}

ImVec2 pixels_of(GLFWwindow* window) {
  int width = 0, height = 0;
  glfwGetFramebufferSize(window, &width, &height);
  return {static_cast<float>(width), static_cast<float>(height)};
}

ImVec2 in_pixels(GLFWwindow* window, double x, double y) {
  int width = 0, height = 0;
  glfwGetWindowSize(window, &width, &height);
  const ImVec2 pixels = pixels_of(window);
  return {static_cast<float>(x) * (pixels.x / static_cast<float>(std::max(width, 1))),
          static_cast<float>(y) * (pixels.y / static_cast<float>(std::max(height, 1)))};
}

x_keyboard::AtHand key_at_hand(int place, int scancode) {
  if (x_keyboard::listens()) return x_keyboard::key_at_hand();
  return {.gives = gives_alone(place, scancode)};
}

void name_signs() {
  for (const int code : {key::kSlash, key::kMinus, int{','}})
    name_key(code, keys_for(static_cast<char>(code)));
  if (keys_for('-') == "-") name_key(key::kMinus, "");
  // If `+` is Shift+=, the `=` key alone triggers the shortcut, so keep the default name.
  const std::string plus = keys_for('+');
  name_key(key::kEqual, plus == "Shift+=" ? "" : plus);
}

void Cursors::follow(GLFWwindow* window) {
  const ImGuiMouseCursor wanted = ImGui::GetMouseCursor();
  if (wanted == shown_) return;
  shown_ = wanted;
  const int shape = wanted == ImGuiMouseCursor_TextInput  ? GLFW_IBEAM_CURSOR
                    : wanted == ImGuiMouseCursor_ResizeNS ? GLFW_VRESIZE_CURSOR
                    : wanted == ImGuiMouseCursor_ResizeEW ? GLFW_HRESIZE_CURSOR
                    : wanted == ImGuiMouseCursor_Hand     ? GLFW_HAND_CURSOR
                                                          : GLFW_ARROW_CURSOR;
  GLFWcursor*& cursor = made_[shape];
  if (cursor == nullptr) cursor = glfwCreateStandardCursor(shape);
  glfwSetCursor(window, cursor);
}

}  // namespace ui
