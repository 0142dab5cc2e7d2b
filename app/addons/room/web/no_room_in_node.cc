// WebAssembly cannot listen for phones.
#include "app/addons/room/cli/commands.h"
#include "app/front_ends/cli/arguments.h"

namespace cli {

Result<Exit> room_command(const Arguments& /*arguments*/) {
  return file_error("the npm package cannot open a room; the desktop program can");
}

}  // namespace cli
