#include "app/teaching/lesson/other_ways.h"

#include <algorithm>
#include <array>

#include "app/simulation/analysis/idle_commands.h"
#include "app/simulation/scenario/parser.h"
#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/walkthrough.h"

namespace lesson {
namespace {

struct Way {
  const char* line;  // what the student does first
  const char* words;
};
constexpr std::array kWays = {
    Way{"tick 0", "from the start"}, Way{"tick 20", "after 20 ticks of waiting"},
    Way{"put x 77", "after a stray write"}, Way{"get x", "after a stray read"},
    Way{"compact", "after a stray compaction"}};

// Any write may do the task of writing.
bool is_like_model(const sim::Command& stray, const Task& task) {
  return std::any_of(task.moves.begin(), task.moves.end(), [&](const Move& move) {
    return move.command && move.command->index() == stray.index() &&
           analysis::intent_of(*move.command) == analysis::intent_of(stray);
  });
}

Status press_buttons(Walkthrough& walk, session::Session& session) {
  const std::size_t most = 2 * walk.attempt()->task().moves.size();
  for (std::size_t presses = 0; walk.waits() == Waits::kGoal; ++presses) {
    const Attempt& attempt = *walk.attempt();
    if (attempt.has_reached_goal()) return walk.show(session);
    if (presses == most) return Error{Code::kUnavailable, "its buttons do not reach the goal"};
    RAFT_TRY(attempt.is_out_of_reach() ? walk.step_back(session)
                                       : walk.press(session, attempt.made()));
  }
  return ok();
}

// `authors` is the state after the task, in the author's run.
Status try_way(const Way& way, Walkthrough walk, session::Session& session,
               const sim::Digest& authors) {
  RAFT_TRY(walk.come_back(session));
  RAFT_TRY(leave_later_commands(session));
  RAFT_TRY_ASSIGN(const scenario::Statement first, scenario::parse_statement(way.line));
  // The cluster may refuse it, as it would for a student.
  if (!execute_up_to(session, first, *walk.shown_step().goal())) return ok();
  RAFT_TRY(walk.follow(session));
  const sim::Command* stray = scenario::known_command(first);
  if (const Attempt* attempt = walk.waits() == Waits::kGoal ? walk.attempt() : nullptr) {
    const bool needs_command = attempt->task().moves.front().command.has_value();
    if (stray != nullptr && needs_command && attempt->has_reached_goal() &&
        !is_like_model(*stray, attempt->task()))
      return Error{Code::kUnavailable,
                   "the goal holds, although the task is not done; name what the task changes, "
                   "such as a value"};
    RAFT_TRY(press_buttons(walk, session));
  }
  if (session.cluster().digest() == authors) return ok();
  return Error{Code::kUnavailable, "the lesson goes on from another run than yours"};
}

Status try_task(Walkthrough& walk, session::Session& session, std::vector<std::string>& notes) {
  const Walkthrough before = walk;
  const std::string place = before.shown_step().goal()->place.text() + ": ";
  const Task& task = before.attempt()->task();
  for (std::size_t move = task.model + 1; move < task.moves.size(); ++move) {
    Attempt attempt = *before.attempt();
    if (const Status made = attempt.make(session, move); !made) {
      notes.push_back(place + "the cluster refuses a move of try: " + made.error().message);
    } else if (attempt.has_reached_goal()) {
      notes.push_back(place + "a move of try: reaches the goal, but it should be a wrong one");
    }
    RAFT_TRY(walk.come_back(session));
  }
  RAFT_TRY(walk.show(session));
  const sim::Digest authors = session.cluster().digest();
  for (const Way& way : kWays) {
    if (const Status tried = try_way(way, before, session, authors); !tried)
      notes.push_back(place + way.words + ", " + tried.error().message);
  }
  return ok();
}

}  // namespace

std::vector<std::string> try_other_ways(const Lesson& lesson) {
  std::vector<std::string> notes;
  if (parts_of<Goal>(lesson.steps).empty()) return notes;
  auto session = boot(lesson);
  Walkthrough walk(lesson);
  Status played = session ? walk.begin(*session) : Status(session.error());
  while (played && !walk.finished())
    played = walk.waits() == Waits::kGoal ? try_task(walk, *session, notes) : walk.go_on(*session);
  if (!played) notes.push_back(played.error().message);
  return notes;
}

}  // namespace lesson
