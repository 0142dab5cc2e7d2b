// Filled discs of many sizes, painted once into the font atlas. Drawing a disc then takes only one
// quad. Rounded rectangles and lines are drawn by stretching parts of the same pictures.
#pragma once

#include <imgui.h>

#include <algorithm>
#include <cstddef>
#include <vector>

namespace ui {

class Discs {
 public:
  // kMost is the largest radius in the atlas, in pixels. The pictures have two texels per pixel, so
  // they stay sharp when enlarged up to the radius kStretched. ImGui draws any larger disc.
  static constexpr float kMost = 20, kStretched = 2 * kMost;

  // Reserves space in the atlas. REQUIRES: the atlas is not built yet.
  void reserve(ImFontAtlas& atlas);
  // Paints the discs. REQUIRES: reserve(), and the atlas has been built since.
  void bake(ImFontAtlas& atlas);

  struct Disc {
    float r = 0;            // pixels
    float reach = 0;        // from the centre to the picture's edge, in pixels
    ImVec2 low, mid, high;  // in the atlas: upper left, centre, lower right
    // The atlas also has the cross-section of a line as wide as the disc. These are its two ends.
    ImVec2 side_low, side_high;
  };
  // Returns the disc with the nearest radius, or null if `r` is too large or nothing is baked.
  const Disc* nearest(float r) const {
    if (by_size_.empty() || !(r <= kStretched)) return nullptr;
    const auto eighth = static_cast<std::size_t>(std::max(0.0f, r) * 8 + 0.5f);
    return &discs_[static_cast<std::size_t>(by_size_[std::min(eighth, by_size_.size() - 1)])];
  }
  // Like nearest(), but the diameter is a whole number of pixels, to suit a rectangle's corners.
  const Disc* corner(float r) const;

 private:
  std::vector<Disc> discs_;   // sorted by radius
  std::vector<int> rects_;    // ids of their rectangles in the atlas
  std::vector<int> by_size_;  // maps a radius in 1/8 pixel to an index in discs_
};

}  // namespace ui
