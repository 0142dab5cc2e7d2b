#include "app/support/os/desktop.h"

#include "app/support/os/posix/finder.h"
#include "app/support/os/posix/spawn.h"

namespace os {

Status open_in_desktop(const std::string& path) {
  const Status started = spawn_and_leave({"open", path}, {});
  return started ? ok() : Error{Code::kIo, "open: " + started.error().message};
}

bool can_copy_pictures() { return true; }

// Passes the name as an argument and not in the script, so that it cannot run as code.
Status copy_picture(const std::string& path) {
  const Result<pid_t> child =
      spawn({"osascript", "-e", "on run argv", "-e",
             "set the clipboard to (read (POSIX file (item 1 of argv)) as «class PNGf»)", "-e",
             "end run", path},
            {});
  if (child && wait_for(*child) == 0) return ok();
  return Error{Code::kIo, "the picture cannot be copied; save it as a file"};
}

void show_if_unseen(const std::string& text) {
  if (is_started_by_finder()) show_alert(text);
}

Status add_to_menu(const std::string& /*parts*/) {
  return Error{Code::kIo, "on macOS, drag Raftarium into the folder Applications"};
}

Status remove_from_menu() { return ok(); }
bool is_in_menu() { return false; }

}  // namespace os
