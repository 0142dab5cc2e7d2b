#include "app/front_ends/window/platform/outside.h"

#include <sys/wait.h>

#include "os/process.h"
#include "os/system.h"

namespace ui {

Status open_outside(const std::string& path) {
  // Reap the previous child, which has normally exited by now.
  static pid_t child = -1;
  if (child > 0) ::waitpid(child, nullptr, WNOHANG);
  const std::string opener = os::kOpener;
  const Result<pid_t> started = os::spawn({opener, path}, {});
  child = started ? *started : -1;
  if (started) return ok();
  if (started.error().code == Code::kNotFound)
    return Error{Code::kIo,
                 opener + " is missing (its package is xdg-utils); open " + path + " yourself"};
  return Error{Code::kIo, opener + ": " + started.error().message};
}

std::string why_not_here() { return ""; }

bool pick_file() { return false; }

std::string page_address(const std::string& set) { return set; }

void hand_over(const std::string& /*path*/) {}
void hand_over_progress() {}
void show_lesson_pages() {}

}  // namespace ui
