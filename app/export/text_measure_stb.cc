// Measures text in the browser build, which has no FreeType. It uses stb_truetype, which reads the
// same widths from the font files.
#include <stb/stb_truetype.h>

#include <array>
#include <map>
#include <utility>

#include "app/export/font_files.h"

namespace exporter {
namespace {

struct Face {
  stbtt_fontinfo font{};
  float em = 0;  // the size of a font unit in ems; 0: the font is missing
};

class StbMeasure final : public scene::TextMeasure {
 public:
  Status open(std::size_t i, const FaceFile& face) {
    RAFT_TRY_ASSIGN(const FontData* const font, font_for(face));
    Face& to = faces_[i];
    const auto* bytes = reinterpret_cast<const unsigned char*>(font->bytes.data());
    stbtt_InitFont(&to.font, bytes, stbtt_GetFontOffsetForIndex(bytes, font->index));
    to.em = stbtt_ScaleForMappingEmToPixels(&to.font, 1);
    return ok();
  }

  float width(std::string_view text, float size, scene::Face face, int weight) const override {
    const std::size_t index = face_index(face, weight);
    float ems = 0;
    int bytes = 0;
    while (!text.empty()) ems += advance(index, next_character(text, bytes));
    return ems * size;
  }

 private:
  float advance(std::size_t face, char32_t character) const {
    const auto [place, fresh] = known_.try_emplace({face, character}, 0.0f);
    if (!fresh) return place->second;
    for (const auto& [where, what] : {std::pair{face, character},
                                      {kWideIndex, character},
                                      {kSignsIndex, character},
                                      {face, kMissing},
                                      {face, U'?'}}) {
      const Face& from = faces_[where];
      if (from.em == 0) continue;
      const int glyph = stbtt_FindGlyphIndex(&from.font, static_cast<int>(what));
      if (glyph == 0) continue;
      int advance = 0, bearing = 0;
      stbtt_GetGlyphHMetrics(&from.font, glyph, &advance, &bearing);
      place->second = static_cast<float>(advance) * from.em;
      break;
    }
    return place->second;
  }

  std::array<Face, kAllFaces> faces_;
  mutable std::map<std::pair<std::size_t, char32_t>, float> known_;
};

}  // namespace

Result<std::unique_ptr<scene::TextMeasure>> load_text_measure() {
  auto measure = std::make_unique<StbMeasure>();
  for (std::size_t i = 0; i < kFaceFiles.size(); ++i) RAFT_TRY(measure->open(i, kFaceFiles[i]));
  (void)measure->open(kWideIndex, kWide);
  (void)measure->open(kSignsIndex, kSigns);
  return std::unique_ptr<scene::TextMeasure>(std::move(measure));
}

}  // namespace exporter
