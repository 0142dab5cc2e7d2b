#include "app/checking/fuzz/healing.h"

#include <algorithm>
#include <variant>

#include "app/checking/experiment/script.h"
#include "app/checking/fuzz/assumptions.h"
#include "app/simulation/scenario/predicate.h"
#include "app/simulation/session/own_program.h"
#include "raft/node_name.h"
#include "raft/quorum.h"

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

// Returns true if a command made the node's disk lose stored data that no leader sends again.
bool was_damaged(const session::Session& session, sim::NodeId node) {
  const auto commands = session.commands();
  return std::any_of(
      commands.begin(), commands.end(), [&](const session::RecordedCommand& recorded) {
        const auto* fault = recorded.as<sim::DiskFault>();
        return fault != nullptr && fault->node == node && experiment::damages_data(fault->kind) &&
               fault->kind != sim::DiskFaultKind::kRotLog;
      });
}

// Returns true if the command can make a call of the node's disk fail.
bool disturbs_disk(const session::RecordedCommand& recorded, sim::NodeId node) {
  if (const auto* fault = recorded.as<sim::DiskFault>()) return fault->node == node;
  const auto* crash = recorded.as<sim::Crash>();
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

// Leaves the nodes in `spared` as they are: down, halted, or with a faulty disk.
void mend_everything(session::Session& session, std::uint16_t spared = 0) {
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
    if (node.state == sim::NodeState::kPaused && spared != 0) try_to(session, sim::Resume{node.id});
    if ((spared & sim::node_bit(node.id)) != 0) continue;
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
  // A leader that has stayed in office after its removal takes no change, so it is shut down first.
  if (!members.outgoing.empty() && !members.auto_leave && is_member(members, view.leader)) {
    const sim::NodeView& leader = *view.node(view.leader);
    if (leader.options.conf_change_validation || leader.applied == leader.last)
      try_to(session, sim::Change{});
  }
  // A removed node that runs can depose each leader before it has ended the joint configuration.
  std::vector<sim::NodeId> gone;
  for (const sim::NodeView& node : session.view().nodes) {
    if (!is_member(members, node.id) && node.state == sim::NodeState::kUp) gone.push_back(node.id);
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
  return "not converged: " + scenario::explain(converged, session.view()).english();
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

// --- What the healing of the swarm adds

// Ends the waits that began under the odd timing: long election timers and slow writes.
void make_timely(session::Session& session) {
  for (const sim::SetOption& option : timely_options(session.view())) try_to(session, option);
  const std::vector<sim::NodeView> nodes = session.view().nodes;
  for (const sim::NodeView& node : nodes) {
    const std::uint64_t timeout = node.options.election_tick;
    if (node.timer && node.timer->limit > 2 * timeout)
      try_to(session, sim::SetTimer{node.id, timeout});
    if (node.disk_busy_until <= session.position().at + kLastWork) continue;
    for (std::uint64_t i = 0; i < node.pending_epochs; ++i) try_to(session, sim::Sync{node.id});
  }
}

// Returns the nodes that cannot work, if all nodes agree on the members and the rest is a majority.
std::uint16_t broken_minority(const sim::ClusterView& view) {
  const raft::ConfState& members = *view.members();
  std::uint16_t broken = 0;
  std::size_t sound = 0;
  for (const sim::NodeView& node : view.nodes) {
    if (node.config != members || !members.outgoing.empty()) return 0;
    for (raft::Index i = node.last; i > node.applied && i >= node.first;
         i = raft::previous_index(i)) {
      if (node.log->entry(i)->type != raft::EntryType::kNormal) return 0;
    }
    const bool runs = node.state == sim::NodeState::kUp || node.state == sim::NodeState::kPaused;
    if (!runs || node.trap || node.damage || !node.disk_faults.empty()) {
      broken |= sim::node_bit(node.id);
    } else if (raft::is_voter(members, node.id)) {
      ++sound;
    }
  }
  return 2 * sound > members.voters.size() ? broken : 0;
}

// A member that has not heard of a removal may still need the removed node, and a deposed leader
// may have had members shut down. So the operator starts them again.
void restart_if_needed(session::Session& session, std::uint16_t spared) {
  const sim::ClusterView view = session.view();
  for (const sim::NodeView& node : view.nodes) {
    const bool needed = view.leader == raft::kNoNode || is_member(*view.members(), node.id);
    if (needed && node.state == sim::NodeState::kDown && (spared & sim::node_bit(node.id)) == 0)
      try_to(session, sim::Restart{node.id});
  }
}

// Runs with an operator at hand until `missing_now` returns nothing, and returns its last answer.
std::optional<std::string> await(session::Session& session, std::uint16_t spared,
                                 const std::function<std::optional<std::string>()>& missing_now) {
  std::uint64_t timeout = 0;
  for (const sim::NodeView& node : session.view().nodes)
    timeout = std::max(timeout, node.options.election_tick);
  const std::uint64_t patience = 200 * timeout;
  for (std::uint64_t waited = 1;; ++waited) {
    const std::optional<std::string> still = missing_now();
    if (!still) return std::nullopt;
    if (waited > patience) return *still + ", for " + std::to_string(patience) + " ticks";
    tidy_up(session);
    if (waited % (10 * timeout) == 0) restart_if_needed(session, spared);
    if (!run_safely(session, session.position().at + kLook)) return std::nullopt;
  }
}

// Repeats a write, and then a read, until each has succeeded.
// A change of members that was still on its way may need the spared nodes, and so ends the wait.
std::optional<std::string> await_service(session::Session& session, std::uint16_t spared) {
  const raft::ConfState members = *session.view().members();
  for (const sim::Operation operation : {sim::Operation::kPut, sim::Operation::kGet}) {
    const bool writes = sim::is_write(operation);
    std::uint64_t request = 0;
    auto still = await(session, spared, [&]() -> std::optional<std::string> {
      const sim::Outcome outcome =
          request == 0 ? sim::Outcome::kUnknown : session.cluster().request(request)->outcome;
      if (outcome == sim::Outcome::kOk) return std::nullopt;
      if (spared != 0 && *session.view().members() != members) return std::nullopt;
      if (outcome != sim::Outcome::kPending && session.view().leader != raft::kNoNode) {
        sim::Request again;
        again.operation = operation;
        again.key = "healed";
        if (writes) again.value = "1";
        again.via = session.view().leader;
        if (session.act(again)) request = session.view().requests.size();
      }
      return std::string(writes ? "no write" : "no read") + " has succeeded with " +
             (spared != 0 ? "a sound majority" : "all faults repaired");
    });
    if (still) return still;
  }
  return std::nullopt;
}

// First a sound majority must serve while the other nodes stay broken. Then all must converge.
std::optional<std::string> heal_in_two_stages(session::Session& session) {
  try_to(session, sim::Workload{});
  if (const std::uint16_t spared = broken_minority(session.view())) {
    mend_everything(session, spared);
    make_timely(session);
    if (auto still = await_service(session, spared)) return still;
    if (first_violation(session) != nullptr) return std::nullopt;
  }
  mend_everything(session);
  make_timely(session);
  // An idle cluster must converge too, so the write comes afterwards.
  const auto converge = [&] { return await(session, 0, [&] { return missing(session); }); };
  if (auto still = converge()) return still;
  if (first_violation(session) != nullptr) return std::nullopt;
  if (auto still = await_service(session, 0)) return still;
  return first_violation(session) == nullptr ? converge() : std::nullopt;
}

bool has_bookmark(const session::Session& session, std::string_view name) {
  const std::vector<session::Mark> marks = session.marks();
  return std::any_of(marks.begin(), marks.end(), [name](const session::Mark& mark) {
    return mark.kind == session::MarkKind::kBookmark && mark.text == name;
  });
}

// Heals a run that may be slow. If it was, its recording says that this is no failure.
std::optional<std::string> heal_slow_run(session::Session& session) {
  std::optional<std::string> still;
  const check::Violation* first = first_violation(session);
  if (first == nullptr || first->is_halt) session.bookmark(kHealingBookmark);
  if (first == nullptr) still = heal_in_two_stages(session);
  const auto& all = session.violations();
  if (std::any_of(all.begin(), all.end(), is_slowness))
    session.expect_violation({check::Property::kLiveness});
  // That expectation also covers a halt, so the healing must name it.
  first = first_violation(session);
  return !still && first != nullptr && first->is_halt ? first->text.english() : still;
}

}  // namespace

bool is_slowness(const check::Violation& violation) {
  return violation.property == check::Property::kLiveness && !violation.is_halt;
}

void allow_slow_progress(session::Session& session) {
  if (!allows_slow_progress(session)) session.bookmark(session::kSlowBookmark);
}

bool allows_slow_progress(const session::Session& session) {
  return has_bookmark(session, session::kSlowBookmark);
}

const check::Violation* first_violation(const session::Session& session) {
  for (const check::Violation& violation : session.violations()) {
    const bool unexpected = !violation.expected || violation.is_halt;
    if (unexpected && !(is_slowness(violation) && allows_slow_progress(session))) return &violation;
  }
  return nullptr;
}

bool run_safely(session::Session& session, sim::Instant at, const std::function<bool()>& enough) {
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
    if (enough && enough()) return true;
  }
  session.run_until(at);
  return true;
}

std::optional<std::string> heal_and_demand(session::Session& session) {
  if (allows_slow_progress(session)) return heal_slow_run(session);
  if (first_violation(session) != nullptr) return std::nullopt;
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
  const bool healed = has_bookmark(session, kHealingBookmark);
  // A campaign ends the recording with a note if the healing fails.
  const bool noted = healed && marks.back().kind == session::MarkKind::kNote &&
                     marks.back().at == session.position();
  if (!noted) return std::nullopt;
  if (allows_slow_progress(session)) return marks.back().text;
  if (auto still = missing(session)) return still;
  return halt_by_mistake(session);
}

}  // namespace fuzz
