#include "app/front_ends/pages/practising.h"

#include <limits>

#include "app/checking/drawn/starts.h"
#include "app/export/svg.h"
#include "app/front_ends/pages/html.h"
#include "app/front_ends/pages/shell.h"
#include "app/pictures/log_drawings/drawn_logs.h"
#include "app/presenting/proof.h"
#include "app/support/words/tr.h"
#include "app/teaching/exercises/sheets.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/progress/memory.h"

namespace pages {
namespace {

using words::tr;

std::string drawn_logs_svg(const scene::TextMeasure& measure, const log_drawings::DrawnLogs& logs,
                           const Room& room) {
  constexpr float kMostRow = 56, kEdge = 10;
  scene::DisplayList list(measure);
  log_drawings::draw_drawn_logs(
      {list, theme_of(room)}, logs,
      log_drawings::lay_picture(logs, scene::Box{0, 0, room.w, room.h}.inset(kEdge), kMostRow));
  return exporter::svg_of(list, room.w, room.h);
}

log_drawings::DrawnLogs sample_logs() { return {drawn::figure("8c")}; }

std::string option_html(const std::string& act, const std::string& sign_html,
                        const std::string& text, const std::string& more = "") {
  return element("button",
                 act.empty() ? more + R"( aria-disabled="true")" : attribute("data-act", act),
                 element("b", attribute("class", "glyph"), sign_html) + text_in("span", "", text));
}

void add_levels(Frame& frame) {
  frame.parts["task"] = escaped(tr("Can you read Raft's logs? Choose a level."));
  for (std::uint64_t level = 1; level <= exercises::kLevels; ++level) {
    frame.parts["moves"] += option_html("level " + std::to_string(level), std::to_string(level),
                                        exercises::level_words(level).text());
  }
}

void add_problem(const exercises::Practice& practice, Frame& frame) {
  const exercises::Problem& problem = practice.problem();
  frame.parts["task"] =
      element("span", R"( tabindex="-1")" + std::string(practice.decided() ? "" : " data-focus"),
              escaped(problem.question.text())) +
      text_in("span", "unseen", exercises::logs_in_words(problem).text());
  for (std::size_t i = 0; i < problem.options.size(); ++i) {
    const bool right = practice.decided() && i == problem.right,
               wrong = !right && i == practice.chosen();
    frame.parts["moves"] += option_html(practice.decided() ? "" : "move " + std::to_string(i),
                                        exercises::letter(i), problem.options[i].text.text(),
                                        attribute("class", right   ? "right"
                                                           : wrong ? "wrong"
                                                                   : "other"));
  }
  if (!practice.decided()) return;
  frame.parts["result"] =
      element("h2", R"( tabindex="-1" data-focus)",
              icon(practice.is_right() ? "check" : "close") + escaped(practice.verdict().text())) +
      text_in("p", "", practice.explanation().text());
}

}  // namespace

Result<Page> practice_page(const Site& site) {
  Frame frame;
  add_levels(frame);
  const std::string still = in_both_themes({.w = 420, .h = 300}, [&site](const Room& room) {
    return drawn_logs_svg(site.measure, sample_logs(), room);
  });
  const std::string title = tr("Practice"), legend = exercises::legend().text();
  const std::string cluster =
      element("section", attribute("class", "cluster") + attribute("aria-label", tr("Logs")),
              stage_html(still) + part("p", "caption"));
  const std::string scrolling = element("div", R"( id="task" class="task")", frame.parts["task"]) +
                                part("div", "result") + part("div", "moves", frame.parts["moves"]) +
                                part("p", "left", escaped(legend));
  const std::string main =
      element("div", attribute("class", "title"), text_in("h1", "", title)) + cluster +
      element("article", "",
              element("div", attribute("class", "scrolls"), scrolling) +
                  element("div", attribute("class", "foot"), part("div", "score")));
  return Page{site.name, title,
              tr("Fresh problems about Raft's logs. A real cluster proves the answers."),
              page_element("puzzle practice", site, bar_html(site) + element("main", "", main)),
              drawn_logs_svg(site.measure, sample_logs(), {.w = 600, .h = 315})};
}

Practising::Practising(session::Session session, std::uint64_t seed,
                       const scene::TextMeasure& measure, progress::Memory& memory)
    : session_(std::move(session)),
      seed_(seed),
      measure_(measure),
      memory_(memory),
      canvas_(measure) {}

Result<std::unique_ptr<Practising>> Practising::begin(std::uint64_t seed,
                                                      const scene::TextMeasure& measure,
                                                      progress::Memory& memory) {
  RAFT_TRY_ASSIGN(session::Session session, session::Session::start({}));
  return std::unique_ptr<Practising>(new Practising(std::move(session), seed, measure, memory));
}

Status Practising::play(const exercises::Practice& practice) {
  const std::string scenario = practice.decided() ? practice.deciding_run() : "";
  if (scenario.empty()) return ok();
  RAFT_TRY_ASSIGN(presenting::Proof proof, presenting::play_proof(scenario));
  session_ = std::move(proof.session);
  movement_.emplace(std::move(proof.pace));
  canvas_.arrive();
  return ok();
}

Status Practising::act(std::string_view line) {
  const std::string_view word = lesson::take_word(line);
  if (word == "tap") return ok();
  movement_.reset();
  if (word == "level") {
    const std::size_t level = take_number(line);
    practice_.reset();
    if (level >= 1 && level <= exercises::kLevels) practice_.emplace(seed_++, level);
    return ok();
  }
  if (!practice_) return unknown_act(word);
  if (word == "run") return play(*practice_);
  if (word == "next") {
    practice_->next();
  } else if (word == "move") {
    if (practice_->answer(take_number(line)))
      memory_.remember_practice(exercises::kind_name(practice_->problem().kind), practice_->level(),
                                practice_->is_right());
  } else if (word != "logs") {
    return unknown_act(word);
  }
  return ok();
}

std::string Practising::kept() {
  return practice_ ? "level " + std::to_string(practice_->level()) : "";
}

Frame Practising::frame(double seconds, const Room& room) {
  Frame frame;
  for (const char* id : {"task", "moves", "result", "caption", "score"}) frame.parts[id] = "";
  if (!practice_) {
    add_levels(frame);
    frame.picture = drawn_logs_svg(measure_, sample_logs(), room);
    return frame;
  }
  add_problem(*practice_, frame);
  if (movement_) {
    movement_->pass(session_, room.calm ? std::numeric_limits<double>::infinity() : seconds);
    constexpr float kRoomForRing = 480;
    frame.picture = canvas_.draw(
        session_, room, {.ring = room.h >= kRoomForRing, .logs = true, .islands = false}, seconds);
    frame.parts["caption"] = escaped(presenting::latest_caption(session_));
    frame.moving = !movement_->over() || canvas_.moving();
  } else {
    frame.picture = drawn_logs_svg(measure_, log_drawings::logs_of(*practice_), room);
  }
  const progress::Practised sum =
      progress::practised(memory_.learnt().practice, "", practice_->level());
  const std::string score = text_in("span", "", tr("{1} of {2} right", sum.right, sum.answered));
  if (!practice_->decided()) {
    frame.parts["score"] = button({"level 0", "back", tr("Level {1}", practice_->level())}) + score;
    return frame;
  }
  frame.state.emplace_back("solved");
  const std::string run = movement_ ? button({"logs", "logs", tr("Show the logs")})
                          : practice_->deciding_run().empty()
                              ? ""
                              : button({"run", "play", tr("Show the run")});
  frame.parts["score"] = run + score + button({"next", "right", tr("Next problem")});
  return frame;
}

}  // namespace pages
