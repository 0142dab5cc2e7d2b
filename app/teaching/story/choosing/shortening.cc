#include "app/teaching/story/choosing/shortening.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "app/simulation/session/line.h"
#include "app/teaching/story/points/finding.h"

namespace story {
namespace {

// The limits count events, so that every machine gets the same result.
constexpr std::uint64_t kMostShorteningEvents = 4'000'000;
constexpr std::uint64_t kMostSeedsTried = 600;
constexpr std::uint64_t kTimingRounds = 3;

// Without an earlier request, a client may ask a node that is down, and wait for its timeout.
constexpr sim::Duration kPointLeeway = sim::ticks(50);

// A run with more commands than this is long.
constexpr std::size_t kCommandsOfShortRun = 16;
// A short tail has few elections, so its replay is the easiest to steer.
constexpr std::size_t kShortestTail = 2;

}  // namespace

Shortening::Shortening(const session::Recording& recording, std::vector<Point> points)
    : recording_(recording),
      points_(std::move(points)),
      outcome_(same_points(points_, Likeness::kSameNodes)),
      thinning_({}, experiment::ThinningPlan::kThorough),
      seed_(recording.config.seed) {
  const session::Line line(recording, recording.active);
  const bool is_long =
      line.commands() > kCommandsOfShortRun &&
      line.command(kCommandsOfShortRun).at.events < last_to_end(points_).ends.events;
  begin_search(is_long ? Stage::kWholeRun : Stage::kSearch);
}

// In the stage kWholeRun, no command may go. That search only plays the run up to the points.
void Shortening::begin_search(Stage stage) {
  stage_ = stage;
  search_ = std::make_unique<experiment::Search>(
      recording_, session::Line(recording_, recording_.active).end(),
      same_points(points_, Likeness::kSameNodes),
      experiment::SearchOptions{
          .may_go = [stage](const sim::Command&) { return stage == Stage::kSearch; },
          .leeway = kPointLeeway,
          .other_seeds = 0,
          .most_events = kMostShorteningEvents,
          .plan = experiment::ThinningPlan::kSlips});
}

bool Shortening::go_on(const std::function<bool()>& more) {
  while (result_.state == experiment::SearchState::kRunning) {
    if (stage_ == Stage::kWholeRun || stage_ == Stage::kSearch) {
      if (!search_->go_on(more)) return false;
      take_search();
    } else if (attempts_.empty()) {
      if (!plan_trial()) next_stage();
    } else if (!replay_) {
      begin_attempt();
    } else if (const experiment::Seen seen = replay_->advance();
               seen != experiment::Seen::kNotYet) {
      end_attempt(seen == experiment::Seen::kYes);
    }
    if (++events_ % 32 != 0) continue;
    if (replay_ && has_other_winner()) end_attempt(false);
    if (events_ > kMostShorteningEvents) stop();
    if (more && !more()) break;
  }
  return result_.state != experiment::SearchState::kRunning;
}

void Shortening::stop() {
  if (stage_ == Stage::kWholeRun || stage_ == Stage::kSearch) {
    search_->stop();
    take_search();
  }
  if (result_.state == experiment::SearchState::kRunning)
    result_.state = experiment::SearchState::kStoppedEarly;
}

std::uint64_t Shortening::permille() const {
  if (stage_ < Stage::kSearch) return 0;
  if (stage_ == Stage::kSearch) return search_->finding().permille * 2 / 5;
  return 40 + 120 * static_cast<std::uint64_t>(stage_) + 120 * trials_ / (trials_ + 4);
}

void Shortening::take_search() {
  stage_ = stage_ == Stage::kWholeRun ? Stage::kTails : Stage::kTiming;
  trials_ = 0;
  if (search_->finding().state != experiment::SearchState::kComplete)
    result_.state = search_->finding().state;
  if (search_->shortest_run() == nullptr) return;
  result_.script = search_->shortest_script();
  fewest_ = result_.script->steps;
  course_ = election_course_of(*search_->shortest_run());
}

// Returns false if this stage has no trial left.
bool Shortening::plan_trial() {
  ++trials_;
  tried_ = fewest_;
  if (stage_ == Stage::kTails) return plan_tail();
  if (stage_ == Stage::kLuck || stage_ == Stage::kThinningAgain) return plan_fewer_commands();
  if (stage_ == Stage::kSeeds) {
    if (!result_.by_chance.empty() && trials_ <= kMostSeedsTried)
      attempts_.push_back({seed_ + trials_});
  } else if (trials_ <= kTimingRounds && !result_.depends_on_timing) {
    add_steered_attempts(trials_);
  }
  return !attempts_.empty();
}

// Each tail is twice as long as the one before. It begins with the leader that the run had there.
bool Shortening::plan_tail() {
  const std::size_t length = kShortestTail << (trials_ - 1);
  if (!result_.by_chance.empty() || 2 * length > fewest_.size()) return false;
  const std::size_t first = fewest_.size() - length;
  tried_ = experiment::tail_from(fewest_, first);
  ElectionCourse course;
  for (const session::Milestone& one : course_) {
    if (one.kind == session::MilestoneKind::kLeader && one.at.at <= fewest_[first].when.at)
      course.clear();
    course.push_back(one);
  }
  for (experiment::Favourites& way : favourites_for(course, tried_, tried_))
    attempts_.push_back({seed_ + 1, std::move(way)});
  return true;
}

bool Shortening::plan_fewer_commands() {
  std::optional<experiment::Steps> fewer = thinning_.next(fewest_);
  if (!fewer) return false;
  tried_ = *std::move(fewer);
  if (!has_search_tried()) attempts_.push_back({result_.script->config.seed});
  const bool steers = std::any_of(fewest_.begin(), fewest_.end(), [this](const auto& step) {
    return steers_election(step) && !includes_step(tried_, step);
  });
  if (stage_ != Stage::kLuck || steers || tried_.size() == fewest_.size()) return true;
  const std::uint64_t rounds = result_.depends_on_timing ? kTimingRounds : 1;
  for (std::uint64_t round = 1; round <= rounds; ++round) add_steered_attempts(round);
  return true;
}

// True if the teacher has given the command to decide an election. Chance shall not take its place.
// But a campaign that only changes the leader before the point begins is a detour.
bool Shortening::steers_election(const experiment::Step& step) const {
  if (!sim::is_one_of<sim::Campaign>(step.command))
    return sim::is_one_of<sim::SetTimer, sim::SetClock>(step.command);
  sim::Instant begins = points_.front().begins.at;
  for (const Point& point : points_) begins = std::min(begins, point.begins.at);
  std::size_t wins_before = 0, wins_after = 0;
  for (const session::Milestone& one : course_) {
    if (one.kind == session::MilestoneKind::kLeader && one.at.at <= begins)
      ++(one.at.at <= step.when.at ? wins_before : wins_after);
  }
  return wins_before == 0 || wins_after == 0;
}

// The search has ended by trying its list without each single command that is no repair.
bool Shortening::has_search_tried() const {
  if (search_ == nullptr || fewest_.size() != search_->shortest_script().steps.size() ||
      tried_.size() + 1 != fewest_.size() || !search_->finding().disks_kept.empty())
    return false;
  std::size_t place = 0;
  while (includes_step(tried_, fewest_[place])) ++place;
  return experiment::faults_repaired_by(fewest_, place).empty();
}

void Shortening::next_stage() {
  if (stage_ == Stage::kTails) {
    if (result_.by_chance.empty()) return begin_search(Stage::kSearch);
    search_.reset();
    stage_ = Stage::kSearch;
  }
  if (stage_ == Stage::kTimingAgain || (stage_ == Stage::kLuck && result_.by_chance.empty())) {
    result_.state = experiment::SearchState::kComplete;
    return;
  }
  stage_ = static_cast<Stage>(static_cast<std::uint8_t>(stage_) + 1);
  trials_ = 0;
  if (stage_ == Stage::kTimingAgain) result_.depends_on_timing = !result_.by_chance.empty();
  if (stage_ != Stage::kThinningAgain) return;
  // A command is called needed only if the final run, with its seed, lacks the point without it.
  fewest_ = result_.script->steps;
  thinning_ = experiment::Thinning({}, experiment::ThinningPlan::kThorough);
}

void Shortening::add_steered_attempts(std::uint64_t round) {
  for (experiment::Favourites& way : favourites_for(course_, fewest_, tried_))
    attempts_.push_back({seed_ + round, std::move(way)});
}

void Shortening::begin_attempt() {
  const Attempt& attempt = attempts_.front();
  experiment::Script script = *result_.script;
  script.steps = tried_;
  experiment::ReplayOptions options;
  if (attempt.favourites) {
    options = {.seed = attempt.seed, .favourites = *attempt.favourites};
  } else {
    script.config.seed = attempt.seed;
  }
  auto started = experiment::Replay::start(std::move(script), *outcome_, options);
  if (!started) return stop();
  replay_ = *std::move(started);
}

// Most seeds elect another first leader, and need not be played any further.
bool Shortening::has_other_winner() {
  if (stage_ != Stage::kSeeds) return false;
  const std::vector<sim::NodeId> wanted = winners_in(course_);
  const std::vector<sim::NodeId> found = winners_in(replay_->session().milestones());
  return !wanted.empty() && !found.empty() && wanted.front() != found.front();
}

void Shortening::end_attempt(bool has_point) {
  const std::unique_ptr<experiment::Replay> replay = std::move(replay_);
  attempts_.pop_front();
  if (has_point) attempts_.clear();
  if (stage_ == Stage::kTiming || stage_ == Stage::kTimingAgain) {
    result_.depends_on_timing = !has_point && attempts_.empty();
    return;
  }
  if (!has_point) return;
  const experiment::Script played = replay->played();
  fewest_ = played.steps;
  course_ = election_course_of(replay->session());
  if (!replay->has_other_seed()) {
    result_.script->config.seed = played.config.seed;
    result_.script->steps = played.steps;
  }
  const std::set<std::uint64_t> before = std::exchange(result_.by_chance, {});
  for (const experiment::Step& step : result_.script->steps) {
    const bool lucky = stage_ == Stage::kThinningAgain ? before.contains(step.given.events)
                                                       : !includes_step(fewest_, step);
    if (lucky) result_.by_chance.insert(step.given.events);
  }
}

}  // namespace story
