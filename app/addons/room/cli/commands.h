// The handlers of this add-on's commands.
#pragma once

#include "app/front_ends/cli/options.h"

namespace cli {

Result<Exit> room_command(const Arguments& arguments);

}  // namespace cli
