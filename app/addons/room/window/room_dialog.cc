// Lesson > Open a room. Nothing listens until the lecturer has seen where.
#include "app/addons/room/window/classroom.h"
#include "app/addons/room/window/panels.h"
#include "app/addons/room/window/room_line.h"
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/features/lessons/panels/lessons.h"
#include "app/front_ends/window/state/outside.h"

namespace ui {
namespace {

// A laptop often has several addresses, and only the lecturer knows which one phones can reach.
void add_room_places(DialogState& dialog, DialogBox& box) {
  std::vector<RoomPlace> places = room_places();
  if (places.size() < 2) return;
  places.push_back({"0.0.0.0:7080", tr("all addresses")});
  Pieces buttons;
  for (const RoomPlace& place : places)
    buttons.push_back(piece::button(
        "room.place:" + place.where,
        {.label = place.where + " · " + place.device, .enabled = place.where != dialog.path},
        [&dialog, where = place.where] { dialog.path = where; }));
  box.flow(buttons);
}

}  // namespace

void draw_room(PanelContext& c, DialogBox& box) {
  DialogState& dialog = c.state.dialog;
  if (c.part<Classroom>().host() != nullptr) {
    add_room_controls(c, box);
    box.error();
    return box.foot({.no = tr("Back to the lecture")});
  }
  const Callback open = [&] { c.out.emplace_back(OpenRoom{dialog.path}); };
  box.paragraph(tr("Students vote with their phones, without names or accounts."), box.type().body);
  box.field(tr(kInBrowser ? "The lecturer's address of the room" : "Listen on this computer at"),
            {piece::input("room.where", dialog.path,
                          {.hint = "https://example.org/desk#KEY", .focus = dialog.fresh}, open)});
  add_room_places(dialog, box);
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
