#include "app/presenting/live/next_headline.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <optional>
#include <utility>
#include <vector>

#include "app/explaining/explain/surprises.h"
#include "app/presenting/nearby_commands.h"
#include "app/presenting/stops.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/analysis/long_timers.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/decisions/weight.h"

namespace presenting {
namespace {

using decisions::Decision;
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

bool is_probing(const sim::ClusterView& view) {
  return !explain::probe_in_vain(view).first.empty();
}

bool has_workload(const session::Session& session) {
  const std::vector<session::RecordedCommand> all = session.commands();
  for (auto one = all.rbegin(); one != all.rend(); ++one) {
    if (const auto* workload = one->as<sim::Workload>()) return workload->clients > 0;
  }
  return false;
}

ToldRun told_run_in(Venue& venue) {
  if (venue.session() != nullptr) return told_run(*venue.session());
  const explain::Trace& trace = *venue.trace();
  return {.view = trace.view(),
          .facts = trace.facts(),
          .milestones = trace.milestones(),
          .record = {.trace = &trace}};
}

// Returns a stop of the event that has just run, or null. A skip passes all but refusals.
const Decision* stop_of_event(session::Session& session, bool skips) {
  const decisions::Segment* event = session.decided();
  if (event == nullptr) return nullptr;
  for (const Decision& one : event->decisions) {
    if (one.stops_class() && (!skips || one.rank() == decisions::Rank::kRefusal) &&
        is_stop(one, session.view()))
      return &one;
  }
  return nullptr;
}

// True if the next event adds to the picture of these decisions, and takes nothing from it.
bool is_incomplete(session::Session& session, const std::vector<Decision>& stop) {
  // A class does not wait longer for a slow disk.
  constexpr sim::Duration kLongestWrite = sim::ticks(3);
  const std::optional<sim::Instant> next = session.next_instant();
  const session::RecordedCommand* const command = nearby_commands(session).next;
  if (!next || (command != nullptr && command->at.at <= *next)) return false;
  const ToldRun run = told_run(session);
  // Messages that were sent together arrive together.
  bool waits = *next == stop.back().at;
  for (const Decision& one : stop) {
    const sim::NodeView* node = run.view.node(one.who.node);
    const bool writes_soon = node != nullptr && node->disk_busy_until <= one.at + kLongestWrite;
    waits = waits || (writes_soon && waits_for_disk(one, run));
    for (const sim::MessageView& message : run.view.messages) {
      const bool is_own = is_sent_by(one, message, run);
      if (is_own && message.due && *message.due <= *next) return false;
      const bool will_leave = is_own && message.unwritten && writes_soon;
      const bool will_answer = is_answer(one) && asks_the_same(one, message) &&
                               analysis::course_of(run.view, message) == analysis::Course::kArrives;
      waits = waits || will_leave || will_answer;
    }
  }
  return waits;
}

}  // namespace

void complete_stop(session::Session& session) {
  complete_stop(session, newest_stop(told_run(session)), UINT64_MAX);
}

void complete_stop(session::Session& session, std::vector<Decision> stop,
                   std::uint64_t last_event) {
  while (!stop.empty() && session.position().events < last_event && is_incomplete(session, stop) &&
         session.step_event()) {
    if (stop_of_event(session, false) == nullptr) continue;
    const Decision first = stop.back();
    for (const Decision& one : session.decided()->decisions) {
      if (!is_stop(one, session.view())) continue;
      const bool belongs =
          one.at == first.at || one.who == first.who || answer_the_same(one, first);
      if (!belongs) return;
      stop.push_back(one);
    }
  }
}

Status go_to_previous_stop(Venue& venue) {
  const ToldRun run = told_run_in(venue);
  const std::uint64_t shown = first_event_of_stop(run).value_or(run.view.position.events);
  const auto stops = [&run](const Decision& one) {
    return one.command != nullptr || is_stop(one, run.view) ||
           (one.stops_class() && one.effect().reason != nullptr);
  };
  decisions::Reader reader = decisions_of(run);
  const Decision* previous = reader.latest({shown, 0}, {.rank = decisions::Rank::kStep}, stops, 1);
  const session::AtEvent event{previous != nullptr ? previous->id.event : 0};
  if (venue.session() == nullptr) return venue.trace()->go_to(event);
  const bool is_stop_of_node = previous != nullptr && previous->command == nullptr;
  session::Session& session = *venue.session();
  RAFT_TRY(session.seek(event));
  if (is_stop_of_node) complete_stop(session);
  return session.position().events < shown ? ok() : session.seek(event);
}

NextHeadline::NextHeadline(Venue& venue)
    : situation_(explain::situation_of(view_in(venue))),
      begun_(view_in(venue).position.at),
      patience_(analysis::longest_timer_in(view_in(venue))),
      fact_(newest_fact_in(venue)),
      is_probing_(is_probing(view_in(venue))) {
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
bool NextHeadline::has_new_situation(Venue& venue) {
  const std::deque<sim::Fact>& facts = facts_in(venue);
  const std::uint64_t seen = std::exchange(fact_, newest_fact_in(venue));
  if (venue.session() != nullptr && venue.session()->violations().size() > violations_) return true;
  const bool was_probing = std::exchange(is_probing_, is_probing(view_in(venue)));
  if (is_probing_ && !was_probing) return true;
  const auto changes = [](const sim::Fact& fact) {
    return decisions::weight_of(fact) != decisions::Weight::kNothing ||
           fact.kind == sim::FactKind::kDurable;
  };
  if (std::none_of(analysis::fact_after(facts, seen), facts.end(), changes)) return false;
  const explain::Headline now = explain::situation_of(view_in(venue));
  if (now.topic != situation_.topic) return true;
  // The headlines about an old leader differ only in how sure they are, and a request has its
  // stops.
  return now.topic != explain::HeadlineTopic::kOldLeader &&
         now.topic != explain::HeadlineTopic::kRequest && now.first.key() != situation_.first.key();
}

void NextHeadline::play_trace(Venue& venue, sim::Instant to) {
  explain::Trace& trace = *venue.trace();
  while (!over_ && !trace.at_end() && trace.now() < to) {
    const std::size_t from = trace.position();
    trace.run_until(std::min(to, trace.now() + kJustNow));
    // Time never passes the last lines.
    if (trace.now() == trace.end()) trace.seek(trace.lines());
    std::optional<sim::Position> stop;
    trace.decisions().each({from + 1, trace.position()}, {}, [&](const Decision& one) {
      if (is_stop(one, trace.view()) && (!stop || stop->at == one.at)) stop = one.position();
    });
    if (stop) trace.seek(stop->events);
    over_ = stop || has_new_situation(venue);
  }
}

void NextHeadline::play_events(Venue& venue, sim::Instant to, bool skips) {
  session::Session& session = *venue.session();
  for (auto at = session.next_instant(); !over_ && at && *at < to; at = session.next_instant()) {
    const bool is_command = session.command_at(session.position().events + 1) != nullptr;
    over_ = !session.step_event();
    if (over_) return;
    const bool stops = stop_of_event(session, skips) != nullptr;
    if (stops && !is_command) complete_stop(session);
    // The commands of one instant are one action.
    const session::RecordedCommand* const next = nearby_commands(session).next;
    const bool acts_on = is_command && next != nullptr && next->at == session.position();
    over_ = is_command
                ? !acts_on
                : stops || (!skips && session.next_instant() != at && has_new_situation(venue));
  }
  if (over_) return;
  session.run_until(to);
  // The recording of an own core may end sooner.
  over_ = session.position().at < to;
}

void NextHeadline::play_slice(Venue& venue, const std::function<bool()>& has_time) {
  session::Session* const session = venue.session();
  const auto advance = [&](sim::Duration by) {
    play_events(venue, session->position().at + by, true);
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
  const sim::Instant to = view_in(venue).position.at + by;
  if (session == nullptr) play_trace(venue, to);
  if (session != nullptr) play_events(venue, to, false);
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
