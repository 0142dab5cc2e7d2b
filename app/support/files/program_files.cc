#include "app/support/files/program_files.h"

#include <filesystem>
#include <vector>

#include "os/system.h"

namespace files {

std::string program_file(const std::string& in_tree, const std::string& installed) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::path program = fs::path(os::program_path()).parent_path();
  std::vector<fs::path> places;
  if (!program.empty()) {
    // The program may be build/PRESET/raftarium in a source tree. CMakePresets.json marks the
    // tree's root.
    for (fs::path up = program; up != up.root_path(); up = up.parent_path()) {
      if (fs::exists(up / "CMakePresets.json", error) && fs::exists(up / in_tree, error))
        places.push_back(up / in_tree);
    }
    places.push_back(program.parent_path() / "share" / "raftarium" / installed);
  }
  places.push_back(fs::path(RAFTARIUM_SHARE) / installed);
  for (const fs::path& place : places) {
    if (fs::exists(place, error)) return place.string();
  }
  return "";
}

}  // namespace files
