#include "app/front_ends/window/common/dialogs.h"

#include "app/front_ends/window/common/choosing.h"

namespace ui {
namespace {

struct DialogInfo {
  Dialog dialog;
  const char* title;  // null: the title depends on what the dialog is about
  DialogWidth width;
  void (*draw)(PanelContext& c, DialogBox& box);
};
constexpr DialogInfo kDialogs[] = {
    {Dialog::kNew, tr_later("New run"), DialogWidth::kNarrow, draw_new_run},
    {Dialog::kOpen, nullptr, DialogWidth::kUsual, draw_file_dialog},
    {Dialog::kSave, nullptr, DialogWidth::kUsual, draw_file_dialog},
    {Dialog::kOverwrite, tr_later("Overwrite the file?"), DialogWidth::kNarrow, draw_overwrite},
    {Dialog::kUnsaved, nullptr, DialogWidth::kNarrow, draw_unsaved},
    {Dialog::kRecover, tr_later("Recover your work"), DialogWidth::kUsual, draw_recover},
    {Dialog::kKeepFolder, tr_later("Keep the databases in a folder"), DialogWidth::kNarrow,
     draw_keep_folder},
    {Dialog::kOfferFolder, tr_later("Open the whole folder?"), DialogWidth::kNarrow,
     draw_offer_folder},
    {Dialog::kFolderTrouble, tr_later("This folder did not open"), DialogWidth::kUsual,
     draw_folder_trouble},
    {Dialog::kExport, tr_later("Share"), DialogWidth::kCode, draw_export},
    {Dialog::kKeys, tr_later("Keys"), DialogWidth::kSheet, draw_keys},
    {Dialog::kPalette, "", DialogWidth::kWide, draw_palette},
    {Dialog::kSettings, tr_later("Settings"), DialogWidth::kUsual, draw_settings},
    {Dialog::kStops, tr_later("Stop when…"), DialogWidth::kWide, draw_stops},
    {Dialog::kBranches, tr_later("Branches"), DialogWidth::kWide, draw_branches},
    {Dialog::kSearch, tr_later("Search"), DialogWidth::kUsual, draw_search},
    {Dialog::kOwnCore, tr_later("Own core"), DialogWidth::kUsual, draw_own_dialog},
    {Dialog::kHandIn, tr_later("Hand in"), DialogWidth::kNarrow, draw_hand_in},
    {Dialog::kLink, tr_later("Copy link"), DialogWidth::kNarrow, draw_link},
    {Dialog::kRoom, tr_later("A room for phones"), DialogWidth::kUsual, draw_room},
    {Dialog::kExamples, tr_later("Examples"), DialogWidth::kNarrow, draw_examples},
    {Dialog::kOptions, tr_later("Raft's options"), DialogWidth::kWide, draw_options},
    {Dialog::kCaption, tr_later("Bookmark or caption"), DialogWidth::kNarrow, draw_new_caption},
    {Dialog::kSource, tr_later("The code"), DialogWidth::kCode, draw_source},
    {Dialog::kSourceFolder, tr_later("Your source"), DialogWidth::kUsual, draw_source_folder},
    {Dialog::kDebug, tr_later("Debug this event"), DialogWidth::kCode, draw_debug_dialog},
    {Dialog::kManual, tr_later("Manual"), DialogWidth::kCode, draw_manual},
    {Dialog::kStartFrom, tr_later("Start from"), DialogWidth::kNarrow, draw_start_from},
    {Dialog::kPasteLogs, tr_later("Paste logs as text"), DialogWidth::kUsual, draw_paste_logs},
    {Dialog::kExercises, tr_later("Make exercises"), DialogWidth::kSheet, draw_exercises},
    {Dialog::kMenuEntry, tr_later("Add Raftarium to the menu?"), DialogWidth::kNarrow,
     draw_menu_entry},
};

std::string title_of(const DialogInfo& row, const DialogState& dialog) {
  if (row.title != nullptr) return tr(row.title);
  return row.dialog == Dialog::kUnsaved ? dialog.unsaved_question : choosing_title(dialog);
}

}  // namespace

void draw_dialogs(PanelContext& c) {
  DialogState& dialog = c.state.dialog;
  for (const DialogInfo& row : kDialogs) {
    if (row.dialog != dialog.open) continue;
    const bool was_fresh = dialog.fresh;
    if (was_fresh) {
      c.gui.focus.clear();  // the focus was in the previous dialog
      dialog.scroll = 0;
    }
    DialogBox::show(c, row.width, title_of(row, dialog), [&](DialogBox& box) {
      row.draw(c, box);
      // The file dialog clears `fresh` itself, and sets it again when it enters a folder.
      if (was_fresh && dialog.open != Dialog::kOpen && dialog.open != Dialog::kSave)
        dialog.fresh = false;
    });
    return;
  }
}

}  // namespace ui
