// Each feature lists its dialogs, and this draws the open one.
#pragma once

#include <cstdint>

#include "app/front_ends/window/state/ui_state.h"

namespace ui {

class DialogBox;
struct PanelContext;

enum class DialogWidth : std::uint16_t {
  kNarrow = 480,
  kUsual = 560,
  kWide = 640,
  kCode = 900,
  kSheet = 1160
};

struct DialogInfo {
  Dialog dialog;
  const char* title;  // null: the title depends on what the dialog is about
  DialogWidth width;
  void (*draw)(PanelContext& c, DialogBox& box);
};

void draw_dialogs(PanelContext& c);

}  // namespace ui
