// Turns a run into the first draft of a lesson.
#pragma once

#include <string>

#include "app/simulation/session/recording.h"

namespace lesson {

// Writes the active branch as a lesson that passes `lesson check`. Each command becomes a step,
// together with the ticks before it. Bookmarks and notes become prose. If the run booted from
// database files, the lesson gets a `disk-images` line that points to `images_folder`. Errors:
// those of session::scenario_text(), and kInvalidArgument if the text is too large for a lesson.
Result<std::string> skeleton(const session::Recording& recording, const std::string& images_folder);

// Saves the skeleton to a file, and the databases to a folder beside it.
Status save_skeleton(const session::Recording& recording, const std::string& path);

}  // namespace lesson
