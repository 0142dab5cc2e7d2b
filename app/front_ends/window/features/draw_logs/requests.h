// What the panels of Draw logs and Practice can ask for.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "app/front_ends/window/common/requests.h"
#include "app/teaching/exercises/problem.h"

namespace ui {

struct Redraw {
  drawn::Drawing drawing;
};
struct StartFrom {
  std::string origin;  // see SettingUp::start_from()
};
struct ReadLogs {
  std::string text;
};
struct SetStartOption {
  std::string key, value;
};
struct ShowProof {
  std::string title, scenario;
};
struct Pose {
  exercises::Problem problem;
};
struct Practise {
  std::uint64_t level = 1;
};
struct AnswerProblem {
  std::optional<std::size_t> option{};  // nullopt: only show the answer
};
struct CloseProblem {};

void carry_out(const Redraw& ask, Common& app);
void carry_out(const StartFrom& ask, Common& app);
void carry_out(const ReadLogs& ask, Common& app);
void carry_out(const SetStartOption& ask, Common& app);
void carry_out(const ShowProof& ask, Common& app);
void carry_out(const Pose& ask, Common& app);
void carry_out(const Practise& ask, Common& app);
void carry_out(const AnswerProblem& ask, Common& app);
void carry_out(const CloseProblem& ask, Common& app);

}  // namespace ui
