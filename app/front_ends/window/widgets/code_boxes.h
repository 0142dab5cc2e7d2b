// If no font has a character, it is drawn as a box with its hexadecimal code, such as 01F389 for an
// emoji or E9 for an invalid byte. The user can then distinguish names that differ only in such
// characters.
#pragma once

#include <imgui.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace ui {

class CodeBoxes {
 public:
  // Call before the atlas is built. Reserves a glyph that shows `code` (hexadecimal digits) for the
  // character `place` in `font`. `em` and `line` are the font's em and line heights in pixels.
  void reserve(ImFontAtlas& atlas, ImFont& font, float em, float line, std::uint16_t place,
               const std::string& code);
  // Call after the atlas is built. Paints the reserved boxes.
  void bake(ImFontAtlas& atlas) const;

 private:
  struct Box {
    int rect;  // id of its rectangle in the atlas
    int dot;   // size of one dot in pixels
    std::string code;
  };
  std::vector<Box> boxes_;
};

}  // namespace ui
