// Copies the file of a scene beside a playlist, together with the pictures and databases it needs.
#pragma once

#include <string>
#include <vector>

#include "raft/result.h"

namespace own_lecture {

// Returns the name as a playlist's line has it, in quotes if it needs them. Returns "" if no line
// can hold this name.
std::string written_file_name(const std::string& name);

// Sorts by name, with "Slide2.png" before "Slide10.png".
void sort_as_pages(std::vector<std::string>& paths);

struct SceneFile {
  std::string path;
  std::string name;  // relative to the folder of the scene's own file
};
// Lists the file itself, and then the existing files that it names.
std::vector<SceneFile> files_of_scene(const std::string& path);
// Lists these files and all that they lead to, such as the pictures of a lecture's lessons.
std::vector<std::string> with_named_files(std::vector<std::string> paths);

// Returns the name by which a playlist in `folder` finds the file. No file is ever overwritten: an
// equal one is used again, and a different one makes the copy take another name. A file stays where
// it is if it is missing, lies in the folder already, or needs files above its own folder.
Result<std::string> copy_scene_into(const std::string& folder, const std::string& path);
// Copies the pictures and databases of a story that is being edited, from beside `home`. It copies
// nothing if the folder has a different file under one of their names.
Status copy_story_parts(const std::string& folder, const std::string& text,
                        const std::string& home);

}  // namespace own_lecture
