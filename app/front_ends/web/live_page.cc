// Runs the live part of a web page: a lesson, a puzzle, or the program on a phone. page/live.js
// calls these functions.
#include <emscripten.h>

#include <map>
#include <memory>
#include <random>
#include <string>
#include <tuple>

#include "app/front_ends/pages/page.h"
#include "app/front_ends/pages/practising.h"
#include "app/front_ends/web/learning_store.h"
#include "app/front_ends/web/start_page.h"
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

Status begin_page(const std::string& name, const std::string& source) {
  live_page = std::make_unique<LivePage>();
  LivePage& page = *live_page;
  page.memory.keep_in(std::make_unique<LearningStore>());
  if (name == pages::kPracticePage) {
    RAFT_TRY_ASSIGN(page.live,
                    pages::Practising::begin(std::random_device()(), page.measure, page.memory));
  } else if (source.empty()) {
    RAFT_TRY_ASSIGN(page.live, begin_start_page(page.measure, page.memory));
  } else {
    RAFT_TRY_ASSIGN(page.live, pages::live_article(own::from_base64(source).value_or(""), name,
                                                   page.measure, page.memory));
  }
  return ok();
}

}  // namespace
}  // namespace web

extern "C" {

using web::live_page;

// `source` is the lesson or puzzle in base64, or "" for another page. Returns "" or the error.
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

// The window uses these two texts, too.
EMSCRIPTEN_KEEPALIVE const char* web_cannot_keep_progress() {
  return web::answer(
      words::tr("This browser cannot store your progress, so it is lost when you close the page"));
}

EMSCRIPTEN_KEEPALIVE const char* web_cannot_copy() {
  return web::answer(words::tr("The browser did not allow copying. Try again"));
}

}  // extern "C"
