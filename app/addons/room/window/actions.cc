// What the lecturer can do with a room.
#include <array>

#include "app/addons/room/window/classroom.h"
#include "app/addons/room/window/panels.h"
#include "app/addons/room/window/room_line.h"
#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/state/file_dialog.h"

namespace ui {
namespace {

// Each row has two lines: first the key and the texts, then the effect and `why_off`.
// clang-format off
constexpr auto kRoomActions = std::to_array<ActionInfo>({
    {action::kRoom, Menu::kLesson, 1590, tr_later("Open a room…"), "", 0, false, tr_later("Let the class vote with its phones"), tr_later("While a room is open, this shows its buttons."),
     OnWindow{.act = [](Common& app) { open_dialog(app, Dialog::kRoom, usual_room()); }}},
    {action::kRoomCode, Menu::kNone, 1600, tr_later("Show the code"), "J", 'J', false, tr_later("Show the room's QR code on the wall, or put it away"), "",
     OnWindow{.act = [](Common& app) { app.part<Classroom>().switch_code(); }, .why_off = [](Common& app) { return app.part<Classroom>().why_closed(); }}},
    {action::kVoteAgain, Menu::kNone, 1610, tr_later("Vote again"), "Q", 'Q', false, tr_later("The class talks it over, and votes a second time"), "",
     OnWindow{.act = [](Common& app) { app.part<Classroom>().vote_again(); }, .why_off = [](Common& app) { return app.part<Classroom>().why_no_second_vote(); }}},
    {action::kGremlins, Menu::kNone, 1620, tr_later("Gremlins"), "Z", 'Z', false, tr_later("For 30 seconds, each phone may crash one node or cut one link"), "",
     OnWindow{.act = [](Common& app) { app.part<Classroom>().switch_game(room::GameKind::kGremlins); }, .why_off = [](Common& app) { return app.part<Classroom>().why_no_game(); }, .opens = Show::kGame}},
    {action::kHandOver, Menu::kNone, 1630, tr_later("Hand over"), "O", 'O', false, tr_later("Let one phone steer the cluster, or take it back"), "",
     OnWindow{.act = [](Common& app) { app.part<Classroom>().switch_game(room::GameKind::kSteering); }, .why_off = [](Common& app) { return app.part<Classroom>().why_no_game(); }, .opens = Show::kGame}},
    {action::kSaveTallies, Menu::kNone, 1640, tr_later("Save the tallies…"), "", 0, false, tr_later("Write the votes for each answer to a CSV file"), "",
     OnWindow{.act = [](Common& app) { ask_where_to_write(app.state(), Writing::kTallies, "tallies.csv"); }, .why_off = [](Common& app) { return app.part<Classroom>().has_tallies() ? "" : tr("Nobody has voted yet"); }}},
    {action::kCloseRoom, Menu::kNone, 1650, tr_later("Close the room"), "", 0, false, tr_later("The room forgets its phones and their votes"), "",
     OnWindow{.act = [](Common& app) { app.part<Classroom>().close(); app.state().dialog.open = Dialog::kNone; }, .why_off = [](Common& app) { return app.part<Classroom>().why_closed(); }}},
});
// clang-format on

}  // namespace

std::span<const ActionInfo> room_actions() { return kRoomActions; }

void carry_out(const OpenRoom& ask, Common& app) {
  report_in_dialog(app, app.part<Classroom>().open(ask.where));
  DialogState& dialog = app.state().dialog;
  dialog.fresh = dialog.open == Dialog::kRoom;
}

void carry_out(const GiveHome& ask, Common& app) { app.part<Classroom>().give_home(ask.minutes); }

}  // namespace ui
