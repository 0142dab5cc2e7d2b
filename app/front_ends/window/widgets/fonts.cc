#include "app/front_ends/window/widgets/fonts.h"

#include <imgui.h>

#include <algorithm>
#include <cfloat>
#include <cmath>

#include "app/export/font_files.h"
#include "app/front_ends/window/widgets/code_boxes.h"
#include "app/front_ends/window/widgets/face_for.h"
#include "app/front_ends/window/widgets/stand_ins.h"
#include "app/support/characters/unicode.h"

namespace ui {
namespace {

// The font sizes to bake for each face in exporter::kFaceFiles, padded with 0. Each size has about
// 160 glyphs. All sizes together take one megapixel at scale 1.
constexpr std::array<std::array<float, 6>, exporter::kFaceFiles.size()> kFaceSizes = {{
    {13, 14, 16, 24},
    {13, 14, 20},
    {13, 14, 16, 20, 24, 40},
    {13, 15, 20},
    {13, 15, 20, 36},
}};

// Latin-1, dashes, quotes, ellipsis, arrow, minus, and the hollow box for missing characters.
constexpr ImWchar kGlyphs[] = {0x0020, 0x00FF, 0x2010, 0x2026, 0x2039, 0x203A, 0x2192, 0x2192,
                               0x2212, 0x2212, 0x2318, 0x2318, 0x25A1, 0x25A1, 0};

constexpr ImWchar kFigures[] = {' ', ' ', '0', '9', 0x25A1, 0x25A1, 0};
constexpr float kFigureSize = 62;

// Small Chinese text needs a little more height than Latin. The large monospace sizes get no
// Chinese, because each size would need atlas space for all the characters.
constexpr float kSmallestHan = 14, kLargestEvenHan = 15;
bool has_han(std::size_t face, float size) {
  return face < exporter::face_index(scene::Face::kMono, 400) || size <= kLargestEvenHan;
}

struct AddedFont {
  ImFont* font;
  float line;  // in pixels
};

// `em` is the height of the em square in pixels. ImGui's font size is the line height.
Result<AddedFont> add_font(ImFontAtlas& atlas, const exporter::FontData& data, float em,
                           ImFontConfig config, const ImWchar* ranges) {
  config.OversampleV = 1;
  config.FontNo = static_cast<decltype(config.FontNo)>(data.index);
  const float line = std::max(4.0f, std::round(em * data.line));
  ImFont* const font = imgui::add_font(atlas, data.bytes, line, config, ranges);
  if (font == nullptr) return Error{Code::kCorruption, "font " + data.path + " cannot be read"};
  return AddedFont{font, line};
}

// Returns null if the font is not needed, or not installed.
const exporter::FontData* optional_font(const exporter::FaceFile& face, bool needed) {
  if (!needed) return nullptr;
  const auto font = exporter::font_for(face);
  return font ? *font : nullptr;
}

// Gives the font that was added last the characters that it still lacks.
Status merge_font(ImFontAtlas& atlas, const exporter::FontData* font, float em,
                  const ImWchar* ranges) {
  if (font == nullptr || *ranges == 0) return ok();
  ImFontConfig config;
  config.MergeMode = true;
  config.OversampleH = 1;
  config.PixelSnapH = true;
  RAFT_TRY(add_font(atlas, *font, em, config, ranges));
  return ok();
}

// True if the font has the character under its own code, and not under a stand-in.
bool is_drawn_as_it_is(char32_t code) {
  return code >= 0x80 && code <= 0xFFFF && (code < kFirstStandIn || code >= kEndStandIn);
}

float advance_of(const ImFontBaked& glyphs, int character) {
  const ImVector<float>& advances = glyphs.IndexAdvanceX;
  const float advance = character < advances.Size ? advances[character] : -1;
  return advance < 0 ? glyphs.FallbackAdvanceX : advance;
}

// Returns the font size to pass to ImGui, for a font that was baked with this line and em.
float pixels_for(float wanted, float line, float em) {
  return std::abs(em - wanted) <= 0.5f ? line : line * wanted / em;
}

}  // namespace

scene::Face face_for(std::string_view text, scene::Face face, float size) {
  if (face != scene::Face::kMono || size <= kLargestEvenHan) return face;
  constexpr unsigned char kFirstHan = 0xE3;  // UTF-8 lead byte of U+3000, where Chinese starts
  const bool han = std::any_of(text.begin(), text.end(),
                               [](char c) { return static_cast<unsigned char>(c) >= kFirstHan; });
  return han ? scene::Face::kSans : face;
}

Status Fonts::find_han() {
  RAFT_TRY(exporter::font_for(exporter::kWide));
  return ok();
}

void add_characters(std::string_view text, std::set<std::uint16_t>& to) {
  for (std::size_t at = 0; at < text.size();) {
    const auto [code, bytes] = characters::character_at(text, at);
    // Latin-1 is always loaded, and Debian's ImGui cannot draw four-byte characters.
    if (bytes > 1 && code > 0xFF && code <= 0xFFFF) to.insert(static_cast<std::uint16_t>(code));
    at += std::max<std::size_t>(bytes, 1);
  }
}

void Fonts::note_drawn(std::string_view text) const {
  constexpr unsigned char kBeyondLatin = 0xC4;  // UTF-8 lead byte of U+0100
  if (std::none_of(text.begin(), text.end(),
                   [](char c) { return static_cast<unsigned char>(c) >= kBeyondLatin; }))
    return;
  std::set<std::uint16_t> found;
  add_characters(text, found);
  for (const std::uint16_t character : found) {
    if (!known_[character]) missed_->insert(character);
  }
}

Result<Fonts> Fonts::load(ImFontAtlas& atlas, float pixels_per_unit,
                          const std::set<std::uint16_t>& more, float also) {
  Fonts fonts;
  fonts.scale_ = pixels_per_unit;
  fonts.known_.assign(0x10000, false);
  for (const ImWchar* range = kGlyphs; *range != 0; range += 2) {
    for (int i = range[0]; i <= range[1]; ++i) fonts.known_[static_cast<std::size_t>(i)] = true;
  }
  ImVector<ImWchar> ranges;
  std::vector<std::uint16_t> stand_ins;
  for (const std::uint16_t character : more) {
    if (fonts.known_[character]) continue;
    fonts.known_[character] = true;  // even if the font lacks it; a reload would not help
    if (character >= kFirstStandIn && character < kEndStandIn) {
      stand_ins.push_back(character);
      continue;
    }
    ranges.push_back(character);
    ranges.push_back(character);
  }
  ranges.push_back(0);
  const exporter::FontData* const han = optional_font(exporter::kWide, ranges.Size > 1);
  const exporter::FontData* const signs =
      optional_font(exporter::kSigns, ranges.Size > 1 || !stand_ins.empty());
  atlas.Clear();
  CodeBoxes boxes(signs);
  for (std::size_t i = 0; i < fonts.faces_.size(); ++i) {
    RAFT_TRY_ASSIGN(const exporter::FontData* const face,
                    exporter::font_for(exporter::kFaceFiles[i]));
    std::vector<std::pair<float, float>> wanted;  // size and scale
    for (const float scale : {pixels_per_unit, also}) {
      for (const float size : kFaceSizes[i]) {
        if (size != 0 && scale != 0) wanted.emplace_back(size, scale);
      }
    }
    for (const auto& [size, scale] : wanted) {
      ImFontConfig config;
      config.OversampleH = pixels_per_unit >= 1.75f ? 1 : 2;
      RAFT_TRY_ASSIGN(const AddedFont added, add_font(atlas, *face, size * scale, config, kGlyphs));
      if (has_han(i, size))
        RAFT_TRY(merge_font(atlas, han, std::max(size, kSmallestHan) * scale, ranges.Data));
      RAFT_TRY(merge_font(atlas, signs, size * scale, ranges.Data));
      const float em = added.line / face->line;
      fonts.faces_[i].push_back({added.font, added.line, em});
      for (const std::uint16_t stand_in : stand_ins)
        boxes.reserve(atlas, *added.font, em, added.line, stand_in, stand_in_code(stand_in));
    }
    std::stable_sort(fonts.faces_[i].begin(), fonts.faces_[i].end(),
                     [](const Baked& a, const Baked& b) { return a.em < b.em; });
  }
  RAFT_TRY_ASSIGN(
      const exporter::FontData* const strong,
      exporter::font_for(exporter::kFaceFiles[exporter::face_index(scene::Face::kSans, 600)]));
  RAFT_TRY_ASSIGN(
      const AddedFont figures,
      add_font(atlas, *strong, kFigureSize * std::max(pixels_per_unit, also), {}, kFigures));
  fonts.figures_ = {figures.font, figures.line, figures.line / strong->line};
  fonts.discs_.reserve(atlas);
  if (!imgui::build(atlas, pixels_per_unit > 1.6f ? 4096 : 2048, exporter::kMissing))
    return Error{Code::kCorruption, "the fonts could not be drawn into a texture"};
  fonts.discs_.bake(atlas);
  boxes.bake(atlas);
  fonts.figures_.glyphs = &imgui::glyphs_of(*figures.font, figures.line);
  for (auto& face : fonts.faces_) {
    for (Baked& baked : face) {
      baked.glyphs = &imgui::glyphs_of(*baked.font, baked.line);
      for (std::size_t i = 0; i < baked.ascii.size(); ++i)
        baked.ascii[i] = advance_of(*baked.glyphs, ' ' + static_cast<int>(i));
    }
  }
  return fonts;
}

Fonts Fonts::with_scale(float pixels_per_unit) const {
  Fonts other = *this;
  other.scale_ = pixels_per_unit;
  return other;
}

inline const Fonts::Baked& Fonts::baked_for(scene::Face face, int weight, float wanted) const {
  const std::size_t index = face == scene::Face::kMono ? (weight >= 600 ? 4 : 3)
                            : weight >= 600            ? 2
                            : weight >= 500            ? 1
                                                       : 0;
  for (const Baked& baked : faces_[index]) {
    // Accept a size up to half a pixel too small. It looks sharper than a larger one scaled down.
    if (baked.em >= wanted - 0.5f) return baked;
  }
  return faces_[index].back();
}

Fonts::Picked Fonts::pick(scene::Face face, int weight, float size) const {
  const Baked& baked = baked_for(face, weight, size * scale_);
  const float pixels = pixels_for(size * scale_, baked.line, baked.em);
  return {baked.font, baked.glyphs, baked.line, pixels, baked.glyphs->Ascent * pixels / baked.line};
}

Fonts::Picked Fonts::pick(std::string_view text, scene::Face face, int weight, float size) const {
  const Picked usual = pick(face_for(text, face, size), weight, size);
  if (usual.pixels <= usual.line || face != scene::Face::kSans || weight < 600 ||
      text.find_first_not_of("0123456789") != std::string_view::npos)
    return usual;
  const float pixels = pixels_for(size * scale_, figures_.line, figures_.em);
  return {figures_.font, figures_.glyphs, figures_.line, pixels,
          figures_.glyphs->Ascent * pixels / figures_.line};
}

// A faster CalcTextSizeA() that does not check each character for a line break.
float Fonts::width(std::string_view text, float size, scene::Face face, int weight) const {
  const Baked& baked = baked_for(face_for(text, face, size), weight, size * scale_);
  const float pixels = pixels_for(size * scale_, baked.line, baked.em), scale = pixels / baked.line;
  float wide = 0;
  for (const char *at = text.data(), *end = at + text.size(); at != end;) {
    if (const auto i = static_cast<unsigned char>(*at - ' '); i < baked.ascii.size()) {
      wide += baked.ascii[i] * scale;
      ++at;
      continue;
    }
    const auto [code, length] =
        characters::character_at(text, static_cast<std::size_t>(at - text.data()));
    if (!is_drawn_as_it_is(code)) {
      const std::string shown = for_drawing(text);
      const char* const first = shown.data();
      return baked.font->CalcTextSizeA(pixels, FLT_MAX, 0, first, first + shown.size()).x / scale_;
    }
    wide += advance_of(*baked.glyphs, static_cast<int>(code)) * scale;
    at += length;
  }
  return wide / scale_;
}

}  // namespace ui
