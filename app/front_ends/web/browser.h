// Calls from the program to the web page. Each one calls a method of `Page` in page/page.js.
#pragma once

#include <string>

#include "raft/result.h"

namespace web {

// Lets the user choose a local file. The page then calls web_open_by_hand() in main.cc.
void pick_file();
void download(const std::string& path);
// The page calls web_copied() when it knows the result.
void copy(const std::string& text);
// Copies an SVG file as a PNG, or else downloads that. The page then shows one of the two remarks.
void copy_picture(const std::string& path, const std::string& copied,
                  const std::string& downloaded);
// `name` is the cursor's name in CSS.
void set_cursor(const char* name);
// Stores a text for the next visit. kept() returns "" if the browser has no storage.
void keep(const char* name, const std::string& text);
std::string kept(const char* name);
// Hands the old run to the page when a new run replaces it, so that the user can go back.
void leave(const std::string& run);
// True if leave() can keep this run.
bool can_keep(const std::string& run);
// Returns the page's address up to the '#', or "" if the page was opened from a disk.
std::string address();
// Returns the address of the host that the page was built for, or "".
std::string host();
// Returns the address of the site's page with the desktop program, or "".
std::string downloads();
void open_tab(const std::string& link);
void download_progress();
void go_to_lessons();
// Returns the width of a text in ems.
float text_width(const std::string& text, bool mono, int weight);
// Enters or leaves full screen.
void fill_screen(bool whole);
// Moves the input method editor (IME) to the caret. `typing` is true if a text field has focus.
void place_caret(bool typing, float x, float y, float height);

// Switches to the language of a page, such as "zh". An unknown one gives English.
void speak(const char* language);

// Returns a text to the page, which must read it before its next call. A status becomes "" or its
// error.
const char* answer(std::string text);
const char* answer(const Status& done);

}  // namespace web
