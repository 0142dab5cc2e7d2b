#include "app/support/os/system_fonts.h"

#include <fontconfig/fontconfig.h>

#include <memory>

namespace os {
namespace {

template <typename T>
using Owned = std::unique_ptr<T, void (*)(T*)>;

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
  // The default configuration would stay in memory until the program ends.
  const Owned<FcConfig> config(FcInitLoadConfigAndFonts(), FcConfigDestroy);
  const Owned<FcPattern> wanted(FcNameParse(reinterpret_cast<const FcChar8*>(pattern)),
                                FcPatternDestroy);
  if (!config || !wanted) return found;
  FcConfigSubstitute(config.get(), wanted.get(), FcMatchPattern);
  FcDefaultSubstitute(wanted.get());
  FcResult result = FcResultMatch;
  const Owned<FcFontSet> fonts(FcFontSort(config.get(), wanted.get(), FcFalse, nullptr, &result),
                               FcFontSetDestroy);
  if (!fonts) return found;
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
  return found;
}

}  // namespace os
