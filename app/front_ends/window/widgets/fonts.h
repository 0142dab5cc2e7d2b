// The faces of the window: Inter for words, JetBrains Mono for every number, id and command. Baked
// in the sizes that the panels use, times the scale; scene text takes the nearest larger and scales
// down.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "app/front_ends/window/platform/imgui_versions.h"
#include "app/front_ends/window/widgets/discs.h"
#include "app/pictures/scene/display_list.h"
#include "raft/result.h"

namespace ui {

class Fonts final : public scene::TextMeasure {
 public:
  // Adds the faces to `atlas` and builds it. `pixels_per_unit`: a unit is a sixteenth of an em.
  // `more`: characters beyond Latin-1, such as the Chinese ones of the texts in use; they come from
  // another face, and only those asked for are drawn. Where that face is not installed they stay
  // hollow boxes. `also`: another scale that is needed beside it, for with_scale(); 0: none.
  // Errors: kNotFound, where the system has no font that could take the place of a missing one.
  static Result<Fonts> load(ImFontAtlas& atlas, float pixels_per_unit,
                            const std::set<std::uint16_t>& more = {}, float also = 0);
  // The same faces for units of another size.
  Fonts with_scale(float pixels_per_unit) const;
  // Whether the face for Chinese is installed; if not, which package has it.
  static Status find_han();

  // Characters that were drawn and are not in the atlas: the next load shall have them.
  const std::set<std::uint16_t>& missed() const { return *missed_; }
  void note_drawn(std::string_view text) const;

  // For tests: every text that is drawn from now on, with its place and what clips it, in pixels.
  struct Drawn {
    std::string text;
    std::string pane;  // the ImGui window, or what is drawn over all of them
    float left, top, right, bottom, clip_left, clip_right;
    std::uint32_t color;  // as ImGui packs it
  };
  void watch(std::vector<Drawn>* seen) const { watched_ = seen; }
  std::vector<Drawn>* watched() const { return watched_; }

  struct Picked {
    ImFont* font = nullptr;
    ImFontBaked* glyphs = nullptr;
    float line = 0;    // the size that they were drawn in, in pixels
    float pixels = 0;  // to hand to ImGui as font size
    float ascent = 0;  // from the top of ImGui's line to the baseline, in pixels
  };
  Picked pick(scene::Face face, int weight, float size) const;

  // They lie in the same texture.
  const Discs& discs() const { return discs_; }

  // In units.
  float width(std::string_view text, float size, scene::Face face, int weight) const override;
  float pixels_per_unit() const { return scale_; }

 private:
  struct Baked {
    ImFont* font = nullptr;
    float line = 0, em = 0;  // heights of a line and of the em square, in pixels
    ImFontBaked* glyphs = nullptr;
  };
  // Regular, medium, semi-bold, mono, mono bold; ascending sizes.
  std::array<std::vector<Baked>, 5> faces_;
  Discs discs_;
  float scale_ = 1;
  std::vector<bool> known_;  // by code point
  // Of the same faces at any scale.
  std::shared_ptr<std::set<std::uint16_t>> missed_ = std::make_shared<std::set<std::uint16_t>>();
  mutable std::vector<Drawn>* watched_ = nullptr;
};

// The characters of `text` beyond Latin-1, as far as ImGui can draw them.
void add_characters(std::string_view text, std::set<std::uint16_t>& to);

}  // namespace ui
