#include "app/presenting/play_pace.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "app/pictures/signs/message_words.h"
#include "app/presenting/stops.h"
#include "app/simulation/decisions/follow.h"

namespace presenting {
namespace {

using decisions::Decision;

// A refusal has a reason to be read, and every write has the same routine steps.
double reading_seconds(const Decision& decision) {
  if (decision.rank() == decisions::Rank::kRefusal) return 3;
  const bool is_routine = decision.rank() < decisions::Rank::kTurn || decision.is_usual();
  return is_routine && decision.effect().reason == nullptr ? 1.25 : 2;
}

// Returns when the picture may next change in a way that matters: a message with a word arrives, or
// an election timer fires. Further answers like that of `read` only complete its picture.
std::optional<sim::Instant> next_change(const ToldRun& run, const Decision& read) {
  const sim::ClusterView& view = run.view;
  std::optional<sim::Instant> first;
  const auto consider = [&first](sim::Instant at) { first = std::min(first.value_or(at), at); };
  for (const sim::MessageView& message : view.messages) {
    const sim::NodeView* sender = view.node(message.from.node);
    if (asks_the_same(read, message) ||
        picture::worded_message(view, message, false).kind == picture::MessageKind::kDot)
      continue;
    if (message.due) consider(*message.due);
    if (message.unwritten && sender != nullptr) consider(sender->disk_busy_until + kJustNow);
  }
  if (waits_for_disk(read, run)) consider(view.node(read.who.node)->disk_busy_until + kJustNow);
  // Such an answer is lost at once, or the node only keeps silent.
  if (is_answer(read) && !is_in_flight(read, run) && view.position.at < read.at + kJustNow)
    consider(read.at + kJustNow);
  for (const sim::NodeView& node : view.nodes) {
    if (node.state == sim::NodeState::kUp && node.role != sim::RoleName::kLeader && node.timer &&
        node.timer->elapsed + 1 == node.timer->limit && node.next_tick > view.position.at)
      consider(node.next_tick);
  }
  return first;
}

}  // namespace

void PlayPace::notice_stop(session::Session& session, double ticks_per_second) {
  const ToldRun run = told_run(session);
  const sim::Position now = run.view.position;
  const std::uint64_t seen = std::exchange(seen_, now.events);
  if (seen > now.events) *this = {};
  if (seen >= now.events) return;
  const std::vector<Decision> stop = shown_stop(run, now.at, ticks_per_second);
  if (stop.empty() || stop.back().id.event <= seen) return;
  const Decision& newest = stop.back();
  // A further candidate, vote or refusal has a headline like the one that has just been read.
  const auto is_alike = [&](const Decision& one) {
    return one.id.event <= seen && one.rule == newest.rule;
  };
  if (read_ && (is_repeat(*read_, newest) || std::any_of(stop.begin(), stop.end(), is_alike)))
    return;
  read_ = std::make_shared<const Decision>(newest);
  reading_ = reading_seconds(newest) / std::max(1.0, ticks_per_second);
}

sim::Duration PlayPace::due_evenly(double seconds, double ticks_per_second) {
  slowed_to_ = reading_ = 0;
  return flow_.due(seconds, ticks_per_second);
}

// After a command, IdleSkip waits by itself.
bool PlayPace::forbids(const IdleSkip& skip, session::Session& session, double ticks_per_second) {
  if (skip.is_on() || ticks_per_second > kHighSpeed) return false;
  notice_stop(session, ticks_per_second);
  return reading_ > 0 && session.command_at(read_->id.event) == nullptr;
}

sim::Duration PlayPace::due(session::Session& session, double seconds, double ticks_per_second) {
  if (ticks_per_second > kHighSpeed) return due_evenly(seconds, ticks_per_second);
  slowed_to_ = 0;
  notice_stop(session, ticks_per_second);
  const double left = std::exchange(reading_, std::max(0.0, reading_ - seconds));
  const sim::Instant now = session.position().at;
  const auto change = left > 0 ? next_change(told_run(session), *read_) : std::nullopt;
  if (!change) return flow_.due(seconds, ticks_per_second);
  // Time never stands quite still, because a picture takes speed 0 for a pause.
  constexpr double kCrawl = 0.001;
  const double room = static_cast<double>((std::max(*change, now) - now).millis) / 1000;
  const double speed = std::max(kCrawl, room / std::max(left, seconds));
  if (speed < ticks_per_second) slowed_to_ = speed;
  return flow_.due(seconds, std::min(speed, ticks_per_second));
}

}  // namespace presenting
