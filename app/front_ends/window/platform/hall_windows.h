// Opens the second window, which the class sees, and puts both windows where seating.h wants them.
// That includes the full screen of demo mode.
#pragma once

#include <cstdint>
#include <optional>

#include "app/front_ends/window/platform/seating.h"

struct GLFWwindow;

namespace ui {

class App;
class Frame;
class Screen;

class HallWindows {
 public:
  // These are called with the second window, after it has opened and before it closes.
  struct Hooks {
    void (*opened)(GLFWwindow* window);
    void (*closing)(GLFWwindow* window);
  };
  // `screen` and `app` must outlive this object.
  HallWindows(Screen& screen, App& app, Hooks hooks) : screen_(screen), app_(app), hooks_(hooks) {}
  ~HallWindows();
  HallWindows(const HallWindows&) = delete;
  HallWindows& operator=(const HallWindows&) = delete;

  // Call before a frame. Makes the windows match UiState::presenter, demo mode and the screens.
  // Returns true if that has changed what the next frames show.
  bool follow();
  // True if follow() may have work although there was no input: the wall may have been closed, or a
  // screen has come or gone.
  bool needs_look() const { return open_.wall || (open_.demo && screens_changed()); }
  // Call after a frame.
  void draw(Frame& frame);
  // True while the main window is in full screen.
  bool fills() const { return filled_.has_value(); }

 private:
  bool screens_changed() const;
  Seating::Desktop look_at_desktop();
  void arrange(Seating::Open open);
  void place_main(const Seating::Plan& plan);
  void open_wall(const std::optional<Monitor>& monitor);
  void close_wall();
  void follow_focus();

  Screen& screen_;
  App& app_;
  Hooks hooks_;
  Seating seating_;
  Seating::Open open_;  // after the last plan
  double looked_ = 0;   // when that was made, in GLFW's seconds
  int screens_ = 0;
  std::uintptr_t last_id_ = 0;
  GLFWwindow* wall_ = nullptr;
  std::optional<Monitor> wall_on_, filled_;  // the screens that the two windows fill
  DesktopArea windowed_;                     // the main window before it filled a screen
  bool maximised_ = false;                   // likewise
  bool in_front_ = true;  // the windows that fill a screen cover those of other programs
};

}  // namespace ui
