// The dialogs. dialogs.cc has the table of their titles and widths.
#pragma once

#include "app/front_ends/window/common/dialog_box.h"

namespace ui {

void draw_new_run(PanelContext& c, DialogBox& box);
void draw_file_dialog(PanelContext& c, DialogBox& box);
void draw_overwrite(PanelContext& c, DialogBox& box);
void draw_unsaved(PanelContext& c, DialogBox& box);
void draw_recover(PanelContext& c, DialogBox& box);
void draw_keep_folder(PanelContext& c, DialogBox& box);
void draw_offer_folder(PanelContext& c, DialogBox& box);
void draw_folder_trouble(PanelContext& c, DialogBox& box);
void draw_export(PanelContext& c, DialogBox& box);
void draw_keys(PanelContext& c, DialogBox& box);
void draw_palette(PanelContext& c, DialogBox& box);
void draw_settings(PanelContext& c, DialogBox& box);
void draw_stops(PanelContext& c, DialogBox& box);
void draw_branches(PanelContext& c, DialogBox& box);
void draw_search(PanelContext& c, DialogBox& box);
void draw_own_dialog(PanelContext& c, DialogBox& box);
void draw_hand_in(PanelContext& c, DialogBox& box);
void draw_link(PanelContext& c, DialogBox& box);
void draw_room(PanelContext& c, DialogBox& box);
void draw_examples(PanelContext& c, DialogBox& box);
void draw_options(PanelContext& c, DialogBox& box);
void draw_new_caption(PanelContext& c, DialogBox& box);
void draw_debug_dialog(PanelContext& c, DialogBox& box);
void draw_source_folder(PanelContext& c, DialogBox& box);
void draw_source(PanelContext& c, DialogBox& box);
void draw_manual(PanelContext& c, DialogBox& box);
void draw_start_from(PanelContext& c, DialogBox& box);
void draw_paste_logs(PanelContext& c, DialogBox& box);
void draw_menu_entry(PanelContext& c, DialogBox& box);
void draw_exercises(PanelContext& c, DialogBox& box);

// For a format that a browser cannot write. It links the page with the desktop program.
void add_download_hint(PanelContext& c, Column& box, const std::string& why);

// A field for the path of a file to write, and a button that opens the file dialog.
Pieces path_field(PanelContext& c, const std::string& name, std::string& path, Writing what,
                  const Callback& on_enter);

}  // namespace ui
