// Most of the window looks as it did in the frame before. A list that comes again is copied, as the
// triangles that it came to, instead of being drawn again.
#pragma once

#include <imgui.h>

#include <cstddef>
#include <vector>

#include "app/front_ends/window/widgets/fonts.h"
#include "app/pictures/scene/display_list.h"

namespace ui {

class KeptDrawings {
 public:
  // The lists of a frame are compared with those of the one before, the first with the first.
  void begin_frame() { next_ = 0; }
  // Draws `list` as ui::draw() does, and empties it. True: it was copied.
  bool draw(scene::DisplayList& list, ImDrawList& out, ImVec2 origin, const Fonts& fonts);
  // The font atlas was built anew, and has its glyphs and discs elsewhere.
  void forget() { kept_.clear(); }

 private:
  // Triangles that are cut off at the same rectangle.
  struct Piece {
    ImVec4 clip;
    std::vector<ImDrawIdx> indices;  // from the first corner of the drawing
  };
  struct Kept {
    scene::DisplayList list;
    ImVec2 origin;
    ImVec4 clip;
    float scale;
    // Empty until the list has come a second time: many change with each frame.
    std::vector<ImDrawVert> corners{};
    std::vector<Piece> pieces{};
  };

  static void draw_and_keep(Kept& kept, ImDrawList& out, const Fonts& fonts);
  static void copy(const Kept& kept, ImDrawList& out);

  std::vector<Kept> kept_;  // in the order in which they were drawn
  std::size_t next_ = 0;
};

}  // namespace ui
