#include "app/front_ends/window/platform/hall_windows.h"

#include <GLFW/glfw3.h>

#include <algorithm>
#include <span>
#include <utility>

#include "app/front_ends/window/app.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/platform/frame.h"
#include "app/front_ends/window/platform/glfw_platform.h"
#include "app/front_ends/window/platform/screen.h"
#include "app/support/os/system.h"
#include "app/support/os/window.h"

namespace ui {
namespace {

std::span<GLFWmonitor*> glfw_monitors() {
  int count = 0;
  GLFWmonitor** const monitors = glfwGetMonitors(&count);
  return {monitors, static_cast<std::size_t>(count)};
}

// Names can be equal and addresses are reused, so each monitor carries our own number. 0: it is
// new.
std::uintptr_t monitor_id(GLFWmonitor* monitor) {
  return reinterpret_cast<std::uintptr_t>(glfwGetMonitorUserPointer(monitor));
}

// A Mac names its screens in the user's language.
bool is_built_in(GLFWmonitor* monitor) {
  if constexpr (os::kMacOs) return os::is_built_in_screen(monitor);
  const char* const name = glfwGetMonitorName(monitor);
  return name != nullptr && names_built_in_screen(name);
}

DesktopArea window_area(GLFWwindow* window) {
  DesktopArea area;
  if (!os::is_wayland()) glfwGetWindowPos(window, &area.x, &area.y);
  glfwGetWindowSize(window, &area.w, &area.h);
  return area;
}

void put_window(GLFWwindow* window, const DesktopArea& area) {
  glfwSetWindowMonitor(window, nullptr, area.x, area.y, area.w, area.h, GLFW_DONT_CARE);
}

// REQUIRES: the window lies on that screen, because Openbox ignores which screen we name.
void fill_monitor(GLFWwindow* window, const Monitor& wanted) {
  // GLFW's full screen would change the resolution of a Retina screen, because GLFW does not know
  // the scaled modes. So a window without a frame covers the screen instead.
  if constexpr (os::kMacOs) {
    os::cover_desktop(window, true);
    return put_window(window, wanted.area);
  }
  // Otherwise a click into the other window would minimise this one.
  glfwSetWindowAttrib(window, GLFW_AUTO_ICONIFY, GLFW_FALSE);
  for (GLFWmonitor* const monitor : glfw_monitors()) {
    if (monitor_id(monitor) != wanted.id) continue;
    if (const GLFWvidmode* const mode = glfwGetVideoMode(monitor))
      glfwSetWindowMonitor(window, monitor, 0, 0, mode->width, mode->height, mode->refreshRate);
    return;
  }
}

void end_full_screen(GLFWwindow* window, const DesktopArea& area) {
  if constexpr (os::kMacOs) os::cover_desktop(window, false);
  put_window(window, area);
}

bool is_minimised(GLFWwindow* window) {
  return glfwGetWindowAttrib(window, GLFW_ICONIFIED) == GLFW_TRUE;
}

}  // namespace

HallWindows::~HallWindows() { close_wall(); }

bool HallWindows::screens_changed() const {
  const std::span<GLFWmonitor*> all = glfw_monitors();
  return static_cast<int>(all.size()) != screens_ ||
         std::any_of(all.begin(), all.end(), [](GLFWmonitor* one) { return monitor_id(one) == 0; });
}

Seating::Desktop HallWindows::look_at_desktop() {
  Seating::Desktop desktop;
  screens_ = static_cast<int>(glfw_monitors().size());
  for (GLFWmonitor* const monitor : glfw_monitors()) {
    if (monitor_id(monitor) == 0)
      glfwSetMonitorUserPointer(monitor, reinterpret_cast<void*>(++last_id_));
    const GLFWvidmode* const mode = glfwGetVideoMode(monitor);
    if (mode == nullptr || mode->width <= 0) continue;
    DesktopArea area{0, 0, mode->width, mode->height};
    glfwGetMonitorPos(monitor, &area.x, &area.y);
    desktop.monitors.push_back({monitor_id(monitor), area, is_built_in(monitor)});
  }
  if (!os::is_wayland()) desktop.window = window_area(screen_.window());
  return desktop;
}

void HallWindows::place_main(const Seating::Plan& plan) {
  GLFWwindow* const window = screen_.window();
  const std::optional<Monitor> wanted = plan.fills ? std::optional(plan.lecturer) : std::nullopt;
  if ((wanted == filled_ && !plan.moves) || is_minimised(window)) return;
  if (!filled_) {
    windowed_ = window_area(window);
    maximised_ = glfwGetWindowAttrib(window, GLFW_MAXIMIZED) == GLFW_TRUE;
  }
  const DesktopArea area =
      os::is_wayland() ? windowed_ : brought_onto(windowed_, plan.lecturer.area);
  if (filled_) end_full_screen(window, area);
  const bool shrinks = area.w < windowed_.w || area.h < windowed_.h;
  if (std::exchange(windowed_, area) != area) {
    // Window managers do not move a maximised window.
    if (maximised_) glfwRestoreWindow(window);
    put_window(window, area);
    // A maximised window grows again when it returns to the larger screen.
    maximised_ = maximised_ || shrinks;
    if (maximised_) glfwMaximizeWindow(window);
  }
  if (wanted) fill_monitor(window, *wanted);
  in_front_ = true;
  filled_ = wanted;
}

void HallWindows::open_wall(const std::optional<Monitor>& monitor) {
  DesktopArea area{0, 0, 1280, 720};
  if (monitor) area = brought_onto(area, monitor->area);
  glfwWindowHint(GLFW_VISIBLE, GLFW_FALSE);
  glfwWindowHint(GLFW_FOCUS_ON_SHOW, GLFW_FALSE);
  wall_ = screen_.open_second(area.w, area.h);
  if (wall_ == nullptr) {
    app_.state().presenter.wall = false;
    app_.state().notice = tr("Cannot open a second window: {1}", glfw_error());
    return;
  }
  wall_on_ = monitor;
  glfwSetWindowUserPointer(wall_, glfwGetWindowUserPointer(screen_.window()));
  hooks_.opened(wall_);
  if (monitor && !os::is_wayland()) glfwSetWindowPos(wall_, area.x, area.y);
  glfwShowWindow(wall_);
  if (!monitor) return;
  // A window manager may have ignored the position of the hidden window.
  put_window(wall_, area);
  fill_monitor(wall_, *monitor);
  in_front_ = true;
}

void HallWindows::close_wall() {
  if (wall_ == nullptr) return;
  hooks_.closing(wall_);
  glfwDestroyWindow(std::exchange(wall_, nullptr));
  app_.state().presenter.size = {0, 0};
}

void HallWindows::arrange(Seating::Open open) {
  UiState& state = app_.state();
  const Seating::Desktop desktop = look_at_desktop();
  // For a moment there may be no screen at all, as when the laptop wakes up.
  if (desktop.monitors.empty()) return;
  const Seating::Plan plan =
      seating_.plan(desktop, open, std::exchange(state.own<HallState>().swap, false));
  open_ = plan.open;
  // The screens are not watched from here on, so what the seating knows would grow old.
  if (open_ == Seating::Open{}) seating_ = {};
  state.own<HallState>().projector = plan.projector;
  state.presenter.wall = plan.open.wall;
  if (open.demo && !plan.open.demo) state.shown.close(Show::kDemo);
  if (!open.demo && plan.open.demo) state.shown.open(Show::kDemo);
  // A new window reaches another screen more reliably than one that is in full screen already.
  const bool closes = wall_ != nullptr && (!plan.shows_wall() || wall_on_ != plan.wall);
  if (closes) close_wall();
  place_main(plan);
  const bool opens = wall_ == nullptr && plan.shows_wall();
  if (opens) open_wall(plan.wall);
  // The notes stay on top, and the remote's keys still reach us.
  if ((opens || closes) && !os::is_wayland() && !is_minimised(screen_.window()))
    glfwFocusWindow(screen_.window());
}

// Alt+Tab and the file dialog must be able to bring another window in front of ours. Under X11 and
// Wayland, the desktop sees to that.
void HallWindows::follow_focus() {
  if constexpr (os::kMacOs || os::kWindows) {
    const auto has_focus = [](GLFWwindow* window) {
      return window != nullptr && glfwGetWindowAttrib(window, GLFW_FOCUSED) == GLFW_TRUE;
    };
    const bool active = has_focus(screen_.window()) || has_focus(wall_);
    if (std::exchange(in_front_, active) == active) return;
    if (wall_ != nullptr && wall_on_) os::keep_in_front(wall_, active);
    if (filled_) os::keep_in_front(screen_.window(), active);
  }
}

bool HallWindows::follow() {
  // Nothing reports that a screen has got another place or size, so we look twice a second.
  constexpr double kLookEvery = 0.5;
  UiState& state = app_.state();
  auto& hall = state.own<HallState>();
  if (wall_ != nullptr && glfwWindowShouldClose(wall_) == GLFW_TRUE) state.presenter.wall = false;
  const Seating::Open open{state.shown.has(Show::kNotes), state.presenter.wall,
                           state.shown.has(Show::kDemo)};
  if (open == open_ && open == Seating::Open{}) return false;
  const Projector before = hall.projector;
  const double now = glfwGetTime();
  if (open != open_ || hall.swap || screens_changed() || now - looked_ > kLookEvery) {
    arrange(open);
    looked_ = now;
  }
  follow_focus();
  const ImVec2 size = wall_ == nullptr ? ImVec2{0, 0} : pixels_of(wall_);
  const bool resized = size.x != state.presenter.size.x || size.y != state.presenter.size.y;
  state.presenter.size = size;
  const bool changed = resized || hall.projector != before;
  // The frozen picture is lost, and the class must not see the later one instead.
  if (changed && std::exchange(hall.frozen, false)) hall.black = true;
  return changed;
}

void HallWindows::draw(Frame& frame) {
  const auto& hall = app_.state().own<HallState>();
  if (wall_ == nullptr || app_.state().presenter.size.x <= 0) return;
  screen_.show_in_second(
      wall_, [&frame] { frame.draw_wall(); }, hall.frozen);
}

}  // namespace ui
