// The actions that prepare a dialog and open it.
#pragma once

#include <string>

#include "app/front_ends/window/state/ui_state.h"

namespace ui {

class App;

void open_dialog(App& app, Dialog dialog);
void open_dialog(App& app, Dialog dialog, std::string path);
void ask_for_run(App& app);
void ask_for_file(App& app);
std::string why_nothing_recent(App& app);
void ask_where_to_keep(App& app);
std::string why_no_keeping(App& app);
void ask_what_to_export(App& app);
void make_short_film(App& app);
void ask_for_exercises(App& app);
void ask_for_own_sheet(App& app);
// While a proof of drawn logs is shown, Story drafts that.
void open_story(App& app);
void ask_what_to_search(App& app);
void ask_for_core(App& app);
void ask_what_to_hand_in(App& app);

}  // namespace ui
