// Finds a file or folder that another file names, such as the scene of a playlist.
#pragma once

#include <string>
#include <string_view>

#include "app/support/os/paths.h"
#include "raft/result.h"

namespace files {

// A relative `name` begins in the folder of `file`. A stranger's file must not make Windows log in
// at the stranger's server, so a name on another share is refused with kInvalidArgument.
inline Result<std::string> named_by(std::string_view file, const std::string& name) {
  if (!os::is_on_other_share(name, file)) return os::beside(file, name);
  return Error{Code::kInvalidArgument,
               std::string(file) + ": " + name +
                   " is on another network share; copy it here, or give that share a drive letter"};
}

}  // namespace files
