// One frame of the window and its drawing with OpenGL, whoever owns the display. OpenGL 3.3 and
// ImGui's back end for it must be there.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "app/front_ends/window/platform/input.h"
#include "app/front_ends/window/platform/ui_dump.h"

namespace ui {

class App;
struct Image;
struct Waiting;

class GlFrame {
 public:
  // `app` must outlive it.
  explicit GlFrame(App& app);

  // Something came in: what follows from it takes a few frames to come to rest.
  void heard();
  // How long nothing needs to be drawn, unless something comes in: 0 not at all, nullopt until
  // then.
  std::optional<double> rest(const Keyboard& keyboard);

  // Takes from `keyboard` and `pointer` what has come in. `size` is in pixels.
  Status draw(Keyboard& keyboard, Pointer& pointer, ImVec2 size, double seconds);
  // The same while a program is waited for, with nothing to press.
  void draw_waiting(ImVec2 size, const Waiting& waiting);
  // What the last frame has for the second window. REQUIRES: its context is the current one, and
  // shares its objects with the first.
  void draw_wall();

 private:
  void render(ImVec2 from, ImVec2 size);
  void follow_atlas();
  void name_textures(const ImDrawData& data);
  std::uint32_t uploaded(const Image& image);

  App& app_;
  UiDump dump_;
  std::map<const Image*, std::uint32_t> names_;  // they go with the window
  std::uint64_t atlas_ = 0;                      // that the display has
  int settle_ = 0;
};

}  // namespace ui
