// What is around the program: a desktop with its files and programs, or a page in a browser.
#pragma once

#include <string>

#include "raft/result.h"

namespace ui {

#ifdef __EMSCRIPTEN__
inline constexpr bool kInBrowser = true;
#else
inline constexpr bool kInBrowser = false;
#endif
// Why there can be nothing here that needs processes and threads of its own; empty: there can.
std::string why_not_here();

// Hands the file to the program that the desktop opens it with, and does not wait for it. Errors:
// kIo, also where there is no xdg-open.
Status open_outside(const std::string& path);

// Lets the person choose a file with what a browser has for that; it comes back by
// App::open_by_hand(). False: a desktop, where the window's own dialog lists the files.
bool pick_file();

// Where links to runs begin: the page that one is in, or the one that somebody has set.
std::string page_address(const std::string& set);

// A file was written. In a browser nobody sees the program's files: it becomes a download.
void hand_over(const std::string& path);

}  // namespace ui
