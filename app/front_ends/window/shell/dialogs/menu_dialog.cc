// Asks before the program adds itself to the desktop's menu, or takes itself out.
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/shell/dialogs.h"
#include "app/front_ends/window/shell/requests.h"
#include "app/front_ends/window/state/outside.h"

namespace ui {

void draw_menu_entry(PanelContext& c, DialogBox& box) {
  box.paragraph(tr("Raftarium can add itself to your menu, and open recordings and scenarios when "
                   "you double-click them. That changes only your own account."),
                box.type().body);
  box.paragraph(tr("If you move the program later, add it again."), box.type().soft);
  box.error();
  box.foot({.yes = tr("Add"),
            .on_yes = c.sends(SetMenuEntry{true}),
            .left = has_menu_entry() ? piece::button("dialog.remove", {.label = tr("Remove")},
                                                     c.sends(SetMenuEntry{false}))
                                     : piece::none()});
}

}  // namespace ui
