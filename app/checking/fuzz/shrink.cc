#include "app/checking/fuzz/shrink.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <variant>

#include "app/checking/experiment/replay.h"
#include "app/checking/experiment/thinning.h"
#include "app/checking/fuzz/healing.h"

namespace fuzz {
namespace {

using experiment::Replay;
using experiment::Script;
using experiment::Seen;
using experiment::Step;

// The failure that a smaller run must reproduce. Any nodes and values will do.
struct Goal : experiment::Outcome {
  check::Property property = check::Property::kLiveness;
  bool first = true;  // it must be the first violation of the run
  // The failure happens after all faults are repaired (healing.h). That phase is not part of the
  // script, and is played again after the script's end.
  bool healing = false;

  bool slow = false;   // the run allows slow progress (healing.h), so only halts count for liveness
  bool halts = false;  // and the failure is such a halt

  bool counts(const check::Violation& one) const { return !slow || !is_slowness(one); }
  const check::Violation* first_in(const session::Session& session, bool of_property) const {
    for (const check::Violation& one : session.violations()) {
      if (counts(one) && (!of_property || one.property == property)) return &one;
    }
    return nullptr;
  }
  const check::Violation* found_in(const session::Session& session) const {
    const check::Violation* found = first_in(session, !first);
    return found != nullptr && found->property == property ? found : nullptr;
  }

  bool is_reached(session::Session& session) const {
    if (property == check::Property::kLinearizability) session.check_linearizability();
    return found_in(session) != nullptr;
  }

  Seen look(Replay& replay) override {
    session::Session& session = replay.session();
    if (first_in(session, !first) == nullptr) return Seen::kNotYet;
    // A violation before the healing phase is a different failure.
    return !healing && is_reached(session) ? Seen::kYes : Seen::kNo;
  }

  bool holds_at_end(Replay& replay) override {
    session::Session& session = replay.session();
    if (slow && healing) allow_slow_progress(session);
    const auto missing = healing ? heal_and_demand(session) : std::nullopt;
    const check::Violation* other = first_in(session, false);
    if (!missing || property != check::Property::kLiveness ||
        (other != nullptr && !(slow && other->is_halt)))
      return is_reached(session);
    if (halts != (other != nullptr)) return false;
    session.note(*missing);
    return true;
  }
};

RunSize size_of(const session::Session& session) {
  const sim::Position at = session.position();
  return {session.commands().size(), at.at - sim::Instant{}, at.events,
          session.cluster().config().nodes};
}

// Adapts the command to a cluster with only the first `nodes` nodes. Returns nullopt if nothing is
// left of it.
std::optional<sim::Command> with_fewer_nodes(const sim::Command& command, std::uint64_t nodes) {
  const auto is_gone = [nodes](sim::NodeId node) { return node.value > nodes; };
  if (const auto* partition = std::get_if<sim::Partition>(&command)) {
    sim::Partition rest = *partition;
    for (auto& group : rest.groups) std::erase_if(group, is_gone);
    std::erase_if(rest.groups, [](const auto& group) { return group.empty(); });
    if (rest.groups.empty()) return std::nullopt;
    return rest;
  }
  if (const auto* mesh = std::get_if<sim::LinksOnly>(&command)) {
    sim::LinksOnly rest = *mesh;
    std::erase_if(rest.links,
                  [&](const auto& link) { return is_gone(link.first) || is_gone(link.second); });
    if (rest.links.empty()) return std::nullopt;
    return rest;
  }
  return command;
}

// Moves the steps from `first` on, and the end, earlier by `less`. No step moves before the start.
void move_earlier(Script& script, std::size_t first, std::uint64_t less) {
  for (std::size_t i = first; i < script.steps.size(); ++i) {
    std::uint64_t& at = script.steps[i].when.at.millis;
    at -= std::min(at, less);
  }
  script.end.at.millis -= less;
}

class Shrinker {
 public:
  Shrinker(Script start, Goal goal, const ShrinkProgress& progress)
      : best_(std::move(start)), goal_(std::move(goal)), progress_(progress) {}

  // Returns false if the original candidate does not fail.
  bool begin() { return accept(best_, {}); }

  void shrink() {
    // One reduction can make another possible, so repeat them all.
    constexpr int kRounds = 4;
    for (int round = 0; round < kRounds && !given_up_; ++round) {
      const std::uint64_t before = accepted_;
      drop_beginning();
      drop_commands();
      drop_nodes();
      if (round == 0) drop_commands();
      drop_clients();
      drop_settings();
      close_gaps();
      if (accepted_ == before) break;
    }
  }

  session::Session& session() { return failure_->session(); }
  std::uint64_t runs() const { return runs_; }
  bool given_up() const { return given_up_; }

 private:
  // Any change draws other delays and timeouts, so the same failure may come this much later.
  sim::Duration leeway() const { return sim::ticks(best_.config.options.front().election_tick); }

  // Plays the candidate. If it fails as goal_ requires, stores it in best_ and returns true.
  bool accept(Script candidate) { return accept(std::move(candidate), leeway()); }
  bool accept(Script candidate, sim::Duration later) {
    if (given_up_) return false;
    ++runs_;
    if (!goal_.healing) candidate.end.at = candidate.end.at + later;
    auto replay = Replay::start(candidate, goal_, {.skips_impossible = true});
    const bool fails = replay && (*replay)->finish();
    if (fails) {
      ++accepted_;
      failure_ = *std::move(replay);
      const sim::Instant end =
          goal_.healing ? candidate.end.at : goal_.found_in(session())->at + sim::Duration{1};
      best_ = failure_->played();
      best_.end = {end};
      std::erase_if(best_.steps, [end](const Step& step) { return step.when.at > end; });
      size_ = size_of(session());
    }
    if (progress_ && !progress_(size_, runs_)) given_up_ = true;
    return fails;
  }

  // A replay costs as much as the run is long. So this first tries only the last 1, 2, 4, ...
  // commands, after enough time for an election, as long as that halves the run.
  void drop_beginning() {
    const std::uint64_t run_up = 3 * leeway().millis;
    for (std::size_t count = 1; count <= best_.steps.size(); count *= 2) {
      const std::size_t first = best_.steps.size() - count;
      const std::uint64_t begin = best_.steps[first].when.at.millis;
      if (begin < run_up + best_.end.at.millis / 2) return;
      Script tail = best_;
      tail.steps = experiment::tail_from(best_.steps, first);
      move_earlier(tail, 0, begin - run_up);
      if (accept(std::move(tail))) return;
    }
  }

  void drop_commands() {
    experiment::Thinning thinning;
    while (!given_up_) {
      std::optional<experiment::Steps> fewer = thinning.next(best_.steps);
      if (!fewer) return;
      accept({best_.config, best_.disk_images, *std::move(fewer), best_.end});
    }
  }

  // Tries every smaller size, because a run that passes with four nodes may fail with three.
  void drop_nodes() {
    if (!best_.disk_images->empty() || !best_.config.boots.empty()) return;
    for (auto nodes = best_.config.nodes - 1; nodes > 0; --nodes) {
      Script smaller = best_;
      smaller.config.nodes = nodes;
      smaller.steps.clear();
      for (const Step& step : best_.steps) {
        if (auto command = with_fewer_nodes(step.command, smaller.config.nodes)) {
          smaller.steps.push_back(step);
          smaller.steps.back().command = *std::move(command);
        }
      }
      accept(smaller);
    }
  }

  void drop_clients() {
    for (std::size_t i = 0; i < best_.steps.size(); ++i) {
      while (i < best_.steps.size()) {
        const auto* workload = std::get_if<sim::Workload>(&best_.steps[i].command);
        if (workload == nullptr || workload->clients <= 1) break;
        Script smaller = best_;
        --std::get<sim::Workload>(smaller.steps[i].command).clients;
        if (!accept(smaller)) break;
      }
    }
  }

  // Tries to reset each option to its default.
  void drop_settings() {
    const auto defaults =
        sim::option_values(sim::with_dialect({}, best_.config.dialect()), raft::kNoNode);
    for (const sim::OptionValue& option : defaults) {
      Script plainer = best_;
      if (!sim::set_option(plainer.config, raft::kNoNode, option.key, option.value)) continue;
      if (!(plainer.config == best_.config)) accept(plainer);
    }
  }

  // Shortens the idle time between commands. It tries to remove each gap, and otherwise searches
  // for the shortest gap with which the run still fails.
  void close_gaps() {
    // The gap after the last command matters only if a healing phase follows. Otherwise the run
    // stops at the violation.
    const std::size_t last_gap = goal_.healing ? 1 : 0;
    for (std::size_t i = 0; i < best_.steps.size() + last_gap && !given_up_; ++i) close_gap(i);
  }

  void close_gap(std::size_t i) {
    const auto gap = [&]() -> std::uint64_t {
      const auto& steps = best_.steps;
      if (i > steps.size()) return 0;
      const sim::Instant begin = i == 0 ? sim::Instant{} : steps[i - 1].when.at;
      const sim::Instant end = i < steps.size() ? steps[i].when.at : best_.end.at;
      return end < begin ? 0 : (end - begin).millis;
    };
    std::uint64_t too_short = 0;
    bool first_try = true;
    while (!given_up_) {
      const std::uint64_t now = gap();
      // Use whole ticks, which are easier to read.
      const std::uint64_t wanted =
          first_try ? 0 : (too_short + (now - std::min(now, too_short)) / 2) / 1000 * 1000;
      if (wanted >= now || (!first_try && wanted <= too_short)) return;
      Script shorter = best_;
      const std::uint64_t less = now - wanted;
      move_earlier(shorter, i, less);
      // The run must not grow.
      if (!accept(shorter, std::min(leeway(), sim::Duration{less}))) too_short = wanted;
      first_try = false;
    }
  }

  Script best_;
  Goal goal_;
  const ShrinkProgress& progress_;
  std::unique_ptr<Replay> failure_;  // how `best_` fails
  RunSize size_;
  std::uint64_t runs_ = 0;
  std::uint64_t accepted_ = 0;
  bool given_up_ = false;
};

// Returns the failure that shrinking must keep, or nullopt if nothing fails in the recording.
std::optional<Goal> goal_of(session::Session& session) {
  const auto healing = bookmark_at(session, kHealingBookmark);
  session.check_linearizability();
  const check::Violation* violation = first_violation(session);
  Goal goal;
  goal.slow = allows_slow_progress(session) && (healing || violation != nullptr);
  if (violation == nullptr) violation = goal.first_in(session, false);  // an expected one, too
  if (violation == nullptr) {
    if (!healing) return std::nullopt;
    goal.healing = true;
    return goal;
  }
  goal.property = violation->property;
  goal.halts = goal.slow && violation->is_halt;
  goal.first = violation == goal.first_in(session, false);
  goal.healing = healing && violation->event > healing->events;
  return goal;
}

}  // namespace

std::string size_text(const RunSize& size) {
  const auto counted = [](std::uint64_t number, const char* what) {
    return std::to_string(number) + " " + what + (number == 1 ? "" : "s");
  };
  return counted(size.commands, "command") + ", " + sim::short_text(size.length) + " ticks, " +
         counted(size.events, "event") + ", " + counted(size.nodes, "node");
}

Result<Shrunk> shrink(const session::Recording& recording, const ShrinkProgress& progress) {
  if (recording.config.program) {
    return Error{Code::kInvalidArgument,
                 "its nodes run a program of your own, and only runs of the built-in core shrink"};
  }
  RAFT_TRY_ASSIGN(session::Session whole, session::Session::replay(recording));
  const Error nothing{Code::kInvalidArgument,
                      "no check is violated in it, so that there is nothing to shrink"};
  const std::optional<Goal> goal = goal_of(whole);
  if (!goal) return nothing;
  const sim::Position end =
      goal->healing ? *bookmark_at(whole, kHealingBookmark) : whole.position();
  RAFT_TRY_ASSIGN(Script candidate, experiment::script_of(recording, end));
  Shrinker shrinker(std::move(candidate), *goal, progress);
  if (!shrinker.begin()) return nothing;
  Shrunk out;
  out.property = goal->property;
  out.before = size_of(whole);
  shrinker.shrink();
  out.runs = shrinker.runs();
  out.complete = !shrinker.given_up();
  session::Session& smallest = shrinker.session();
  smallest.set_about(recording.title, recording.author);
  for (const session::Mark& mark : whole.marks()) {
    // The healing of a slow run adds its own expectation.
    if (mark.kind != session::MarkKind::kExpectation || goal->slow) continue;
    if (const auto expected = session::parse_expectation(mark.text)) {
      smallest.expect_violation(*expected);
    }
  }
  if (goal->slow && !goal->healing) {
    allow_slow_progress(smallest);
    if (const auto halt = heal_and_demand(smallest)) smallest.note(*halt);
  }
  out.after = size_of(smallest);
  out.recording = smallest.recording();
  return out;
}

}  // namespace fuzz
