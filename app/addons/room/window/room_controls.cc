// The lecturer's buttons for a room.
#include "app/addons/room/window/classroom.h"
#include "app/addons/room/window/panels.h"
#include "app/front_ends/window/features/lessons/panels/lessons.h"

namespace ui {
namespace {

Piece room_button(PanelContext& c, Action action, const std::string& label = "") {
  const ActionInfo& row = info(action);
  const std::string why_not = c.why_off(action);
  return piece::button("button." + std::string(row.action.name),
                       {.label = label.empty() ? tr(row.label) : label,
                        .key = key_of(row),
                        .enabled = why_not.empty(),
                        .tip = {why_not.empty() ? tr(row.what) : why_not}},
                       c.sends(action));
}

void add_addresses(PanelContext& c, Column& column, const room::Report& report) {
  if (!report.addresses) return;
  column.paragraph(tr("The address in the QR code"), column.type().small);
  Pieces buttons;
  for (const std::string& address : *report.addresses)
    buttons.push_back(piece::button("room.address:" + address,
                                    {.label = address, .enabled = address != report.address},
                                    c.sends(OpenRoom{address})));
  column.flow(buttons);
}

void add_home(PanelContext& c, Column& column, const host::Host& host) {
  if (const std::string progress = host.home_progress(); !progress.empty()) {
    column.paragraph(progress, column.type().small);
    return column.flow(
        {piece::button("room.cancel_home", {.label = tr("Cancel")}, c.sends(GiveHome{0}))});
  }
  column.paragraph(tr("Let them take the run home. The room keeps it for"), column.type().small);
  Pieces times;
  for (const host::HomeTime& time : host::kHomeTimes)
    times.push_back(piece::button("room.home:" + std::to_string(time.minutes),
                                  {.label = tr(time.label)}, c.sends(GiveHome{time.minutes})));
  column.flow(times);
}

}  // namespace

void add_room_controls(PanelContext& c, Column& column) {
  const host::Host* host = c.part<Classroom>().host();
  if (host == nullptr) {
    return column.flow({room_button(c, action::kRoom), c.part<Classroom>().has_tallies()
                                                           ? room_button(c, action::kSaveTallies)
                                                           : piece::none()});
  }
  if (const room::Report* report = host->report()) {
    column.heading(tr("Phones: {1}", report->phones), report->code);
    column.text(report->address, column.type().small_code);
    add_addresses(c, column, *report);
  } else if (host->trouble().empty()) {
    column.paragraph(tr("Connecting to the room…"), column.type().soft);
  } else {
    column.paragraph(
        tr("The room does not answer: {1}. The lecture goes on without it", host->trouble()),
        column.type().error);
  }
  column.flow({room_button(c, action::kRoomCode,
                           host->screen() == host::Screen::kJoin ? tr("Put the code away") : ""),
               room_button(c, action::kVoteAgain),
               room_button(c, action::kGremlins,
                           host->plays(room::GameKind::kGremlins) ? tr("Stop the gremlins") : ""),
               room_button(c, action::kHandOver,
                           host->plays(room::GameKind::kSteering) ? tr("Take it back") : "")});
  add_home(c, column, *host);
  column.flow({room_button(c, action::kSaveTallies), room_button(c, action::kCloseRoom)});
}

}  // namespace ui
