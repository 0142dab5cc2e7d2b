#include "app/front_ends/web/browser.h"

#include <emscripten.h>

#include <cstdlib>
#include <utility>

#include "app/support/words/tr.h"

// These bodies are JavaScript, which the formatter would damage.
// clang-format off
EM_JS(void, page_pick_file, (), { Module.page.pickFile(); });
EM_JS(void, page_download, (const char* path), { Module.page.download(UTF8ToString(path)); });
EM_JS(void, page_copy, (const char* text), { Module.page.copy(UTF8ToString(text)); });
EM_JS(void, page_copy_picture, (const char* path, const char* copied, const char* downloaded), {
  Module.page.copyPicture(UTF8ToString(path), UTF8ToString(copied), UTF8ToString(downloaded));
});
EM_JS(void, page_set_cursor, (const char* name), { Module.page.setCursor(UTF8ToString(name)); });
EM_JS(void, page_keep, (const char* name, const char* text), {
  Module.page.keep(UTF8ToString(name), UTF8ToString(text));
});
EM_JS(char*, page_kept, (const char* name), { return allocateUTF8(Module.page.kept(UTF8ToString(name))); });
EM_JS(void, page_leave, (const char* run), { Module.page.leave(UTF8ToString(run)); });
EM_JS(char*, page_address, (), { return allocateUTF8(Module.page.sharedAddress()); });
EM_JS(char*, page_host, (), { return allocateUTF8(Module.page.host()); });
EM_JS(char*, page_downloads, (), { return allocateUTF8(Module.page.downloads()); });
EM_JS(void, page_open_tab, (const char* link), { Module.page.openTab(UTF8ToString(link)); });
EM_JS(bool, page_can_keep, (const char* run), { return Module.page.canKeep(UTF8ToString(run)); });
EM_JS(void, page_download_progress, (), { Module.page.downloadProgress(); });
EM_JS(void, page_go_to_lessons, (bool chinese), { Module.page.goToLessons(chinese); });
EM_JS(float, page_text_width, (const char* text, bool mono, int weight), {
  return Module.page.textWidth(UTF8ToString(text), mono, weight);
});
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
void copy_picture(const std::string& path, const std::string& copied,
                  const std::string& downloaded) {
  page_copy_picture(path.c_str(), copied.c_str(), downloaded.c_str());
}
void set_cursor(const char* name) { page_set_cursor(name); }
void keep(const char* name, const std::string& text) { page_keep(name, text.c_str()); }
std::string kept(const char* name) { return taken(page_kept(name)); }
void leave(const std::string& run) { page_leave(run.c_str()); }
std::string address() { return taken(page_address()); }
void fill_screen(bool whole) { page_fill_screen(whole); }
void place_caret(bool typing, float x, float y, float height) {
  page_place_caret(typing, x, y, height);
}
std::string host() { return taken(page_host()); }
std::string downloads() { return taken(page_downloads()); }
void open_tab(const std::string& link) { page_open_tab(link.c_str()); }
bool can_keep(const std::string& run) { return page_can_keep(run.c_str()); }
void download_progress() { page_download_progress(); }
void go_to_lessons() { page_go_to_lessons(words::language() == words::Language::kChinese); }
float text_width(const std::string& text, bool mono, int weight) {
  return page_text_width(text.c_str(), mono, weight);
}

void speak(const char* language) {
  words::use_language(words::find_language(language).value_or(words::Language::kEnglish));
}

const char* answer(std::string text) {
  static std::string last;
  last = std::move(text);
  return last.c_str();
}
const char* answer(const Status& done) { return answer(done ? "" : done.error().message); }

}  // namespace web
