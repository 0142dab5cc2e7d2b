// What a window needs beyond GLFW.
#pragma once

#include <chrono>
#include <cstdint>
#include <span>
#include <utility>

struct GLFWmonitor;
struct GLFWwindow;

namespace os {

// Calls glfwInit(). If that crashes, the program prints a message and exits with code 2.
bool start_glfw();
bool is_wayland();
// Gives GLFW the hints that the next window needs on this system.
void hint_window();
// Makes the functions of app/support/os/opengl.h usable. REQUIRES: an OpenGL context is current.
bool load_opengl();

// The system's own number of the window, for FileQuestion::window. 0: there is none.
std::uint64_t native_window(GLFWwindow* window);
// Tells the input method where to show its candidates, in pixels. X11 has a way of its own.
void place_candidates(GLFWwindow* window, int x, int y);
// An input method of Windows takes the letter keys, so allow it only in a text field.
void allow_input_method(GLFWwindow* window, bool allowed);

// Only macOS has this. It takes the window's frame away, and lifts the window above the menu bar
// and the Dock. With false, it undoes that.
void cover_desktop(GLFWwindow* window, bool covers);
// Only macOS has this. True for the screen of a laptop or an iMac.
bool is_built_in_screen(GLFWmonitor* monitor);
// Only macOS and Windows have this. There a window that fills a screen stays above all others, even
// those of the active program. With false, it becomes an ordinary window of the same size.
void keep_in_front(GLFWwindow* window, bool in_front);
// Only Windows has this. While the user drags or resizes a window there, GLFW's functions for
// events do not return. `draw` is then called about 60 times a second instead.
void draw_while_dragged(GLFWwindow* window, void (*draw)(GLFWwindow*));

// Is exact to about a millisecond. A plain sleep on Windows can be late by a whole frame.
void sleep_exactly(std::chrono::nanoseconds time);

// True if a window without OpenGL can show pixels here.
bool can_show_pixels();
// Each pixel has a byte of red, green, blue and nothing. The top row comes first. The pixels may be
// changed.
void show_pixels(GLFWwindow* window, std::span<std::uint8_t> pixels, int width, int height);

// Turns such pixels into the order that screens use.
inline void put_blue_first(std::span<std::uint8_t> pixels) {
  for (std::size_t i = 0; i + 3 < pixels.size(); i += 4) std::swap(pixels[i], pixels[i + 2]);
}

}  // namespace os
