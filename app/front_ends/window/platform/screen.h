// The desktop's windows, drawn with OpenGL 3.3. Where that is missing, as in many virtual machines,
// they are drawn in software.
#pragma once

#include <functional>
#include <memory>

#include "app/front_ends/window/platform/renderer.h"
#include "raft/result.h"

struct GLFWwindow;

namespace ui {

class Screen {
 public:
  // Opens the first window. The variable RAFTARIUM_DRAWING=software skips OpenGL. REQUIRES:
  // os::start_glfw(). Errors: kUnavailable.
  static Result<std::unique_ptr<Screen>> open(int width, int height);
  Screen(const Screen&) = delete;
  Screen& operator=(const Screen&) = delete;
  Screen(Screen&&) = delete;
  Screen& operator=(Screen&&) = delete;
  // Closes the first window.
  virtual ~Screen();

  GLFWwindow* window() const { return window_; }
  virtual Renderer& renderer() = 0;
  // Shows in the first window what was rendered last.
  virtual void show() = 0;
  // Returns whether show() now waits for the screen's next refresh.
  virtual bool wait_for_refresh(bool wanted) = 0;

  // Returns null on failure.
  virtual GLFWwindow* open_second(int width, int height) = 0;
  // Calls `render`, and shows the result in the second window without waiting. While it is
  // `frozen`, only the first call renders. The others show the same pixels again, because X11 loses
  // those of a window that was covered.
  virtual void show_in_second(GLFWwindow* second, const std::function<void()>& render,
                              bool frozen) = 0;

 protected:
  explicit Screen(GLFWwindow* window) : window_(window) {}

 private:
  GLFWwindow* window_;
};

}  // namespace ui
