// Writes the pages' HTML: for pack.py, and for raftarium.html, which holds only the start page.
#include <emscripten.h>

#include <memory>
#include <string>
#include <utility>

#include "app/export/font_files.h"
#include "app/front_ends/pages/html.h"
#include "app/front_ends/pages/live.h"
#include "app/front_ends/pages/page.h"
#include "app/front_ends/web/browser.h"
#include "app/support/characters/json_writer.h"

namespace web {
namespace {

Result<std::string> page_json(const std::string& name) {
  RAFT_TRY_ASSIGN(const std::unique_ptr<scene::TextMeasure> measure, exporter::load_text_measure());
  RAFT_TRY_ASSIGN(const pages::Page page, pages::page_named(name, *measure));
  json::Object out;
  out.add_verbatim("name", page.name);
  out.add_verbatim("file", pages::file_of(page.name));
  out.add_verbatim("title", page.title);
  out.add_verbatim("description", page.description);
  out.add_verbatim("body", page.body);
  out.add_verbatim("preview", page.preview);
  return out.text();
}

}  // namespace
}  // namespace web

extern "C" {

// Returns the names of all pages, separated by spaces.
EMSCRIPTEN_KEEPALIVE const char* web_page_names() {
  std::string names;
  for (const std::string& name : pages::page_names()) names += (names.empty() ? "" : " ") + name;
  return web::answer(names);
}

// Returns the fields of a pages::Page and its `file` as JSON, or an object with a `problem`.
EMSCRIPTEN_KEEPALIVE const char* web_page_written(const char* name, const char* language) {
  web::speak(language);
  const auto page = web::page_json(name);
  if (page) return web::answer(*page);
  return web::answer(json::Object().add_verbatim("problem", page.error().message).text());
}

}  // extern "C"
