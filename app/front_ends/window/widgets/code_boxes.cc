#include "app/front_ends/window/widgets/code_boxes.h"

#include <stb/stb_truetype.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>

#include "app/front_ends/window/widgets/imgui_versions.h"

namespace ui {
namespace {

// The hex digits as bitmaps of 3x5 dots, the smallest readable size. Each number is one row of a
// bitmap, with one bit per dot.
constexpr std::array<std::array<unsigned char, 5>, 16> kHexDigitRows = {{
    {7, 5, 5, 5, 7},
    {2, 6, 2, 2, 7},
    {7, 1, 7, 4, 7},
    {7, 1, 3, 1, 7},
    {5, 5, 7, 1, 1},
    {7, 4, 7, 1, 7},
    {7, 4, 7, 5, 7},
    {7, 1, 2, 2, 2},
    {7, 5, 7, 5, 7},
    {7, 5, 7, 1, 7},
    {7, 5, 7, 5, 5},
    {6, 5, 6, 5, 6},
    {7, 4, 4, 4, 7},
    {6, 5, 5, 5, 6},
    {7, 4, 7, 4, 7},
    {7, 4, 7, 4, 4},
}};
constexpr int kDigitWide = 3, kDigitHigh = 5, kEdge = 2;  // in dots; the edge is a line and a gap

// A code of more than two digits is drawn in two rows.
int columns(const std::string& code) {
  const int digits = static_cast<int>(code.size());
  return digits > 2 ? (digits + 1) / 2 : digits;
}
int wide(const std::string& code) { return 2 * kEdge + columns(code) * (kDigitWide + 1) - 1; }
int high(const std::string& code) {
  return 2 * kEdge + (code.size() > 2 ? 2 * kDigitHigh + 1 : kDigitHigh);
}

// `size` is that of one dot, in pixels.
std::vector<std::uint8_t> code_box_pixels(const std::string& code, int size) {
  const int w = wide(code), h = high(code);
  const std::ptrdiff_t width = w * size + 1;
  std::vector<std::uint8_t> alpha(static_cast<std::size_t>(width * (h * size + 1)));
  const auto dot = [&](int x, int y, unsigned char value) {
    for (int row = 0; row < size; ++row) {
      const int left = x * size, top = y * size + row;
      std::fill_n(alpha.begin() + top * width + left, size, value);
    }
  };
  constexpr unsigned char kFaint = 130, kFull = 255;
  for (int y = 0; y < h; ++y) {
    for (int x = 0; x < w; ++x)
      dot(x, y, x == 0 || y == 0 || x == w - 1 || y == h - 1 ? kFaint : 0);
  }
  for (int i = 0; i < static_cast<int>(code.size()); ++i) {
    const char c = code[static_cast<std::size_t>(i)];
    const auto& rows = kHexDigitRows[static_cast<std::size_t>(c <= '9' ? c - '0' : c - 'A' + 10)];
    const int left = kEdge + i % columns(code) * (kDigitWide + 1);
    const int top = kEdge + i / columns(code) * (kDigitHigh + 1);
    for (int y = 0; y < kDigitHigh; ++y) {
      for (int x = 0; x < kDigitWide; ++x) {
        if ((rows[static_cast<std::size_t>(y)] >> (kDigitWide - 1 - x) & 1) != 0)
          dot(left + x, top + y, kFull);
      }
    }
  }
  return alpha;
}

}  // namespace

// Each glyph gets an empty pixel on the right and below, so that its neighbours do not bleed in.
void CodeBoxes::reserve(ImFontAtlas& atlas, ImFont& font, float em, float line, std::uint16_t place,
                        const std::string& code) {
  const auto character = static_cast<int>(std::strtol(code.c_str(), nullptr, 16));
  if (stbtt_fontinfo signs{}; signs_ != nullptr && character > 0xFFFF) {
    const auto* const bytes = reinterpret_cast<const unsigned char*>(signs_->bytes.data());
    stbtt_InitFont(&signs, bytes, stbtt_GetFontOffsetForIndex(bytes, signs_->index));
    if (const int glyph = stbtt_FindGlyphIndex(&signs, character); glyph != 0) {
      const float scale = stbtt_ScaleForMappingEmToPixels(&signs, em);
      int left = 0, top = 0, right = 0, bottom = 0;
      stbtt_GetGlyphBitmapBox(&signs, glyph, scale, scale, &left, &top, &right, &bottom);
      const int w = right - left + 1, h = bottom - top + 1;
      std::vector<std::uint8_t> alpha(static_cast<std::size_t>(w) * static_cast<std::size_t>(h));
      stbtt_MakeGlyphBitmap(&signs, alpha.data(), w - 1, h - 1, w, scale, scale, glyph);
      const ImVec2 corner{1, std::round((line - static_cast<float>(h)) / 2)};
      boxes_.push_back(
          {imgui::add_glyph(atlas, font, place, w, h, static_cast<float>(w + 1), corner),
           std::move(alpha)});
      return;
    }
  }
  constexpr float kSmallest = 13;  // the em height at which a dot is one pixel
  const int dot = std::max(1, static_cast<int>(em / kSmallest));
  const int w = wide(code) * dot, h = high(code) * dot;
  const float top = std::round((line - static_cast<float>(h)) / 2);
  const int rect =
      imgui::add_glyph(atlas, font, place, w + 1, h + 1, static_cast<float>(w + dot), {0, top});
  boxes_.push_back({rect, code_box_pixels(code, dot)});
}

void CodeBoxes::bake(ImFontAtlas& atlas) const {
  for (const Box& box : boxes_) imgui::paint(atlas, box.rect, box.alpha);
}

}  // namespace ui
