#include "app/checking/fuzz/healing.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "app/checking/experiment/script.h"
#include "app/checking/fuzz/assumptions.h"
#include "app/simulation/analysis/majority.h"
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

Status ask(session::Session& session, sim::Operation operation, sim::NodeId via = {}) {
  sim::Request request;
  request.operation = operation;
  request.key = "healed";
  if (sim::is_write(operation)) request.value = "1";
  request.via = via;
  return session.act(request);
}

void mend_network_and_traps(session::Session& session) {
  try_to(session, sim::Heal{});
  try_to(session, sim::SetNetwork{"lan"});
  // Without fast backtracking, a follower could need as long as the whole run to catch up.
  if (!session::program_of(session)) try_to(session, sim::SetOption{{}, "fast-backtracking", "on"});
  // A trap crashes its node at some later point. Crash those nodes now, so that no trap is left.
  for (const sim::ArmedTrap& trap : session.cluster().traps()) {
    try_to(session, sim::Crash{trap.crash.node});
  }
}

// Returns the commands after which the node runs, with a quick disk that has no fault.
std::vector<sim::Command> repairs_of(const sim::NodeView& node) {
  std::vector<sim::Command> out;
  if (node.options.sync_latency > kSlowestDisk)
    out.emplace_back(sim::SetOption{node.id, "sync-latency", sim::short_text(kSlowestDisk)});
  if (node.options.apply_latency > kSlowestApply)
    out.emplace_back(sim::SetOption{node.id, "apply-latency", sim::short_text(kSlowestApply)});
  if (!node.disk_faults.empty()) out.emplace_back(sim::DiskFault{node.id, sim::DiskFaultKind::kOk});
  if (node.state == sim::NodeState::kPaused) out.emplace_back(sim::Resume{node.id});
  if (node.state == sim::NodeState::kDown || node.state == sim::NodeState::kHalted)
    out.emplace_back(sim::Restart{node.id});
  return out;
}

void mend_everything(session::Session& session) {
  mend_network_and_traps(session);
  const std::vector<sim::NodeView> nodes = session.view().nodes;
  for (const sim::NodeView& node : nodes) {
    if (node.clock != sim::Ratio{1, 1}) try_to(session, sim::SetClock{node.id, {1, 1}});
    for (const sim::Command& repair : repairs_of(node)) try_to(session, repair);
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

// Without a no-op, the entries of earlier terms are committed only with a client's next one. That
// is so in figure 2, and the user's program may follow it.
bool needs_writes(const session::Session& session) {
  return session.cluster().config().program || session.cluster().config().is_figure_2();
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
    if (needs_writes(session) && session.position().at >= next_write) {
      (void)ask(session, sim::Operation::kPut);
      next_write = session.position().at + kBetweenWrites;
    }
    if (!run_safely(session, session.position().at + kLook)) return std::nullopt;
  }
  return std::nullopt;
}

// Heals a run of the swarm. It repairs only what assumptions.h promises, and demands progress.
class Operator {
 public:
  explicit Operator(session::Session& session) : session_(session) {}

  // First a sound majority must serve beside the other nodes. Then all members must converge.
  std::optional<std::string> heal() {
    try_to(session_, sim::Workload{});
    mend_network_and_traps(session_);
    try_to(session_, sim::SetOption{{}, "client-timeout", "20"});
    look_after_nodes();
    const auto is_broken = [](const sim::NodeView& node) { return !repairs_of(node).empty(); };
    if (std::any_of(nodes().begin(), nodes().end(), is_broken) ||
        !timely_options(view(), sim::kAllNodes).empty()) {
      if (auto still = await_service("beside a minority that is not sound")) return still;
    }
    repairs_all_ = true;
    sound_ = 0;
    // An idle cluster must converge too, so the write comes afterwards.
    const auto converge = [this] {
      return await([this] {
        std::optional<std::string> still = missing(session_);
        if (still && needs_writes(session_)) write_for_no_op();
        return still;
      });
    };
    if (auto still = converge()) return still;
    if (auto still = await_service("with all faults repaired")) return still;
    return converge();
  }

 private:
  // These three count election timeouts. A leader has lasted when every timer could have run out.
  static constexpr std::uint64_t kLasting = 2;
  static constexpr std::uint64_t kForElections = 40;  // the time without a leader that has lasted
  static constexpr std::uint64_t kForCatchingUp = 200;

  const sim::ClusterView& view() const { return session_.cluster().nodes_view(); }
  const std::vector<sim::NodeView>& nodes() const { return view().nodes; }
  bool is_repaired(const sim::NodeView& node) const {
    return (sound_ & sim::node_bit(node.id)) != 0;
  }
  bool works(const sim::NodeView& node) const {
    return is_repaired(node) && node.state == sim::NodeState::kUp && !node.damage;
  }
  template <class Rank>
  const sim::NodeView& first_by(Rank rank) const {
    return *std::max_element(nodes().begin(), nodes().end(),
                             [&](const auto& a, const auto& b) { return rank(a) < rank(b); });
  }

  // Repairs a majority or all of the members. The most broken and outdated nodes come last.
  void repair(const raft::ConfState& members) {
    const auto is_left = [&](const sim::NodeView& node) {
      return !is_repaired(node) &&
             (repairs_all_ ? raft::is_member : raft::is_voter)(members, node.id);
    };
    const auto counts = [this](sim::NodeId id) { return works(*view().node(id)); };
    while (std::any_of(nodes().begin(), nodes().end(), is_left) &&
           (repairs_all_ || !analysis::tally(members, counts).is_majority())) {
      const sim::NodeView& next = first_by([&](const sim::NodeView& node) {
        return std::tuple(is_left(node), repairs_of(node).empty(), node.applied);
      });
      sound_ |= sim::node_bit(next.id);
      for (const sim::Command& command : repairs_of(next)) try_to(session_, command);
    }
  }

  void look_after_nodes() {
    const std::uint16_t before = sound_;
    const raft::ConfState newest = first_by([](const auto& node) { return node.applied; }).config;
    repair(newest);
    // The former members are needed until a sound voter knows that the change is committed.
    const raft::ConfState known =
        first_by([this](const sim::NodeView& node) {
          return std::tuple(works(node), is_voter(node.config, node.id), node.applied);
        }).config;
    repair(known);
    const auto checks_quorum = [](const sim::NodeView& node) { return node.options.check_quorum; };
    const bool ignore_removed = view().leader != raft::kNoNode &&
                                std::all_of(nodes().begin(), nodes().end(), checks_quorum);
    for (std::size_t i = 0; i < nodes().size(); ++i) {
      const sim::NodeView& node = nodes()[i];
      if (is_member(newest, node.id) || is_member(known, node.id)) continue;
      const bool follows = node.state == sim::NodeState::kUp && node.role != sim::RoleName::kLeader;
      if (node.state == sim::NodeState::kDown || (follows && ignore_removed)) continue;
      sound_ &= static_cast<std::uint16_t>(~sim::node_bit(node.id));
      try_to(session_, sim::Crash{node.id});
    }
    if (sound_ == before) return;
    for (const sim::Command& command : timely_options(view(), sound_)) try_to(session_, command);
  }

  // Runs until `missing_now` returns nothing, a property is violated, or the time is up.
  std::optional<std::string> await(const std::function<std::optional<std::string>()>& missing_now) {
    std::uint64_t timeout = 0;
    std::uint64_t unsteady = 0;
    for (std::uint64_t waited = 0; !violated_; ++waited) {
      look_after_nodes();
      timeout = std::max(timeout, longest_timeout(view()));
      const sim::NodeView* leader = view().node(view().leader);
      const bool leads = leader != nullptr && leader->state == sim::NodeState::kUp;
      const raft::Term before = std::exchange(led_term_, leads ? leader->term : raft::Term{});
      ticks_led_ = leads && led_term_ == before ? ticks_led_ + 1 : 0;
      has_lasted_ = ticks_led_ > kLasting * timeout;
      const std::optional<std::string> still = missing_now();
      if (!still) break;
      const std::string time = ", for " + std::to_string(waited) + " ticks";
      if (!has_lasted_ && ++unsteady > kForElections * timeout)
        return *still + time + ", and no leader lasts";
      if (waited >= kForCatchingUp * timeout) return *still + time;
      violated_ = !run_safely(session_, session_.position().at + kLook);
    }
    return std::nullopt;
  }

  // Gives a leader that has lasted an entry of its term, if it has none.
  void write_for_no_op() {
    if (!has_lasted_ || std::exchange(written_term_, led_term_) == led_term_) return;
    (void)ask(session_, sim::Operation::kPut, view().leader);
  }

  // One leader must serve a write, last, and then serve a read.
  std::optional<std::string> await_service(const std::string& how) {
    std::uint64_t request = 0;
    raft::Term asked;    // the term in which that request was sent
    raft::Term written;  // the term in which a write has succeeded
    return await([&]() -> std::optional<std::string> {
      const sim::RequestView* last = request == 0 ? nullptr : session_.cluster().request(request);
      const sim::Outcome outcome = last == nullptr ? sim::Outcome::kUnknown : last->outcome;
      if (outcome == sim::Outcome::kOk) {
        if (sim::is_read(last->request.operation) && asked == led_term_) return std::nullopt;
        written = asked;
      }
      const bool writes = written != led_term_;
      if (outcome != sim::Outcome::kPending && ticks_led_ > 0 && (writes || has_lasted_) &&
          ask(session_, writes ? sim::Operation::kPut : sim::Operation::kGet, view().leader)) {
        asked = led_term_;
        request = session_.cluster().request_count();
      }
      return "no leader has served a write and a read " + how;
    });
  }

  session::Session& session_;
  std::uint16_t sound_ = 0;  // the nodes that have been repaired
  bool repairs_all_ = false;
  bool violated_ = false;
  raft::Term led_term_;      // 0: no leader runs
  raft::Term written_term_;  // the last one in which write_for_no_op() has written
  std::uint64_t ticks_led_ = 0;
  bool has_lasted_ = false;
};

// Heals a run that may be slow. If it was, its recording says that this is no failure.
std::optional<std::string> heal_slow_run(session::Session& session) {
  std::optional<std::string> still;
  const check::Violation* first = first_violation(session);
  if (first == nullptr || first->is_halt) session.bookmark(kHealingBookmark);
  if (first == nullptr) still = Operator(session).heal();
  const auto& all = session.violations();
  if (std::any_of(all.begin(), all.end(), is_slowness))
    session.expect_violation({check::Property::kLiveness});
  // That expectation also covers a halt, so the healing must name it.
  first = first_violation(session);
  return !still && first != nullptr && first->is_halt ? first->text.english() : still;
}

}  // namespace

std::optional<sim::Position> bookmark_at(const session::Session& session, std::string_view name) {
  for (const session::Mark& mark : session.marks()) {
    if (mark.kind == session::MarkKind::kBookmark && mark.text == name) return mark.at;
  }
  return std::nullopt;
}

bool is_slowness(const check::Violation& violation) {
  return violation.property == check::Property::kLiveness && !violation.is_halt;
}

void allow_slow_progress(session::Session& session) {
  if (!allows_slow_progress(session)) session.bookmark(session::kSlowBookmark);
}

bool allows_slow_progress(const session::Session& session) {
  return bookmark_at(session, session::kSlowBookmark).has_value();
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
  (void)ask(session, sim::Operation::kPut);
  if (auto still = await_convergence(session)) return still;
  return first_violation(session) == nullptr ? halt_by_mistake(session) : std::nullopt;
}

std::optional<std::string> failed_healing(session::Session& session) {
  const std::vector<session::Mark> marks = session.marks();
  // A campaign ends the recording with a note if the healing fails.
  const bool noted = bookmark_at(session, kHealingBookmark) &&
                     marks.back().kind == session::MarkKind::kNote &&
                     marks.back().at == session.position();
  if (!noted) return std::nullopt;
  if (allows_slow_progress(session)) return marks.back().text;
  if (auto still = missing(session)) return still;
  return halt_by_mistake(session);
}

}  // namespace fuzz
