// The lecturer's screen: what the class sees, what the next press shows, the notes and the clock.
#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <vector>

#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lectures/audience.h"
#include "app/front_ends/window/features/lectures/drawings/lecturer_parts.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lectures/panels/class_view.h"
#include "app/front_ends/window/features/lectures/panels/hall.h"
#include "app/front_ends/window/features/lectures/phones.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/panels/lessons.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/widgets/rich_text.h"

namespace ui {
namespace {

constexpr float kSlideShape = 9.0F / 16;

struct LecturerLayout {
  float margin = 0;
  scene::Box head, sees, picture, bar, buttons, status, next, notes, scenes;  // `next` may be empty
};

LecturerLayout lay_lecturer(const Layout& window, bool has_scenes) {
  const bool small = window.small;
  LecturerLayout l;
  l.margin = small ? 12 : 32;
  scene::Box rest{0, 0, window.w, window.h};
  l.head = cut_top(rest, small ? 48 : 64);
  if (has_scenes) l.scenes = cut_bottom(rest, small ? 68 : 116);
  rest = {l.margin, rest.y, rest.w - 2 * l.margin, rest.h};
  const float sees = small ? 40 : 48, status = small ? 98 : 104, gap = 8;
  // In an upright window, the notes stand below everything else.
  const bool upright = window.w < window.h;
  float wide = upright ? rest.w : 0.645F * rest.w;
  // The bar has one row from this width on.
  constexpr float kWholeBar = 615;
  const float buttons = small ? 36 : 42, bar = wide < kWholeBar ? 60 : 32;
  const float high = std::max(
      1.0F,
      std::round(std::min(kSlideShape * wide, rest.h - sees - bar - buttons - 3 * gap - status)));
  if (!upright)
    wide = std::clamp(high / kSlideShape, wide < kWholeBar ? 0.5F * rest.w : kWholeBar, wide);
  scene::Box left = upright ? rest : cut_left(rest, std::round(wide));
  l.sees = cut_top(left, sees);
  l.picture = cut_top(left, high);
  l.picture.x += (l.picture.w - high / kSlideShape) / 2;
  l.picture.w = high / kSlideShape;
  cut_top(left, gap);
  l.bar = cut_top(left, bar);
  cut_top(left, gap);
  l.buttons = cut_top(left, buttons);
  cut_top(left, gap);
  l.status = upright ? cut_top(left, status) : left;
  if (upright) {
    l.notes = left;
    return l;
  }
  cut_left(rest, l.margin);
  l.next = cut_top(rest, sees + std::round(std::min(kSlideShape * rest.w, 0.4F * rest.h)));
  l.notes = rest;
  return l;
}

std::string clock_text(std::uint64_t seconds) {
  const std::string rest = std::to_string(seconds % 60);
  return std::to_string(seconds / 60) + (rest.size() < 2 ? ":0" : ":") + rest;
}

// The actions that a lecturer needs seldom. All others are in the palette, and keep their keys.
void draw_lecturer_menu(PanelContext& c, ImVec2 at) {
  constexpr std::array kActions = {action::kSecondWindow, action::kDemo,       action::kRoom,
                                   action::kPropose,      action::kSceneStart, action::kLessonStart,
                                   action::kRestartClock, action::kLessons,    action::kPalette,
                                   action::kNotes};
  if (!ImGui::IsPopupOpen("lecturer")) return;
  std::vector<MenuItem> items;
  for (const Action action : kActions) {
    const ActionInfo& row = info(action);
    const auto* does = std::get_if<OnWindow>(&row.does);
    const std::string why_off = c.why_off(action);
    items.push_back({"notes." + std::string(row.action.name), tr(row.label), key_of(row),
                     why_off.empty(), does != nullptr && does->on != nullptr && does->on(c.state),
                     why_off});
  }
  if (const int chosen = menu(c.gui, "lecturer", at, "", items); chosen >= 0)
    c.out.emplace_back(kActions[static_cast<std::size_t>(chosen)]);
}

void draw_lecturer_head(PanelContext& c, const LecturerLayout& l,
                        const presenting::Lecture* lecture) {
  Pane s(c.gui, "###notes_head", l.head, c.gui.theme->panel);
  bool opens_menu = false;
  scene::Box more;
  draw_centred(s, l.margin, [&](Column& column) {
    const Type& type = column.type();
    scene::Style figures = bold(type.figure);
    figures.size = c.layout.small ? 20 : 30;
    const std::uint64_t seconds = c.part<Lecture>().seconds();
    const std::string plan =
        lecture == nullptr || c.layout.narrow
            ? ""
            : tr("of {1} min", lecture->playlist().minutes()) + " · " + lecture->timing(seconds);
    const std::string title =
        lecture == nullptr ? tr("Lecturer's notes") : lecture->playlist().title;
    column.line({c.layout.narrow ? piece::none() : piece::text(title, type.subtitle), piece::fill(),
                 piece::label(clock_text(seconds), figures), piece::text(plan, type.soft),
                 piece::space(Gap::kLarge),
                 c.layout.narrow
                     ? piece::none()
                     : piece::button("lecture.lessons",
                                     {.label = tr("Lessons…"),
                                      .tip = {tr("Show a lesson, and then return to this slide"),
                                              key_of(info(action::kLessons))}},
                                     c.sends(action::kLessons)),
                 piece::located(more, piece::button("lecture.more", {.label = tr("More…")},
                                                    [&opens_menu] { opens_menu = true; })),
                 piece::button("notes.end", {.label = tr("End the lecture")},
                               c.sends(action::kEndLecture))});
  });
  if (opens_menu) ImGui::OpenPopup("lecturer");
  draw_lecturer_menu(c, s.at(more.x, more.bottom() + 4));
}

void draw_next_press(PanelContext& c, const LecturerLayout& l, presenting::Lecture& lecture) {
  {
    Pane s(c.gui, "###notes_next_title", {l.next.x, l.next.y, l.next.w, l.sees.h}, {});
    draw_centred(s, 0, [&lecture](Column& column) {
      column.line(
          {piece::text(tr(lecture.improvises() ? "The script waits here" : "The next press shows"),
                       colored(column.type().heading, column.theme().ink2))});
    });
  }
  const presenting::Lecture::Upcoming upcoming =
      c.part<Lecture>().upcoming(c.part<Phones>().covers());
  const float high = l.next.h - l.sees.h;
  Pane s(c.gui, "###notes_next", {l.next.x, l.next.y + l.sees.h, high / kSlideShape, high},
         c.gui.theme->panel);
  if (upcoming.sight == nullptr) return;
  presenting::Sight sight = *upcoming.sight;
  c.part<Phones>().add_to_preview(sight, c.part<Audience>().shown_hands(), upcoming.answers);
  c.part<Audience>().draw(Audience::Place::kNextPress, {s.list(), scene::projector_theme()},
                          {0, 0, s.w(), s.h()}, sight);
  s.flush();
  s.list().rect({0, 0, s.w(), s.h()}, 0, {.stroke = s.t().divider, .width = 2});
}

// A paragraph that begins in bold, such as "**Ask** why.", gets those words as a label above it.
void add_lecture_notes(Column& column, const std::vector<lesson::Block>& blocks,
                       const scene::Style& style, const std::string& file) {
  std::vector<lesson::Block> rest;
  for (lesson::Block block : blocks) {
    if (block.kind == lesson::BlockKind::kParagraph && block.depth == 0 && !block.text.empty() &&
        block.text.front().strong) {
      add_prose(column, std::exchange(rest, {}), style, file);
      column.gap(Gap::kLarge);
      column.text(block.text.front().text, colored(column.type().heading, column.theme().ink2));
      column.gap(Gap::kTight);
      block.text.erase(block.text.begin());
      if (block.text.empty()) continue;
      std::string& start = block.text.front().text;
      for (const std::string_view sign : {":", "：", " "}) {
        if (start.starts_with(sign)) start.erase(0, sign.size());
      }
    }
    rest.push_back(std::move(block));
  }
  add_prose(column, rest, style, file);
}

void draw_lecture_notes(PanelContext& c, const scene::Box& box, presenting::Lecture* lecture) {
  Pane s(c.gui, "###notes", {box.x, box.y, box.w + 10, box.h}, {}, true);
  Column column(s, scene::Point{0, length(Gap::kMedium)}, box.w);
  const scene::Style style{.size = c.layout.small ? 16.0F : 22.0F, .color = s.t().ink};
  if (lecture == nullptr) {
    column.paragraph(tr("Notes stand in lessons. Open one [F2], or a lecture: lessons and runs in "
                        "their order, with minutes."),
                     column.type().soft);
  } else {
    column.paragraph(c.part<Lecture>().upcoming(c.part<Phones>().covers()).remark,
                     column.type().soft);
    column.gap(Gap::kLarge);
    const presenting::SceneScript& script = lecture->script();
    if (lecture->improvises()) {
      const std::vector<std::string> headlines = lecture->since_leaving();
      if (!headlines.empty())
        column.text(tr("Since you left it"), colored(column.type().heading, s.t().ink2));
      for (const std::string& headline : headlines)
        column.paragraph(headline,
                         &headline == &headlines.back() ? style : colored(style, s.t().ink2));
    } else {
      add_lecture_notes(column, script.notes_at(lecture->place().press), style,
                        script.lesson ? script.lesson->file : "");
    }
  }
  c.part<Phones>().add_controls(c, column);
  column.scroll_if_needed();
}

}  // namespace

scene::Box side_of_lecturer_screen(const Layout& window) {
  const LecturerLayout l = lay_lecturer(window, true);
  const float left = l.next.h > 0 ? l.next.x - l.margin / 2 : 0, top = window.notes ? l.head.h : 0;
  return {left, top, window.w - left, window.h - top};
}

void draw_lecturer_screen(PanelContext& c) {
  presenting::Lecture* const lecture =
      c.part<Audience>().sees_lecture() ? c.part<Lecture>().now() : nullptr;
  const LecturerLayout l = lay_lecturer(c.layout, lecture != nullptr);
  const presenting::Lecture* const waiting = c.part<Lecture>().waiting();
  draw_lecturer_head(c, l, waiting != nullptr ? waiting : lecture);
  {
    Pane s(c.gui, "###notes_wall", l.sees, {});
    draw_centred(s, 0, [&c](Column& column) { add_wall_buttons(c, column); });
  }
  draw_class_view(c, shaped_like_wall(c.state, l.picture), scene::projector_theme());
  draw_lecture_bar(c, l.bar);
  draw_lecture_buttons(c, l.buttons, lecture);
  draw_lecture_status(c, l.status, lecture);
  scene::Box notes = l.notes;
  if (lecture != nullptr && l.next.h > 0) {
    draw_next_press(c, l, *lecture);
  } else {
    notes = {notes.x, notes.y - l.next.h, notes.w, notes.h + l.next.h};
  }
  if (notes.h > 1) draw_lecture_notes(c, notes, lecture);
  if (lecture != nullptr) draw_lecture_scenes(c, l.scenes, *lecture);
}

}  // namespace ui
