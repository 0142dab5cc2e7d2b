// The pages that a room serves: for phones, for the lecturer, and the program for browsers.
#pragma once

#include <string>
#include <string_view>

#include "app/addons/room/room/routes.h"

namespace network {

// `plays` is true if the room plays a playlist itself. Its wall then needs the fonts.
room::Site room_site(bool plays);

// Returns a file of the folder `page`, which the build embeds.
std::string page_file(std::string_view name);

}  // namespace network
