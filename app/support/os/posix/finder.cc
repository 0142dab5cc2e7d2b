#include "app/support/os/posix/finder.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "app/support/os/paths.h"
#include "app/support/os/posix/spawn.h"
#include "app/support/os/posix/variables.h"
#include "app/support/os/system.h"

namespace os {
namespace {

// They come first, as in a terminal: Apple's own python3 may only offer to install one.
std::string with_package_folders(std::string_view path) {
  const std::vector<std::string> known = parts_of_list(path);
  std::string added;
  for (const std::string folder :
       {"/opt/homebrew/bin", "/usr/local/bin", "/opt/local/bin", "/usr/local/go/bin"}) {
    if (std::find(known.begin(), known.end(), folder) == known.end()) added += folder + ":";
  }
  return added + std::string(path.empty() ? "/usr/bin:/bin" : path);
}

}  // namespace

bool is_started_by_finder() { return ::getppid() == 1; }

void settle_after_finder(std::vector<std::string>& arguments) {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no other thread runs yet
  ::setenv("PATH", with_package_folders(variable("PATH")).c_str(), 1);
  std::error_code ignored;
  if (current_folder() == "/") std::filesystem::current_path(home_folder(), ignored);
  std::erase_if(arguments, [](const std::string& word) { return word.starts_with("-psn_"); });
}

// The text is an argument and no part of the script, so it cannot run as code. It follows the
// title, so it cannot be taken for an option.
void show_alert(const std::string& text) {
  const Result<pid_t> child =
      spawn({"osascript", "-e", "on run argv", "-e",
             "display alert (item 1 of argv) message (item 2 of argv) as critical", "-e", "end run",
             "Raftarium", text},
            {});
  if (child) wait_for(*child);
}

}  // namespace os
