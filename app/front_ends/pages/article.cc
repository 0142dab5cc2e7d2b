// Writes the page of a lesson or a puzzle, and starts its live part.
#include <algorithm>
#include <utility>

#include "app/front_ends/pages/html.h"
#include "app/front_ends/pages/inside.h"
#include "app/front_ends/pages/reading.h"
#include "app/front_ends/pages/shell.h"
#include "app/front_ends/pages/slider.h"
#include "app/front_ends/pages/solving.h"
#include "app/front_ends/pages/tables.h"
#include "app/simulation/cluster/dialect.h"
#include "app/simulation/own_core/base64.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/contents.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/older_rules.h"
#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/wall_figures.h"
#include "raft/config.h"

namespace pages {
namespace {

using words::tr;

Result<std::unique_ptr<SectionedLesson>> read_outline(std::string_view text,
                                                      const std::string& path) {
  lesson::Parsed parsed = lesson::parse_lesson(text, path, lesson::Medium::kPage);
  if (!parsed.lesson) return Error{Code::kInvalidArgument, parsed.errors.front()};
  if (parsed.lesson->disk_images)
    return Error{Code::kInvalidArgument, path +
                                             ": a web page cannot hold disk images; build the "
                                             "cluster's state with commands instead"};
  return presenting::in_sections(*std::move(parsed.lesson));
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
                         const std::string& buttons_html) {
  return element("section",
                 attribute("class", "cluster") + attribute("aria-label", tr("The cluster")),
                 stage_html(still) + element("div", attribute("class", "under"),
                                             part("p", "sentence", sentence_html) + buttons_html));
}

std::string dialect_html(raft::Dialect dialect) {
  return element("p", "", text_in("small", "", sim::dialect_words(dialect).text()));
}

std::string old_rules_html(std::uint64_t rules) {
  const words::Phrase old = lesson::old_rules_words(rules);
  return old.empty() ? "" : element("p", "", text_in("strong", "", old.text()));
}

std::string moment_html(const Site& site) {
  return element("a", link_to(site.root, "start") + R"( class="moment" data-moment)",
                 escaped(tr("Open this moment in the program")));
}

// A link to the next file of the site's folder, or to the course.
std::string next_html(const std::string& path, const Site& site) {
  if (site.name.empty()) return "";
  const std::string folder = site.name.substr(0, site.name.find('/') + 1),
                    next = folder == "lessons/" && lesson::ends_chapter(path)
                               ? ""
                               : lesson::next_beside(path);
  const bool lessons = folder == "lessons/";
  std::string label = tr("All lessons");
  // A puzzle's link stands in its bar, which has no room for a title.
  if (!next.empty())
    label = lessons ? tr("{1}: {2}", tr("Next lesson"), lesson::front_matter_of(next).title)
                    : tr("Next puzzle");
  return element(
      "a",
      link_to(site.root, next.empty() ? "lessons/index" : folder + lesson::name_of(next)) +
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
         way(link_to(site.root, "start", "&play"), tr("Try it")) +
         way(attribute("href", site.root + "downloads/index.html") + " data-on-site",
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
    // Radio buttons would hand in an answer at each arrow key.
    options += element("button",
                       R"( class="answer" aria-pressed="false")" +
                           attribute("data-act", "answer " + id + " " + std::to_string(i)),
                       element("i", attribute("aria-hidden", "true"), letter) +
                           element("span", "", inline_html(choice.text)) +
                           part("span", "mark-" + id + "-" + std::to_string(i)));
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

// They stand at the end of their step, and are folded, because one may show an answer.
std::string wall_figures_html(const SectionedLesson& outline, std::size_t number) {
  if (number + 1 < outline.sections.size() && !outline.sections[number + 1].begins_step) return "";
  const auto figures =
      lesson::figures_for_readers(outline.lesson.steps[outline.sections[number].step]);
  if (figures.empty()) return "";
  return element(
      "details", "",
      text_in("summary", "", tr("From the slides")) + prose_html(figures, outline.lesson.file));
}

// `canvas` shows the section at its rest. `described` says that in words, or is empty.
Result<std::string> parts_html(const SectionedLesson& outline, std::size_t number,
                               const LessonCanvas& canvas, std::string described) {
  const Section& section = outline.sections[number];
  const std::string id = std::to_string(number);
  const std::string task =
      section.task ? element("div", attribute("id", "task-" + id) + attribute("class", "task"),
                             task_html(outline, number, 0, !section.questions.empty()))
                   : "";
  const std::string outcome = part("div", "outcome-" + id);
  if (section.opening)
    return prose_html(outline.lesson.opening->prose, outline.lesson.file) + described + task +
           outcome;
  // A listener needs the picture before the first thing to answer or to do.
  std::string html;
  for (const lesson::Part& piece : section.parts) {
    if (const auto* prose = std::get_if<lesson::Prose>(&piece))
      html += prose_html(prose->blocks, outline.lesson.file);
    if (const auto* question = std::get_if<lesson::Predict>(&piece))
      html += std::exchange(described, "") + question_html(*question);
    if (const auto* slider = std::get_if<lesson::Slider>(&piece)) {
      RAFT_TRY_ASSIGN(const std::string sliding, slider_html(*slider));
      html += sliding;
    }
    if (section.sentence == nullptr && section.focus != nullptr &&
        std::get_if<lesson::Focus>(&piece) == section.focus)
      html += element("div", attribute("id", "tables-" + id) + attribute("class", "tables"),
                      tables_html(section, section.covers, canvas.shows_stores()));
    if (&piece == lesson::last_of_goal(outline.lesson.steps[section.step]))
      html += std::exchange(described, "") + task;
  }
  html += described + outcome +
          (section.sentence == nullptr ? wall_figures_html(outline, number)
                                       : beat_values_html(section));
  if (section.questions.empty()) return html;
  return html + element("div", attribute("id", "skip-" + id) + attribute("class", "skip"), "");
}

Result<std::string> sections_html(const SectionedLesson& outline, const Site& site) {
  LessonCanvas canvas(site.measure);
  std::string html, before;
  for (std::size_t i = 0; i < outline.sections.size(); ++i) {
    const Section& section = outline.sections[i];
    RAFT_TRY(canvas.show_rest(section));
    const std::string figure = element(
        "figure", "",
        canvas.still_html({.w = 420, .h = 300}) + text_in("figcaption", "", canvas.sentence()));
    // A picture that stays is told again only for a question or a task.
    const std::string described = canvas.description_html();
    const bool stays =
        std::exchange(before, described) == described && !section.task && section.questions.empty();
    RAFT_TRY_ASSIGN(const std::string parts,
                    parts_html(outline, i, canvas, stays ? "" : described));
    if (!section.stretches.empty()) before.clear();
    const std::string& title = outline.lesson.steps[section.step].title;
    const bool headed = section.begins_step && (section.step > 0 || title != outline.lesson.title);
    const std::string head = headed                        ? text_in("h2", "", title)
                             : section.sentence != nullptr ? text_in("small", "topic", title)
                                                           : "";
    html += element(
        "section",
        (section.begins_step ? attribute("id", "step-" + std::to_string(section.step + 1)) : "") +
            (section.sentence != nullptr ? attribute("class", "beat") : ""),
        head + element("noscript", "", figure) + parts);
  }
  return html;
}

Result<Page> lesson_page(std::string_view text, const std::string& path, const Site& site) {
  RAFT_TRY_ASSIGN(const std::unique_ptr<SectionedLesson> outline, read_outline(text, path));
  if (!site.name.empty()) link_lessons(outline->lesson);
  const lesson::Lesson& lesson = outline->lesson;
  RAFT_TRY_ASSIGN(const std::string sections, sections_html(*outline, site));
  RAFT_TRY_ASSIGN(const std::string inside, inside_html(lesson, site));
  const std::string html =
      text_in("h1", "", lesson.title) + text_in("p", "goal", lesson.goal) +
      old_rules_html(lesson.config.rules) + sections + dialect_html(lesson.config.dialect()) +
      element("footer", "",
              inside + next_html(path, site) + ways_on_html(path, site) + moment_html(site));
  LessonCanvas canvas(site.measure);
  RAFT_TRY(canvas.show_rest(outline->sections.front()));
  const std::string cluster =
      cluster_html(canvas.still_html({.w = 420, .h = 300}), escaped(canvas.sentence()),
                   part("span", "time", time_buttons(false)) + share_html());
  const std::string bar = bar_html(
      site, moment_html(site) + R"(<progress id="read" value="0" aria-hidden="true"></progress>)");
  const std::string turn =
      has_beats(lesson) ? part("div", "turn", turn_buttons(0, true, false)) : "";
  RAFT_TRY(canvas.show_end(outline->pictured()));
  return Page{
      site.name, lesson.title, lesson.goal,
      page_element(has_beats(lesson) ? "lesson beats" : "lesson", site,
                   bar + element("main", "", cluster + element("article", "", html + turn)) +
                       source_html(text)),
      canvas.draw({.w = 600, .h = 315, .calm = true})};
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
              link_to(site.root, "lessons/index") + attribute("class", "back") +
                  attribute("aria-label", tr("All lessons")),
              icon("back"));
  const std::string scrolling =
      old_rules_html(puzzle.bounds.rules) +
      element("div", attribute("class", "intro"), prose_html(puzzle.intro, path)) +
      shown("div", "result") +
      element("div",
              R"( id="moves" role="group")" + attribute("aria-label", tr("What can happen next")),
              frame.parts["moves"]) +
      shown("p", "left") + dialect_html(raft::Dialect::kEtcd) + moment_html(site);
  const std::string html =
      element("div", attribute("class", "task"), prose_html(puzzle.task, path)) +
      element("div", attribute("class", "scrolls"), scrolling) +
      element("div", R"( id="news" role="status")", "") +
      element("div", attribute("class", "foot"), shown("div", "score") + next_html(path, site));
  const std::string cluster =
      cluster_html(still_html(site.measure, solving->session(), room, solving->look_in(room)),
                   frame.parts["sentence"], part("span", "view"));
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
  RAFT_TRY_ASSIGN(std::unique_ptr<SectionedLesson> outline, read_outline(text, path));
  std::unique_ptr<Live> reading =
      std::make_unique<Reading>(std::move(outline), short_name, measure, memory);
  RAFT_TRY(reading->act("section 0"));
  return reading;
}

}  // namespace pages
