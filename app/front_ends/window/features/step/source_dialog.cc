// Asks for the folder of the student's own source.
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/features/step/dialogs.h"
#include "app/front_ends/window/features/step/requests.h"

namespace ui {

void draw_source_folder(PanelContext& c, DialogBox& box) {
  DialogState& dialog = c.state.dialog;
  const Callback choose = [&] { c.out.emplace_back(ChooseSource{dialog.path}); };
  box.paragraph(tr("Step shows only files below this folder. They enter no recording, web address "
                   "or export."),
                box.type().small);
  box.field(tr("Folder"),
            {piece::input("source.folder", dialog.path, {.focus = dialog.fresh}, choose)});
  box.error();
  box.foot({.yes = tr("Show my source"), .on_yes = choose, .any_enter = false});
}

}  // namespace ui
