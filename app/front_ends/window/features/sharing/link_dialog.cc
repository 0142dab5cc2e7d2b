// File > Copy link with a sentence.
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/features/sharing/dialogs.h"
#include "app/front_ends/window/features/sharing/requests.h"

namespace ui {

void draw_link(PanelContext& c, DialogBox& box) {
  DialogState& dialog = c.state.dialog;
  const Callback copy = [&] { c.out.emplace_back(CopyLink{dialog.path}); };
  box.field(
      tr("What should people look at?"),
      {piece::input("link.sentence", dialog.path,
                    {.hint = tr("Watch n3's log."), .focus = dialog.fresh, .mono = false}, copy)});
  box.error();
  box.foot({.yes = tr("Copy web address"), .on_yes = copy, .any_enter = false});
}

}  // namespace ui
