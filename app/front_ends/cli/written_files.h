// The files that a command writes.
#pragma once

#include <functional>
#include <string>

#include "app/checking/file_kinds/output_guard.h"
#include "app/front_ends/cli/arguments.h"

namespace cli {

// Before a command starts, checks all outputs that its arguments name.
Status check_outputs(const CommandSpec& command, Arguments arguments);
// Checks an output whose name the command has chosen.
Status check_output(const file_kinds::Output& output, const Arguments& arguments);

// Both write a text that people edit, and keep an older one beside it. Errors: kIo.
// A lesson also gets the databases that its run booted from.
Status write_text(const std::string& path, const std::string& text,
                  const session::DiskImages& images = {});
// So does a scenario. `text_with` makes its text for the name of their folder.
Status write_scenario(const std::string& path, const session::DiskImages& images,
                      const std::function<Result<std::string>(const std::string&)>& text_with);

}  // namespace cli
