// Draws the characters that ImGui knows only by their stand-ins. An emoji comes from the font of
// signs. Any other is a box with its hexadecimal code, such as 020BB7, or E9 for an invalid byte.
// The user can then distinguish names that differ only in such characters.
#pragma once

#include <imgui.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "app/export/font_files.h"

namespace ui {

class CodeBoxes {
 public:
  // `signs` may be null.
  explicit CodeBoxes(const exporter::FontData* signs) : signs_(signs) {}
  // Call before the atlas is built. Reserves a glyph that shows `code` (hexadecimal digits) for the
  // character `place` in `font`. `em` and `line` are the font's em and line heights in pixels.
  void reserve(ImFontAtlas& atlas, ImFont& font, float em, float line, std::uint16_t place,
               const std::string& code);
  // Call after the atlas is built. Paints the reserved boxes.
  void bake(ImFontAtlas& atlas) const;

 private:
  struct Box {
    int rect;  // id of its rectangle in the atlas
    std::vector<std::uint8_t> alpha;
  };
  const exporter::FontData* signs_;
  std::vector<Box> boxes_;
};

}  // namespace ui
