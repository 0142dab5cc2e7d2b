// Services that differ between the desktop and the browser.
#pragma once

#include <string>

#include "app/support/os/system.h"
#include "raft/result.h"

namespace ui {

inline constexpr bool kInBrowser = os::kWebAssembly;
// Returns why features that need processes or threads are unavailable, or an empty string if they
// are available.
std::string why_not_here();

// Opens the file in the desktop's default program, without waiting. Errors: kIo, also if xdg-open
// is missing.
Status open_outside(const std::string& path);

// Opens a web address, in a browser in a new tab. Errors: as above.
Status open_link(const std::string& address);
// In a browser, returns the address of the page with the desktop program, if it is known.
std::string downloads_address();

// True if the system has a way to put a picture on the clipboard.
bool can_copy_pictures();
// Puts a picture on the clipboard. The file may be removed afterwards. A desktop takes a PNG. A
// browser takes what exporter::svg_of() writes, and reports the outcome itself. Errors: kIo.
Status copy_picture(const std::string& path);

// The program's entry in the desktop's menu (app/support/os/desktop.h).
bool can_have_menu_entry();
bool has_menu_entry();
Status set_menu_entry(bool wanted);

// In a browser, opens the file picker, whose result goes to Common::open_by_hand(). On a desktop,
// does nothing and returns false.
bool pick_file();

// Returns the base address for links to runs: the current page if it came from a host, or else
// `set`, or else the address that the page was built for. Returns "" if there is none.
std::string page_address(const std::string& set);

// Call after writing a file. In a browser this offers the file as a download, because the user
// cannot see the program's files.
void hand_over(const std::string& path);
// In a browser, offers the learner's progress as a download. A desktop keeps it in a file anyway.
void hand_over_progress();
// In a browser, goes to the list of lessons as web pages.
void show_lesson_pages();

}  // namespace ui
