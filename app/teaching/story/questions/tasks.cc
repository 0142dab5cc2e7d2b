#include "app/teaching/story/questions/tasks.h"

#include <algorithm>
#include <variant>

#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/orders.h"
#include "app/teaching/story/played/moment.h"
#include "app/teaching/story/questions/task_goal.h"

namespace story {
namespace {

// A timer that is set only stands in for chance, and the kind of network only sets the scene.
const sim::Command* command_for_learner(const scenario::Statement& statement) {
  const auto* command = std::get_if<sim::Command>(&statement.what);
  if (command == nullptr || std::holds_alternative<sim::SetTimer>(*command)) return nullptr;
  return std::holds_alternative<sim::SetNetwork>(*command) ? nullptr : command;
}

bool decides_a_question(const lesson::Lesson& lesson, const lesson::Commands& block) {
  bool open = false;
  for (const lesson::Step& step : lesson.steps) {
    for (const lesson::Part& part : step.parts) {
      const auto* commands = std::get_if<lesson::Commands>(&part);
      if (commands == &block) return open;
      if (commands != nullptr || std::holds_alternative<lesson::Goal>(part)) open = false;
      open = open || std::holds_alternative<lesson::Predict>(part);
    }
  }
  return false;
}

// Returns 0 unless exactly one node leads.
raft::NodeId only_leader_of(const Result<Moment>& moment) {
  return moment && moment->leaders().size() == 1 ? moment->leaders().front()->id : raft::kNoNode;
}

}  // namespace

std::string task_goal(Played& played, std::size_t start, std::size_t line) {
  const auto own = played.statements.find(line);
  if (own == played.statements.end()) return "";
  const auto* command = std::get_if<sim::Command>(&own->second.statement.what);
  if (command == nullptr) return "";
  const raft::NodeId first = only_leader_of(
      moment_at(played.session, played.statements.lower_bound(start)->second.span.from));
  const Result<Moment> now = moment_at(played.session, own->second.span.from);
  if (!now) return words::order_words(*command, scenario::print(*command));
  return words::order_words(
      *command, scenario::print(*command),
      {&played.session.view(), only_leader_of(now) == first ? first : raft::kNoNode});
}

std::vector<Task> tasks_of(Played& played, std::size_t step) {
  const lesson::Lesson& lesson = played.lesson;
  std::vector<Task> tasks;
  if (step >= played.parts.size() || lesson.steps[step].goal() != nullptr) return tasks;
  for (const lesson::Commands* block : lesson::parts_of<lesson::Commands>(lesson.steps[step])) {
    // The header's lines must stay in a block of their own, which would decide an open question.
    const bool has_header = block == lesson::parts_of<lesson::Commands>(lesson.steps).front();
    const bool decides = decides_a_question(lesson, *block);
    if (block->doing != lesson::Doing::kShown || (has_header && decides)) continue;
    for (const scenario::Statement& statement : block->statements) {
      const sim::Command* command = command_for_learner(statement);
      if (command == nullptr) continue;
      const bool is_first = !has_header && &statement == &block->statements.front();
      tasks.push_back({static_cast<std::size_t>(statement.place.line), scenario::print(*command),
                       decides || is_first});
      if (decides) break;
    }
  }
  constexpr std::ptrdiff_t kMostTasks = 3;
  if (std::ssize(tasks) > kMostTasks) tasks.erase(tasks.begin(), tasks.end() - kMostTasks);
  for (Task& task : tasks) {
    std::size_t start = task.line;
    for (const lesson::Commands* block : lesson::parts_of<lesson::Commands>(lesson.steps[step])) {
      if (task.takes_block && block->line < task.line) start = block->line;
    }
    task.goal = task_goal(played, start, task.line);
  }
  return tasks;
}

}  // namespace story
