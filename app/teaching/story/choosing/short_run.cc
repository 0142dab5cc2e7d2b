#include "app/teaching/story/choosing/short_run.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "app/simulation/analysis/timers.h"
#include "app/simulation/session/bookmark_name.h"
#include "app/simulation/session/line.h"
#include "app/teaching/story/points/finding.h"

namespace story {
namespace {

// The longest waits for the cluster to settle. A command after the point may cause an election.
constexpr sim::Duration kSettlingAfterPoint = sim::ticks(4);
constexpr sim::Duration kSettlingAfterCommand = sim::ticks(30);

sim::Instant next_whole_tick(sim::Instant at) {
  return sim::Instant{} + sim::ticks(at.millis / 1000 + 1);
}

// A lesson fails if it expects a violation that does not come.
void expect_remaining_violations(const session::Line& original, session::Session& run) {
  for (const session::Mark& mark : original.marks()) {
    if (mark.kind != session::MarkKind::kExpectation) continue;
    const auto expected = session::parse_expectation(mark.text);
    if (!expected) continue;
    if (expected->property == check::Property::kLinearizability) run.check_linearizability();
    if (std::any_of(
            run.violations().begin(), run.violations().end(),
            [&](const check::Violation& one) { return one.property == expected->property; }))
      run.expect_violation(*expected);
  }
}

}  // namespace

Result<bool> WholeRun::go_on(const std::function<bool()>& more) {
  if (played_) return true;
  if (!replay_) {
    const sim::Position end = session::Line(recording_, recording_.active).end();
    RAFT_TRY_ASSIGN(experiment::Script script, experiment::script_of(recording_, end));
    RAFT_TRY_ASSIGN(replay_, experiment::Replay::start(std::move(script), *this));
  }
  if (!replay_->go_on(more)) return false;
  if (!replay_->finish()) return Error{Code::kCorruption, "the run cannot be played again"};
  script_ = replay_->played();
  course_ = election_course_of(replay_->session());
  replay_.reset();
  played_ = true;
  return true;
}

ShortRunPlayer::ShortRunPlayer(const WholeRun& whole, const std::vector<Point>& points,
                               Likeness likeness, experiment::Script script)
    : whole_(whole),
      wanted_(points),
      steps_(script.steps),
      marks_(sort_marks(session::Line(whole.recording(), whole.recording().active).marks(),
                        whole.script().steps, steps_, points)),
      watcher_(same_points(points, likeness, &found_)) {
  if (points.empty()) {
    point_seen_ = experiment::Seen::kYes;
  } else {
    script.end.at = std::max(script.end.at, whole.script().end.at + sim::ticks(1));
  }
  if (auto started = experiment::Replay::start(std::move(script), *this))
    replay_ = *std::move(started);
}

bool ShortRunPlayer::go_on(const std::function<bool()>& more) {
  return !replay_ || replay_->go_on(more);
}

void ShortRunPlayer::on_fact(const sim::Fact& fact) {
  if (point_seen_ == experiment::Seen::kNotYet) watcher_->on_fact(fact);
}

experiment::Seen ShortRunPlayer::look(experiment::Replay& replay) {
  using experiment::Seen;
  session::Session& session = replay.session();
  const sim::Position now = session.position();
  instants_.resize(static_cast<std::size_t>(now.events), now.at);
  if (wanted_.empty()) return Seen::kNotYet;
  if (point_seen_ == Seen::kNotYet) point_seen_ = watcher_->look(replay);
  if (point_seen_ != Seen::kYes) return point_seen_;

  const sim::Instant end = next_whole_tick(now.at);
  if (replay.steps_left() > 0 || session.next_instant().value_or(end) < end) return Seen::kNotYet;
  if (!marks_.kept.empty() && end < marks_.kept.back().at.at) return Seen::kNotYet;
  const sim::Instant last_command = steps_.empty() ? sim::Instant{} : steps_.back().when.at;
  sim::Instant latest = std::max(last_to_end(found_).ends.at, last_command) + kSettlingAfterPoint;
  if (!steps_.empty() && steps_.back().given.events >= last_to_end(wanted_).ends.events)
    latest = std::min(last_command + kSettlingAfterCommand, whole_.script().end.at);
  if (end < latest && !analysis::is_at_rest(session.view())) return Seen::kNotYet;
  session.run_until(end);
  return Seen::kYes;
}

bool ShortRunPlayer::holds_at_end(experiment::Replay& replay) {
  return point_seen_ == experiment::Seen::kYes || watcher_->holds_at_end(replay);
}

const experiment::Step* ShortRunPlayer::impossible() const {
  if (!replay_ || replay_->steps_left() == 0 || point_seen_ == experiment::Seen::kNo)
    return nullptr;
  return &steps_[steps_.size() - replay_->steps_left()];
}

std::optional<ShortRun> ShortRunPlayer::take() {
  if (!replay_ || !replay_->finish() || found_.size() < wanted_.size()) return std::nullopt;
  const session::Recording& original = whole_.recording();
  session::Session& session = replay_->session();
  session.set_about(original.title, original.author);
  expect_remaining_violations(session::Line(original, original.active), session);
  ShortRun run{session.recording(), found_, marks_.lost};

  MomentMap moments(std::move(instants_), session.position());
  for (std::size_t i = 0; i < steps_.size(); ++i)
    moments.add_command(steps_[i].given, run.recording.main.commands[i].at);
  for (std::size_t i = 0; i < wanted_.size(); ++i) {
    moments.add(wanted_[i].seen, found_[i].seen);
    moments.add(wanted_[i].ends, found_[i].ends);
  }
  moments.add_elections(whole_.course(), election_course_of(session));
  for (session::Mark& mark : marks_.kept) {
    const bool nameless = mark.kind == session::MarkKind::kBookmark && !session::is_named(mark);
    mark.at = moments.moved(mark.at);
    if (nameless) mark.text = session::bookmark_name(mark.at.at);
  }
  std::vector<session::Mark>& marks = run.recording.main.marks;
  marks.insert(marks.begin(), marks_.kept.begin(), marks_.kept.end());
  return run;
}

}  // namespace story
