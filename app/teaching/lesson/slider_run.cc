// Plays the runs of a slider. Unlike a session, a run keeps no facts, checks, recording or
// checkpoints.
#include <algorithm>
#include <map>
#include <utility>

#include "app/simulation/cluster/cluster.h"
#include "app/simulation/scenario/node_number.h"
#include "app/simulation/scenario/print.h"
#include "app/teaching/lesson/slider.h"
#include "app/teaching/lesson/slider_trial.h"

namespace lesson {
namespace {

// The most events that one run may have. A run of a few hundred ticks has only a few thousand.
constexpr std::uint64_t kMostEvents = 100'000;

// True if the predicate needs the whole view. The view of the nodes alone is cheaper.
bool needs_whole_view(const scenario::Predicate& predicate) {
  const auto any_of = [](const std::vector<scenario::PredicatePtr>& operands) {
    return std::any_of(operands.begin(), operands.end(),
                       [](const auto& operand) { return needs_whole_view(*operand); });
  };
  const auto& what = predicate.what;
  if (const auto* all = std::get_if<scenario::And>(&what)) return any_of(all->operands);
  if (const auto* any = std::get_if<scenario::Or>(&what)) return any_of(any->operands);
  if (const auto* no = std::get_if<scenario::Not>(&what)) return needs_whole_view(*no->operand);
  return std::holds_alternative<scenario::ResultIs>(what) ||
         std::holds_alternative<scenario::InFlightIs>(what) ||
         std::holds_alternative<scenario::SnapshotsAre>(what) ||
         std::holds_alternative<scenario::Converged>(what);
}

Error failure(std::string what) { return {Code::kInvalidArgument, std::move(what)}; }

class Run {
 public:
  explicit Run(sim::Cluster cluster) : cluster_(std::move(cluster)) {}

  // Plays the statements, and stops early if an `until` times out. Errors name file and line.
  Status play(const std::vector<scenario::Statement>& statements) {
    for (const scenario::Statement& statement : statements) {
      if (!statement.unresolved.empty())
        return failure(statement.place.text() + ": a slider needs the name of a node, such as n1");
      const Result<bool> goes_on =
          std::visit([this](const auto& what) { return carry_out(what); }, statement.what);
      if (!goes_on) return failure(statement.place.text() + ": " + goes_on.error().message);
      if (events_ > kMostEvents) {
        return failure(statement.place.text() + ": one run takes more than " +
                       std::to_string(kMostEvents) + " events; let less time pass");
      }
      for (const sim::ArmedTrap& trap : cluster_.traps()) {
        if (trap.deadline >= now()) continue;
        return failure(statement.place.text() + ": the trap of n" +
                       std::to_string(trap.crash.node.value) + " was not sprung in time");
      }
      if (!*goes_on) break;
    }
    return ok();
  }

  // Each overload of answer() returns a result in thousandths.
  std::uint64_t answer(const scenario::Predicate& predicate) const {
    return holds(predicate) ? 1000 : 0;
  }
  std::uint64_t answer(LastUntil) const { return last_until_.millis; }
  std::uint64_t answer(Answers) const {
    std::uint64_t count = 0;
    for (std::uint64_t id = 1; id <= cluster_.request_count(); ++id) {
      if (cluster_.request(id)->outcome == sim::Outcome::kOk) ++count;
    }
    return count * 1000;
  }
  std::uint64_t answer(const NodeNumber& asked) const {
    const sim::NodeView* node = cluster_.nodes_view().node(asked.node);
    return node == nullptr ? 0 : scenario::number_of(*node, asked.number) * 1000;
  }

 private:
  sim::Instant now() const { return cluster_.position().at; }

  bool holds(const scenario::Predicate& predicate) const {
    if (needs_whole_view(predicate)) return scenario::evaluate(predicate, cluster_.view());
    return scenario::evaluate(predicate, cluster_.nodes_view());
  }

  // Each overload of carry_out() returns whether the run continues.
  Result<bool> carry_out(const sim::Command& command) {
    RAFT_TRY(cluster_.execute(command));
    return true;
  }
  Result<bool> carry_out(const scenario::Tick& tick) {
    pass(tick.by, nullptr);
    return true;
  }
  Result<bool> carry_out(const scenario::Step& step) {
    for (std::uint64_t i = 0; i < step.items && cluster_.has_next(); ++i) next();
    return true;
  }
  Result<bool> carry_out(const scenario::Until& until) {
    const sim::Instant begin = now();
    const bool came = pass(until.within, &until.predicate);
    last_until_ = now() - begin;
    return came;
  }
  Result<bool> carry_out(const scenario::Never& never) {
    if (!pass(never.lasting, &never.predicate)) return true;
    return failure("never failed: " + scenario::print(never.predicate));
  }
  Result<bool> carry_out(const scenario::Expect& expect) {
    if (holds(expect.predicate)) return true;
    return failure("expect failed: " + scenario::print(expect.predicate) + "; but " +
                   scenario::explain(expect.predicate, cluster_.view()).english());
  }
  template <class Other>
  Result<bool> carry_out(const Other&) {
    return true;  // read_slider() rejects all other statements
  }

  void next() {
    cluster_.step();
    ++events_;
  }

  // Lets time pass. Stops early and returns true if the predicate holds.
  bool pass(sim::Duration by, const scenario::Predicate* predicate) {
    if (predicate != nullptr && holds(*predicate)) return true;
    const sim::Instant end = now() + by;
    while (cluster_.has_next() && cluster_.next_instant() < end && events_ <= kMostEvents) {
      next();
      if (predicate != nullptr && holds(*predicate)) return true;
    }
    if (events_ <= kMostEvents) cluster_.advance_clock(end);
    return false;
  }

  sim::Cluster cluster_;
  std::uint64_t events_ = 0;
  sim::Duration last_until_;
};

std::uint64_t number_at(const Operand& operand, const Curve& curve) {
  return operand.measure ? (*curve[operand.value])[*operand.measure] : operand.thousandths;
}

}  // namespace

Status play_runs(const Slider& slider, std::size_t value, std::uint64_t first_seed,
                 std::uint64_t runs, Totals& sums, const std::function<bool()>& more) {
  std::vector<Complaint> complaints;
  const Trial trial = read_trial(slider, value, complaints);
  if (!complaints.empty()) return failure(slider.file + ": " + complaints.front().second);
  sums.resize(slider.measures.size());
  for (std::uint64_t seed = first_seed; seed < first_seed + runs; ++seed) {
    if (more && !more()) return Error{Code::kUnavailable, "cancelled"};
    sim::ClusterConfig config = trial.config;
    config.seed = seed;
    RAFT_TRY_ASSIGN(sim::Cluster cluster, sim::Cluster::boot(std::move(config)));
    Run run(std::move(cluster));
    if (const Status played = run.play(trial.statements); !played) {
      return failure(played.error().message + " (" + slider.name + " " +
                     sim::short_text(slider.values[value]) + ", seed " + std::to_string(seed) +
                     ")");
    }
    for (std::size_t i = 0; i < sums.size(); ++i) {
      sums[i] +=
          std::visit([&](const auto& asked) { return run.answer(asked); }, trial.questions[i]);
    }
  }
  return ok();
}

Totals totals_of(const Slider& slider, Totals sums) {
  for (std::size_t i = 0; i < sums.size(); ++i) {
    if (!slider.measures[i].counts) sums[i] = (sums[i] + slider.runs / 2) / slider.runs;
  }
  return sums;
}

Result<Totals> play_value(const Slider& slider, std::size_t value) {
  Totals sums;
  RAFT_TRY(play_runs(slider, value, 1, slider.runs, sums));
  return totals_of(slider, std::move(sums));
}

Curve& known_results(const Slider& slider) {
  static std::map<std::string, Curve> known;
  Curve& curve = known[slider.rules];
  curve.resize(slider.values.size());
  return curve;
}

Result<Curve> play_all(const Slider& slider) {
  Curve& curve = known_results(slider);
  for (std::size_t i = 0; i < curve.size(); ++i) {
    if (curve[i]) continue;
    RAFT_TRY_ASSIGN(curve[i], play_value(slider, i));
  }
  return curve;
}

void check_slider(const Slider& slider, std::vector<std::string>& errors,
                  std::vector<std::string>& notes) {
  const auto curve = play_all(slider);
  if (!curve) return errors.push_back(curve.error().message);
  for (const Claim& claim : slider.claims) {
    const std::uint64_t left = number_at(claim.left, *curve),
                        right = number_at(claim.right, *curve);
    if (scenario::compare(left, claim.comparison, right)) continue;
    errors.push_back(claim.place.text() + ": the runs do not bear out '" + claim.source +
                     "': it is " + result_text(left) + " and " + result_text(right));
  }
  if (slider.claims.empty()) {
    const std::string& name = slider.measures.front().name;
    notes.push_back(slider.file + ":" + std::to_string(slider.line) +
                    ": nothing tests the point of this slider; say it, such as expect " + name +
                    " at " + sim::short_text(slider.values.front()) + " > " + name + " at " +
                    sim::short_text(slider.values.back()));
  }
}

}  // namespace lesson
