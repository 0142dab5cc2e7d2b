// The short tour of the window. Each step highlights one part, and a card explains it.
#pragma once

#include <cstddef>

namespace ui {

struct PanelContext;

std::size_t tour_steps();
void draw_tour(PanelContext& c);

}  // namespace ui
