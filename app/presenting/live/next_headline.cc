#include "app/presenting/live/next_headline.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>
#include <variant>

#include "app/presenting/nearby_commands.h"
#include "app/presenting/news.h"
#include "app/simulation/analysis/long_timers.h"
#include "app/simulation/decisions/weight.h"

namespace presenting {
namespace {

using words::phrase;

// The run moves in slices. One slice is this long, or a fixed part of a skip.
constexpr sim::Duration kSlice{20};
constexpr double kSlicesOfSkip = 45;

// The slices come evenly for a second, then faster and faster, and at last all at once.
double slices_due_after(double seconds) {
  constexpr double kPerSecond = 60, kEvenSeconds = 1, kHaste = 2000, kLastSecond = 1.8;
  if (seconds >= kLastSecond) return std::numeric_limits<double>::infinity();
  return kPerSecond * seconds + kHaste * std::pow(std::max(0.0, seconds - kEvenSeconds), 3);
}

const std::deque<sim::Fact>& facts_in(Venue& venue) {
  return venue.session() != nullptr ? venue.session()->facts() : venue.trace()->facts();
}

std::uint64_t newest_fact_in(Venue& venue) {
  return facts_in(venue).empty() ? 0 : facts_in(venue).back().id;
}

bool has_workload(const session::Session& session) {
  const std::vector<session::RecordedCommand> all = session.commands();
  for (auto one = all.rbegin(); one != all.rend(); ++one) {
    if (const auto* workload = one->as<sim::Workload>()) return workload->clients > 0;
  }
  return false;
}

// A vote or an answer waits for its sender's disk. The class should see it with its headline.
void let_messages_leave(session::Session& session) {
  const sim::ClusterView& view = session.view();
  const sim::Instant now = view.position.at;
  sim::Instant until = now;
  for (const sim::MessageView& message : view.messages) {
    const sim::NodeView* sender = view.node(message.from.node);
    if (message.unwritten && sender != nullptr && sender->disk_busy_until <= now + kJustNow)
      until = std::max(until, sender->disk_busy_until);
  }
  for (auto at = session.next_instant(); at && *at <= until; at = session.next_instant()) {
    if (!session.step_event()) return;
  }
}

}  // namespace

NextHeadline::NextHeadline(Venue& venue)
    : situation_(explain::situation_of(view_in(venue))),
      begun_(view_in(venue).position.at),
      patience_(analysis::longest_timer_in(view_in(venue))),
      fact_(newest_fact_in(venue)) {
  if (const session::Session* session = venue.session()) {
    violations_ = session->violations().size();
    has_workload_ = has_workload(*session);
  }
  end_if_hopeless(venue);
}

void NextHeadline::end_if_hopeless(Venue& venue) {
  const session::Session* const session = venue.session();
  const sim::ClusterView& view = view_in(venue);
  if (session == nullptr) {
    if (venue.trace()->at_end()) why_none_ = phrase("the trace ends here");
  } else if (nearby_commands(*session).next != nullptr) {
    return;
  } else if (!has_workload_ && situation_.topic != explain::HeadlineTopic::kRequest &&
             analysis::is_at_rest(view)) {
    why_none_ = phrase("waiting will not change this");
  } else if (watched_ > patience_) {
    why_none_ =
        phrase("this has not changed in {1} ticks", (view.position.at - begun_).millis / 1000);
  }
  over_ = !why_none_.empty();
}

// A headline in which only a number has changed is no new one.
bool NextHeadline::has_news(Venue& venue) {
  const std::deque<sim::Fact>& facts = facts_in(venue);
  const std::uint64_t seen = std::exchange(fact_, newest_fact_in(venue));
  if (venue.session() != nullptr && venue.session()->violations().size() > violations_) return true;
  const auto& milestones =
      venue.session() != nullptr ? venue.session()->milestones() : venue.trace()->milestones();
  bool has_changed = false;
  for (auto fact = facts.rbegin(); fact != facts.rend() && fact->id > seen; ++fact) {
    if (decisions::weight_of(*fact) == decisions::Weight::kNothing &&
        fact->kind != sim::FactKind::kDurable)
      continue;
    if (is_turning_point(*fact, view_in(venue), milestones)) return true;
    has_changed = true;
  }
  if (!has_changed) return false;
  const explain::Headline now = explain::situation_of(view_in(venue));
  if (now.topic != situation_.topic) return true;
  // The headlines about an old leader differ only in how sure they are.
  return now.topic != explain::HeadlineTopic::kOldLeader &&
         now.first.key() != situation_.first.key();
}

// It stops only after all events of an instant, so that messages which were sent together arrive
// together.
void NextHeadline::play_instants(Venue& venue, sim::Instant to) {
  session::Session* const session = venue.session();
  if (session == nullptr) {
    explain::TraceRun& trace = *venue.trace();
    while (!over_ && !trace.at_end() && trace.now() < to) {
      trace.run_until(std::min(to, trace.now() + kJustNow));
      // Time never passes the last lines.
      if (trace.now() == trace.end()) trace.seek(trace.lines());
      over_ = has_news(venue);
    }
    return;
  }
  for (auto at = session->next_instant(); at && *at < to; at = session->next_instant()) {
    const session::RecordedCommand* const command = nearby_commands(*session).next;
    const bool has_command = command != nullptr && command->at.at <= *at;
    while (!over_ && session->next_instant() == at) over_ = !session->step_event();
    if (!over_ && !has_command && has_news(venue)) {
      let_messages_leave(*session);
      over_ = true;
    }
    over_ = over_ || has_command;
    if (over_) return;
  }
  session->run_until(to);
  // The recording of an own core may end sooner.
  over_ = session->position().at < to;
}

void NextHeadline::play_slice(Venue& venue, const std::function<bool()>& has_time) {
  session::Session* const session = venue.session();
  const auto advance = [&](sim::Duration by) {
    const sim::Instant to = session->position().at + by;
    session->run_until(to);
    over_ = session->position().at < to;
    return !over_ && (!has_time || has_time());
  };
  if (session != nullptr && skip_.pass(*session, IdleSkip::kSeconds / kSlicesOfSkip, 0, advance)) {
    // Retries and elections that fail again belong to the wait.
    fact_ = newest_fact_in(venue);
    if (explain::Headline now = explain::situation_of(view_in(venue));
        now.topic == situation_.topic)
      situation_ = std::move(now);
    // Elections may fail for ever, so a whole skip counts as about one tick.
    watched_.millis += kSlice.millis;
    if (!over_ && watched_ > patience_) end_if_hopeless(venue);
    return;
  }
  const sim::Duration by = std::max(kSlice, {watched_.millis / 128});
  watched_.millis += by.millis;
  play_instants(venue, view_in(venue).position.at + by);
  if (!over_) end_if_hopeless(venue);
}

void NextHeadline::pass(Venue& venue, double seconds, const std::function<bool()>& has_time) {
  seconds_ += seconds;
  while (!over_ && slices_ < slices_due_after(seconds_)) {
    ++slices_;
    play_slice(venue, has_time);
    if (has_time && !has_time()) return;
  }
}

}  // namespace presenting
