// The actions, requests and panels of a room.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/common/dialogs.h"
#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/lectures/actions.h"

namespace ui {

namespace action {
inline constexpr Action kRoomCode{"room.code"};
inline constexpr Action kVoteAgain{"room.again"};
inline constexpr Action kGremlins{"room.gremlins"};
inline constexpr Action kHandOver{"room.hand_over"};
inline constexpr Action kSaveTallies{"room.tallies"};
inline constexpr Action kCloseRoom{"room.close"};
}  // namespace action

std::span<const ActionInfo> room_actions();

struct OpenRoom {
  std::string where;
};
struct GiveHome {
  std::uint64_t minutes = 0;
};
void carry_out(const OpenRoom& ask, Common& app);
void carry_out(const GiveHome& ask, Common& app);

// The buttons of an open room, for the notes and for its dialog.
void add_room_controls(PanelContext& c, Column& column);
void draw_room(PanelContext& c, DialogBox& box);

}  // namespace ui
