#include "app/export/beats.h"

#include <algorithm>
#include <span>
#include <utility>

#include "app/export/walk.h"

namespace exporter {
namespace {

using decisions::Weight;

// The seconds of a tick at the usual speed. Routine passes more quickly.
constexpr double kTravelTick = 0.7, kRoutineTick = 0.4;
// A wait between two actions takes at most this many seconds at that speed.
constexpr double kLongestWait = 1;
// The seconds between two events of one instant.
constexpr double kEventPause = 0.25, kLongestEventPause = 0.7;
// With more than this factor, a message would seem to stand.
constexpr double kMostSlowing = 14;
// The action of a busy step takes up to this many seconds.
constexpr double kLongestAction = 6;

// A position at which a beat ends.
struct BeatEnd {
  sim::Position at{};
  Weight change = Weight::kNothing;
};

// The session must have the facts of the span.
std::vector<BeatEnd> events_to_see(const session::Session& session, const story::Span& span,
                                   const std::vector<story::Span>& trimmed) {
  constexpr std::size_t kMostEvents = 120;
  std::vector<BeatEnd> ends;
  const auto add = [&](const sim::Position& at, Weight change) {
    const auto hides = [&at](const story::Span& trim) { return trim.has(at); };
    if (change != Weight::kNothing && span.has(at) &&
        std::none_of(trimmed.begin(), trimmed.end(), hides))
      ends.push_back({at, change});
  };
  std::uint64_t event = 0;
  for (const sim::Fact& fact : session.facts()) {
    if (std::exchange(event, fact.event) != fact.event)
      add({fact.at, event}, decisions::weight_in(session.facts(), event));
  }
  // A change of the network has no fact. Its milestone stands just before it.
  for (const session::Milestone& one : session.milestones()) {
    if (one.kind == session::MilestoneKind::kCut || one.kind == session::MilestoneKind::kHeal)
      add({one.at.at, one.at.events + 1}, Weight::kCrash);
  }
  std::stable_sort(ends.begin(), ends.end(),
                   [](const BeatEnd& a, const BeatEnd& b) { return a.change > b.change; });
  ends.resize(std::min(ends.size(), kMostEvents));
  for (const story::Span& trim : trimmed) {
    if (span.has(trim.from)) ends.push_back({trim.from});
    if (span.has(trim.to)) ends.push_back({trim.to});
  }
  ends.push_back({span.to});
  std::stable_sort(ends.begin(), ends.end(),
                   [](const BeatEnd& a, const BeatEnd& b) { return story::is_before(a.at, b.at); });
  return ends;
}

// A beat is shorter than a tick, so that it sees heartbeats move. The middle of a long wait is one
// beat.
sim::Instant end_of_beat(sim::Instant begin, sim::Instant now, sim::Instant end) {
  constexpr std::uint64_t kBeat = 400, kEdge = 10'000;
  if (now.millis >= begin.millis + kEdge && now.millis + kEdge < end.millis)
    return {end.millis - kEdge};
  return std::min(end, now + sim::Duration{kBeat});
}

double usual_seconds(const Beat& beat) {
  if (beat.trimmed || beat.stir == Stir::kNone) return 0;
  if (beat.stir == Stir::kRoutine) return beat.ticks() > 1 ? 0 : kRoutineTick * beat.ticks();
  return kTravelTick * std::min(beat.ticks(), 1.0);
}

double seconds_in(std::span<const Beat> beats) {
  double sum = 0;
  for (const Beat& beat : beats) sum += beat.seconds;
  return sum;
}

// Returns the seconds that the beats then take, which may be fewer.
double scale_beats(std::span<Beat> beats, double seconds) {
  const double usual = seconds_in(beats);
  if (usual <= 0) return 0;
  double moving = 0;
  const double factor = seconds / usual;
  for (Beat& beat : beats) {
    if (beat.ticks() > 0) {
      moving += beat.seconds;
    } else {
      beat.seconds = std::min(beat.seconds * factor, kLongestEventPause);
      seconds -= beat.seconds;
    }
  }
  for (Beat& beat : beats) {
    if (beat.ticks() > 0 && moving > 0) beat.seconds *= std::min(seconds / moving, kMostSlowing);
  }
  return seconds_in(beats);
}

bool shows_action(const Beat& beat) { return !beat.trimmed && beat.stir > Stir::kRoutine; }

void shorten_waits(std::vector<Beat>& beats) {
  for (std::size_t first = 0, end = 0; first < beats.size(); first = ++end) {
    while (end < beats.size() && !shows_action(beats[end])) ++end;
    const std::span<Beat> wait(beats.data() + first, end - first);
    if (seconds_in(wait) > kLongestWait) scale_beats(wait, kLongestWait);
  }
}

}  // namespace

Stir stir_between(picture::Content before, picture::Content after) {
  using picture::Message;
  const auto are_equal_after = [&](void (*simplify)(picture::Content&)) {
    simplify(before);
    simplify(after);
    return before == after;
  };
  if (before == after) return Stir::kNone;
  if (are_equal_after([](picture::Content& content) {
        for (picture::Node& node : content.nodes) node.timer = 0;
        std::erase_if(content.messages, [](const Message& message) {
          return message.kind == picture::MessageKind::kDot;
        });
      }))
    return Stir::kRoutine;
  if (are_equal_after([](picture::Content& content) {
        for (Message& message : content.messages) message.share = 0;
      }))
    return Stir::kTravel;
  after.messages = before.messages;
  return before == after ? Stir::kMessages : Stir::kState;
}

Result<std::vector<Beat>> beats_of(session::Session& session, const story::Span& span,
                                   const std::vector<story::Span>& trimmed,
                                   const std::function<picture::Content()>& look, Stir most) {
  std::vector<Beat> beats;
  if (span.from == span.to) return beats;
  RAFT_TRY(approach(session, span.to, span.from.at));
  const std::vector<BeatEnd> ends = events_to_see(session, span, trimmed);
  RAFT_TRY(approach(session, span.from));
  picture::Content seen = look();
  for (const BeatEnd& end : ends) {
    const sim::Instant begin = session.position().at;
    const bool is_trimmed =
        std::any_of(trimmed.begin(), trimmed.end(),
                    [&end](const story::Span& trim) { return trim.has(end.at); });
    for (bool last = session.position() == end.at; !last;) {
      const sim::Position from = session.position();
      last = is_trimmed || from.at >= end.at.at;
      RAFT_TRY(
          run_on(session, last ? end.at.at : end_of_beat(begin, from.at, end.at.at), end.at, last));
      picture::Content before = std::exchange(seen, look());
      const Stir stir = stir_between(std::move(before), seen);
      if (stir > most) return beats;
      beats.push_back(
          {{from, session.position()}, stir, last ? end.change : Weight::kNothing, is_trimmed});
    }
  }
  return beats;
}

void spread_beats(std::vector<Beat>& beats, double wanted) {
  // If a step has nothing but routine, that is what it is about.
  bool has_begun = std::none_of(beats.begin(), beats.end(), shows_action);
  Beat* event = nullptr;  // the last one, unless something has moved since
  for (Beat& beat : beats) {
    has_begun = has_begun || shows_action(beat);
    beat.seconds = has_begun ? usual_seconds(beat) : 0;
    if (beat.seconds > 0) event = nullptr;
    if (beat.ticks() > 0 || !shows_action(beat)) continue;
    if (event != nullptr) event->seconds = kEventPause;
    event = &beat;
  }
  shorten_waits(beats);
  scale_beats(beats, std::max(wanted, std::min(seconds_in(beats), kLongestAction)));
}

double fit_calm_beats(std::vector<Beat>& beats, double seconds) {
  constexpr double kLeastSlowing = 2;
  double taken = 0;
  std::size_t kept = 0;
  for (std::size_t i = 0; i < beats.size() && taken * kLeastSlowing < seconds; ++i) {
    if (beats[i].trimmed) break;
    beats[i].seconds = usual_seconds(beats[i]);
    taken += beats[i].seconds;
    if (beats[i].seconds > 0) kept = i + 1;
  }
  beats.resize(kept);
  return scale_beats(beats, seconds);
}

std::vector<sim::Position> way_through(const std::vector<Beat>& beats, double frames_in_second) {
  std::vector<sim::Position> way;
  double begin = 0;  // of the beat, in frames
  for (const Beat& beat : beats) {
    const double length = beat.seconds * frames_in_second;
    while (static_cast<double>(way.size()) < begin + length) {
      const double share = (static_cast<double>(way.size()) - begin) / length;
      way.push_back(beat.ticks() > 0 ? beat.span.from : beat.span.to);
      way.back().at.millis += static_cast<std::uint64_t>(share * beat.ticks() * 1000);
    }
    begin += length;
  }
  return way;
}

}  // namespace exporter
