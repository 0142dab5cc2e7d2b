// Lesson > Open a room. Nothing listens until the lecturer has seen where.
#include "app/front_ends/window/learning/classroom.h"
#include "app/front_ends/window/panels/dialogs/dialogs.h"
#include "app/front_ends/window/panels/lessons/lessons.h"
#include "app/front_ends/window/platform/outside.h"

namespace ui {

void draw_room(PanelContext& c, DialogBox& box) {
  DialogState& dialog = c.state.dialog;
  if (c.classroom.host() != nullptr) {
    add_room_controls(c, box);
    box.error();
    return box.foot({.no = tr("Back to the lecture")});
  }
  const Callback open = [&] { c.out.emplace_back(OpenRoom{dialog.path}); };
  box.paragraph(tr("Students vote with their phones, without names or accounts."), box.type().body);
  box.field(tr(kInBrowser ? "The lecturer's address of the room" : "Listen on this computer at"),
            {piece::input("room.where", dialog.path,
                          {.hint = "https://example.org/desk#KEY", .focus = dialog.fresh}, open)});
  box.paragraph(
      tr(kInBrowser ? "Start “raftarium room” on a server, and open the address that it prints."
                    : "If phones cannot reach this computer, start “raftarium room” on a server, "
                      "and paste "
                      "the lecturer's address that it prints."),
      box.type().small);
  box.error();
  box.foot({.yes = tr("Open the room"), .on_yes = open, .any_enter = false});
}

}  // namespace ui
