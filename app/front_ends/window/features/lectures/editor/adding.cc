// The lecture editor's left column: lectures to copy, the user's own scenes, and the lessons.
#include <algorithm>
#include <vector>

#include "app/front_ends/window/features/lectures/editor/screen.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lectures/requests.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/teaching/lesson/library.h"

namespace ui::lecture_screen {
namespace {

constexpr float kControlsHeight = 338, kLessonRowHeight = 39;

void draw_origin(PanelContext& c, LectureEditor& editor, Surface& s, const scene::Box& box) {
  const Touch touch = s.touch("editor.origin", box);
  const std::string& origin = editor.view.origin;
  const float x = box.right() - 22, y = box.y + box.h / 2;
  s.list().rect(box, 6,
                {.fill = touch.hovered ? s.t().select : scene::Color{}, .stroke = s.t().control});
  put_line(s, box.x + 14, y, origin.empty() ? tr("Choose a lecture") : origin, box.w - 50,
           {.size = 16, .color = origin.empty() ? s.t().ink2 : s.t().ink});
  s.list().path({{x - 6, y - 3}, {x, y + 3}, {x + 6, y - 3}}, false, s.pen().rounded(s.t().ink, 2));
  if (touch.clicked) ImGui::OpenPopup("origin");
  if (!ImGui::IsPopupOpen("origin")) return;
  std::vector<MenuItem> items;
  std::vector<std::string> paths;
  for (const LessonEntry& entry : c.part<Guide>().lessons()) {
    if (!entry.lecture) continue;
    items.push_back({"editor.origin:" + entry.name, entry.title});
    paths.push_back(entry.path);
  }
  items.push_back({"editor.origin:empty", tr("An empty lecture")});
  paths.emplace_back();
  if (const int chosen = menu(c.gui, "origin", s.at(box.x, box.bottom() + 4), "", items);
      chosen >= 0)
    c.out.emplace_back(
        EditLecture{.what = LectureEdit::kOpen, .text = paths[static_cast<std::size_t>(chosen)]});
}

// Returns the lessons that have all the words, the most relevant first.
std::vector<const LessonEntry*> lessons_matching(const PanelContext& c, const std::string& search) {
  const lesson::WordSearch& lessons = c.part<Guide>().search();
  std::vector<const LessonEntry*> matching;
  for (const lesson::WordSearch::Found& found : lessons.find(search)) {
    for (const LessonEntry& entry : c.part<Guide>().lessons()) {
      if (found.has_all_words && entry.path == lessons.entries()[found.entry].path)
        matching.push_back(&entry);
    }
  }
  return matching;
}

void send_lesson(PanelContext& c, const LessonEntry& entry) {
  c.out.emplace_back(
      EditLecture{.what = LectureEdit::kAddLesson, .text = split_path(entry.path).rest});
}

void draw_adding_controls(PanelContext& c, LectureEditor& editor, Surface& s) {
  const float width = s.w() - 2 * kRim, half = width / 2 - 4;
  put_line(s, kRim, 28, tr("Start from a copy of"), width, strong_text(s));
  draw_origin(c, editor, s, {kRim, 52, width, 40});
  put_line(s, kRim, 126, tr("Add your own"), width, strong_text(s));
  const std::string play = tr("Play a run") + " ›";
  const float link = s.list().width(play, soft_text(s)) + 12;
  if (button(s, "editor.play_run", {kRim + width - link, 112, link, 28},
             {.label = play, .kind = ButtonKind::kQuiet}))
    c.out.emplace_back(EditLecture{LectureEdit::kPlayRun});
  const auto add = [&](const char* name, scene::Point at, const ButtonOptions& options,
                       LectureEdit what) {
    if (button(s, name, {kRim + at.x, at.y, half, 40}, options))
      c.out.emplace_back(EditLecture{what});
  };
  add("editor.add_current", {0, 148},
      {.label = c.state.shown.has(Show::kStory) ? tr("Current story") : tr("Current run"),
       .tip = {tr("Add what you have last played or told in this window")}},
      LectureEdit::kAddCurrentRun);
  add("editor.add_run", {half + 8, 148}, {.label = tr("Run or story…")}, LectureEdit::kAskForRun);
  add("editor.add_picture", {0, 196},
      {.label = tr("Picture…"), .tip = {tr("You can also drop several pictures on the window")}},
      LectureEdit::kAskForPicture);
  add("editor.add_title", {half + 8, 196}, {.label = tr("Slide")}, LectureEdit::kAddTitle);
  put_line(s, kRim, 270, tr("Add a lesson"), width, strong_text(s));
  const InputOptions options{.hint = tr("Search {1} lessons", lessons_matching(c, "").size()),
                             .mono = false,
                             .flags = ImGuiInputTextFlags_AutoSelectAll};
  if (!input(s, "editor.search", {kRim, 292, width, 38}, editor.view.search, options)) return;
  if (const auto found = lessons_matching(c, editor.view.search); found.size() == 1)
    send_lesson(c, *found.front());
}

void draw_lesson_row(PanelContext& c, LectureEditor& editor, Surface& s, const scene::Box& row,
                     const LessonEntry& entry) {
  const auto& scenes = editor.draft().scenes();
  const bool used =
      std::any_of(scenes.begin(), scenes.end(), [&](const own_lecture::DraftScene& one) {
        return one.facts->kind == own_lecture::SceneFacts::Kind::kLesson &&
               lesson::name_of(one.facts->path) == entry.name;
      });
  const std::string name = "editor.lesson:" + entry.name;
  const Touch touch = s.touch(name, row);
  s.tip(name, touch, {entry.title, entry.goal});
  if (touch.clicked) send_lesson(c, entry);
  const float y = row.y + row.h / 2, x = row.right() - 17;
  const scene::Style aside = soft_text(s, scene::Anchor::kEnd);
  const std::string minutes = used ? "" : tr("{1} min", entry.minutes);
  put_line(s, row.x + 16, y, entry.number, 24, aside);
  put_line(s, row.x + 24, y, entry.title, row.w - 66 - s.list().width(minutes, aside),
           {.size = row.w < 250 ? 14.0F : 16.0F, .color = used ? s.t().ink2 : s.t().ink});
  if (used) return scene::draw_icon(s.pen(), scene::Icon::kCheck, x, y, s.t().control);
  put_line(s, x - 21, y, minutes, row.w, aside);
  s.list().rect({x - 15, y - 15, 30, 30}, 7, {.fill = touch.hovered ? s.t().select : s.t().raised});
  s.list().line({x - 6, y}, {x + 6, y}, s.pen().rounded(s.t().ink, 2));
  s.list().line({x, y - 6}, {x, y + 6}, s.pen().rounded(s.t().ink, 2));
}

void draw_lesson_rows(PanelContext& c, LectureEditor& editor, Surface& s, float y) {
  const std::vector<const LessonEntry*> found = lessons_matching(c, editor.view.search);
  if (found.empty())
    put_line(s, kRim, y + 20, tr("No lesson has these words."), s.w() - 2 * kRim, soft_text(s));
  for (const LessonEntry* entry : found) {
    const scene::Box row{kRim, y + 4, s.w() - 2 * kRim, kLessonRowHeight - 4};
    if (s.visible(row)) draw_lesson_row(c, editor, s, row, *entry);
    y += kLessonRowHeight;
  }
  s.content(y + kRim);
}

}  // namespace

void draw_adding(PanelContext& c, LectureEditor& editor, scene::Box box) {
  // In a low window the controls scroll together with the lessons.
  const bool low = box.h < kControlsHeight + 3 * kLessonRowHeight;
  const std::string searched = editor.view.search;
  if (!low) {
    Pane controls(c.gui, "###editor.adding", cut_top(box, kControlsHeight), c.gui.theme->canvas);
    draw_adding_controls(c, editor, controls);
  }
  Pane s(c.gui, "###editor.lessons", box, c.gui.theme->canvas, true);
  if (searched != editor.view.search) ImGui::SetScrollY(0);
  if (low) draw_adding_controls(c, editor, s);
  draw_lesson_rows(c, editor, s, low ? kControlsHeight : 0);
}

}  // namespace ui::lecture_screen
