#include "app/front_ends/window/widgets/keys.h"

#include "app/front_ends/window/widgets/imgui_versions.h"

namespace ui {

bool key_pressed(int code, bool repeat) { return ImGui::IsKeyPressed(imgui::key_of(code), repeat); }

}  // namespace ui
