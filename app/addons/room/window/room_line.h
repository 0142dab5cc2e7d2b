// The window's way to a room, which differs between the desktop and the browser.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "app/addons/room/host/line.h"

namespace ui {

// Opens a room at HOST:PORT, or connects to one by its lecturer's address. A browser can only
// connect, and only to the room that has served the page.
Result<std::unique_ptr<host::Line>> open_room_line(const std::string& where);
// Returns what to propose for `where`.
std::string usual_room();
// Returns a `where` for each of this computer's addresses, with the name of its network device.
struct RoomPlace {
  std::string where, device;
};
std::vector<RoomPlace> room_places();

}  // namespace ui
