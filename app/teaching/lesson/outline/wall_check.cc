#include "app/teaching/lesson/outline/wall_check.h"

#include <set>

#include "app/support/characters/line_breaks.h"
#include "app/support/files/image.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/outline/outline.h"
#include "app/teaching/lesson/outline/premise.h"
#include "app/teaching/lesson/wall_figures.h"

namespace story {
namespace {

void check_wall_code(const lesson::Block& code, std::vector<lesson::Complaint>& complaints) {
  const std::vector<std::string> lines = lesson::code_lines(code);
  if (lines.size() > lesson::kMostCodeLines) {
    complaints.emplace_back(code.line, "this code has " + std::to_string(lines.size()) +
                                           " lines, and a slide holds " +
                                           std::to_string(lesson::kMostCodeLines) +
                                           "; put the rest below another headline");
  }
  if (!lesson::marked_lines(code))
    complaints.emplace_back(code.line, "mark expects lines of this block, such as mark 1 3-4");
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const std::size_t columns = characters::columns_of(lines[i]);
    if (columns <= lesson::kMostCodeColumns) continue;
    complaints.emplace_back(code.line + i + (code.fenced ? 1 : 0),
                            "this line of code is " + std::to_string(columns) +
                                " characters wide, and a slide holds " +
                                std::to_string(lesson::kMostCodeColumns) + "; break or shorten it");
  }
}

}  // namespace

std::vector<std::string> picture_problems(const lesson::Lesson& lesson) {
  std::vector<std::string> problems;
  for (const lesson::Step& step : lesson.steps) {
    for (const lesson::Block& block : step.wall) {
      if (block.kind != lesson::BlockKind::kPicture) continue;
      const auto path = lesson::picture_path(lesson.file, block.code);
      const auto read = path ? files::read_pixels(*path) : path.error();
      if (!read) problems.push_back(lesson::at_line(lesson.file, block.line, read.error().message));
    }
  }
  return problems;
}

std::vector<std::string> figure_problems(const lesson::Lesson& lesson) {
  std::vector<lesson::Complaint> complaints;
  for (const lesson::Step& step : lesson.steps) {
    std::set<std::size_t> owners;
    for (const lesson::Block& block : step.wall) {
      if (!lesson::is_figure(block)) continue;
      if (!owners.insert(lesson::owner_of(step, block)).second)
        complaints.emplace_back(
            block.line,
            "a slide shows one block of code or one picture; put this one below another headline");
      if (block.kind == lesson::BlockKind::kCode) check_wall_code(block, complaints);
    }
  }
  return lesson::errors_of(lesson.file, complaints);
}

std::vector<std::string> premise_problems(const Played& played) {
  const auto questions = lesson::parts_of<lesson::Predict>(played.lesson.steps);
  const Outline outline = outline_of(played);
  std::vector<std::string> problems;
  for (const Scene& scene : outline.scenes) {
    const std::uint64_t commands = premise_in(scene.focus);
    if (scene.kind != SceneKind::kQuestion || commands == 0 ||
        end_of_premise(played, *questions[scene.question], commands))
      continue;
    problems.push_back(lesson::at_line(
        played.lesson.file, scene.focus.line,
        "show premise " + std::to_string(commands) +
            " needs a block with that many commands after the question, in the same step"));
  }
  return problems;
}

}  // namespace story
