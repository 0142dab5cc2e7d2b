// What the keyboard does in a frame: the keys of the table of actions, those that a table cannot
// say, and the focus that Tab moves.
#pragma once

namespace ui {

class App;
struct Gui;

// Both come before anything is drawn.
void handle_focus(App& app, Gui& gui);
void handle_keys(App& app, Gui& gui);

}  // namespace ui
