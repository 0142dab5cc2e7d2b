#include "app/support/files/program_files.h"

#include <cstdio>
#include <filesystem>
#include <vector>

#include "app/support/files/packed_files.h"
#include "app/support/files/scratch_folder.h"
#include "app/support/os/paths.h"
#include "app/support/os/system.h"

namespace files {

namespace {

std::string unpack_own_files() {
  if (own_pack().empty()) return "";
  if (!os::cache_folder().empty()) {
    if (Result<std::string> folder = unpack(own_pack(), os::cache_folder() + "/raftarium"))
      return *folder;
  }
  // Without a cache, the files last as long as the program runs.
  static const Result<ScratchFolder> kScratch = ScratchFolder::make("raftarium-files-");
  const Result<std::string> folder =
      kScratch ? unpack(own_pack(), kScratch->path()) : kScratch.error();
  if (folder) return *folder;
  (void)std::fprintf(stderr, "raftarium: its lessons and fonts cannot be unpacked: %s\n",
                     folder.error().message.c_str());
  return "";
}

const std::string& own_files_folder() {
  static const std::string kFolder = unpack_own_files();
  return kFolder;
}

}  // namespace

std::string own_fonts_folder() {
  return own_files_folder().empty() ? "" : own_files_folder() + "/fonts";
}

std::string program_file(const std::string& in_tree, const std::string& installed) {
  namespace fs = std::filesystem;
  std::error_code error;
  // It is asked once, because Linux no longer tells it after an upgrade has replaced the program.
  static const fs::path program = fs::path(os::program_path()).parent_path();
  std::vector<fs::path> places;
  if (!own_files_folder().empty()) places.push_back(fs::path(own_files_folder()) / installed);
  if (!program.empty()) {
    // The program may be build/PRESET/raftarium in a source tree. CMakePresets.json marks the
    // tree's root.
    for (fs::path up = program; !os::is_top_folder(up); up = up.parent_path()) {
      if (fs::exists(up / "CMakePresets.json", error) && fs::exists(up / in_tree, error))
        places.push_back(up / in_tree);
    }
    places.push_back(program.parent_path() / "share" / "raftarium" / installed);
  }
  places.push_back(fs::path(RAFTARIUM_SHARE) / installed);
  for (const fs::path& place : places) {
    if (fs::exists(place, error)) return os::text_of(place);
  }
  return "";
}

}  // namespace files
