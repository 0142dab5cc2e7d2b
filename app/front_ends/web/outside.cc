// Implements window/platform/outside.h for a browser.
#include "app/front_ends/window/platform/outside.h"

#include "app/front_ends/web/browser.h"
#include "app/support/words/tr.h"

namespace ui {

Status open_outside(const std::string& path) {
  web::download(path);
  return ok();
}

std::string why_not_here() {
  return words::tr("A browser cannot do that; the desktop program can, with this run.");
}

bool pick_file() {
  web::pick_file();
  return true;
}

std::string page_address(const std::string& /*set*/) { return web::address(); }

void hand_over(const std::string& path) { web::download(path); }

}  // namespace ui
