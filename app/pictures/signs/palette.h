// The colours of the signs, in a light and a dark form. The terms have those of the theme.
#pragma once

#include <array>

#include "app/pictures/scene/theme.h"

namespace picture {

using scene::Color;

struct TermColours {
  Color fill, on_fill, tint, edge;
};

struct Palette {
  Color paper, plate, line, slot, ink, second_ink, on_ink;
  Color danger, crown, crown_edge, highlight, highlight_edge;
  std::array<TermColours, 8> terms;

  // Term 9 looks like term 1. Term 0, which also stands for an unknown term, is hollow.
  TermColours of(raft::Term term) const;
};

// The light form serves the light theme and the projector's.
const Palette& palette_for(const scene::Theme& theme);

}  // namespace picture
