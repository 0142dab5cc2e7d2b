#include "app/explaining/why/way_on.h"

#include <algorithm>
#include <utility>

#include "app/explaining/why/copies.h"
#include "app/explaining/why/requests.h"
#include "app/simulation/session/own_program.h"

namespace why {
namespace {

// One try lasts this many election timeouts, and at most this many events.
constexpr std::uint64_t kTimeoutsOfTry = 30;
constexpr std::uint64_t kEventsOfTry = 200000;
// A node with an old term needs one election to learn the new term, and another to win.
constexpr std::uint64_t kMostElections = 3;
constexpr sim::Duration kBetweenElections = sim::ticks(2);

// Something that the user could do, with its words: "restart n3".
struct Repair {
  std::vector<sim::Command> commands;
  Phrase text;
};

// What a try does to put a node in the lead. `node` 0 leaves elections alone.
struct Steering {
  NodeId node{};
  bool by_transfer = false;
};

void add_repairs(const NodeView& node, sim::Instant now, std::vector<Repair>& repairs) {
  const NodeId id = node.id;
  if (!node.disk_faults.empty()) {
    repairs.push_back(
        {{sim::DiskFault{id, sim::DiskFaultKind::kOk}}, phrase("repair {1}'s disk", id)});
  }
  if (node.options.sync_latency > sim::kHealthyDelay) {
    const std::string usual = sim::short_text(sim::NodeOptions().sync_latency);
    repairs.push_back(
        {{sim::SetOption{id, "sync-latency", usual}}, phrase("speed up {1}'s disk", id)});
  }
  if (node.clock != sim::Ratio{1, 1})
    repairs.push_back({{sim::SetClock{id, {1, 1}}}, phrase("correct {1}'s clock", id)});
  if (node.state == sim::NodeState::kDown || node.state == sim::NodeState::kHalted) {
    repairs.push_back({{sim::Restart{id}}, phrase("restart {1}", id)});
    return;
  }
  if (node.state == sim::NodeState::kPaused)
    repairs.push_back({{sim::Resume{id}}, phrase("resume {1}", id)});
  // Only a crash ends writes that are already stalled, or removes a trap.
  if (node.trap || node.disk_busy_until > now + sim::ticks(node.options.election_tick)) {
    repairs.push_back({{sim::Crash{id, sim::Lose::kNothing}, sim::Restart{id}},
                       phrase("switch {1} off and on", id)});
  }
}

std::vector<Repair> repairs_for(const sim::ClusterView& view) {
  std::vector<Repair> repairs;
  const auto any_link = [&](auto is) {
    return std::any_of(view.links.begin(), view.links.end(), is);
  };
  if (any_link([](const sim::LinkView& link) { return link.cut || link.held; }))
    repairs.push_back({{sim::Heal{}}, phrase("heal the network")});
  if (any_link([](const sim::LinkView& link) {
        return link.quality.loss.numerator != 0 || link.quality.delay.high > sim::kHealthyDelay;
      })) {
    repairs.push_back({{sim::SetNetwork{"lan"}}, phrase("make the links fast and reliable")});
  }
  for (const NodeView& node : view.nodes) add_repairs(node, view.position.at, repairs);
  return repairs;
}

std::vector<Steering> steerings_for(const sim::ClusterView& view, const Question& question) {
  if (question.asks == Asks::kNotLeader) return {{question.node, true}, {question.node, false}};
  std::vector<Steering> steerings;
  if (question.entry.term.value == 0) return steerings;
  const std::deque<Fact> no_facts;
  for (const NodeView& node : view.nodes) {
    if (has_entry({view, no_facts}, node, question.entry)) steerings.push_back({node.id, false});
  }
  return steerings;
}

// Plays one possible future on a copy of the cluster, and writes down its statements.
class Try {
 public:
  Try(const sim::Cluster& start, const Answer& answer)
      : cluster_(start.clone()), answer_(answer), began_(start.position()), noted_(began_.at) {}

  // Returns nullopt if the goal was not reached.
  std::optional<WayOn> run(const std::vector<Repair>& repairs, Steering steering) {
    for (const Repair& repair : repairs) {
      for (const sim::Command& command : repair.commands) act(command);
      mention(repair.text);
    }
    std::uint64_t timeout = 1;
    for (const NodeView& node : cluster_.nodes_view().nodes)
      timeout = std::max(timeout, node.options.election_tick);
    const sim::Instant end = began_.at + sim::ticks(kTimeoutsOfTry * timeout);
    for (std::uint64_t round = 0; !is_reached(); ++round) {
      if (now() >= end || is_over()) return std::nullopt;
      const bool steers =
          steering.node != raft::kNoNode && (steering.by_transfer || round < kMostElections);
      if (steers) steer(steering);
      const sim::Duration pause =
          steering.by_transfer ? sim::ticks(2 * timeout) : kBetweenElections;
      wait_until(steers ? std::min(end, now() + pause) : end);
    }
    // A scenario fails if a trap expires.
    for (const sim::ArmedTrap& trap : cluster_.traps()) {
      if (trap.deadline >= began_.at && trap.deadline < now()) return std::nullopt;
    }
    const sim::Duration within = sim::ticks((now() - noted_).millis / 1000 + 1);
    steps_.push_back({scenario::Until{*answer_.goal, within}, {}});
    return WayOn{true, std::move(steps_), summary()};
  }

 private:
  sim::Instant now() const { return cluster_.position().at; }

  bool is_reached() const {
    // The view of the nodes is cheap, but has no requests.
    if (const sim::RequestView* request = cluster_.request(answer_.question.request))
      return is_answered(*request);
    return scenario::evaluate(*answer_.goal, cluster_.nodes_view());
  }

  bool is_over() const {
    if (cluster_.position().events > began_.events + kEventsOfTry) return true;
    if (const sim::RequestView* request = cluster_.request(answer_.question.request))
      return request->outcome == sim::Outcome::kUnknown;
    const EntryId entry = answer_.question.entry;
    if (entry.term.value == 0) return false;
    const raft::Term committed = scenario::committed_term(cluster_.nodes_view(), entry.index);
    return committed.value != 0 && committed != entry.term;
  }

  void wait_until(sim::Instant end) {
    while (!is_reached() && !is_over()) {
      if (!cluster_.has_next() || cluster_.next_instant() >= end)
        return cluster_.advance_clock(end);
      cluster_.step();
    }
  }

  bool act(const sim::Command& command) {
    if (!cluster_.execute(command)) return false;
    if (noted_ < now()) steps_.push_back({scenario::Tick{now() - noted_}, {}});
    noted_ = now();
    steps_.push_back({command, {}});
    return true;
  }

  void steer(Steering steering) {
    const NodeId leader = cluster_.nodes_view().leader;
    if (leader == steering.node) return;
    if (!steering.by_transfer) {
      if (act(sim::Campaign{steering.node}))
        mention(phrase("start an election at {1}", steering.node));
    } else if (leader != raft::kNoNode && act(sim::Transfer{steering.node})) {
      mention(phrase("transfer the leadership to {1}", steering.node));
    }
  }

  void mention(const Phrase& deed) {
    if (std::count(deeds_.begin(), deeds_.end(), deed) == 0) deeds_.push_back(deed);
  }

  Phrase summary() const {
    if (deeds_.empty()) return phrase("It happens at tick {1} if you only wait.", tick_text(now()));
    Phrase list = deeds_.front();
    for (std::size_t i = 1; i < deeds_.size(); ++i) {
      list = i + 1 < deeds_.size() ? phrase("{1}, {2}", list, deeds_[i])
                                   : phrase("{1}, and then {2}", list, deeds_[i]);
    }
    return phrase("It happens at tick {1} if you {2}.", tick_text(now()), list);
  }

  sim::Cluster cluster_;
  const Answer& answer_;
  sim::Position began_;
  sim::Instant noted_;  // steps_ lead up to here
  std::vector<scenario::Statement> steps_;
  std::vector<Phrase> deeds_;
};

std::optional<WayOn> search(const sim::Cluster& cluster, const Answer& answer,
                            const session::Progress& progress) {
  const sim::ClusterView view = cluster.view();
  std::vector<Repair> repairs = repairs_for(view);
  const std::vector<Steering> steerings = steerings_for(view, answer.question);
  const std::uint64_t most = 2 + steerings.size() + repairs.size();
  std::uint64_t tried = 0;
  bool cancelled = false;
  const auto attempt = [&](const std::vector<Repair>& with, Steering steering) {
    cancelled = cancelled || (progress && !progress(1000 * tried++ / most));
    return cancelled ? std::nullopt : Try(cluster, answer).run(with, steering);
  };
  if (auto way = attempt({}, {})) return way;
  Steering steering;
  std::optional<WayOn> way;
  if (!repairs.empty()) way = attempt(repairs, steering);
  for (auto next = steerings.begin(); !way && next != steerings.end(); ++next)
    way = attempt(repairs, steering = *next);
  // Leave out each repair that is not needed.
  for (std::size_t i = repairs.size(); way && i-- > 0;) {
    std::vector<Repair> fewer = repairs;
    fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
    if (auto shorter = attempt(fewer, steering)) {
      way = std::move(shorter);
      repairs = std::move(fewer);
    }
  }
  return way;
}

}  // namespace

WayOn find_way_on(const session::Session& session, const Answer& answer,
                  const session::Progress& progress) {
  if (!answer.goal) return {};
  if (!answer.holds) return {true, {}, {}};
  if (answer.never) return {false, {}, {}};
  // A copy of the cluster has no copy of the user's processes.
  if (session::program_of(session))
    return {{}, {}, phrase("Raftarium cannot search for such a run with your own core.")};
  if (auto way = search(session.cluster(), answer, progress)) return *std::move(way);
  return {{}, {}, phrase("The search gave up. There may still be a run in which it happens.")};
}

Status play(session::Session& session, const WayOn& way) {
  RAFT_TRY(session.fork());
  for (const scenario::Statement& step : way.steps) RAFT_TRY(session.execute(step));
  return ok();
}

}  // namespace why
