#include "app/teaching/lesson/task.h"

#include <algorithm>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/orders.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/deed.h"
#include "app/teaching/lesson/goal_words.h"
#include "app/teaching/lesson/rehearsal.h"

namespace lesson {
namespace {

Move waiting_move() { return {words::phrase("Let time pass")}; }

bool ends_task(const Goal& goal, const Move& move, const sim::Cluster& after) {
  const std::optional<sim::Command> deed = deed_of(goal);
  if (!deed) return scenario::evaluate(goal.predicate, after.view());
  return counts_as(*move.command, *deed);
}

}  // namespace

Task plan_task(std::span<const scenario::Statement> answer, const Goal* goal,
               const sim::Cluster& start) {
  Task task{{waiting_move()}};
  Rehearsal rehearsal(start, nullptr);
  bool is_over = false;
  for (const scenario::Statement& written : answer) {
    // `crash leader` gets a button that names the node, and `crash n1 n2` gets two.
    const auto meant = scenario::resolve(written, rehearsal.cluster().view());
    for (const scenario::Statement& statement : meant ? *meant : std::vector{written}) {
      const sim::Command* command = scenario::known_command(statement);
      if (command != nullptr && task.moves.back().command && !is_over) {
        is_over = goal != nullptr && ends_task(*goal, task.moves.back(), rehearsal.cluster());
        if (!is_over) task.moves.emplace_back();
      }
      Move& move = task.moves.back();
      if (command != nullptr && !is_over) {
        move.label = words::button_words(*command, rehearsal.cluster().view());
        move.command = *command;
      }
      move.statements.push_back(statement);
      rehearsal.play(statement);
    }
  }
  task.model = task.moves.size();
  task.moves.push_back(waiting_move());
  if (goal == nullptr) return task;
  task.buttons = goal->buttons;
  for (const sim::Command& other : goal->others)
    task.moves.push_back({words::button_words(other, start.view()), other, {{other, goal->place}}});
  const std::optional<sim::Command> deed = deed_of(*goal);
  task.goal = deed ? words::order_phrase(*deed, scenario::print(*deed), start.view())
                   : goal_words(goal->predicate, rehearsal.cluster().view());
  return task;
}

Task plan_task(const Step& step, const sim::Cluster& start) {
  const Commands* answer = step.by_hand();
  if (answer == nullptr) return plan_task({}, step.goal(), start);
  Task task = plan_task(answer->statements, step.goal(), start);
  for (const Commands* block : parts_of<Commands>(step)) {
    if (answer->line < block->line && block->line < step.goal()->line)
      task.afterwards.insert(task.afterwards.end(), block->statements.begin(),
                             block->statements.end());
  }
  return task;
}

Text goal_sentence(const Goal& goal, const Task& task) {
  if (!goal.sentence.empty()) return goal.sentence;
  return {{.text = words::tr("{1}.", task.goal.capitalised().text())}};
}

std::string own_run_words() {
  return words::tr("The lesson goes on with its own run, and keeps your try as a branch.");
}

std::string out_of_reach_words() {
  return words::tr("From here, the lesson's moves no longer reach the goal.");
}

std::vector<Offer> offers_of(const Task& task, std::size_t made, bool has_seen_hint) {
  using State = Offer::State;
  // Waiting gives nothing away.
  if (!task.moves[made].command) return {{made, State::kNext}};
  if (task.buttons == Buttons::kAfterHint && !has_seen_hint) return {};
  std::vector<Offer> offers;
  if (task.buttons == Buttons::kChoice) {
    offers.push_back({made, State::kChoice});
    for (std::size_t other = task.model + 1; other < task.moves.size(); ++other)
      offers.push_back({other, State::kChoice});
    // Its place must not tell which one is the author's.
    std::stable_sort(offers.begin(), offers.end(), [&task](const Offer& a, const Offer& b) {
      return task.moves[a.move].label.english() < task.moves[b.move].label.english();
    });
    return offers;
  }
  const std::size_t first = made - made % kMostButtons;
  for (std::size_t i = first; i < std::min(task.model, first + kMostButtons); ++i)
    offers.push_back({i, i < made ? State::kMade : i == made ? State::kNext : State::kLater});
  return offers;
}

}  // namespace lesson
