// The lessons that come with the program, in the lesson's place; and the bar that leads back to a
// lesson where the pane has its place.
#include <algorithm>
#include <utility>

#include "app/front_ends/window/learning/learning.h"
#include "app/front_ends/window/learning/lesson_run.h"
#include "app/front_ends/window/learning/puzzle_run.h"
#include "app/front_ends/window/panels/lessons/lessons.h"

namespace ui {
namespace {

// A line above the list that says what is worth doing; returns whether it was chosen.
bool suggestion(Surface& s, const std::string& name, const scene::Box& box, scene::Icon icon,
                const std::string& text, const std::string& right, const Tip& tip) {
  const scene::Theme& t = s.t();
  const Touch touch = s.touch(name, box);
  s.tip(name, touch, tip);
  s.list().rect(box, 7, {.fill = touch.hovered ? t.select : t.raised});
  const float middle = box.y + box.h / 2;
  scene::draw_icon(s.pen(), icon, box.x + 20, middle, t.accent);
  const scene::Style aside{.size = 13, .color = t.ink2, .anchor = scene::Anchor::kEnd};
  const float taken = right.empty() ? 0 : s.list().width(right, aside) + 12;
  s.list().text_within(box.x + 42, middle + 5, text, box.w - 56 - taken,
                       {.size = 15, .color = t.ink, .weight = 600});
  if (taken > 0) s.list().text(box.right() - 14, middle + 5, right, aside);
  return touch.clicked;
}

// What is to be asked again, and the lesson to go on with. Returns the height used.
float draw_suggestions(PanelContext& c, Surface& s, float x, float y, float w) {
  constexpr float kRow = 40, kGap = 6;
  const float top = y;
  if (const std::size_t count = c.learning.to_ask_again().size(); count > 0) {
    const std::string text =
        count == 1 ? tr("1 question to ask again") : tr("{1} questions to ask again", count);
    if (suggestion(s, "lessons.again", {x, y, w, kRow}, scene::Icon::kTick, text, "",
                   {tr("Questions that you have answered wrong, after some days"),
                    tr("Each comes back after 1 day, then after 3, 7 and 21."), ""}))
      c.out.emplace_back(Action::kAskAgain);
    y += kRow + kGap;
  }
  if (const auto next = c.learning.next(c.lessons)) {
    const bool begun = next->step > 0, none = c.learning.memory().learnt().lessons.empty();
    const std::string text = begun  ? tr("Go on: {1}", next->title)
                             : none ? tr("Begin here: {1}", next->title)
                                    : tr("Next: {1}", next->title);
    const std::string place = begun ? tr("step {1} of {2}", next->step, next->steps) : "";
    if (suggestion(s, "lessons.next", {x, y, w, kRow}, scene::Icon::kPlay, text, place,
                   {next->goal, "", ""})) {
      if (begun) {
        c.out.emplace_back(Action::kLessonGoOn);
      } else {
        c.out.emplace_back(OpenFile{next->path});
      }
    }
    y += kRow + kGap;
  }
  return y > top ? y - top + 8 : 0;
}

// At the right of a row: how far one is, instead of the minutes that it takes. Returns the room
// that is left for the row's two lines.
std::pair<float, float> draw_standing(Surface& s, const LessonEntry& entry,
                                      const LessonStanding& standing, float right, float y) {
  const scene::Theme& t = s.t();
  const scene::Style small{.size = 13, .color = t.ink3, .anchor = scene::Anchor::kEnd};
  scene::Style told = small;
  told.color = t.ink2;
  const bool begun = standing.step > 0 && !standing.finished;
  const std::string first = begun ? tr("step {1} of {2}", standing.step, standing.steps)
                                  : std::to_string(entry.minutes) + " min";
  float upper = s.list().width(first, small);
  s.list().text(right, y + 23, first, begun ? told : small);
  if (standing.finished) {
    scene::draw_icon(s.pen(), scene::Icon::kCheck, right - upper - 16, y + 18, t.accent);
    upper += 28;
  }
  if (standing.step == 0 || standing.questions == 0) return {upper, 0};
  const std::string right_ones = tr("{1} of {2} right", standing.right, standing.questions);
  s.list().text(right, y + 42, right_ones, told);
  return {upper, s.list().width(right_ones, told) + 12};
}

}  // namespace

void draw_lesson_list(PanelContext& c) {
  Pane s(c.gui, "###lessons", c.layout.lesson, c.gui.theme->panel, true);
  const scene::Theme& t = s.t();
  const float x = guide_margin(c.layout), w = s.w() - 2 * x;
  float y = draw_list_head(c, s, "lessons", tr("Lessons"), Action::kLessons);
  if (c.lessons.empty()) {
    y = paragraph(
        s, x, y + 16,
        tr("None are found, neither beside the source tree nor in share/raftarium/lessons. A "
           "lesson is a file: File, Open… takes it."),
        w, {.size = 14, .color = t.ink2}, 20);
  }
  y += draw_suggestions(c, s, x - 10, y, w + 20);
  // Lectures stand before the lessons that they are made of.
  std::vector<LessonEntry> entries = c.lessons;
  std::stable_partition(entries.begin(), entries.end(),
                        [](const LessonEntry& entry) { return entry.lecture; });
  for (const LessonEntry& entry : entries) {
    const scene::Box box{x - 10, y, w + 20, 52};
    const std::string name = "lesson.open:" + entry.name;
    const bool here = c.lesson != nullptr && c.lesson->path() == entry.path;
    const Touch touch = draw_list_row(s, name, box, entry.number, here);
    s.tip(name, touch,
          {entry.goal,
           tr(entry.lecture ? "One lesson after the other, with notes and a clock"
                            : "Opening it starts a run of its own."),
           ""});
    if (entry.lecture) scene::draw_icon(s.pen(), scene::Icon::kPlay, x + 14, y + 18, t.ink2, 0.8f);
    const auto [upper, lower] = draw_standing(s, entry, c.learning.standing(entry), x + w, y);
    s.list().text_within(x + 36, y + 23, entry.title, w - 48 - upper,
                         {.size = 15, .color = t.ink, .weight = 600});
    s.list().text_within(x + 36, y + 42, entry.goal, w - 36 - lower, {.size = 13, .color = t.ink2});
    if (touch.clicked) c.out.emplace_back(OpenFile{entry.path});
    y += 54;
  }
  end_guide_pane(c, s, y + 12);
}

void draw_lesson_bar(PanelContext& c) {
  std::string text;
  if (c.lesson != nullptr) {
    text = tr("{1}, step {2} of {3}", c.lesson->number(), c.lesson->walk().step() + 1,
              c.lesson->walk().lesson().steps.size());
  } else if (c.puzzle != nullptr) {
    text = c.puzzle->number().empty() ? c.puzzle->game().puzzle().title : c.puzzle->number();
  }
  if (text.empty()) return;
  Pane s(c.gui, "###lesson_bar", c.layout.lesson_bar, c.gui.theme->select);
  const scene::Theme& t = s.t();
  const float x = pane_margin(c.layout);
  const Touch touch = s.touch("lesson.bar", {0, 0, s.w(), s.h()});
  s.tip("lesson.bar", touch,
        {c.lesson != nullptr ? tr("Back to the text of the lesson") : tr("Back to the puzzle"), "",
         ""});
  scene::draw_icon(s.pen(), scene::Icon::kBook, x + 8, s.h() / 2, touch.hovered ? t.accent : t.ink);
  s.list().text(x + 28, s.h() / 2 + 5, text,
                {.size = 14, .color = touch.hovered ? t.accent : t.ink, .weight = 600});
  if (touch.clicked)
    c.out.emplace_back(c.state.faults_open && !c.layout.tabbed ? Action::kFaults
                                                               : Action::kInspector);
}

}  // namespace ui
