// Writes the page of a lesson or a puzzle, and starts its live part.
#include <algorithm>
#include <utility>

#include "app/explaining/explain/sentences.h"
#include "app/front_ends/pages/html.h"
#include "app/front_ends/pages/reading.h"
#include "app/front_ends/pages/shell.h"
#include "app/front_ends/pages/slider.h"
#include "app/front_ends/pages/solving.h"
#include "app/front_ends/pages/tables.h"
#include "app/presenting/way_in.h"
#include "app/simulation/own_core/base64.h"
#include "app/simulation/session/link.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/play.h"

namespace pages {
namespace {

using words::tr;

Result<std::unique_ptr<Outline>> read_outline(std::string_view text, const std::string& path) {
  lesson::Parsed parsed = lesson::parse_lesson(text, path, lesson::Medium::kPage);
  if (!parsed.lesson) return Error{Code::kInvalidArgument, parsed.errors.front()};
  return outline_of(*std::move(parsed.lesson));
}

Result<puzzle::Puzzle> read_puzzle(std::string_view text, const std::string& path) {
  puzzle::Parsed parsed = puzzle::parse_puzzle(text, path);
  if (!parsed.puzzle) return Error{Code::kInvalidArgument, parsed.errors.front()};
  return *std::move(parsed.puzzle);
}

std::string source_html(std::string_view text) {
  return element("script", R"( type="text/plain" id="source")", own::base64(text));
}

std::string cluster_html(const std::string& still, const std::string& sentence_html,
                         const std::string& time_html) {
  return element(
      "section", attribute("class", "cluster") + attribute("aria-label", tr("The cluster")),
      stage_html(still) +
          element("div", attribute("class", "under"),
                  part("p", "sentence", sentence_html) + part("span", "view") + time_html));
}

std::string moment_html(const Site& site) {
  return element("a", link_to(site.root, "start") + R"( class="moment" data-moment)",
                 escaped(tr("Open this moment in the program")));
}

// Step is a mode of the window, so this link opens the window even on a phone.
Result<std::string> way_in_html(const lesson::Lesson& lesson, const Site& site) {
  if (!lesson.way_in) return std::string();
  RAFT_TRY_ASSIGN(presenting::Inside inside, presenting::look_inside(lesson));
  const session::Recording recording = inside.session.recording();
  if (!session::check_for_link(recording)) return std::string();
  const std::string run = session::link_to("", recording, inside.session.position(),
                                           lesson::plain(lesson.way_in->text));
  const std::string link =
      link_to(site.root, "start", "&window" + run + std::string(session::kLinkIntoStep));
  return element("p", attribute("class", "inside"),
                 element("a", link, escaped(tr("Look inside with Step"))) + " " +
                     inline_html(lesson.way_in->text));
}

// A link to the next file of the site's folder, or to its list.
std::string next_html(const std::string& path, const Site& site) {
  if (site.name.empty()) return "";
  const std::string folder = site.name.substr(0, site.name.find('/') + 1),
                    next = lesson::next_beside(path);
  const bool lessons = folder == "lessons/";
  const std::string label = next.empty()
                                ? tr(lessons ? "All lessons" : "All puzzles")
                                : tr("{1}: {2}", tr(lessons ? "Next lesson" : "Next puzzle"),
                                     lesson::front_matter_of(next).title);
  return element("a",
                 link_to(site.root, folder + (next.empty() ? "index" : lesson::name_of(next))) +
                     attribute("class", "primary next"),
                 text_in("span", "", label) + icon("right"));
}

// The site's front door also leads to what is not a lesson.
std::string ways_on_html(const std::string& path, const Site& site) {
  if (site.name.empty() || lesson::number_of(path) != 0U) return "";
  const auto way = [](const std::string& link, const std::string& label) {
    return element("a", link + attribute("class", "plain"), escaped(label));
  };
  return way(link_to(site.root, "puzzles/index"), tr("Puzzles")) +
         way(link_to(site.root, "start", "&play"), tr("Play freely")) +
         way(attribute("href", site.root + "downloads/index.html") + " data-download",
             tr("Download the program"));
}

// On the site, a link to another lesson's file leads to that lesson's page.
void link_lessons(lesson::Lesson& lesson) {
  for (lesson::Step& step : lesson.steps) {
    for (lesson::Part& piece : step.parts) {
      auto* const prose = std::get_if<lesson::Prose>(&piece);
      if (prose == nullptr) continue;
      for (lesson::Block& block : prose->blocks) {
        for (lesson::Span& span : block.text) {
          if (span.link.ends_with(".md") && span.link.find('/') == std::string::npos)
            span.link = std::string(kLessonLink) + lesson::name_of(span.link);
        }
      }
    }
  }
}

std::string question_html(const lesson::Predict& question) {
  const std::string id = std::to_string(question.index);
  constexpr std::size_t kBriefBytes = 36;
  const bool brief = std::all_of(question.choices.begin(), question.choices.end(),
                                 [](const lesson::Choice& choice) {
                                   return lesson::plain(choice.text).size() <= kBriefBytes;
                                 });
  std::string options, key;
  for (std::size_t i = 0; i < question.choices.size(); ++i) {
    const lesson::Choice& choice = question.choices[i];
    const std::string letter(1, static_cast<char>('A' + i % 26));
    options += element("label", "",
                       R"(<input type="radio" autocomplete="off")" + attribute("name", "q" + id) +
                           attribute("data-answer", id + " " + std::to_string(i)) + ">" +
                           element("span", attribute("class", "answer"),
                                   element("i", attribute("aria-hidden", "true"), letter) +
                                       element("span", "", inline_html(choice.text)) +
                                       part("span", "mark-" + id + "-" + std::to_string(i))));
    if (choice.right)
      key += element("p", "", text_in("strong", "", letter) + " " + inline_html(choice.comment));
  }
  return element(
      "fieldset", "",
      element("legend", "", inline_html(question.question)) +
          element("div", attribute("class", brief ? "answers short" : "answers"), options) +
          element("p", attribute("id", "why-" + id) + R"( class="why" role="status")",
                  escaped(unanswered_words())) +
          element("noscript", "",
                  element("details", "", text_in("summary", "", tr("The answer")) + key)));
}

// REQUIRES: the section's run is at its rest.
Result<std::string> parts_html(const Outline& outline, std::size_t number) {
  const Section& section = outline.sections[number];
  const std::string id = std::to_string(number);
  const std::string task =
      section.by_hand ? element("div", attribute("id", "task-" + id) + attribute("class", "task"),
                                task_button(section, number, 0))
                      : "";
  if (section.opening) return prose_html(outline.lesson.opening->prose, outline.lesson.file) + task;
  std::string html;
  for (const lesson::Part& piece : section.parts) {
    if (const auto* prose = std::get_if<lesson::Prose>(&piece))
      html += prose_html(prose->blocks, outline.lesson.file);
    if (const auto* question = std::get_if<lesson::Predict>(&piece))
      html += question_html(*question);
    if (const auto* slider = std::get_if<lesson::Slider>(&piece)) {
      RAFT_TRY_ASSIGN(const std::string sliding, slider_html(*slider));
      html += sliding;
    }
    if (section.focus != nullptr && std::get_if<lesson::Focus>(&piece) == section.focus)
      html += part("div", "tables-" + id, tables_html(section, section.covers));
    if (&piece == lesson::last_of_goal(outline.lesson.steps[section.step])) html += task;
  }
  if (section.questions.empty()) return html;
  return html + element("div", attribute("id", "skip-" + id) + attribute("class", "skip"), "");
}

Look still_look(const Section& section) {
  return {.logs = section.is_about_logs(), .covers = section.covers, .pointed = section.pointed};
}

Result<std::string> section_html(const Outline& outline, std::size_t number, const Site& site) {
  const Section& section = outline.sections[number];
  RAFT_TRY(section.run->seek(session::AtPosition{section.rest}));
  RAFT_TRY_ASSIGN(const std::string parts, parts_html(outline, number));
  const std::string& title = outline.lesson.steps[section.step].title;
  const bool headed = section.begins_step && (section.step > 0 || title != outline.lesson.title);
  const std::string sentence = explain::cluster_sentence(section.covers.seen(section.run->view()));
  const std::string figure =
      element("figure", "",
              still_html(site.measure, *section.run, {}, still_look(section)) +
                  text_in("figcaption", "", sentence));
  return element(
      "section",
      section.begins_step ? attribute("id", "step-" + std::to_string(section.step + 1)) : "",
      (headed ? text_in("h2", "", title) : "") + element("noscript", "", figure) + parts);
}

Result<Page> lesson_page(std::string_view text, const std::string& path, const Site& site) {
  RAFT_TRY_ASSIGN(const std::unique_ptr<Outline> outline, read_outline(text, path));
  if (!site.name.empty()) link_lessons(outline->lesson);
  const lesson::Lesson& lesson = outline->lesson;
  std::string html = text_in("h1", "", lesson.title) + text_in("p", "goal", lesson.goal);
  const Section* pictured = nullptr;
  for (std::size_t i = 0; i < outline->sections.size(); ++i) {
    RAFT_TRY_ASSIGN(const std::string section, section_html(*outline, i, site));
    html += section;
    if (outline->sections[i].step + 1 == lesson.card.step) pictured = &outline->sections[i];
  }
  RAFT_TRY_ASSIGN(const std::string way_in, way_in_html(lesson, site));
  html += element("footer", "",
                  way_in + next_html(path, site) + ways_on_html(path, site) + moment_html(site));
  const Section& first = outline->sections.front();
  RAFT_TRY(first.run->seek(session::AtPosition{first.rest}));
  const std::string still =
      still_html(site.measure, *first.run, {.w = 420, .h = 300}, {.covers = first.covers});
  const std::string cluster =
      cluster_html(still, escaped(explain::cluster_sentence(first.covers.seen(first.run->view()))),
                   part("span", "time", time_buttons(false)) + share_html());
  const std::string bar = bar_html(
      site, moment_html(site) + R"(<progress id="read" value="0" aria-hidden="true"></progress>)");
  RAFT_TRY(pictured->run->seek(session::AtPosition{pictured->end()}));
  return Page{site.name, lesson.title, lesson.goal,
              page_element("lesson", site,
                           bar + element("main", "", cluster + element("article", "", html)) +
                               source_html(text)),
              preview_of(site, *pictured->run, {.logs = lesson.card.logs})};
}

Result<Page> puzzle_page(std::string_view text, const std::string& path, const Site& site) {
  RAFT_TRY_ASSIGN(const puzzle::Puzzle puzzle, read_puzzle(text, path));
  progress::Memory nothing;
  RAFT_TRY_ASSIGN(const std::unique_ptr<Solving> solving,
                  Solving::begin(puzzle, "", site.measure, nothing));
  const Room room{.w = 420, .h = 300};
  Frame frame = solving->still(room);
  const auto shown = [&frame](const char* name, const char* id) {
    return part(name, id, frame.parts[id]);
  };
  const std::string back =
      element("a",
              link_to(site.root, "puzzles/index") + attribute("class", "back") +
                  attribute("aria-label", tr("All puzzles")),
              icon("back"));
  const std::string scrolling =
      element("div", attribute("class", "intro"), prose_html(puzzle.intro, path)) +
      shown("div", "result") + next_html(path, site) +
      element("div",
              R"( id="moves" role="group")" + attribute("aria-label", tr("What can happen next")),
              frame.parts["moves"]) +
      shown("p", "left") + moment_html(site);
  const std::string html =
      element("div", attribute("class", "task"), prose_html(puzzle.task, path)) +
      element("div", attribute("class", "scrolls"), scrolling) +
      element("div", R"( id="news" role="status")", "") + shown("div", "score");
  const std::string cluster =
      cluster_html(still_html(site.measure, solving->session(), room, solving->look_in(room)),
                   frame.parts["sentence"], "");
  std::string task;
  for (const lesson::Block& block : puzzle.task)
    task += (task.empty() ? "" : " ") + lesson::plain(block.text);
  const std::string main =
      element("div", attribute("class", "title"), back + text_in("h1", "", puzzle.title)) +
      cluster + element("article", "", html);
  return Page{site.name, puzzle.title, task,
              page_element("puzzle", site,
                           bar_html(site, moment_html(site)) + element("main", "", main) +
                               source_html(text)),
              preview_of(site, solving->session(), solving->look_in(room))};
}

}  // namespace

Result<Page> article(const std::string& path, const Site& site) {
  RAFT_TRY_ASSIGN(const std::string text, lesson::read_lesson_file(path));
  return puzzle::is_puzzle(text) ? puzzle_page(text, path, site) : lesson_page(text, path, site);
}

Result<std::unique_ptr<Live>> live_article(std::string_view text, const std::string& name,
                                           const scene::TextMeasure& measure,
                                           progress::Memory& memory) {
  const std::string short_name = name.substr(name.find('/') + 1), path = "this page";
  if (puzzle::is_puzzle(text)) {
    RAFT_TRY_ASSIGN(puzzle::Puzzle puzzle, read_puzzle(text, path));
    RAFT_TRY_ASSIGN(std::unique_ptr<Live> solving,
                    Solving::begin(std::move(puzzle), short_name, measure, memory));
    return solving;
  }
  RAFT_TRY_ASSIGN(std::unique_ptr<Outline> outline, read_outline(text, path));
  std::unique_ptr<Live> reading =
      std::make_unique<Reading>(std::move(outline), short_name, measure, memory);
  RAFT_TRY(reading->act("section 0"));
  return reading;
}

}  // namespace pages
