#include "app/pictures/signs/palette.h"

namespace picture {
namespace {

constexpr Color rgb(std::uint32_t value) {
  return {static_cast<std::uint8_t>(value >> 16), static_cast<std::uint8_t>(value >> 8),
          static_cast<std::uint8_t>(value), 255};
}

constexpr Color kInk = rgb(0x161D2B), kPaper = rgb(0xFFFFFF), kGold = rgb(0xFFB81F);
constexpr Color kHighlightEdge = rgb(0xD9A400);

// The fills of entries that are stored but not committed, on white paper.
constexpr std::array<Color, 8> kLightTints = {rgb(0xCDE9FD), rgb(0xD9B0EC), rgb(0xFFCBAD),
                                              rgb(0xD5F8EF), rgb(0x9FB4F3), rgb(0xFAC3D9),
                                              rgb(0xF3EBC0), rgb(0xB4DDB6)};

Palette light_palette() {
  const scene::Theme& window = scene::light_theme();
  Palette light{.paper = kPaper,
                .plate = rgb(0xF0F2F6),
                .line = rgb(0xC9D0DB),
                .slot = rgb(0x7F8A9C),
                .ink = kInk,
                .second_ink = rgb(0x535E70),
                .on_ink = kPaper,
                .danger = rgb(0xBE1E2D),
                .crown = kGold,
                .crown_edge = rgb(0x8A5A00),
                .highlight = rgb(0xFFEA94),
                .highlight_edge = kHighlightEdge,
                .terms = {}};
  for (std::size_t i = 0; i < light.terms.size(); ++i)
    light.terms[i] = {window.terms[i], window.on_terms[i], kLightTints[i], window.term_lines[i]};
  return light;
}

// It has the dark window's colours, because both can be in sight together.
Palette dark_palette() {
  const scene::Theme& window = scene::dark_theme();
  Palette dark{.paper = window.canvas,
               .plate = window.raised,
               .line = window.mesh,
               .slot = window.control,
               .ink = window.ink,
               .second_ink = window.ink2,
               .on_ink = window.canvas,
               .danger = window.danger,
               .crown = kGold,
               .crown_edge = kGold,
               .highlight = rgb(0x3B3413),
               .highlight_edge = kHighlightEdge,
               .terms = {}};
  for (std::size_t i = 0; i < dark.terms.size(); ++i) {
    const Color fill = window.terms[i];
    dark.terms[i] = {fill, window.on_terms[i], fill.faded(0.2F).over(dark.paper), fill};
  }
  return dark;
}

}  // namespace

TermColours Palette::of(raft::Term term) const {
  if (term.value == 0) return {paper, second_ink, paper, slot};
  return terms[(term.value - 1) % terms.size()];
}

const Palette& palette_for(const scene::Theme& theme) {
  static const Palette kDark = dark_palette(), kLight = light_palette();
  return theme.name == scene::dark_theme().name ? kDark : kLight;
}

}  // namespace picture
