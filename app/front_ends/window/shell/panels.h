// The panels around the features.
#pragma once

namespace ui {

struct PanelContext;

void draw_header(PanelContext& c);
void draw_splitters(PanelContext& c);

}  // namespace ui
