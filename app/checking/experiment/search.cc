#include "app/checking/experiment/search.h"

#include <algorithm>
#include <utility>

#include "app/checking/experiment/program_copy.h"

namespace experiment {

Steps Finding::blamed() const {
  if (state != SearchState::kComplete || !enough) return {};
  Steps steps = *enough;
  std::erase_if(steps, [this](const Step& step) { return by_chance.contains(step.given.events); });
  return steps;
}

Search::Search(const session::Recording& recording, const sim::Position& end,
               std::unique_ptr<Outcome> outcome, SearchOptions options)
    : outcome_(std::move(outcome)),
      options_(std::move(options)),
      thinning_(options_.may_go, options_.plan) {
  Result<Script> script = script_of(recording, end);
  if (!script) {
    finding_.state = SearchState::kNotRepeated;
    return;
  }
  best_ = *std::move(script);
  for (const Step& step : best_.steps) {
    if (loses_disk(step.command)) disks_lost_.insert(step.given.events);
  }
  for (std::uint64_t round = 1; round <= options_.other_seeds; ++round) trials_.push_back({round});
  if (!best_.config.program) return;
  const auto copy = copy_of_program(*std::exchange(best_.config.program, nullptr));
  if (!copy) {
    finding_.state = SearchState::kNoProgram;
    return;
  }
  best_.config.program = *copy;
  recorded_calls_ = checked_calls_ = (*copy)->steps().size();
  (*copy)->set_patience([this] {
    impatient_ = impatient_ || (options_.patience && !options_.patience());
    return !impatient_;
  });
}

// A recording of the shortest run may keep the program.
Search::~Search() {
  if (best_.config.program) best_.config.program->set_patience({});
}

bool Search::go_on(const std::function<bool()>& more) {
  const std::uint64_t slice = best_.config.program ? 1 : 32;
  for (std::uint64_t moves = 1; finding_.state == SearchState::kRunning; ++moves) {
    if (!replay_) {
      begin_next();
    } else if (const Seen seen = replay_->advance();
               impatient_ || ++finding_.events > options_.most_events) {
      stop();
    } else if (has_core_failed()) {
      end(SearchState::kCoreFailed);
    } else if (seen != Seen::kNotYet) {
      conclude(seen == Seen::kYes);
    }
    if (moves % slice == 0 && more && !more()) break;
  }
  return finding_.state != SearchState::kRunning;
}

void Search::stop() {
  if (finding_.state == SearchState::kRunning) end(SearchState::kStoppedEarly);
}

void Search::end(SearchState state) {
  finding_.state = state;
  if (state == SearchState::kComplete) finding_.permille = 1000;
  replay_.reset();
}

void Search::begin_next() {
  const Steps& steps = best_.steps;
  if (best_.original) return begin(steps);
  if (std::optional<Steps> fewer = thinning_.next(steps)) return begin(*std::move(fewer));
  if (trials_.empty()) return end(SearchState::kComplete);
  const SeedTrial trial = trials_.front();
  trials_.pop_front();
  trial_ = trial;
  const sim::Instant from =
      steps.empty() ? sim::Instant{} : steps[trial.without.value_or(0)].when.at;
  begin(trial.without ? without_harm_of(steps, *trial.without) : steps,
        {.seed = best_.config.seed + trial.round, .reseed_at = from});
}

void Search::begin(Steps steps, const ReplayOptions& options) {
  Script script{best_.config, best_.disk_images, std::move(steps), best_.end, best_.original};
  if (options.seed) script.end.at.millis += 2 * options_.leeway.millis;
  auto started = Replay::start(std::move(script), *outcome_, options);
  if (!started) return end(SearchState::kNotRepeated);
  replay_ = *std::move(started);
}

// The network has one random generator, so a command may have stayed only because it moves all
// later delays. That is unlikely if the outcome comes with every seed. But a mistake or a broken
// disk gets the blame, so those are always tried.
void Search::plan_trials_without_steps() {
  constexpr std::uint64_t kRounds = 3;
  // This keeps a run of 15 commands within 40 plays (docs/performance.md).
  const std::uint64_t most_replays = std::max<std::uint64_t>(34, 2 * finding_.commands);
  for (const bool grave : {true, false}) {
    for (std::uint64_t round = 1; round <= kRounds; ++round) {
      for (std::size_t place = best_.steps.size(); place-- > 0;) {
        const sim::Command& command = best_.steps[place].command;
        if (breaks_assumptions(command) != grave || (options_.may_go && !options_.may_go(command)))
          continue;
        const bool has_room = finding_.replays + trials_.size() < most_replays;
        if (grave || (finding_.depends_on_timing() && has_room)) trials_.push_back({round, place});
      }
    }
  }
}

// A core may crash in a replay as in any run. But if it fails at its first new call, or answers an
// old call differently, it is not the program that made the run.
bool Search::has_core_failed() {
  if (!best_.config.program) return false;
  const std::deque<own::Step>& calls = best_.config.program->steps();
  for (; checked_calls_ < calls.size(); ++checked_calls_) {
    const own::Step& call = calls[checked_calls_];
    if (call.failure.empty() || (!call.not_repeated && checked_calls_ > recorded_calls_)) continue;
    finding_.failed_node = call.node;
    finding_.failure = call.failure;
    finding_.core_differs = call.not_repeated;
    return true;
  }
  return false;
}

void Search::conclude(bool has_outcome) {
  ++finding_.replays;
  if (best_.original && !has_outcome) return end(SearchState::kNotRepeated);
  if (!trial_) {
    if (has_outcome) keep_replay();
  } else if (!trial_->without) {
    finding_.seeds_with_outcome += has_outcome ? 1 : 0;
    if (++finding_.seeds == options_.other_seeds) plan_trials_without_steps();
  } else if (has_outcome) {
    const std::size_t place = *trial_->without;
    finding_.by_chance.insert(best_.steps[place].given.events);
    std::erase_if(trials_, [place](const SeedTrial& later) { return later.without == place; });
  }
  replay_.reset();
  const std::uint64_t left = thinning_.left(best_.steps) + trials_.size() + 1;
  finding_.permille =
      std::max(finding_.permille, 1000 * finding_.replays / (finding_.replays + left));
}

void Search::keep_replay() {
  Script played = replay_->played();
  if (best_.original) {
    finding_.commands = played.steps.size();
    finding_.original_at = played.end.at;
    best_.end = {played.end.at + options_.leeway, played.end.events};
    best_.original = false;
  }
  best_.steps = std::move(played.steps);
  finding_.enough = best_.steps;
  finding_.at = played.end.at;
  for (const Step& step : best_.steps) {
    if (disks_lost_.contains(step.given.events) && !loses_disk(step.command))
      finding_.disks_kept.insert(step.given.events);
  }
  shortest_ = std::move(replay_);
}

}  // namespace experiment
