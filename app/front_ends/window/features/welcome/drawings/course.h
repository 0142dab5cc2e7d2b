// The course, which is a student's home: where to go on, the chapters, and a search by question.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "app/front_ends/window/common/panels.h"
#include "app/teaching/lesson/contents.h"

namespace ui {

// What the student has chosen there. It is forgotten when the course closes.
struct CourseView {
  std::optional<std::size_t> chapter{};  // none: the one with the next lesson
  std::string question{};
};

// Fills the window.
void draw_course(PanelContext& c, CourseView& view);

// Adds the chapter's lessons as a path, with its puzzles between them. `next` names the lesson to
// go on with, and `end` stands at the flag. `k` says how large all parts are.
void add_course_path(PanelContext& c, Column& column, const lesson::Chapter& chapter,
                     const std::string& next, const std::string& end, float k);
void draw_puzzle_piece(const scene::Pen& pen, scene::Point centre, float k, scene::Color color,
                       bool filled);

}  // namespace ui
