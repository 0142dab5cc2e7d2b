// Builds a frame of the window and renders it with OpenGL, on the desktop and in the browser.
// OpenGL 3.3 and ImGui's OpenGL back end must be initialised.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "app/front_ends/window/platform/input.h"
#include "app/front_ends/window/platform/settling.h"
#include "app/front_ends/window/platform/ui_dump.h"

namespace ui {

class App;
struct Image;
struct Waiting;

class GlFrame {
 public:
  // `app` must outlive this object.
  explicit GlFrame(App& app);

  // Call on any input. The window then draws a few more frames, until the effects have settled.
  void heard();
  // Returns how many seconds the caller may wait for input before drawing. 0 means draw now;
  // nullopt means wait until there is input.
  std::optional<double> rest(const Keyboard& keyboard);

  // Draws a frame with the pending input from `keyboard` and `pointer`. `size` is in pixels.
  Status draw(Keyboard& keyboard, Pointer& pointer, ImVec2 size, double seconds);
  // Call when the OpenGL context has been replaced. The next frame makes its objects again.
  void forget_context();
  // Draws the screen that is shown while waiting for the user's program. It takes no input.
  void draw_waiting(ImVec2 size, const Waiting& waiting);
  // Renders the second window's part of the last frame. REQUIRES: that window's OpenGL context is
  // current and shares its objects with the first window's.
  void draw_wall();

 private:
  void render(ImVec2 from, ImVec2 size);
  void follow_atlas();
  void name_textures(const ImDrawData& data);
  std::uint32_t uploaded(const Image& image);

  App& app_;
  UiDump dump_;
  std::map<const Image*, std::uint32_t> names_;  // OpenGL textures; freed with the window
  std::uint64_t atlas_ = 0;                      // version of the uploaded font atlas
  Settling settling_;
};

}  // namespace ui
