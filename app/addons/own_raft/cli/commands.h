// The handlers of this add-on's commands.
#pragma once

#include "app/front_ends/cli/options.h"

namespace cli {

Result<Exit> core_check_command(const Arguments& arguments);
Result<Exit> core_calls_command(const Arguments& arguments);
Result<Exit> lab_command(const Arguments& arguments);
Result<Exit> view_command(const Arguments& arguments);
Result<Exit> check_command(const Arguments& arguments);

}  // namespace cli
