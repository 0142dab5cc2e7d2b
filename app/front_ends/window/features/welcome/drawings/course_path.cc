// The path through one chapter of the course. It goes on in further rows if the window is narrow.
#include <algorithm>
#include <cmath>
#include <vector>

#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/lessons/requests.h"
#include "app/front_ends/window/features/welcome/drawings/course.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/puzzle_run.h"

namespace ui {
namespace {

using lesson::Station;
using scene::Point;

class CoursePath {
 public:
  CoursePath(PanelContext& c, Surface& s, float k, float cell)
      : c_(c), learning_(c.part<Learning>()), s_(s), t_(s.t()), k_(k), cell_(cell) {}

  // What is open keeps its answers or moves. A begun lesson goes on at `step`, which counts from 1.
  void open(const Station& station, std::uint64_t step) const {
    const bool is_open = station.is_puzzle
                             ? c_.puzzle != nullptr && c_.puzzle->path() == station.path
                             : c_.lesson != nullptr && c_.lesson->path() == station.path;
    if (is_open) {
      c_.out.emplace_back(action::kLessons);
    } else if (step > 1) {
      c_.out.emplace_back(OpenAtStep{station.path, static_cast<std::size_t>(step - 1)});
    } else {
      c_.out.emplace_back(OpenFile{station.path});
    }
  }

  void draw_lesson(const Station& lesson, Point at, bool is_next, bool ends_row) const {
    const LessonStanding standing = learning_.standing(lesson.path);
    s_.list().line(at, {at.x + (ends_row ? cell_ / 2 : cell_), at.y},
                   {.stroke = standing.finished ? t_.ink : t_.divider, .width = 4});
    const std::string name = "course.lesson:" + lesson.name;
    const Touch touch = s_.touch(name, {at.x - cell_ / 2 + 4, at.y - 26 * k_, cell_ - 8, 106 * k_});
    std::string more = tr("{1} minutes", lesson.front.minutes);
    if (standing.step > 0 && !standing.finished)
      more = tr("step {1} of {2}", standing.step, standing.steps);
    if (standing.step > 0 && standing.questions > 0)
      more += " · " + tr("{1} of {2} right", standing.right, standing.questions);
    s_.tip(name, touch, {lesson.idea(), more});
    if (touch.clicked) open(lesson, standing.finished ? 0 : standing.step);
    const bool is_lit = is_next || standing.finished;
    const float r = (is_next ? 25 : 20) * k_;
    if (is_next)
      s_.list().circle(at.x, at.y, r + 6 * k_,
                       {.fill = t_.canvas, .stroke = t_.warn, .width = 2.5F});
    s_.list().circle(at.x, at.y, r,
                     {.fill = is_lit ? t_.accent : t_.panel,
                      .stroke = is_lit || touch.hovered ? t_.accent : t_.control,
                      .width = 2});
    if (standing.finished && !is_next) {
      scene::draw_icon(s_.pen(), scene::Icon::kCheck, at.x, at.y, t_.on_accent, 1.3F * k_);
    } else {
      const scene::Style number = centred(is_next ? 22 : 16, is_lit ? t_.on_accent : t_.ink2, 600);
      s_.list().text(at.x, at.y + 0.36F * number.size, std::to_string(lesson.number), number);
    }
    draw_label(lesson.short_title(), at, is_next || touch.hovered);
  }

  // `place` counts from the middle of the puzzles that follow one lesson.
  void draw_puzzle(const Station& puzzle, Point after, float place) const {
    const Point foot{after.x + cell_ / 2, after.y}, at{foot.x + 26 * k_ * place, foot.y - 42 * k_};
    const auto best = learning_.memory().best(puzzle.name);
    const std::string name = "course.puzzle:" + puzzle.name;
    const Touch touch = s_.touch(name, {at.x - 13 * k_, at.y - 15 * k_, 26 * k_, 30 * k_});
    s_.tip(name, touch,
           {puzzle.front.title, best ? tr("Solved. Your best number of moves: {1}", *best)
                                     : tr("Puzzle {1}", puzzle.number)});
    s_.list().line({foot.x, foot.y - 28 * k_}, foot, {.stroke = t_.divider, .width = 1.5F});
    draw_puzzle_piece(s_.pen(), at, k_, best || touch.hovered ? t_.accent : t_.ink3,
                      best.has_value());
    if (touch.clicked) open(puzzle, 0);
  }

  void draw_flag(const std::string& words, Point at) const {
    s_.list().circle(at.x, at.y, 6 * k_, {.fill = t_.ink});
    s_.list().line(at, {at.x, at.y - 46 * k_}, {.stroke = t_.ink, .width = 2.5F});
    s_.list().path(
        {{at.x, at.y - 46 * k_}, {at.x + 32 * k_, at.y - 35 * k_}, {at.x, at.y - 24 * k_}}, true,
        {.fill = t_.ink});
    draw_label(words, at, true);
  }

 private:
  scene::Style centred(float size, scene::Color color, int weight) const {
    scene::Style style{
        .size = std::max(13.0F, std::round(size * k_)), .color = color, .weight = weight};
    style.anchor = scene::Anchor::kMiddle;
    return style;
  }

  void draw_label(const std::string& words, Point at, bool is_lit) const {
    const scene::Style style = centred(14, is_lit ? t_.ink : t_.ink2, is_lit ? 600 : 400);
    float y = at.y + 52 * k_;
    for (const std::string& line : wrapped(s_.list().measure(), words, cell_ - 6, style)) {
      s_.list().text(at.x, y, line, style);
      y += style.size + 5;
    }
  }

  PanelContext& c_;
  Learning& learning_;
  Surface& s_;
  const scene::Theme& t_;
  const float k_, cell_;
};

}  // namespace

void draw_puzzle_piece(const scene::Pen& pen, Point centre, float k, scene::Color color,
                       bool filled) {
  const scene::Paint paint = filled ? scene::Paint{.fill = color} : pen.stroked(color, 1.5F);
  const scene::Box body{centre.x - 10 * k, centre.y - 6 * k, 16 * k, 16 * k};
  const Point top{centre.x - 2 * k, body.y - 2 * k}, right{body.right() + 2 * k, centre.y + 2 * k};
  pen.list.rect(body, 2, paint);
  for (const Point knob : {top, right}) pen.list.circle(knob.x, knob.y, 3.6F * k, paint);
  if (!filled) pen.list.rect(body.inset(1.5F), 1, {.fill = pen.t.canvas});
  pen.list.circle(body.x, right.y, 3 * k, {.fill = pen.t.canvas});
}

void add_course_path(PanelContext& c, Column& column, const lesson::Chapter& chapter,
                     const std::string& next, const std::string& end, float k) {
  const std::vector<Station>& all = chapter.stations;
  const auto is_lesson = [](const Station& one) { return !one.is_puzzle; };
  // The flag takes a cell, too.
  const auto cells = static_cast<float>(std::count_if(all.begin(), all.end(), is_lesson) + 1);
  const float rows =
      std::ceil(cells / std::max(1.0F, std::floor(column.width() / std::max(84.0F, 90 * k))));
  const float in_row = std::ceil(cells / rows), cell = column.width() / in_row, high = 150 * k + 8;
  const scene::Box box = column.picture(rows * high);
  const CoursePath path(c, column.surface(), k, cell);
  float place = 0;
  const auto centre = [&] {
    return Point{box.x + cell * (std::fmod(place, in_row) + 0.5F),
                 box.y + high * std::floor(place / in_row) + 64 * k};
  };
  for (auto one = all.begin(); one != all.end(); ++place) {
    const auto following = std::find_if(one + 1, all.end(), is_lesson);
    path.draw_lesson(*one, centre(), one->name == next, std::fmod(place + 1, in_row) == 0);
    float side = -static_cast<float>(following - one - 2) / 2;
    for (++one; one != following; ++one) path.draw_puzzle(*one, centre(), side++);
  }
  path.draw_flag(end, centre());
}

}  // namespace ui
