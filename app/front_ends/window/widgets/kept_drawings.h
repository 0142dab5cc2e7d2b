// Caches the triangles of display lists. Most of the window looks the same as in the previous
// frame, so an unchanged list is copied instead of drawn again.
#pragma once

#include <imgui.h>

#include <cstddef>
#include <vector>

#include "app/front_ends/window/widgets/fonts.h"
#include "app/pictures/scene/display_list.h"

namespace ui {

class KeptDrawings {
 public:
  // The nth list of a frame is compared with the nth list of the previous frame.
  void begin_frame() { next_ = 0; }
  // Draws `list` as ui::draw() does, and empties it. Returns true if it came from the cache.
  bool draw(scene::DisplayList& list, ImDrawList& out, ImVec2 origin, const Fonts& fonts);
  // Clears the cache. Call it when the font atlas is rebuilt, because glyphs and discs move.
  void forget() { kept_.clear(); }

 private:
  // Triangles that share a clip rectangle.
  struct Piece {
    ImVec4 clip;
    std::vector<ImDrawIdx> indices;  // relative to the drawing's first vertex
  };
  struct Kept {
    scene::DisplayList list;
    ImVec2 origin;
    ImVec4 clip;
    float scale;
    // Empty until the same list is drawn a second time, because many lists change in every frame.
    std::vector<ImDrawVert> corners{};
    std::vector<Piece> pieces{};
  };

  static void draw_and_keep(Kept& kept, ImDrawList& out, const Fonts& fonts);
  static void copy(const Kept& kept, ImDrawList& out);

  std::vector<Kept> kept_;  // in the order in which they were drawn
  std::size_t next_ = 0;
};

}  // namespace ui
