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

namespace web {
namespace {

Result<std::string> page_json(const std::string& name) {
  RAFT_TRY_ASSIGN(const std::unique_ptr<scene::TextMeasure> measure, exporter::load_text_measure());
  RAFT_TRY_ASSIGN(const pages::Page page, pages::page_named(name, *measure));
  std::string json = "{\"name\":" + pages::json_quoted(page.name);
  for (const auto& [field, text] : {std::pair{"file", pages::file_of(page.name)},
                                    {"title", page.title},
                                    {"description", page.description},
                                    {"body", page.body},
                                    {"preview", page.preview}})
    json += "," + pages::json_quoted(field) + ":" + pages::json_quoted(text);
  return json + "}";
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
  const auto json = web::page_json(name);
  return web::answer(json ? *json
                          : "{\"problem\":" + pages::json_quoted(json.error().message) + "}");
}

}  // extern "C"
