// Characters that no face of the window has, as boxes with their code: 1F389 for a party popper, E9
// for a byte that is no character. Names that differ in nothing else can be told apart.
#pragma once

#include <imgui.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace ui {

class CodeBoxes {
 public:
  // Before the atlas is built: room in it for `code`, hexadecimal digits, as the character `place`
  // of a font. `em` and `line` are the heights of its em square and of its line in pixels.
  void reserve(ImFontAtlas& atlas, ImFont& font, float em, float line, std::uint16_t place,
               const std::string& code);
  // Behind it.
  void bake(ImFontAtlas& atlas) const;

 private:
  struct Box {
    int rect;  // of the atlas
    int dot;   // pixels of it
    std::string code;
  };
  std::vector<Box> boxes_;
};

}  // namespace ui
