#include "app/front_ends/window/state/outside.h"

#include <utility>

#include "app/support/files/program_files.h"
#include "app/support/os/desktop.h"

namespace ui {

Status open_outside(const std::string& path) { return os::open_in_desktop(path); }
Status open_link(const std::string& address) { return os::open_in_desktop(address); }
std::string downloads_address() { return ""; }

bool can_copy_pictures() { return os::can_copy_pictures(); }
Status copy_picture(const std::string& path) { return os::copy_picture(path); }

bool can_have_menu_entry() {
  static const bool kCan = !os::kMacOs && !files::menu_files_folder().empty();
  return kCan;
}

bool has_menu_entry() { return os::is_in_menu(); }

Status set_menu_entry(bool wanted) {
  return wanted ? os::add_to_menu(files::menu_files_folder()) : os::remove_from_menu();
}

std::string why_not_here() { return ""; }

bool pick_file() { return false; }

std::string page_address(const std::string& set) { return set; }

void hand_over(const std::string& /*path*/) {}
void hand_over_progress() {}
void show_lesson_pages() {}

}  // namespace ui
