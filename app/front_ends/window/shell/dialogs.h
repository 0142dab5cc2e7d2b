// The dialogs of the shell: files, settings and help. feature.cc has their titles and widths.
#pragma once

#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/common/dialogs.h"

namespace ui {

void draw_new_run(PanelContext& c, DialogBox& box);
void draw_file_dialog(PanelContext& c, DialogBox& box);
void draw_overwrite(PanelContext& c, DialogBox& box);
void draw_unsaved(PanelContext& c, DialogBox& box);
void draw_recover(PanelContext& c, DialogBox& box);
void draw_keep_folder(PanelContext& c, DialogBox& box);
void draw_offer_folder(PanelContext& c, DialogBox& box);
void draw_folder_trouble(PanelContext& c, DialogBox& box);
void draw_keys(PanelContext& c, DialogBox& box);
void draw_palette(PanelContext& c, DialogBox& box);
void draw_settings(PanelContext& c, DialogBox& box);
void draw_examples(PanelContext& c, DialogBox& box);
void draw_manual(PanelContext& c, DialogBox& box);
void draw_menu_entry(PanelContext& c, DialogBox& box);

}  // namespace ui
