#include "app/checking/fuzz/healing.h"

#include <algorithm>
#include <variant>

#include "app/checking/experiment/script.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/predicate.h"
#include "app/simulation/session/own_program.h"
#include "raft/node_name.h"

namespace fuzz {
namespace {

constexpr sim::Duration kLastWork = sim::ticks(50);  // how long the clients use the healed cluster
constexpr sim::Duration kPatience = sim::ticks(1000);  // how long the cluster may take to converge
constexpr sim::Duration kLook = sim::ticks(1);         // how often convergence is tested
constexpr sim::Duration kBetweenWrites = sim::ticks(100);
// The highest sync latency after healing; fast enough for elections.
constexpr sim::Duration kSlowestDisk{500};
// The same for applying. With a small max-committed-size, each entry takes this long.
constexpr sim::Duration kSlowestApply{100};

// Returns true if a command made the node's disk lose stored data.
bool was_damaged(const session::Session& session, sim::NodeId node) {
  const auto commands = session.commands();
  return std::any_of(commands.begin(), commands.end(), [&](const auto& recorded) {
    const Result<sim::Command> command = scenario::parse_command(recorded.line);
    const auto* fault = command ? std::get_if<sim::DiskFault>(&*command) : nullptr;
    return fault != nullptr && fault->node == node && experiment::damages_data(fault->kind);
  });
}

// Returns true if the command can make a call of the node's disk fail.
bool disturbs_disk(const session::RecordedCommand& recorded, sim::NodeId node) {
  const Result<sim::Command> command = scenario::parse_command(recorded.line);
  if (!command) return false;
  if (const auto* fault = std::get_if<sim::DiskFault>(&*command)) return fault->node == node;
  const auto* crash = std::get_if<sim::Crash>(&*command);
  return crash != nullptr && crash->node == node && crash->at == sim::CrashPoint::kIo;
}

// Ignores errors, because a repair that is impossible at this moment is not needed.
void try_to(session::Session& session, const sim::Command& command) { (void)session.act(command); }

void write_once(session::Session& session) {
  sim::Request write;
  write.key = "healed";
  write.value = "1";
  try_to(session, write);
}

void mend_everything(session::Session& session) {
  try_to(session, sim::Heal{});
  try_to(session, sim::SetNetwork{"lan"});
  // Without fast backtracking, a follower could need as long as the whole run to catch up.
  if (!session::program_of(session)) try_to(session, sim::SetOption{{}, "fast-backtracking", "on"});
  // A trap crashes its node at some later point. Crash those nodes now, so that no trap is left.
  for (const sim::ArmedTrap& trap : session.cluster().traps()) {
    try_to(session, sim::Crash{trap.crash.node});
  }
  const std::vector<sim::NodeView> nodes = session.view().nodes;
  for (const sim::NodeView& node : nodes) {
    if (node.clock != sim::Ratio{1, 1}) try_to(session, sim::SetClock{node.id, {1, 1}});
    if (node.options.sync_latency > kSlowestDisk) {
      try_to(session, sim::SetOption{node.id, "sync-latency", sim::short_text(kSlowestDisk)});
    }
    if (node.options.apply_latency > kSlowestApply) {
      try_to(session, sim::SetOption{node.id, "apply-latency", sim::short_text(kSlowestApply)});
    }
    if (!node.disk_faults.empty()) {
      try_to(session, sim::DiskFault{node.id, sim::DiskFaultKind::kOk});
    }
    if (node.state == sim::NodeState::kPaused) try_to(session, sim::Resume{node.id});
    if (node.state == sim::NodeState::kDown || node.state == sim::NodeState::kHalted) {
      try_to(session, sim::Restart{node.id});
    }
  }
}

// Ends a joint configuration that does not end by itself, and shuts down removed members.
void tidy_up(session::Session& session) {
  const sim::ClusterView& view = session.view();
  if (view.leader == raft::kNoNode) return;
  const raft::ConfState members = *view.members();
  if (!members.outgoing.empty() && !members.auto_leave) {
    try_to(session, sim::Change{});
    return;
  }
  const auto is_in = [](const std::vector<sim::NodeId>& list, sim::NodeId node) {
    return std::count(list.begin(), list.end(), node) != 0;
  };
  std::vector<sim::NodeId> gone;
  for (const sim::NodeView& node : view.nodes) {
    const bool member = is_in(members.voters, node.id) || is_in(members.outgoing, node.id) ||
                        is_in(members.learners, node.id) || is_in(members.learners_next, node.id);
    if (!member && node.state == sim::NodeState::kUp) gone.push_back(node.id);
  }
  for (const sim::NodeId node : gone) try_to(session, sim::Crash{node});
}

std::optional<std::string> missing(session::Session& session) {
  for (const sim::NodeView& node : session.view().nodes) {
    if (node.state == sim::NodeState::kHalted && !was_damaged(session, node.id)) {
      return raft::node_name(node.id) + " is halted: " + node.reason;
    }
  }
  const scenario::Predicate converged{scenario::Converged{}};
  if (session.holds(converged)) return std::nullopt;
  return "not converged: " + scenario::explain(converged, session.view());
}

// Describes the first halt that only a mistake explains. Healing restarts such a node, so the
// cluster converges, although the mistake has done harm.
std::optional<std::string> halt_by_mistake(session::Session& session) {
  const auto commands = session.commands();
  for (const session::Milestone& halt : session.milestones()) {
    if (halt.kind != session::MilestoneKind::kHalt) continue;
    if (session.view().node(halt.node)->mistakes.empty()) continue;
    const std::string node = raft::node_name(halt.node);
    const bool disk_fault = std::any_of(commands.begin(), commands.end(), [&](const auto& command) {
      return command.at.events < halt.at.events && disturbs_disk(command, halt.node);
    });
    if (disk_fault) continue;
    return node + " halted at tick " + sim::short_text({halt.at.at.millis}) + ": " + halt.text;
  }
  return std::nullopt;
}

// Runs until the cluster converges. On a timeout, returns what is still missing. Returns nullopt if
// the cluster converged or a property was violated.
std::optional<std::string> await_convergence(session::Session& session) {
  const sim::Instant end = session.position().at + kPatience;
  sim::Instant next_write = session.position().at + kBetweenWrites;
  while (auto still = missing(session)) {
    if (session.position().at >= end) {
      return *still + ", " + sim::short_text(kPatience) + " ticks after all was mended";
    }
    tidy_up(session);
    // The user's program may commit the entries of earlier terms only with a new one, as the
    // paper's figure 2 allows. So keep writing.
    if (session::program_of(session) && session.position().at >= next_write) {
      write_once(session);
      next_write = session.position().at + kBetweenWrites;
    }
    if (!run_safely(session, session.position().at + kLook)) return std::nullopt;
  }
  return std::nullopt;
}

}  // namespace

const check::Violation* first_violation(const session::Session& session) {
  for (const check::Violation& violation : session.violations()) {
    if (!violation.expected) return &violation;
  }
  return nullptr;
}

bool run_safely(session::Session& session, sim::Instant at) {
  std::size_t seen = 0;
  const auto violated = [&] {
    const std::size_t found = session.violations().size();
    if (found == seen) return false;
    seen = found;
    return first_violation(session) != nullptr;
  };
  if (violated()) return false;
  while (const auto next = session.next_instant()) {
    if (*next >= at) break;
    if (!session.step_event()) break;
    if (violated()) return false;
  }
  session.run_until(at);
  return true;
}

std::optional<std::string> heal_and_demand(session::Session& session) {
  session.bookmark(kHealingBookmark);
  mend_everything(session);
  if (!run_safely(session, session.position().at + kLastWork)) return std::nullopt;
  try_to(session, sim::Workload{});
  if (auto still = await_convergence(session)) return still;
  if (first_violation(session) != nullptr) return std::nullopt;
  write_once(session);
  if (auto still = await_convergence(session)) return still;
  return first_violation(session) == nullptr ? halt_by_mistake(session) : std::nullopt;
}

std::optional<std::string> failed_healing(session::Session& session) {
  const std::vector<session::Mark> marks = session.marks();
  const bool healed = std::any_of(marks.begin(), marks.end(), [](const session::Mark& mark) {
    return mark.kind == session::MarkKind::kBookmark && mark.text == kHealingBookmark;
  });
  // A campaign ends the recording with a note if the healing fails.
  const bool noted = healed && marks.back().kind == session::MarkKind::kNote &&
                     marks.back().at == session.position();
  if (!noted) return std::nullopt;
  if (auto still = missing(session)) return still;
  return halt_by_mistake(session);
}

}  // namespace fuzz
