#include "app/teaching/lesson/task_done.h"

#include <algorithm>
#include <variant>

#include "app/simulation/scenario/parser.h"
#include "app/teaching/lesson/deed.h"

namespace lesson {
namespace {

// Returns the commands that the learner has given, also after going back before the task's start.
std::vector<sim::Command> given_since(const Moment& start, const session::Session& session) {
  std::uint64_t first = start.at.events;
  for (std::size_t i = 0; i < session.branches(); ++i) {
    if (i != session.active_branch() && session.branch(i).name == start.branch)
      first = std::min(first, session.shared_with(i).events);
  }
  std::vector<sim::Command> given;
  for (const session::RecordedCommand& recorded : session.commands()) {
    if (recorded.at.events < first) continue;
    if (Result<sim::Command> command = scenario::parse_command(recorded.line))
      given.push_back(*std::move(command));
  }
  return given;
}

bool sets_all_links(const sim::Command& command) {
  return std::holds_alternative<sim::Partition>(command) ||
         std::holds_alternative<sim::LinksOnly>(command) ||
         std::holds_alternative<sim::Heal>(command);
}

bool sets_links(const sim::Command& command) {
  return sets_all_links(command) || std::holds_alternative<sim::Cut>(command) ||
         std::holds_alternative<sim::Mend>(command);
}

// True if the command would leave all links as they are.
bool has_links_of(const sim::Command& command, session::Session& session) {
  sim::Cluster copy = session.cluster().clone();
  if (!copy.execute(command)) return false;
  const std::vector<sim::LinkView> wanted = copy.view().links, &now = session.view().links;
  return std::equal(now.begin(), now.end(), wanted.begin(), wanted.end(),
                    [](const sim::LinkView& one, const sim::LinkView& other) {
                      return one.cut == other.cut && one.held == other.held;
                    });
}

}  // namespace

bool is_task_done(const Walkthrough& walk, session::Session& session) {
  if (walk.waits() != Waits::kGoal) return false;
  const Goal& goal = *walk.shown_step().goal();
  const std::optional<sim::Command> deed = deed_of(goal);
  if (!deed) return session.holds(goal.predicate);
  const std::vector<sim::Command> given = given_since(walk.here(), session);
  if (std::any_of(given.begin(), given.end(),
                  [&](const sim::Command& one) { return counts_as(one, *deed); }))
    return true;
  // There are many ways to write a partition, and the mouse has its own.
  return sets_all_links(*deed) && std::any_of(given.begin(), given.end(), sets_links) &&
         has_links_of(*deed, session);
}

}  // namespace lesson
