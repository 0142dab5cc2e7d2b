#include "app/checking/fuzz/plan.h"

#include <array>

#include "app/checking/fuzz/nemesis.h"
#include "raft/assert.h"

namespace fuzz {
namespace {

constexpr std::array<std::string_view, kProfiles> kNames = {
    "calm", "network", "disk", "clocks", "membership", "reads", "all", "apply", "swarm"};

using Weighted = std::pair<Trouble, std::uint64_t>;

// Gives high weights to the profile's main faults. Every profile but kCalm also has some crashes.
std::vector<Weighted> troubles_of(Profile profile) {
  switch (profile) {
    case Profile::kCalm:
      return {{&Nemesis::transfer, 1}, {&Nemesis::compact, 1}};
    case Profile::kNetwork:
      return {{&Nemesis::crash, 2},    {&Nemesis::partition, 4}, {&Nemesis::cut, 3},
              {&Nemesis::mesh, 1},     {&Nemesis::link, 3},      {&Nemesis::hold, 3},
              {&Nemesis::message, 12}, {&Nemesis::duel, 2},      {&Nemesis::transfer, 1},
              {&Nemesis::pause, 1},    {&Nemesis::last_word, 3}};
    case Profile::kDisk:
      return {{&Nemesis::crash, 6},      {&Nemesis::power_cut, 2}, {&Nemesis::trap, 8},
              {&Nemesis::disk_error, 5}, {&Nemesis::full_disk, 3}, {&Nemesis::rot, 4},
              {&Nemesis::misdirect, 1},  {&Nemesis::duel, 3},      {&Nemesis::partition, 1},
              {&Nemesis::compact, 2},    {&Nemesis::last_word, 8}};
    case Profile::kClocks:
      return {{&Nemesis::crash, 2}, {&Nemesis::clock, 8},    {&Nemesis::pause, 6},
              {&Nemesis::duel, 4},  {&Nemesis::campaign, 2}, {&Nemesis::partition, 1},
              {&Nemesis::hold, 1}};
    case Profile::kMembership:
      return {{&Nemesis::crash, 3},    {&Nemesis::change, 12}, {&Nemesis::partition, 3},
              {&Nemesis::transfer, 3}, {&Nemesis::cut, 1},     {&Nemesis::compact, 2},
              {&Nemesis::pause, 1},    {&Nemesis::duel, 2},    {&Nemesis::message, 4}};
    case Profile::kReads:
      return {{&Nemesis::crash, 2},     {&Nemesis::partition, 5}, {&Nemesis::cut, 2},
              {&Nemesis::transfer, 5},  {&Nemesis::campaign, 1},  {&Nemesis::forget, 1},
              {&Nemesis::duel, 2},      {&Nemesis::hold, 3},      {&Nemesis::message, 6},
              {&Nemesis::read_index, 4}};
    case Profile::kAll:
    case Profile::kApply:
    case Profile::kSwarm:
      break;
  }
  return {};
}

class Planner {
 public:
  explicit Planner(const RunSpec& spec)
      : profile_(spec.profile),
        program_(!spec.core.empty()),
        is_figure_2_(spec.dialect == raft::Dialect::kFigure2),
        rng_(spec.seed, static_cast<std::uint64_t>(Stream::kPlan)) {
    plan_.config.seed = spec.seed;
    plan_.config.rules = spec.rules;
  }

  Plan make() {
    choose_troubles();
    choose_cluster();
    choose_network();
    choose_workload();
    choose_pace();
    if (about(Profile::kApply)) choose_applying();
    if (program_) fit_to_program();
    if (is_figure_2_) fit_to_figure_2();
    return std::move(plan_);
  }

 private:
  bool about(Profile profile) const { return profile_ == profile; }
  bool mixes_faults() const { return about(Profile::kAll) || about(Profile::kApply); }
  bool has(Trouble trouble) const {
    for (const auto& [kind, weight] : plan_.troubles) {
      if (kind == trouble) return true;
    }
    return false;
  }

  void choose_troubles() {
    if (!mixes_faults()) {
      plan_.troubles = troubles_of(profile_);
      return;
    }
    // Pick a random subset of all faults, so that some runs have many faults of a few kinds (swarm
    // testing).
    for (std::uint64_t i = 1; i < static_cast<std::uint64_t>(Profile::kAll); ++i) {
      const bool whole = rng_.chance(1, 3);
      for (const auto& [kind, weight] : troubles_of(static_cast<Profile>(i))) {
        const bool taken = rng_.chance(whole ? 3 : 1, 4);
        if (taken && !has(kind)) plan_.troubles.emplace_back(kind, weight);
      }
    }
    // Only a minority of the nodes may lose data, but a membership change could make them a
    // majority. So a run with such changes has no data loss.
    if (!has(&Nemesis::change)) return;
    std::erase_if(plan_.troubles, [](const Weighted& entry) {
      return entry.first == &Nemesis::rot || entry.first == &Nemesis::misdirect;
    });
  }

  void choose_cluster() {
    plan_.config.nodes = rng_.chance(1, 3) ? 3 : 5;
    const std::uint64_t nodes = plan_.config.nodes;
    const std::uint64_t first = rng_.below(nodes);
    for (std::uint64_t i = 0; i < (nodes - 1) / 2; ++i) {
      plan_.fragile.push_back({(first + i) % nodes + 1});
    }
    // In plain Raft, a removed member that does not know of its removal disturbs the cluster for
    // ever (thesis section 4.2.3). Missing links in the network can do the same.
    const bool guarded = has(&Nemesis::change) || has(&Nemesis::mesh);
    const bool pre_vote = rng_.chance(1, 2);
    const bool check_quorum = rng_.chance(1, 2);
    if (guarded || pre_vote) set("pre-vote", "on");
    if (guarded || check_quorum || about(Profile::kReads)) set("check-quorum", "on");
    set("sync-latency", pick(rng_, {"0.1", "0.1", "0.5", "2"}));
    if (rng_.chance(1, 3)) set("max-size-per-msg", pick(rng_, {"0", "64", "256"}));
    if (rng_.chance(1, 3)) set("max-committed-size", pick(rng_, {"0", "64", "256"}));
    if (rng_.chance(1, 3)) set("max-inflight", pick(rng_, {"1", "2", "8"}));
    if (rng_.chance(1, 4)) set("fast-backtracking", "off");
    if (rng_.chance(1, 4)) set("tick-phase", "aligned");
    if (rng_.chance(1, 2)) {
      set("log-gc-count", pick(rng_, {"4", "16", "64"}));
      set("snapshot-chunk", pick(rng_, {"32", "256", "65536"}));
    }
    set("client-timeout", pick(rng_, {"8", "20", "20", "40"}));
  }

  void choose_network() {
    const bool rough = about(Profile::kNetwork) || mixes_faults();
    plan_.network = rough ? pick(rng_, {"lan", "wan", "lossy", "adversarial"})
                          : pick(rng_, {"perfect", "lan", "lan", "wan"});
  }

  void choose_workload() {
    using sim::Operation;
    plan_.workload.clients = rng_.between(2, 5);
    sim::WorkloadOptions& options = plan_.workload.options;
    options.operations = {Operation::kPut, Operation::kGet, Operation::kCas, Operation::kAppend};
    if (rng_.chance(1, 3)) options.operations.push_back(Operation::kDelete);
    if (rng_.chance(1, 4)) options.operations.push_back(Operation::kScan);
    options.keys = rng_.between(1, 4);
    options.reads = about(Profile::kReads) ? sim::Ratio{2, 3} : sim::Ratio{1, rng_.between(2, 5)};
    options.think.low = {1000};
    options.think.high = sim::ticks(pick<std::uint64_t>(rng_, {2, 10, 40}));
    options.read = pick(rng_, {sim::ReadMode::kIndex, sim::ReadMode::kIndex, sim::ReadMode::kLog});
    // Leases are only safe if all clocks run at the same rate and no node is paused.
    const bool lease = plan_.config.options[0].check_quorum && !has(&Nemesis::clock) &&
                       !has(&Nemesis::pause) && rng_.chance(1, 2);
    if (lease) options.read = sim::ReadMode::kLease;
  }

  void choose_pace() {
    plan_.pause.low = {1000};
    plan_.pause.high = sim::ticks(pick<std::uint64_t>(rng_, {10, 30, 80}));
    if (about(Profile::kCalm)) plan_.pause = {sim::ticks(100), sim::ticks(400)};
    plan_.lasting.low = {3000};
    plan_.lasting.high = sim::ticks(pick<std::uint64_t>(rng_, {20, 60, 60}));
  }

  void choose_applying() {
    set("apply-latency", pick(rng_, {"0.1", "0.5", "0.5", "2", "5"}));
    plan_.troubles.emplace_back(&Nemesis::slow_apply, 12);
  }

  // Leaves out what the protocol has no call for, and what plain Raft does not survive. Many cores
  // cannot change their members or transfer leadership, so that needs the profile membership.
  void fit_to_program() {
    std::erase_if(plan_.troubles, [this](const Weighted& entry) {
      const auto is = [&entry](auto... kinds) { return ((entry.first == kinds) || ...); };
      return is(&Nemesis::forget, &Nemesis::read_index, &Nemesis::rot, &Nemesis::misdirect,
                &Nemesis::mesh) ||
             (is(&Nemesis::change, &Nemesis::transfer) && !about(Profile::kMembership));
    });
    for (auto& [kind, weight] : plan_.troubles) {
      if (kind == &Nemesis::duel) kind = &Nemesis::campaign;
    }
    plan_.workload.options.read = sim::ReadMode::kLog;
    // The labs of 6.5840 have timeouts of their own, and may take five seconds to find a leader.
    set("election-tick", "20");
  }

  // Leaves out what the paper's Raft refuses, and what only pre-vote survives.
  void fit_to_figure_2() {
    std::erase_if(plan_.troubles, [](const Weighted& entry) {
      const auto is = [&entry](auto... kinds) { return ((entry.first == kinds) || ...); };
      return is(&Nemesis::forget, &Nemesis::read_index, &Nemesis::rot, &Nemesis::misdirect,
                &Nemesis::mesh, &Nemesis::change, &Nemesis::transfer);
    });
    plan_.workload.options.read = sim::ReadMode::kLog;
    plan_.config = sim::with_dialect(std::move(plan_.config), raft::Dialect::kFigure2);
  }

  void set(std::string_view key, std::string_view value) {
    if (program_ && sim::is_core_option(key)) return;
    const Status done = sim::set_option(plan_.config, raft::kNoNode, key, value);
    RAFT_ASSERT(done.has_value());
  }

  Profile profile_;
  bool program_;  // the nodes run the user's program
  bool is_figure_2_;
  raft::Rng rng_;
  Plan plan_;
};

}  // namespace

std::string_view profile_name(Profile profile) { return kNames[static_cast<std::size_t>(profile)]; }

std::optional<Profile> profile_of(std::string_view name) {
  for (std::uint64_t i = 0; i < kProfiles; ++i) {
    if (kNames[i] == name) return static_cast<Profile>(i);
  }
  return std::nullopt;
}

std::uint64_t usual_ticks(const RunSpec& spec) {
  if (spec.profile == Profile::kSwarm) return kDefaultTicksOfSwarm;
  return spec.core.empty() ? kDefaultTicks : kDefaultTicksOfProgram;
}

Plan make_plan(const RunSpec& spec) { return Planner(spec).make(); }

}  // namespace fuzz
