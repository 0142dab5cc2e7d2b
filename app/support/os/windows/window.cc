#include "app/support/os/window.h"

#include "app/support/os/windows/calls.h"
// These need windows.h.
#include <GLFW/glfw3.h>
#include <commctrl.h>
#include <imm.h>
#define GLFW_EXPOSE_NATIVE_WIN32
#include <GLFW/glfw3native.h>

#include "app/support/os/opengl.h"

namespace os {
namespace {

using DrawWindow = void (*)(GLFWwindow*);

// Windows runs a message loop of its own during a drag, and while the window's menu is open. It
// asks for no repainting when a window only moves, but it does deliver a timer's messages.
LRESULT CALLBACK on_drag_message(HWND native, UINT message, WPARAM first, LPARAM second,
                                 UINT_PTR window, DWORD_PTR draw) {
  constexpr UINT kFrameMillis = 15;
  const UINT_PTR timer = window;  // any number that GLFW does not use
  if (message == WM_ENTERSIZEMOVE || message == WM_ENTERMENULOOP)
    ::SetTimer(native, timer, kFrameMillis, nullptr);
  if (message == WM_EXITSIZEMOVE || message == WM_EXITMENULOOP) ::KillTimer(native, timer);
  if (message == WM_NCDESTROY) ::RemoveWindowSubclass(native, on_drag_message, window);
  if (message != WM_TIMER || first != timer)
    return ::DefSubclassProc(native, message, first, second);
  reinterpret_cast<DrawWindow>(draw)(reinterpret_cast<GLFWwindow*>(window));
  return 0;
}

}  // namespace

bool start_glfw() { return glfwInit() == GLFW_TRUE; }
bool is_wayland() { return false; }
void hint_window() {}
bool load_opengl() { return gladLoadGL(glfwGetProcAddress) != 0; }

std::uint64_t native_window(GLFWwindow* window) {
  return reinterpret_cast<std::uint64_t>(glfwGetWin32Window(window));
}

void place_candidates(GLFWwindow* window, int x, int y) {
  const HWND native = glfwGetWin32Window(window);
  const HIMC method = ::ImmGetContext(native);
  if (method == nullptr) return;
  COMPOSITIONFORM form{CFS_FORCE_POSITION, {x, y}, {}}, before{};
  const bool stays = ::ImmGetCompositionWindow(method, &before) != 0 &&
                     before.ptCurrentPos.x == x && before.ptCurrentPos.y == y;
  if (!stays) ::ImmSetCompositionWindow(method, &form);
  ::ImmReleaseContext(native, method);
}

void allow_input_method(GLFWwindow* window, bool allowed) {
  const HWND native = glfwGetWin32Window(window);
  const HIMC method = ::ImmGetContext(native);
  if (method != nullptr) ::ImmReleaseContext(native, method);
  if (allowed != (method != nullptr))
    ::ImmAssociateContextEx(native, nullptr, allowed ? IACE_DEFAULT : 0);
}

void keep_in_front(GLFWwindow* window, bool in_front) {
  constexpr UINT kOnlyTheOrder = SWP_NOMOVE | SWP_NOSIZE | SWP_NOACTIVATE;
  const HWND native = glfwGetWin32Window(window), active = ::GetForegroundWindow();
  ::SetWindowPos(native, in_front ? HWND_TOPMOST : HWND_NOTOPMOST, 0, 0, 0, 0, kOnlyTheOrder);
  if (in_front || active == nullptr || active == native) return;
  // The window is now the first of the ordinary ones, so it would still cover the active one.
  // Behind a topmost window, such as the list of Alt+Tab, it could become topmost again.
  if ((::GetWindowLongPtrW(active, GWL_EXSTYLE) & WS_EX_TOPMOST) == 0)
    ::SetWindowPos(native, active, 0, 0, 0, 0, kOnlyTheOrder);
}

void draw_while_dragged(GLFWwindow* window, DrawWindow draw) {
  ::SetWindowSubclass(glfwGetWin32Window(window), on_drag_message,
                      reinterpret_cast<UINT_PTR>(window), reinterpret_cast<DWORD_PTR>(draw));
}

// Unlike timeBeginPeriod(), this timer costs no power while the window rests, and stays exact while
// the window is covered.
void sleep_exactly(std::chrono::nanoseconds time) {
  if (time.count() <= 0) return;
  static const Handle timer(::CreateWaitableTimerExW(
      nullptr, nullptr, CREATE_WAITABLE_TIMER_HIGH_RESOLUTION, TIMER_ALL_ACCESS));
  const LARGE_INTEGER from_now{.QuadPart = -(time.count() / 100)};
  if (timer && ::SetWaitableTimer(timer.get(), &from_now, 0, nullptr, nullptr, FALSE) != 0) {
    ::WaitForSingleObject(timer.get(), INFINITE);
  } else {
    ::Sleep(static_cast<DWORD>(std::chrono::ceil<std::chrono::milliseconds>(time).count()));
  }
}

bool can_show_pixels() { return true; }

void show_pixels(GLFWwindow* window, std::span<std::uint8_t> pixels, int width, int height) {
  put_blue_first(pixels);
  BITMAPINFO picture{};
  picture.bmiHeader.biSize = sizeof picture.bmiHeader;
  picture.bmiHeader.biWidth = width;
  picture.bmiHeader.biHeight = -height;  // the top row comes first
  picture.bmiHeader.biPlanes = 1;
  picture.bmiHeader.biBitCount = 32;
  const HWND native = glfwGetWin32Window(window);
  const HDC screen = ::GetDC(native);
  const auto rows = static_cast<UINT>(height);
  ::SetDIBitsToDevice(screen, 0, 0, static_cast<DWORD>(width), rows, 0, 0, 0, rows, pixels.data(),
                      &picture, DIB_RGB_COLORS);
  ::ReleaseDC(native, screen);
}

}  // namespace os
