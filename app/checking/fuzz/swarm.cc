#include "app/checking/fuzz/swarm.h"

#include <algorithm>
#include <map>

#include "app/checking/fuzz/assumptions.h"
#include "app/checking/fuzz/campaign.h"
#include "app/checking/fuzz/dice.h"
#include "app/checking/fuzz/healing.h"
#include "app/simulation/cluster/dialect.h"
#include "app/simulation/session/disk_images.h"

namespace fuzz {
namespace {

using sim::FactKind;

// With more writes of unknown outcome, the check of linearizability could stay undecided. A write
// that is still pending may become one.
constexpr std::uint64_t kMostUnknownWrites = 10;
constexpr std::uint64_t kEventsInTick = 9;  // a run that is busier than this ends earlier

// Returns the command that ends what `command` begins. `view` is from before the command.
std::optional<sim::Command> end_of(const sim::Command& command, const sim::ClusterView& view) {
  if (const auto* crash = std::get_if<sim::Crash>(&command)) return sim::Restart{crash->node};
  if (const auto* pause = std::get_if<sim::Pause>(&command)) return sim::Resume{pause->node};
  if (const auto* clock = std::get_if<sim::SetClock>(&command)) return sim::SetClock{clock->node};
  if (const auto* cut = std::get_if<sim::Cut>(&command))
    return sim::Mend{cut->from, cut->to, cut->both};
  if (const auto* hold = std::get_if<sim::Hold>(&command))
    return sim::Release{hold->from, hold->to};
  if (const auto* fault = std::get_if<sim::DiskFault>(&command)) return sim::DiskFault{fault->node};
  if (sim::is_one_of<sim::Partition, sim::LinksOnly>(command)) return sim::Heal{};
  if (sim::is_one_of<sim::SetLink>(command)) return sim::SetNetwork{"lan"};
  if (sim::is_one_of<sim::Workload>(command)) return sim::Workload{};
  const auto* set = std::get_if<sim::SetOption>(&command);
  if (set == nullptr) return std::nullopt;
  for (const sim::OptionValue& old : sim::option_values(view.config, set->node)) {
    if (old.key == set->key) return sim::SetOption{set->node, old.key, old.value};
  }
  return std::nullopt;
}

// Gives a session its commands, each after a pause or right at an event.
class Swarm : private session::Listener {
 public:
  Swarm(session::Session& session, Dice& dice, Assumptions& assumptions)
      : session_(session), dice_(dice), assumptions_(assumptions) {
    session_.set_listener(this);
  }
  ~Swarm() override { session_.set_listener(nullptr); }
  Swarm(const Swarm&) = delete;
  Swarm& operator=(const Swarm&) = delete;

  void play(std::uint64_t ticks) {
    raft::Rng& rng = dice_.rng();
    const sim::Instant end{rng.between(ticks * 200, ticks * 1000)};
    const sim::Duration pause = sim::ticks(pick<std::uint64_t>(rng, {8, 25, 60}));
    lasting_ = sim::ticks(pick<std::uint64_t>(rng, {10, 40, 120}));
    const std::uint64_t strikes_in_four = rng.below(4);
    const FactKind triggers[] = {any_trigger(), any_trigger(), any_trigger()};
    for (const sim::SetOption& option : dice_.first_options(session_.view())) give(option);
    give(sim::SetNetwork{
        pick(rng, {"perfect", "perfect", "lan", "lan", "wan", "lossy", "adversarial"})});
    if (rng.chance(1, 2)) give(dice_.workload(session_.view()));
    if (rng.chance(3, 4)) give(sim::Campaign{{1}});
    while (now() < end && session_.position().events < kEventsInTick * ticks) {
      const bool strikes = rng.chance(strikes_in_four, 4);
      trigger_ = triggers[rng.below(std::size(triggers))];
      facts_left_ = strikes ? rng.between(1, 3) : UINT64_MAX;
      if (!wait(std::min(end, now() + (strikes ? pause : dice_.time_up_to(pause))))) return;
      if (unknown_writes_ >= kMostUnknownWrites) return;
      for (auto burst = pick(rng, {1, 1, 1, 2, 3}); burst > 0; --burst) begin_something();
    }
  }

 private:
  sim::Instant now() const { return session_.position().at; }

  FactKind any_trigger() {
    return pick(dice_.rng(),
                {FactKind::kRequest, FactKind::kVote, FactKind::kCommit, FactKind::kDurable,
                 FactKind::kConfig, FactKind::kRole, FactKind::kAppend, FactKind::kApply,
                 FactKind::kSnapshot, FactKind::kTruncate, FactKind::kSend});
  }

  void on_fact(const sim::Fact& fact) override {
    // A request counts when it is answered.
    const auto* ending = std::get_if<sim::Ending>(&fact.detail);
    const bool asks = fact.kind == FactKind::kRequest && ending == nullptr;
    if (ending != nullptr && ending->outcome == sim::Outcome::kUnknown &&
        sim::is_write(session_.cluster().request(fact.message)->request.operation))
      ++unknown_writes_;
    if (fact.kind != trigger_ || asks || facts_left_ == 0) return;
    if (--facts_left_ == 0) focus_ = fact.node;
  }
  void on_begin(const scenario::Statement&, const sim::Position&) override {}
  void on_done(const scenario::Statement&, const sim::Position&, bool) override {}

  // Runs until `end` or the trigger, and ends the faults that are due. False after a failure.
  bool wait(sim::Instant end) {
    while (true) {
      const bool due = !endings_.empty() && endings_.begin()->first <= end;
      const sim::Instant next = due ? endings_.begin()->first : end;
      if (!run_safely(session_, next, [this] { return facts_left_ == 0; })) return false;
      if (facts_left_ == 0 || !due) return true;
      const sim::Command ending = endings_.extract(endings_.begin()).mapped();
      const auto* crash = std::get_if<sim::Crash>(&ending);
      if (crash == nullptr || session_.view().node(crash->node)->trap) give(ending);
    }
  }

  bool give(const sim::Command& command) {
    return !is_write_too_many(command) &&
           assumptions_.allow(command, session_.cluster().nodes_view()) && session_.act(command);
  }

  bool is_write_too_many(const sim::Command& command) {
    const auto* request = std::get_if<sim::Request>(&command);
    if (request == nullptr || !sim::is_write(request->operation)) return false;
    std::uint64_t writes = unknown_writes_;
    for (const std::uint64_t open : session_.view().open_requests)
      writes += sim::is_write(session_.cluster().request(open)->request.operation) ? 1U : 0U;
    return writes >= kMostUnknownWrites;
  }

  void begin_something() {
    const std::optional<sim::Command> command = dice_.command(session_.view(), focus_);
    if (!command) return;
    const std::optional<sim::Command> ending = end_of(*command, session_.view());
    if (!give(*command)) return;
    for (const sim::Command& more : dice_.companions(*command)) give(more);
    if (!ending) return;
    const sim::Instant until = now() + dice_.time_up_to(lasting_);
    if (dice_.rng().chance(7, 8)) endings_.emplace(until, *ending);
    const auto* fault = std::get_if<sim::DiskFault>(&*command);
    if (fault != nullptr) endings_.emplace(until, sim::Restart{fault->node});  // it may have halted
    const auto* crash = std::get_if<sim::Crash>(&*command);
    if (crash == nullptr || crash->at == sim::CrashPoint::kNow) return;
    // A trap that does not spring in time would count as a failed expectation.
    const sim::Instant late = now() + sim::Duration{sim::kTrapPatience.millis - 1};
    endings_.emplace(late, sim::Crash{crash->node});
    endings_.emplace(late, *ending);
  }

  session::Session& session_;
  Dice& dice_;
  Assumptions& assumptions_;
  sim::Duration lasting_;  // the longest time after which a fault ends
  std::multimap<sim::Instant, sim::Command> endings_;
  FactKind trigger_ = FactKind::kNote;
  std::uint64_t facts_left_ = UINT64_MAX;  // how many facts of that kind come before the strike
  std::uint64_t unknown_writes_ = 0;
  sim::NodeId focus_;  // where the last trigger happened
};

// Returns the nodes' databases, or none if a new cluster cannot start from them.
session::DiskImages images_of(session::Session& session) {
  session::DiskImages images;
  for (const sim::NodeView& node : session.view().nodes) {
    Result<std::string> image = session.cluster().database(node.id);
    if (!image || node.id.value != images.size() + 1) return {};
    images.push_back(*std::move(image));
  }
  return session::check_disk_images(images) ? images : session::DiskImages{};
}

// The draw has its own stream, so --dialect etcd leaves a seed's run as it is.
raft::Dialect dialect_for(const RunSpec& spec) {
  if (spec.dialect) return *spec.dialect;
  sim::ClusterConfig figure_2 = sim::with_dialect({}, raft::Dialect::kFigure2);
  figure_2.rules = spec.rules;
  const bool fits =
      sim::check_dialect(figure_2) &&
      (!spec.mistake || sim::check_dialect(figure_2, sim::SetMistake{*spec.mistake, true, {}}));
  raft::Rng rng(spec.seed, static_cast<std::uint64_t>(Stream::kDialect));
  return fits && rng.chance(1, 6) ? raft::Dialect::kFigure2 : raft::Dialect::kEtcd;
}

}  // namespace

session::Session play_swarm(const RunSpec& spec, sim::Watchers* watchers) {
  raft::Rng rng(spec.seed, static_cast<std::uint64_t>(Stream::kPlan));
  sim::ClusterConfig config = sim::with_dialect({}, dialect_for(spec));
  config.seed = spec.seed;
  config.rules = spec.rules;
  config.check_invariants = !sim::since::kInvariantsAreChecked.in(spec.rules);
  config.nodes = rng.chance(1, 6) ? rng.between(1, sim::kMaxNodes)
                                  : pick<std::uint64_t>(rng, {1, 2, 3, 3, 3, 4, 5});
  Dice dice(raft::Rng(spec.seed, static_cast<std::uint64_t>(Stream::kTroubles)), config.nodes);
  if (rng.chance(1, 6)) config.boots = dice.logs(config.nodes);
  Assumptions assumptions(config.nodes);
  const auto play = [&](const sim::ClusterConfig& with, session::DiskImages images,
                        std::uint64_t ticks) {
    session::Session session = start_run(spec, with, std::move(images), watchers);
    allow_slow_progress(session);
    if (spec.mistake) (void)session.act(sim::SetMistake{*spec.mistake, true, {}});
    Swarm(session, dice, assumptions).play(ticks);
    return session;
  };
  if (!rng.chance(1, 6)) return play(config, {}, spec.ticks);
  // An earlier run leaves the databases behind, perhaps under the rules of the model before.
  sim::ClusterConfig earlier = config;
  if (rng.chance(1, 2)) earlier.rules = std::max(config.rules - 1, sim::kOldestModel);
  if (!sim::check_dialect(earlier)) earlier.rules = config.rules;
  earlier.check_invariants = false;
  session::Session before = play(earlier, {}, spec.ticks / 3);
  const bool failed = first_violation(before) != nullptr;
  if (failed && earlier.rules == config.rules) return before;
  session::DiskImages images = failed ? session::DiskImages{} : images_of(before);
  if (!images.empty()) {
    config.nodes = images.size();
    config.boots.clear();
  }
  return play(config, std::move(images), spec.ticks);
}

}  // namespace fuzz
