// The list of the lessons that come with the program, and the bar that leads back to a lesson.
#include <algorithm>
#include <utility>

#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/lessons/panels/guide_pane.h"
#include "app/front_ends/window/features/lessons/panels/lessons.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/teaching/lesson/contents.h"
#include "app/teaching/lesson/library.h"

namespace ui {
namespace {

struct LessonSuggestion {
  const char* name;
  scene::Icon icon;
  std::string text, aside;
  Tip tip;
  Request request;
};

void add_suggestion(PanelContext& c, Column& column, const LessonSuggestion& suggestion) {
  const ItemOptions options{.tip = suggestion.tip, .paint = {column.theme().raised}};
  const Touch touch = column.item(suggestion.name, options, [&](Column& item) {
    item.line({piece::icon(suggestion.icon, item.theme().accent),
               piece::text(suggestion.text, bold(GuideType(c).row)), piece::fill(),
               piece::label(suggestion.aside, item.type().small)});
  });
  if (touch.clicked) c.out.push_back(suggestion.request);
  column.gap(Gap::kSmall);
}

// Adds a row for the questions that are due for review, and a row for the lesson to take next.
void add_suggestions(PanelContext& c, Column& column) {
  if (const std::size_t count = c.part<Learning>().to_ask_again().size(); count > 0) {
    const std::string text =
        count == 1 ? tr("1 question to ask again") : tr("{1} questions to ask again", count);
    const Tip tip{tr("Questions that you have answered wrong, after some days"),
                  tr("Each comes back after 1 day, then after 3, 7 and 21."), ""};
    add_suggestion(c, column,
                   {"lessons.again", scene::Icon::kTick, text, "", tip, action::kAskAgain});
  }
  if (const auto next = c.part<Learning>().next(c.part<Guide>().lessons())) {
    const bool begun = next->step > 0, none = c.part<Learning>().memory().learnt().lessons.empty();
    const std::string text = begun  ? tr("Go on: {1}", next->title)
                             : none ? tr("Begin here: {1}", next->title)
                                    : tr("Next: {1}", next->title);
    const std::string step = begun ? tr("step {1} of {2}", next->step, next->steps) : "";
    const Tip tip{next->goal};
    const Request request = begun ? Request{action::kLessonGoOn} : Request{OpenFile{next->path}};
    add_suggestion(c, column, {"lessons.next", scene::Icon::kPlay, text, step, tip, request});
  }
  column.gap(Gap::kMedium);
}

Piece lesson_picture(PanelContext& c, const LessonEntry& entry) {
  return piece::picture(LessonPictures::kSize, [&c, &entry](Surface& s, const scene::Box& box) {
    if (!s.visible(box)) return;
    s.list().rect(box, length(Gap::kSmall), {.fill = s.t().canvas, .stroke = s.t().divider});
    if (!c.part<Learning>().pictures().draw(s.pen(), entry.path, {box.x, box.y}))
      c.out.emplace_back(Unfinished{});
  });
}

// The title and the idea, which wrap, and the learner's progress.
void add_lesson_lines(PanelContext& c, Column& column, const LessonEntry& entry) {
  const Type& type = column.type();
  const LessonStanding standing = c.part<Learning>().standing(entry);
  const bool begun = standing.step > 0;
  column.text(entry.number.empty() ? entry.title : entry.number + "  " + entry.title,
              bold(GuideType(c).row));
  column.text(entry.idea, type.small);
  column.line(
      {begun && !standing.finished
           ? piece::text(tr("step {1} of {2}", standing.step, standing.steps), type.small)
           : piece::text(std::to_string(entry.minutes) + " min", type.faint),
       piece::fill(),
       begun && standing.questions > 0
           ? piece::label(tr("{1} of {2} right", standing.right, standing.questions), type.small)
           : piece::none(),
       standing.finished ? piece::icon(scene::Icon::kCheck, column.theme().accent)
                         : piece::none()});
}

void add_lesson_row(PanelContext& c, Column& column, const LessonEntry& entry) {
  const scene::Theme& t = column.theme();
  const bool open = c.lesson != nullptr && c.lesson->path() == entry.path;
  const ItemOptions options{
      .tip = {entry.goal,
              tr(entry.lecture ? "One lesson after the other, with notes and a clock"
                               : "Opening it starts a run of its own."),
              ""},
      .paint = {open ? t.select : scene::Color{}}};
  const Touch touch = column.item("lesson.open:" + entry.name, options, [&](Column& item) {
    if (entry.lecture) {
      item.between({piece::icon(scene::Icon::kPlay, t.ink2)},
                   [&](Column& lines) { lines.text(entry.title, bold(GuideType(c).row)); },
                   {piece::label(std::to_string(entry.minutes) + " min", item.type().faint)});
    } else {
      item.beside(lesson_picture(c, entry),
                  [&](Column& lines) { add_lesson_lines(c, lines, entry); });
    }
  });
  if (touch.clicked) c.out.emplace_back(OpenFile{entry.path});
}

std::string chapter_of(const LessonEntry& entry) {
  if (entry.lecture) return tr("Lectures");
  const std::uint64_t number =
      lesson::number_of(lesson::listed_as(entry.path)).value_or(UINT64_MAX);
  return tr(
      std::find_if(lesson::kChapters.begin(), lesson::kChapters.end(),
                   [number](const lesson::Chapter& chapter) { return number <= chapter.last; })
          ->title);
}

void add_chapters(PanelContext& c, Column& column) {
  c.part<Learning>().pictures().begin_frame();
  std::string chapter;
  for (const bool lectures : {true, false}) {
    for (const LessonEntry& entry : c.part<Guide>().lessons()) {
      if (entry.lecture != lectures) continue;
      if (const std::string own = chapter_of(entry); std::exchange(chapter, own) != own) {
        column.gap(Gap::kLarge);
        column.paragraph(chapter, column.type().subtitle);
      }
      add_lesson_row(c, column, entry);
    }
  }
}

}  // namespace

void draw_lesson_list(PanelContext& c) {
  show_guide_pane(c, "###lessons", [&](Column& column) {
    add_list_head(c, column, "lessons", tr("Lessons"), action::kLessons);
    if (c.part<Guide>().lessons().empty()) {
      column.paragraph(tr("No lessons were found in the source tree or in share/raftarium/lessons. "
                          "A lesson is a file: open one with File, Open…"),
                       column.type().soft);
    }
    if (kInBrowser) {
      const Tip tip{tr("as pages that scroll, with the cluster beside the text")};
      column.flow({piece::button("lessons.pages", {.label = tr("Read the lessons"), .tip = tip},
                                 show_lesson_pages)});
    }
    add_suggestions(c, column);
    add_chapters(c, column);
    if (!kInBrowser) return;
    column.paragraph(
        tr("This browser keeps your progress. Safari deletes it after seven days without a visit."),
        column.type().small);
    column.flow({piece::button(
        "lessons.keep",
        {.label = tr("Save it as a file"), .tip = {tr("File > Open… loads it again")}},
        [] { hand_over_progress(); })});
  });
}

}  // namespace ui
