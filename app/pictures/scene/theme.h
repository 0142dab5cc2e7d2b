// The table of all colours. Colour carries meaning: each term has one, `danger` means lost, cut or
// wrong, and `warn` means late. Everything else is grey, including the accent.
#pragma once

#include <array>
#include <optional>
#include <string_view>

#include "app/pictures/scene/display_list.h"
#include "raft/types.h"

namespace scene {

struct Theme {
  std::string_view name;
  float line = 1;         // multiplies the widths of lines
  float zoom = 1;         // multiplies all sizes, for example for a lecture hall
  bool outlined = false;  // true: filled shapes get a thin edge, so that pale colours stand out
  Color canvas, panel, raised, sunken, select;
  Color divider, mesh, control;
  Color ink, ink2, ink3, accent, on_accent;
  Color danger, warn, on_status;
  Color floor;  // the ellipse under the ring
  std::array<Color, 8> terms;
  std::array<Color, 8> on_terms;
  std::array<Color, 8> term_lines{};  // for thin lines and for text, where `terms` is too pale

  // Terms cycle through eight colours (see term_mark.h). Term 0 is grey and drawn hollow.
  Color term(raft::Term t) const { return t.value == 0 ? control : terms[(t.value - 1) % 8]; }
  Color on_term(raft::Term t) const { return t.value == 0 ? ink : on_terms[(t.value - 1) % 8]; }
  Color term_line(raft::Term t) const {
    return t.value == 0 ? control : term_lines[(t.value - 1) % 8];
  }
};

const Theme& dark_theme();
const Theme& light_theme();
const Theme& projector_theme();
// Finds "dark", "light" or "projector". Returns null for other names.
const Theme* find_theme(std::string_view name);

}  // namespace scene
