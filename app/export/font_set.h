// Measures and draws the text of exported pictures with Cairo, in the same fonts as the window.
#pragma once

#include <cairo.h>

#include <memory>
#include <string_view>

#include "app/pictures/scene/display_list.h"
#include "raft/result.h"

namespace exporter {

class FontSet final : public scene::TextMeasure {
 public:
  // Errors: kNotFound or kCorruption, with a message that names the font and its package.
  static Result<std::unique_ptr<FontSet>> load();
  ~FontSet() override;
  FontSet(const FontSet&) = delete;
  FontSet& operator=(const FontSet&) = delete;

  // Returns the width in scene units. A missing character has the width of a hollow box.
  float width(std::string_view text, float size, scene::Face face, int weight) const override;
  // Errors: kIo, with the first character that show() cannot draw correctly.
  Status check(std::string_view text, const scene::Style& style) const;
  // Draws the text. `x` and the baseline `y` are in Cairo's user space. Vector files store the
  // characters as well as the glyphs, so that the text can be searched and copied.
  void show(cairo_t* to, std::string_view text, double x, double y,
            const scene::Style& style) const;

 private:
  struct Faces;
  FontSet();
  std::unique_ptr<Faces> faces_;
};

}  // namespace exporter
