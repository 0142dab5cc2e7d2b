// What the panels of lessons and puzzles can ask for.
#pragma once

#include <cstdint>
#include <string>

#include "app/front_ends/window/common/requests.h"

namespace ui {

struct AnswerLesson {
  std::size_t choice = 0;
};
struct PressMove {
  std::size_t move = 0;  // a place in lesson::Task::moves
};
struct GoToStep {
  std::size_t step = 0;
};
// Opens the lesson or puzzle again, under this model.
struct PlayUnderRules {
  std::string path;
  std::uint64_t rules = 0;
};
struct OpenAtStep {
  std::string path;
  std::size_t step = 0;
};
struct HandIn {
  std::string path, name;
};
struct ForgetLearnt {};

void carry_out(const AnswerLesson& ask, Common& app);
void carry_out(const PressMove& ask, Common& app);
void carry_out(const GoToStep& ask, Common& app);
void carry_out(const PlayUnderRules& ask, Common& app);
void carry_out(const OpenAtStep& ask, Common& app);
void carry_out(const HandIn& ask, Common& app);
void carry_out(const ForgetLearnt& ask, Common& app);

}  // namespace ui
