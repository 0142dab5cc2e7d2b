#include "app/front_ends/window/common/dialogs.h"

#include "app/front_ends/window/common/choosing.h"
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/common/feature.h"

namespace ui {

namespace {

std::string title_of(const DialogInfo& row, const DialogState& dialog) {
  if (row.title != nullptr) return tr(row.title);
  return row.dialog == Dialog::kUnsaved ? dialog.unsaved_question : choosing_title(dialog);
}

const DialogInfo* row_of(Dialog dialog) {
  for (const FeatureInfo* feature : all_features()) {
    for (const DialogInfo& row : feature->dialogs) {
      if (row.dialog == dialog) return &row;
    }
  }
  return nullptr;
}

}  // namespace

void draw_dialogs(PanelContext& c) {
  DialogState& dialog = c.state.dialog;
  const DialogInfo* const row = row_of(dialog.open);
  if (row == nullptr) return;
  const bool was_fresh = dialog.fresh;
  if (was_fresh) {
    c.gui.focus.clear();  // the focus was in the previous dialog
    dialog.scroll = 0;
  }
  DialogBox::show(c, row->width, title_of(*row, dialog), [&](DialogBox& box) {
    row->draw(c, box);
    // The file dialog clears `fresh` itself, and sets it again when it enters a folder.
    if (was_fresh && dialog.open != Dialog::kOpen && dialog.open != Dialog::kSave)
      dialog.fresh = false;
  });
}

}  // namespace ui
