// Reads the user's source files. Their names come from programs and traces, so it reads only
// regular text files below the folder that the user has chosen.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "raft/result.h"

namespace step {

struct SourceFile {
  std::string name;                // below the folder
  std::vector<std::string> lines;  // fit for the screen: no tabs, no control characters
  std::uint64_t written = 0;       // see os::FileFacts
};

class SourceFolder {
 public:
  // With an empty or missing folder, it finds no file.
  explicit SourceFolder(const std::string& folder);

  // `named` is a whole path, or the end of one, such as "raft/log.go". Errors: kNotFound if no such
  // file is below the folder, once links are followed; kInvalidArgument if it is too large, or no
  // text; kIo.
  Result<SourceFile> read(const std::string& named) const;

 private:
  std::optional<std::filesystem::path> inside(const std::filesystem::path& path) const;
  std::optional<std::filesystem::path> find(const std::filesystem::path& named) const;

  std::filesystem::path root_;  // without links; may be empty
};

// Returns a folder that has the file, or "". For a relative name it tries the folder `near` and
// those above it. It opens no file.
std::string folder_to_offer(const std::string& named, const std::string& near);

}  // namespace step
