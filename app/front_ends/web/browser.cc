#include "app/front_ends/web/browser.h"

#include <emscripten.h>

#include <cstdlib>

// These bodies are JavaScript, which the formatter would damage.
// clang-format off
EM_JS(void, page_pick_file, (), { Module.page.pickFile(); });
EM_JS(void, page_download, (const char* path), { Module.page.download(UTF8ToString(path)); });
EM_JS(void, page_copy, (const char* text), { Module.page.copy(UTF8ToString(text)); });
EM_JS(void, page_set_cursor, (const char* name), { Module.page.setCursor(UTF8ToString(name)); });
EM_JS(void, page_keep, (const char* name, const char* text), {
  Module.page.keep(UTF8ToString(name), UTF8ToString(text));
});
EM_JS(char*, page_kept, (const char* name), { return allocateUTF8(Module.page.kept(UTF8ToString(name))); });
EM_JS(void, page_leave, (const char* run), { Module.page.leave(UTF8ToString(run)); });
EM_JS(char*, page_address, (), { return allocateUTF8(Module.page.address()); });
EM_JS(void, page_fill_screen, (bool whole), { Module.page.fillScreen(whole); });
EM_JS(void, page_place_caret, (bool typing, float x, float y, float height), {
  Module.page.placeCaret(typing, x, y, height);
});
// clang-format on

namespace web {
namespace {

std::string taken(char* text) {
  std::string out = text;
  std::free(text);
  return out;
}

}  // namespace

void pick_file() { page_pick_file(); }
void download(const std::string& path) { page_download(path.c_str()); }
void copy(const std::string& text) { page_copy(text.c_str()); }
void set_cursor(const char* name) { page_set_cursor(name); }
void keep(const char* name, const std::string& text) { page_keep(name, text.c_str()); }
std::string kept(const char* name) { return taken(page_kept(name)); }
void leave(const std::string& run) { page_leave(run.c_str()); }
std::string address() { return taken(page_address()); }
void fill_screen(bool whole) { page_fill_screen(whole); }
void place_caret(bool typing, float x, float y, float height) {
  page_place_caret(typing, x, y, height);
}

}  // namespace web
