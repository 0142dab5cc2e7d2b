// Calls from the program to the web page. Each one calls a method of `Page` in page/page.js.
#pragma once

#include <string>

namespace web {

// Lets the user choose a local file. The page then calls web_open_by_hand() in main.cc.
void pick_file();
void download(const std::string& path);
void copy(const std::string& text);
// `name` is the cursor's name in CSS.
void set_cursor(const char* name);
// Stores a text for the next visit. kept() returns "" if the browser has no storage.
void keep(const char* name, const std::string& text);
std::string kept(const char* name);
// Hands the old run to the page when a new run replaces it, so that the user can go back.
void leave(const std::string& run);
// Returns the page's address, up to the '#'.
std::string address();
// Enters or leaves full screen.
void fill_screen(bool whole);
// Moves the input method editor (IME) to the caret. `typing` is true if a text field has focus.
void place_caret(bool typing, float x, float y, float height);

}  // namespace web
