// Lets a text field that we draw ourselves hold the keyboard as ImGui's fields do.
// imgui_versions.cc implements it.
#pragma once

#include <imgui.h>

namespace ui::imgui {

struct FieldHold {
  bool active = false;   // typed keys are for this field
  bool clicked = false;  // the mouse went down in it in this frame
};

// Call it in each frame, also while the field is out of sight. A click inside or `focus` gives it
// the keyboard, and a click elsewhere takes it away.
FieldHold hold_field(const char* name, ImVec2 low, ImVec2 high, bool focus);
// Call it in a frame that draws no widgets, so that the field with the keyboard keeps it.
void keep_field();
void leave_field();
// Call it after hold_field(). The wheel then does not scroll the window around the field.
void keep_wheel();
// Says where an input method shows its candidates.
void place_caret(ImVec2 top, float height);

// Empties the undo history of ImGui's one-line field. ImGui 1.86 does not note there what our code
// does to the text, and an undo would then delete outside of it.
void forget_field_undo();

}  // namespace ui::imgui
