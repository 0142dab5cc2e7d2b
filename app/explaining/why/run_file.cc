#include "app/explaining/why/run_file.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "app/simulation/scenario/print.h"
#include "app/simulation/session/own_program.h"
#include "app/simulation/session/scenario_text.h"

namespace why {
namespace {

// A scenario fails when a trap expires, although the window plays on.
Status check_traps(const session::Session& session) {
  const std::vector<session::Milestone>& milestones = session.milestones();
  const std::vector<session::RecordedCommand> commands = session.commands();
  // A later `crash` for the same node replaces a trap, so go backwards.
  std::map<raft::NodeId, sim::Instant> replaced_at;
  for (auto command = commands.rbegin(); command != commands.rend(); ++command) {
    RAFT_TRY_ASSIGN(const sim::Command parsed, command->parsed());
    if (!sim::is_one_of<sim::Crash>(parsed)) continue;
    const auto& crash = std::get<sim::Crash>(parsed);
    const sim::Instant deadline = command->at.at + sim::kTrapPatience;
    sim::Instant& end = replaced_at.try_emplace(crash.node, session.position().at).first->second;
    const bool outlived = deadline < std::exchange(end, command->at.at);
    const auto fires = [&](const session::Milestone& one) {
      return one.kind == session::MilestoneKind::kCrash && one.node == crash.node &&
             one.at.events > command->at.events && one.at.at <= deadline;
    };
    if (crash.at == sim::CrashPoint::kNow || !outlived ||
        std::any_of(milestones.begin(), milestones.end(), fires))
      continue;
    return Error{Code::kUnavailable, "no scenario can repeat this run, because the trap '" +
                                         command->line + "' expires; ask before tick " +
                                         sim::short_text({deadline.millis})};
  }
  return ok();
}

}  // namespace

Result<std::string> scenario_of(session::Session& session, const std::string& images_folder) {
  RAFT_TRY(check_traps(session));
  session.check_linearizability();
  std::set<check::Property> violated;
  for (const check::Violation& violation : session.violations()) {
    if (!violation.expected || violation.ordered) violated.insert(violation.property);
  }
  for (const check::Property property : violated) session.expect_violation({property});
  RAFT_TRY_ASSIGN(std::string text, session::scenario_text(session.recording(), images_folder));
  if (session::program_of(session)) text.insert(0, "# Run this with --core and your own core.\n");
  return text;
}

Result<std::string> scenario_of(session::Session& session, const Answer& answer, const WayOn& way,
                                const std::string& images_folder) {
  WayOn marked = way;
  marked.steps.insert(marked.steps.begin(),
                      {scenario::Bookmark{"why " + print(answer.question)}, {}});
  RAFT_TRY(play(session, marked));
  RAFT_TRY_ASSIGN(std::string text, scenario_of(session, images_folder));
  if (!answer.goal) return text;
  return text + scenario::print({scenario::Expect{*answer.goal}, {}}) + "\n";
}

}  // namespace why
