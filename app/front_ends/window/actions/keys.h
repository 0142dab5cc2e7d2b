// Handles the keyboard in each frame: shortcuts from the action table, other special keys, and
// moving the focus with Tab.
#pragma once

namespace ui {

class App;
struct Gui;

// Call both before drawing anything.
void handle_focus(App& app, Gui& gui);
void handle_keys(App& app, Gui& gui);

}  // namespace ui
