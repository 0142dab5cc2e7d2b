// What the page around the program does for it. The functions are those of `Page` in page/page.js.
#pragma once

#include <string>

namespace web {

// Lets the person choose a file of the machine; it comes back through open_file() in main.cc.
void pick_file();
// Hands a file of the program over as a download.
void download(const std::string& path);
void copy(const std::string& text);
// The pointer's form, by its name in CSS.
void set_cursor(const char* name);
// Keeps a text over the next start, under a name; empty where the browser has no storage.
void keep(const char* name, const std::string& text);
std::string kept(const char* name);
// Another run takes the place of this one, to which one can go back.
void leave(const std::string& run);
// Where the page is, without what stands behind the '#'.
std::string address();
// The page takes the whole screen, or gives it back.
void fill_screen(bool whole);
// Where text is typed: the field of the input method stands there. Off: nothing is typed.
void place_caret(bool typing, float x, float y, float height);

}  // namespace web
