#include "tests/ui/unpainted_fonts.h"

#include <imgui_internal.h>
#include <stb/stb_truetype.h>

#include <utility>
#include <vector>

namespace ui {

#if IMGUI_VERSION_NUM >= 19200

void paint_glyphs_in(ImFontAtlas& /*atlas*/, bool /*painted*/) {}

#else

namespace {

// Adds the characters that the source has and its font still lacks. `taken` is by code point.
bool add_boxes(const ImFontConfig& source, ImVec2 white, std::vector<char>& taken) {
  const auto* const bytes = static_cast<const unsigned char*>(source.FontData);
  stbtt_fontinfo face;
  if (stbtt_InitFont(&face, bytes, stbtt_GetFontOffsetForIndex(bytes, source.FontNo)) == 0)
    return false;
  const float scale = stbtt_ScaleForPixelHeight(&face, source.SizePixels);
  ImFont& font = *source.DstFont;
  for (const ImWchar* range = source.GlyphRanges; *range != 0; range += 2) {
    for (unsigned code = range[0]; code <= range[1]; ++code) {
      const int glyph = stbtt_FindGlyphIndex(&face, static_cast<int>(code));
      if (glyph == 0 || std::exchange(taken[code], 1) != 0) continue;
      int units = 0;
      stbtt_GetGlyphHMetrics(&face, glyph, &units, nullptr);
      const float advance = scale * static_cast<float>(units);
      font.AddGlyph(&source, static_cast<ImWchar>(code), 0, font.Ascent / 2, advance, font.Ascent,
                    white.x, white.y, white.x, white.y, advance);
    }
  }
  return true;
}

// ImGui's own builder sets the fonts up, with the blank as their only character.
bool build_unpainted(ImFontAtlas* atlas) {
  static constexpr ImWchar kBlank[] = {' ', ' ', 0};
  std::vector<const ImWchar*> ranges;
  for (ImFontConfig& source : atlas->ConfigData)
    ranges.push_back(std::exchange(source.GlyphRanges, kBlank));
  bool built = ImFontAtlasGetBuilderForStbTruetype()->FontBuilder_Build(atlas);
  std::vector<char> taken;
  auto range = ranges.begin();
  for (ImFontConfig& source : atlas->ConfigData) {
    source.GlyphRanges = *range++;
    if (!source.MergeMode) taken = std::vector<char>(0x10000);
    taken[' '] = 1;
    built = built && add_boxes(source, atlas->TexUvWhitePixel, taken);
  }
  return built;
}

constexpr ImFontBuilderIO kUnpainted{build_unpainted};

}  // namespace

void paint_glyphs_in(ImFontAtlas& atlas, bool painted) {
  atlas.FontBuilderIO = painted ? nullptr : &kUnpainted;
}

#endif

}  // namespace ui
