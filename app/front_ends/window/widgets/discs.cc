#include "app/front_ends/window/widgets/discs.h"

#include <algorithm>
#include <cmath>

#include "app/front_ends/window/widgets/imgui_versions.h"

namespace ui {
namespace {

// With two texels per pixel, a sampled disc is as sharp as one drawn with triangles.
constexpr int kTexels = 2;
constexpr float kDiscMargin = 1;  // pixels around a disc for its soft edge

constexpr int kSection = 4;  // extra texels beside each disc, used to draw lines

int side_of(float r) { return 2 * static_cast<int>(std::ceil((r + kDiscMargin) * kTexels)); }

std::vector<float> radii() {
  std::vector<float> out;
  for (float r = 0.25f; r <= Discs::kMost; r += r < 4 ? 0.25f : r < 12 ? 0.5f : 1.0f)
    out.push_back(r);
  return out;
}

// Returns a picture as alpha values. It has a disc of radius `r` on the left, and on the right the
// cross-section of a line as wide as that disc.
std::vector<std::uint8_t> picture_of(float r) {
  const auto covered = [](float inside) {
    return static_cast<std::uint8_t>(std::lround(255 * std::clamp(inside, 0.0f, 1.0f)));
  };
  const int side = side_of(r);
  std::vector<std::uint8_t> alpha;
  for (int y = 0; y < side; ++y) {
    const float dy = static_cast<float>(y) + 0.5f - static_cast<float>(side) / 2;
    for (int x = 0; x < side; ++x) {
      const float dx = static_cast<float>(x) + 0.5f - static_cast<float>(side) / 2;
      alpha.push_back(covered(r * kTexels - std::sqrt(dx * dx + dy * dy) + 0.5f));
    }
    // A line's soft edge is one pixel wide, as in ImGui. A sharper edge looks jagged on a slanted
    // line.
    const std::uint8_t line = covered(r + 0.5f - std::abs(dy) / kTexels);
    alpha.insert(alpha.end(), {0, line, line, 0});
  }
  return alpha;
}

}  // namespace

void Discs::reserve(ImFontAtlas& atlas) {
  discs_.clear();
  rects_.clear();
  for (const float r : radii()) {
    // The line's cross-section is two texels wide, with one empty texel on each side.
    rects_.push_back(imgui::add_room(atlas, side_of(r) + kSection, side_of(r)));
    Disc disc;
    disc.r = r;
    disc.reach = static_cast<float>(side_of(r)) / (2 * kTexels);
    discs_.push_back(disc);
  }
}

void Discs::bake(ImFontAtlas& atlas) {
  for (std::size_t i = 0; i < discs_.size(); ++i) {
    Disc& disc = discs_[i];
    const int side = side_of(disc.r);
    const imgui::Room room = imgui::paint(atlas, rects_[i], picture_of(disc.r));
    const auto uv = [&](float part) {
      return ImVec2{room.corner.x + part * room.texel.x, room.corner.y + part * room.texel.y};
    };
    disc.low = uv(0);
    disc.mid = uv(static_cast<float>(side) / 2);
    disc.high = uv(static_cast<float>(side));
    const float section = uv(static_cast<float>(side) + 2).x;
    disc.side_low = {section, disc.low.y};
    disc.side_high = {section, disc.high.y};
  }
  by_size_.clear();
  std::size_t at = 0;
  for (int eighth = 0; eighth <= static_cast<int>(kMost * 8); ++eighth) {
    const float r = static_cast<float>(eighth) / 8;
    while (at + 1 < discs_.size() && std::abs(discs_[at + 1].r - r) < std::abs(discs_[at].r - r))
      ++at;
    by_size_.push_back(static_cast<int>(at));
  }
}

const Discs::Disc* Discs::corner(float r) const {
  return r <= kMost ? nearest(std::max(0.5f, std::round(2 * r) / 2)) : nullptr;
}

}  // namespace ui
