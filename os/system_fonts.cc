#include "os/system_fonts.h"

#include <fontconfig/fontconfig.h>

namespace os {
namespace {

bool can_draw(FcPattern* font, char32_t character) {
  FcBool outline = FcFalse;
  FcCharSet* characters = nullptr;
  return FcPatternGetBool(font, FC_OUTLINE, 0, &outline) == FcResultMatch && outline == FcTrue &&
         FcPatternGetCharSet(font, FC_CHARSET, 0, &characters) == FcResultMatch &&
         FcCharSetHasChar(characters, character) == FcTrue;
}

}  // namespace

std::vector<FontFile> fonts_like(const char* pattern, char32_t must_have) {
  std::vector<FontFile> found;
  FcPattern* const wanted = FcNameParse(reinterpret_cast<const FcChar8*>(pattern));
  if (wanted == nullptr) return found;
  FcConfigSubstitute(nullptr, wanted, FcMatchPattern);
  FcDefaultSubstitute(wanted);
  FcResult result = FcResultMatch;
  FcFontSet* const fonts = FcFontSort(nullptr, wanted, FcFalse, nullptr, &result);
  FcPatternDestroy(wanted);
  if (fonts == nullptr) return found;
  for (int i = 0; i < fonts->nfont; ++i) {
    FcChar8* path = nullptr;
    int index = 0;
    if (!can_draw(fonts->fonts[i], must_have)) continue;
    if (FcPatternGetString(fonts->fonts[i], FC_FILE, 0, &path) != FcResultMatch) continue;
    FcPatternGetInteger(fonts->fonts[i], FC_INDEX, 0, &index);
    // The upper bits choose a weight of a variable font. Not every rasteriser can follow them.
    constexpr int kFace = 0xFFFF;
    found.push_back({reinterpret_cast<const char*>(path), index & kFace});
  }
  FcFontSetDestroy(fonts);
  return found;
}

}  // namespace os
