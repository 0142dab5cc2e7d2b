// Runs the live part of a web page: a lesson, a puzzle, or the program on a phone. page/live.js
// calls these functions. They also write the pages' HTML, for pack.py and for raftarium.html.
#include <emscripten.h>

#include <map>
#include <memory>
#include <string>
#include <tuple>
#include <utility>

#include "app/front_ends/pages/free_play.h"
#include "app/front_ends/pages/html.h"
#include "app/front_ends/pages/page.h"
#include "app/front_ends/web/learning_store.h"
#include "app/pictures/export/font_files.h"
#include "app/simulation/own_core/base64.h"
#include "app/simulation/session/link.h"
#include "app/simulation/session/state_json.h"
#include "app/support/words/tr.h"

namespace web {
namespace {

// Asks the browser, which draws the texts.
class BrowserMeasure final : public scene::TextMeasure {
 public:
  float width(std::string_view text, float size, scene::Face face, int weight) const override {
    const auto [known, fresh] = ems_.try_emplace({std::string(text), face, weight}, 0.0f);
    if (fresh) known->second = text_width(std::string(text), face == scene::Face::kMono, weight);
    return known->second * size;
  }

 private:
  mutable std::map<std::tuple<std::string, scene::Face, int>, float> ems_;
};

struct LivePage {
  BrowserMeasure measure;
  progress::Memory memory;
  std::unique_ptr<pages::Live> live;
};
std::unique_ptr<LivePage> live_page;

void speak(const char* language) {
  words::use_language(words::find_language(language).value_or(words::Language::kEnglish));
}

Status begin_page(const std::string& name, const std::string& source) {
  live_page = std::make_unique<LivePage>();
  LivePage& page = *live_page;
  page.memory.keep_in(std::make_unique<LearningStore>());
  if (source.empty()) {
    RAFT_TRY_ASSIGN(page.live, pages::FreePlay::begin(page.measure, page.memory));
  } else {
    RAFT_TRY_ASSIGN(page.live, pages::live_article(own::from_base64(source).value_or(""), name,
                                                   page.measure, page.memory));
  }
  return ok();
}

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

using web::live_page;

// `source` is the lesson or puzzle in base64, or "" for the start page. Returns "" or the error.
EMSCRIPTEN_KEEPALIVE const char* web_page_begin(const char* name, const char* language,
                                                const char* source) {
  web::speak(language);
  return web::answer(web::begin_page(name, source));
}

EMSCRIPTEN_KEEPALIVE const char* web_page_act(const char* line) {
  return web::answer(live_page->live->act(line));
}

EMSCRIPTEN_KEEPALIVE const char* web_page_frame(double seconds, float width, float height,
                                                bool dark, bool calm) {
  return web::answer(pages::json_of(live_page->live->frame(seconds, {width, height, dark, calm})));
}

EMSCRIPTEN_KEEPALIVE const char* web_page_kept() { return web::answer(live_page->live->kept()); }

EMSCRIPTEN_KEEPALIVE const char* web_page_fragment() {
  const session::Session& session = live_page->live->session();
  return web::answer(session::link_fragment(session.recording(), session.position()));
}

EMSCRIPTEN_KEEPALIVE const char* web_page_state() {
  live_page->live->session().check_linearizability();
  return web::answer(session::state_json(live_page->live->session(), {}));
}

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
