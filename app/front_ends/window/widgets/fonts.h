// The window's fonts: Inter for words, JetBrains Mono for numbers, ids and commands. They are baked
// in the sizes that panels use, times the scale. Other sizes are scaled down from the next larger
// one.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "app/front_ends/window/widgets/discs.h"
#include "app/front_ends/window/widgets/imgui_versions.h"
#include "app/pictures/scene/display_list.h"
#include "raft/result.h"

namespace ui {

class Fonts final : public scene::TextMeasure {
 public:
  // Adds the faces to `atlas` and builds it. A unit is 1/16 em.
  // `more` lists the characters to load beyond Latin-1, such as the Chinese ones in use. They come
  // from another font, and appear as hollow boxes if that font is not installed.
  // `also` is a second scale to bake for with_scale(), or 0.
  // Errors: kNotFound if a font is missing and the system has no replacement.
  static Result<Fonts> load(ImFontAtlas& atlas, float pixels_per_unit,
                            const std::set<std::uint16_t>& more = {}, float also = 0);
  Fonts with_scale(float pixels_per_unit) const;
  // Checks that the Chinese font is installed. The error names the package that has it.
  static Status find_han();

  // Characters that were drawn but are not in the atlas. Pass them to the next load().
  const std::set<std::uint16_t>& missed() const { return *missed_; }
  void note_drawn(std::string_view text) const;

  // For tests: after watch(), each drawn text is recorded with its position and clipping, in
  // pixels.
  struct Drawn {
    std::string text;
    std::string pane;  // name of the ImGui window or of the overlay
    float left, top, right, bottom, clip_left, clip_right;
    std::uint32_t color;  // packed as ImU32
  };
  void watch(std::vector<Drawn>* seen) const { watched_ = seen; }
  std::vector<Drawn>* watched() const { return watched_; }

  struct Picked {
    ImFont* font = nullptr;
    ImFontBaked* glyphs = nullptr;
    float line = 0;    // the baked line height in pixels
    float pixels = 0;  // the font size to pass to ImGui
    float ascent = 0;  // from the top of ImGui's line to the baseline, in pixels
  };
  Picked pick(scene::Face face, int weight, float size) const;
  // The same for a text. A large number, such as a count in the class picture, has its own font.
  Picked pick(std::string_view text, scene::Face face, int weight, float size) const;

  // The discs are in the same texture as the fonts.
  const Discs& discs() const { return discs_; }

  // Returns the width in layout units, not pixels.
  float width(std::string_view text, float size, scene::Face face, int weight) const override;
  float pixels_per_unit() const { return scale_; }

 private:
  struct Baked {
    ImFont* font = nullptr;
    float line = 0, em = 0;  // heights of a line and of the em square, in pixels
    ImFontBaked* glyphs = nullptr;
    std::array<float, '~' - ' ' + 1> ascii{};  // the advance of each printable character
  };
  const Baked& baked_for(scene::Face face, int weight, float wanted) const;
  // The faces regular, medium, semi-bold, mono and mono bold. Each lists its sizes, smallest first.
  std::array<std::vector<Baked>, 5> faces_;
  Baked figures_;  // only the semi-bold digits, larger than all other sizes
  Discs discs_;
  float scale_ = 1;
  std::vector<bool> known_;  // by code point
  // Shared with the copies that with_scale() makes.
  std::shared_ptr<std::set<std::uint16_t>> missed_ = std::make_shared<std::set<std::uint16_t>>();
  mutable std::vector<Drawn>* watched_ = nullptr;
};

// Collects in `to` the characters of `text` that are loaded on demand (U+0800 to U+FFFF).
void add_characters(std::string_view text, std::set<std::uint16_t>& to);

}  // namespace ui
