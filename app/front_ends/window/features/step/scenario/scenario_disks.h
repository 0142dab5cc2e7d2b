// Gives a scenario that boots from databases its own copy of them when it is saved elsewhere.
#pragma once

#include <string>

#include "app/simulation/session/session.h"

namespace ui {

// Returns the folder in the `disk-images` line, or an empty string if there is none.
std::string images_folder_of(const std::string& text);

// Returns the text as it must be in the file `path`. If its `disk-images` line does not lead from
// there to the databases that `run` booted from, this writes them into a new folder beside `path`,
// and changes the line. It never replaces other databases. Errors: kIo.
Result<std::string> with_databases_beside(const std::string& path, std::string text,
                                          const session::Session& run);

// Removes those folders from the folder of spare copies, unless a copy there names them.
void remove_stray_databases(const std::string& folder);

}  // namespace ui
