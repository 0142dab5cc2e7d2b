// Lesson > Hand in: saves the learner's answers to a file.
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/features/lessons/dialogs.h"
#include "app/front_ends/window/features/lessons/requests.h"

namespace ui {

void draw_hand_in(PanelContext& c, DialogBox& box) {
  DialogState& dialog = c.state.dialog;
  const Callback save = [&] { c.out.emplace_back(HandIn{dialog.path, dialog.name}); };
  box.paragraph(tr("The file has your lessons, the questions and what you answered. Nothing "
                   "is sent: hand it in as your course asks you to."),
                box.type().small);
  box.field(tr("Your name (optional)"),
            {piece::input("hand_in.name", dialog.name,
                          {.hint = tr("no name"), .focus = dialog.fresh, .mono = false}, save)});
  box.field(
      tr("File to write (.json)"),
      path_field(c, "dialog.path", dialog.path, {Writing::kAnswers, dialog.path, ".json"}, save));
  box.error();
  const bool again = dialog.overwrite == dialog.path && !dialog.path.empty();
  box.foot({.yes = again ? tr("Overwrite") : tr("Save"), .on_yes = save, .any_enter = false});
}

}  // namespace ui
