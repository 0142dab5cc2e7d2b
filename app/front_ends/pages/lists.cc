// The course, and the list of its puzzles: a card for each, with a picture from its own run.
#include <algorithm>
#include <utility>

#include "app/front_ends/pages/html.h"
#include "app/front_ends/pages/lesson_canvas.h"
#include "app/front_ends/pages/shell.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/contents.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/playlist.h"
#include "app/teaching/lesson/word_search.h"
#include "app/teaching/puzzle/game.h"
#include "app/teaching/puzzle/library.h"

namespace pages {
namespace {

using words::tr;

constexpr Room kCardRoom{.w = 352, .h = 184};

struct ListCard {
  std::string title, idea, picture;
  std::string text;       // for the search
  std::string answers{};  // likewise: the questions that its steps answer, as HTML
};

std::string plain_prose(const std::vector<lesson::Block>& blocks) {
  std::string text;
  for (const lesson::Block& block : blocks) text += lesson::plain(block.text) + " ";
  return text;
}

Result<ListCard> lesson_card(const std::string& path, const Site& site) {
  lesson::Loaded loaded = lesson::load_lesson(path);
  if (!loaded.parsed.lesson)
    return loaded.error.value_or(Error{Code::kInvalidArgument, path + ": is no lesson"});
  RAFT_TRY_ASSIGN(const std::unique_ptr<SectionedLesson> outline,
                  presenting::in_sections(*std::move(loaded.parsed.lesson)));
  const lesson::Lesson& lesson = outline->lesson;
  const lesson::Card& card = lesson.card;
  LessonCanvas canvas(site.measure);
  RAFT_TRY(canvas.show_end(outline->pictured()));
  std::string text = lesson.title + " " + lesson.goal + " ";
  for (const auto* prose : lesson::parts_of<lesson::Prose>(lesson.steps))
    text += plain_prose(prose->blocks);
  std::string answers;
  for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
    for (const std::string& question : lesson.steps[step].answers)
      answers += element(
          "span", R"( class="asks" hidden)" + attribute("data-step", std::to_string(step + 1)),
          escaped(question));
  }
  return ListCard{
      card.title.empty() ? lesson.title : card.title, card.idea.empty() ? lesson.goal : card.idea,
      canvas.card_html(kCardRoom, card.logs ? picture::Form::kRows : picture::Form::kRing),
      std::move(text), std::move(answers)};
}

Result<ListCard> puzzle_card(const std::string& path, const Site& site) {
  puzzle::Loaded loaded = puzzle::load_puzzle(path);
  if (!loaded.parsed.puzzle)
    return loaded.error.value_or(Error{Code::kInvalidArgument, path + ": is no puzzle"});
  puzzle::Game game(*std::move(loaded.parsed.puzzle));
  RAFT_TRY_ASSIGN(session::Session run, game.begin());
  const puzzle::Puzzle& puzzle = game.puzzle();
  return ListCard{puzzle.title, plain_prose(puzzle.task),
                  still_html(site.measure, run, kCardRoom, {.words = false, .puzzle = true}),
                  plain_prose(puzzle.intro)};
}

Result<std::string> card_html(const lesson::Station& station, const Site& site) {
  const bool lessons = !station.is_puzzle;
  const std::string& path = station.path;
  RAFT_TRY_ASSIGN(const ListCard card, lessons ? lesson_card(path, site) : puzzle_card(path, site));
  const std::string &name = station.name, number = std::to_string(station.number);
  const std::string title =
      text_in("span", lessons ? "unseen" : "kind", tr(lessons ? "Lesson" : "Puzzle") + " ") +
      text_in("small", "", number) + " " + text_in("b", "", card.title) +
      element("span", attribute("class", "done"),
              icon("check") + text_in("span", "unseen", ", " + tr("done")));
  return element(
      "a",
      link_to(site.root, (lessons ? "lessons/" : "puzzles/") + name) +
          attribute("class", lessons ? "card" : "card extra") + attribute("data-name", name) +
          attribute("data-text", card.text),
      element("span", attribute("class", lessons ? "thumb paper" : "thumb"), card.picture) +
          element("span", attribute("class", "name"), title) + text_in("span", "idea", card.idea) +
          card.answers);
}

std::string playlists_html(const Site& site) {
  const std::string folder = words::language() == words::Language::kChinese ? "zh/" : "";
  std::string html;
  for (const std::string name : lesson::kPlaylists) {
    const std::string path = lesson::lessons_folder() + "/" + folder + name + ".playlist";
    const Result<std::string> text = lesson::read_lesson_file(path);
    const auto playlist = lesson::parse_playlist(text ? *text : "", path);
    if (playlist)
      html += element("a", link_to(site.root, "start", "&window&lesson=" + playlist->file),
                      icon("play") + text_in("span", "", playlist->title));
  }
  return element("div", attribute("class", "playlists"), text_in("h2", "", tr("Lectures")) + html);
}

// The page's script fills in the placeholders, because only the browser knows the progress.
std::string go_on_html(const std::string& folder) {
  const bool lessons = folder == "lessons";
  return element(
      "a",
      R"( id="go-on" class="primary" hidden)" +
          attribute("data-begin", tr(lessons ? "Begin with lesson {1}" : "Begin with puzzle {1}")) +
          attribute("data-go-on", tr(lessons ? "Go on with lesson {1}" : "Go on with puzzle {1}")) +
          attribute("data-step", tr("step {1} of {2}")),
      "<span></span><b></b><span></span>");
}

std::string keeping_html() {
  return element(
      "div", attribute("class", "keeping"),
      text_in("p", "",
              tr("This browser keeps your progress. Safari deletes it after seven days without a "
                 "visit.")) +
          part("button", "save-progress", escaped(tr("Save it as a file"))) +
          part("button", "load-progress", escaped(tr("Load a file"))) +
          element("p",
                  R"( id="kept" role="status")" +
                      attribute("data-loaded", tr("Your progress is loaded.")) +
                      attribute("data-wrong", tr("This file has no progress, or is cut off. Choose "
                                                 "a whole raftarium-progress.jsonl.")),
                  ""));
}

// The list of puzzles has them in one chapter, by their numbers.
std::vector<lesson::Chapter> chapters_of(const std::string& folder) {
  std::vector<lesson::Chapter> course =
      lesson::read_course(lesson::lessons_folder(), puzzle::puzzles_folder());
  if (folder == "lessons") return course;
  lesson::Chapter all{tr("Break Raft, or find that you cannot"), "", {}};
  for (const lesson::Chapter& chapter : course) {
    for (const lesson::Station& station : chapter.stations) {
      if (station.is_puzzle) all.stations.push_back(station);
    }
  }
  std::sort(all.stations.begin(), all.stations.end(),
            [](const auto& one, const auto& other) { return one.number < other.number; });
  return {all};
}

}  // namespace

Result<Page> list_page(const std::string& folder, const Site& site) {
  const bool lessons = folder == "lessons";
  std::string contents, chapters;
  std::size_t number = 0;
  for (const lesson::Chapter& chapter : chapters_of(folder)) {
    std::string cards;
    for (const lesson::Station& station : chapter.stations) {
      RAFT_TRY_ASSIGN(const std::string card, card_html(station, site));
      cards += card;
    }
    const std::string id = "chapter-" + std::to_string(++number);
    contents +=
        element("a", attribute("href", "#" + id) + attribute("data-count", tr("{1} out of {2}")),
                text_in("span", "", chapter.title) + "<small></small>");
    chapters +=
        part("section", id,
             text_in("h2", "", chapter.title) + element("div", attribute("class", "cards"), cards));
  }
  const std::string title = tr(lessons ? "Lessons" : "Puzzles"),
                    find = tr(lessons ? "Ask a question" : "Find a puzzle");
  const std::string search = R"(<input id="search" type="search")" +
                             attribute("placeholder", find) + attribute("aria-label", find) + ">";
  const std::string side = element(
      "div", attribute("class", "side"),
      go_on_html(folder) + search +
          element("a", link_to(site.root, "start", "&play"),
                  icon("ring") + text_in("span", "", tr("Try it"))) +
          element("nav", attribute("class", "chapters") + attribute("aria-label", tr("Chapters")),
                  text_in("h2", "", tr("Chapters")) + contents) +
          (lessons ? playlists_html(site) : ""));
  const std::string none =
      element("p", R"( id="none" hidden)",
              escaped(lessons ? lesson::not_covered_words() : tr("Nothing matches your search.")));
  const std::string main =
      text_in("h1", "unseen", title) + side +
      element("div", attribute("class", "all"), chapters + none + keeping_html());
  return Page{site.name, title, tr("Learn Raft on a real cluster that runs in your browser."),
              page_element("list", site, bar_html(site) + element("main", "", main)), ""};
}

}  // namespace pages
