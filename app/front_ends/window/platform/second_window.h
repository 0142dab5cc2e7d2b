// The window for the class: a picture alone, on the second screen if there is one.
#pragma once

struct GLFWwindow;

namespace ui {

class App;
class GlFrame;

class SecondWindow {
 public:
  // Both must outlive it. `listen`: lets keys that another window gets mean what they mean in the
  // first.
  SecondWindow(GLFWwindow* first, App& app, void (*listen)(GLFWwindow* window))
      : first_(first), app_(app), listen_(listen) {}
  ~SecondWindow();
  SecondWindow(const SecondWindow&) = delete;
  SecondWindow& operator=(const SecondWindow&) = delete;

  // Before a frame: opens or closes it, as the state wants it.
  void follow();
  // Behind it.
  void draw(GlFrame& frame);

 private:
  void open();
  void close();

  GLFWwindow* first_;
  App& app_;
  void (*listen_)(GLFWwindow* window);
  GLFWwindow* window_ = nullptr;
};

}  // namespace ui
