// raftarium menu: adds the program to the desktop's menu, or takes it out.
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/output.h"
#include "app/support/files/program_files.h"
#include "app/support/os/desktop.h"

namespace cli {

Result<Exit> menu_command(const Arguments& arguments) {
  const std::string& wish = arguments.rest().front();
  if (wish != "add" && wish != "remove")
    return usage_error("expected add or remove, found '" + wish + "'");
  RAFT_TRY(wish == "add" ? os::add_to_menu(files::menu_files_folder()) : os::remove_from_menu());
  print_line(wish == "add" ? "Raftarium is in your menu, and opens recordings and scenarios."
                           : "Raftarium is no longer in your menu.");
  return Exit::kOk;
}

}  // namespace cli
