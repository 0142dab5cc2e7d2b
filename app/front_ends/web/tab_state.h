// What a browser's tab keeps over a reload, beside its run: the mode, the drawing and the story.
#pragma once

#include <string>

namespace ui {
class App;
}

namespace web {

std::string tab_state(ui::App& app);
// Call it after the run is open again. A text that tab_state() has not written changes nothing.
void restore_tab(ui::App& app, const std::string& state);

}  // namespace web
