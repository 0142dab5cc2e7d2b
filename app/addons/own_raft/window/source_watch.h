// Finds the source of the user's program, and notices when a file of it is saved.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "app/support/files/file_stamp.h"

namespace ui {

// Returns the folder of the first source file or folder that the commands name. Without one, it is
// the current folder, or the program's folder if that lies elsewhere. `build` may be empty.
std::string source_folder_of(const std::string& command, const std::string& build);

// True if the command would still start the old code after these files were saved. One needs a
// compiler, and the command does not call one, as `go run` or a script may.
bool needs_build(const std::string& command, const std::vector<std::string>& saved);

class SourceWatch {
 public:
  // Watches the source files in and below `folder`, and the program that `command` names.
  SourceWatch(std::string folder, const std::string& command);

  // Returns the files that were saved, added or removed, once two calls in a row find the same.
  std::vector<std::string> look();
  // True if the last look() has found a change that the next one may report.
  bool settles() const { return seen_ != known_; }
  // Forgets all changes so far. Returns true if a source file may have other content than at the
  // last call. A file that each build generates anew, with the same content, counts only once.
  bool catch_up();

 private:
  using Stamps = std::map<std::string, files::FileStamp>;
  Stamps scan() const;

  std::string folder_;
  std::vector<std::string> named_;  // by the command
  Stamps known_, seen_;
  std::map<std::string, std::size_t> contents_;  // hashes of the files that have changed
};

}  // namespace ui
