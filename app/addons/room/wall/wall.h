// What a room adds to the class picture: its codes, the votes and the games' words. The window and
// the wall in a browser both use it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/addons/room/host/host.h"
#include "app/pictures/scene/glyphs.h"

namespace wall {

struct Voters {
  const host::Host* host = nullptr;    // null: no room is open
  std::vector<std::uint64_t> hands{};  // counted by the lecturer; empty: not shown
};
// The phones' votes show only once the question is `decided`.
void add_room(presenting::Sight& sight, const Voters& voters, bool decided);
// Returns a later sight as the wall will show it. The votes belong to the present question, so it
// has them only if it `answers` that.
presenting::Sight preview(presenting::Sight sight, const Voters& voters, bool answers);

// True if a code or a game has the lecture's place.
inline bool covers(const host::Host* host) {
  return host != nullptr && host->screen() != host::Screen::kLecture;
}
// True if a QR code takes the whole wall. draw_invitation() then draws all of it.
bool invites(const host::Host* host);
void draw_invitation(const scene::Pen& pen, const scene::Box& box, const host::Host& host);
// Returns the address as students type it.
std::string to_type(std::string address);

}  // namespace wall
