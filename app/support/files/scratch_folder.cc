#include "app/support/files/scratch_folder.h"

#include <cerrno>
#include <filesystem>

#include "app/support/os/files.h"
#include "app/support/os/paths.h"
#include "app/support/os/system.h"

namespace files {

Result<ScratchFolder> ScratchFolder::make(const std::string& prefix, const std::string& parent) {
  std::error_code error;
  const std::filesystem::path folder =
      parent.empty() ? std::filesystem::temp_directory_path(error) : std::filesystem::path(parent);
  std::string path = os::text_of(folder / (prefix + std::to_string(os::secret_number())));
  const int failure = error ? ENOENT : os::make_private_folder(path);
  if (failure == 0) return ScratchFolder(std::move(path));
  return Error{Code::kIo,
               "cannot make a temporary folder, " + path + ": " + os::error_text(failure)};
}

ScratchFolder::~ScratchFolder() {
  std::error_code ignored;
  if (!path_.empty()) std::filesystem::remove_all(path_, ignored);
}

}  // namespace files
