#include "app/export/font_set.h"

#include <cairo-ft.h>
#include <ft2build.h>
#include FT_FREETYPE_H

#include <array>
#include <cstdio>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "app/export/font_files.h"

namespace exporter {
namespace {

struct Glyph {
  std::size_t face = 0;
  unsigned index = 0;
  float advance = 0;     // in ems
  bool missing = false;  // `index` is that of a box
};

// The scripts from Hebrew to Sinhala run from right to left, or join their letters. A font that
// replaces ours may have them, but we only put one glyph after the other. Flags and skin tones
// would have to be joined, too.
bool needs_shaping(char32_t character) {
  const auto is_in = [character](char32_t first, char32_t last) {
    return character >= first && character <= last;
  };
  return is_in(0x0590, 0x0DFF) || is_in(0x1F1E6, 0x1F1FF) || is_in(0x1F3FB, 0x1F3FF);
}

// Cairo's caches can use a face after its FontSet is gone, so Cairo frees it. Each face has a
// library of its own, and freeing that frees the face.
const cairo_user_data_key_t kLibraryKey{};
void free_library(void* library) { FT_Done_FreeType(static_cast<FT_Library>(library)); }

}  // namespace

struct FontSet::Faces {
  std::array<FT_Face, kAllFaces> ft{};
  std::array<cairo_font_face_t*, kAllFaces> cairo{};
  // A page measures the same few letters for each event of a run, so those need no hashing.
  mutable std::array<std::array<std::optional<Glyph>, 128>, kAllFaces> ascii;
  mutable std::array<std::unordered_map<char32_t, std::optional<Glyph>>, kAllFaces> others;
  std::string not_installed;  // the packages of the optional fonts that are missing

  const Glyph& glyph(std::size_t face, char32_t character) const {
    std::optional<Glyph>& known =
        character < ascii[face].size() ? ascii[face][character] : others[face][character];
    if (!known) known = read_glyph(face, character);
    return *known;
  }

  Glyph read_glyph(std::size_t face, char32_t character) const {
    Glyph out;
    for (const auto& [where, what] : {std::pair{face, character},
                                      {kWideIndex, character},
                                      {kSignsIndex, character},
                                      {face, kMissing},
                                      {face, U'?'}}) {
      if (ft[where] == nullptr) continue;
      out.face = where;
      out.index = FT_Get_Char_Index(ft[where], what);
      out.missing = out.index == 0 || what != character || needs_shaping(character);
      if (out.index != 0) break;
    }
    const FT_Face from = ft[out.face];
    if (FT_Load_Glyph(from, out.index, FT_LOAD_NO_SCALE) == 0) {
      out.advance = static_cast<float>(from->glyph->metrics.horiAdvance) /
                    static_cast<float>(from->units_per_EM);
    }
    return out;
  }
};

FontSet::FontSet() : faces_(std::make_unique<Faces>()) {}

FontSet::~FontSet() {
  for (cairo_font_face_t* face : faces_->cairo) {
    if (face != nullptr) cairo_font_face_destroy(face);
  }
}

Result<std::unique_ptr<FontSet>> FontSet::load() {
  std::unique_ptr<FontSet> out(new FontSet);
  Faces& faces = *out->faces_;
  const auto open = [&](std::size_t i, const FaceFile& face) -> Status {
    RAFT_TRY_ASSIGN(const FontData* const font, font_for(face));
    const Error no_library{Code::kCorruption, "the font library cannot be started"};
    FT_Library library = nullptr;
    if (FT_Init_FreeType(&library) != 0) return no_library;
    FT_Face read = nullptr;
    if (FT_New_Face(library, font->path.c_str(), font->index, &read) != 0) {
      free_library(library);
      return Error{Code::kCorruption,
                   "font " + font->path + " cannot be read; reinstall the package " + face.package};
    }
    cairo_font_face_t* const made = cairo_ft_font_face_create_for_ft_face(read, FT_LOAD_NO_HINTING);
    if (cairo_font_face_set_user_data(made, &kLibraryKey, library, free_library) !=
        CAIRO_STATUS_SUCCESS) {
      cairo_font_face_destroy(made);
      free_library(library);
      return no_library;
    }
    faces.ft[i] = read;
    faces.cairo[i] = made;
    return ok();
  };
  for (std::size_t i = 0; i < kFaceFiles.size(); ++i) RAFT_TRY(open(i, kFaceFiles[i]));
  for (const auto& [i, face] : {std::pair{kWideIndex, kWide}, {kSignsIndex, kSigns}}) {
    if (!open(i, face)) faces.not_installed += std::string("install ") + face.package + ", or ";
  }
  return out;
}

float FontSet::width(std::string_view text, float size, scene::Face face, int weight) const {
  const std::size_t index = face_index(face, weight);
  float ems = 0;
  int bytes = 0;
  while (!text.empty()) ems += faces_->glyph(index, next_character(text, bytes)).advance;
  return ems * size;
}

Status FontSet::check(std::string_view text, const scene::Style& style) const {
  int bytes = 0;
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view from = rest;
    const char32_t character = next_character(rest, bytes);
    if (!faces_->glyph(face_index(style.face, style.weight), character).missing) continue;
    std::array<char, 16> code{};
    std::snprintf(code.data(), code.size(), "U+%04X", static_cast<unsigned>(character));
    return Error{Code::kIo,
                 std::string("cannot draw ") + code.data() + " '" +
                     std::string(from.substr(0, from.size() - rest.size())) + "' in the text '" +
                     std::string(text) + "'; " + faces_->not_installed +
                     "replace that character, or export a page (--html) or a PowerPoint deck"};
  }
  return ok();
}

void FontSet::show(cairo_t* to, std::string_view text, double x, double y,
                   const scene::Style& style) const {
  const std::size_t index = face_index(style.face, style.weight);
  const double size = style.size, slant = style.italic ? size * scene::kItalicSlant : 0;
  const cairo_matrix_t matrix{size, 0, -slant, size, 0, 0};
  cairo_set_font_matrix(to, &matrix);
  // The letters lean around their middle, so that the blanks on both sides stay equal.
  x -= slant / 4;
  // Draw each run of characters that come from the same font.
  while (!text.empty()) {
    const std::string_view begin = text;
    std::vector<cairo_glyph_t> glyphs;
    std::vector<cairo_text_cluster_t> clusters;
    std::size_t face = 0;
    while (!text.empty()) {
      std::string_view rest = text;
      int bytes = 0;
      const Glyph& glyph = faces_->glyph(index, next_character(rest, bytes));
      if (!glyphs.empty() && glyph.face != face) break;
      face = glyph.face;
      glyphs.push_back({glyph.index, x, y});
      clusters.push_back({bytes, 1});
      x += static_cast<double>(glyph.advance * style.size);
      text = rest;
    }
    cairo_set_font_face(to, faces_->cairo[face]);
    cairo_show_text_glyphs(to, begin.data(), static_cast<int>(begin.size() - text.size()),
                           glyphs.data(), static_cast<int>(glyphs.size()), clusters.data(),
                           static_cast<int>(clusters.size()), cairo_text_cluster_flags_t{});
  }
}

Result<std::unique_ptr<scene::TextMeasure>> load_text_measure() {
  RAFT_TRY_ASSIGN(std::unique_ptr<FontSet> fonts, FontSet::load());
  return std::unique_ptr<scene::TextMeasure>(std::move(fonts));
}

}  // namespace exporter
