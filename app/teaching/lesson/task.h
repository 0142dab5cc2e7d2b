// A task as a student meets it: its goal in words, and its model answer as moves, one for each
// button. The window, the pages and the terminal all offer these.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "app/simulation/cluster/cluster.h"
#include "app/teaching/lesson/lesson.h"

namespace lesson {

// What one button does: a command, and the time that the author lets pass after it.
struct Move {
  words::Phrase label{};
  std::optional<sim::Command> command{};  // nullopt: it only lets time pass
  std::vector<scenario::Statement> statements{};
};

struct Task {
  // First the `model` moves of the model answer, then one that waits, then those of `try:` lines.
  // The model's last move also plays all that the author does after the goal holds.
  std::vector<Move> moves{};
  std::size_t model = 1;
  // The blocks that the lesson itself plays between the model answer and the goal.
  std::vector<scenario::Statement> afterwards{};
  Buttons buttons = Buttons::kShown;
  words::Phrase goal{};  // made from the predicate or the deed
};

// `goal` is null for a lesson's opening. `answer` may be empty.
Task plan_task(std::span<const scenario::Statement> answer, const Goal* goal,
               const sim::Cluster& start);
Task plan_task(const Step& step, const sim::Cluster& start);

// Returns the author's words, or else the task's own, as a sentence.
Text goal_sentence(const Goal& goal, const Task& task);

// What a student reads who has reached the goal with other commands, or can no longer reach it.
std::string own_run_words();
std::string out_of_reach_words();

struct Offer {
  enum class State : std::uint8_t {
    kMade,
    kNext,    // gold marks it
    kLater,   // it cannot be pressed yet
    kChoice,  // one of several, and nothing says which one is right
  };
  std::size_t move = 0;  // a place in Task::moves
  State state = State::kNext;

  bool can_be_pressed() const { return state == State::kNext || state == State::kChoice; }
};
inline constexpr std::size_t kMostButtons = 3;
// Returns the buttons after `made` moves of the model answer.
std::vector<Offer> offers_of(const Task& task, std::size_t made, bool has_seen_hint);

}  // namespace lesson
