// Implements window/platform/outside.h for a browser.
#include "app/front_ends/window/state/outside.h"

#include "app/front_ends/web/browser.h"
#include "app/support/words/tr.h"

namespace ui {

Status open_outside(const std::string& path) {
  web::download(path);
  return ok();
}

Status open_link(const std::string& address) {
  web::open_tab(address);
  return ok();
}

std::string downloads_address() { return web::downloads(); }

bool can_copy_pictures() { return true; }
Status copy_picture(const std::string& path) {
  web::copy_picture(path, words::tr("The slide is on the clipboard"),
                    words::tr("The browser did not allow copying, so the slide was downloaded"));
  return ok();
}

bool can_have_menu_entry() { return false; }
bool has_menu_entry() { return false; }
Status set_menu_entry(bool /*wanted*/) { return Error{Code::kIo, why_not_here()}; }

std::string why_not_here() {
  return words::tr("A browser cannot do that; the desktop program can, with this run.");
}

bool pick_file() {
  web::pick_file();
  return true;
}

std::string page_address(const std::string& set) {
  const std::string here = web::address();
  return !here.empty() ? here : !set.empty() ? set : web::host();
}

void hand_over_progress() { web::download_progress(); }
void show_lesson_pages() { web::go_to_lessons(); }

void hand_over(const std::string& path) { web::download(path); }

}  // namespace ui
