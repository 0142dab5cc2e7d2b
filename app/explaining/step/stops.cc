#include "app/explaining/step/stops.h"

#include <algorithm>
#include <utility>

#include "app/explaining/explain/trace.h"
#include "app/explaining/step/hit_parts.h"
#include "app/simulation/decisions/decision.h"
#include "app/simulation/scenario/impossible.h"
#include "app/simulation/session/world.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/tr.h"

namespace step {
namespace {

// The checks of a run do not find these. The session knows them once somebody has asked for them.
std::vector<Hit> linearizability_hits(const session::Session& session) {
  std::vector<Hit> hits;
  for (const session::Milestone& milestone : session.milestones()) {
    if (milestone.kind == session::MilestoneKind::kViolation &&
        milestone.text == check::property_name(check::Property::kLinearizability))
      hits.push_back({milestone.at, kViolationStop, milestone.node});
  }
  return hits;
}

std::vector<Hit> hits_of(const std::vector<check::Violation>& violations,
                         const std::vector<check::Difference>& differences) {
  std::vector<Hit> hits;
  hits.reserve(violations.size() + differences.size());
  for (const check::Violation& violation : violations) hits.push_back(hit_of(violation));
  for (const check::Difference& difference : differences)
    hits.push_back({difference.at, kDifferenceStop, difference.node});
  return hits;
}

// Adds the hits of the violations in one event.
void add_violations(const std::vector<check::Violation>& all, std::uint64_t event,
                    std::vector<Hit>& hits) {
  for (auto one = all.rbegin(); one != all.rend() && one->event >= event; ++one) {
    if (one->event == event) hits.push_back(hit_of(*one));
  }
}

// Returns the first difference that counts and lies in this event. An event that has never run
// before may also prove one in an earlier event.
std::optional<Hit> difference_reached(const HitFinder& finder, const Stops& stops,
                                      std::uint64_t event, bool is_new) {
  for (const check::Difference& difference : finder.differences()) {
    const Hit hit{difference.at, kDifferenceStop, difference.node};
    const bool reached = hit.at.events == event || (is_new && difference.evidence.events == event);
    if (reached && hit.counts_for(stops)) return hit;
  }
  return std::nullopt;
}

}  // namespace

Result<NamedStop> find_stop(std::string_view text) {
  NamedStop stop;
  for (std::size_t i = 0; i < kStopKinds; ++i) stop.stops.kinds[i] = stop_kinds()[i].name == text;
  if (stop.stops.kinds.any()) return stop;
  RAFT_TRY_ASSIGN(stop.predicates.emplace_back(), scenario::parse_goal(text));
  return stop;
}

bool Hit::counts_for(const Stops& stops) const {
  if (stop >= kStopKinds) return true;
  return stops.kinds[stop] && (stops.node == raft::kNoNode || stops.node == node);
}

// A copy of the run, with its checks.
struct HitFinder::Search {
  // Runs one event, and adds the hits of its decisions and of the predicates.
  bool play(const session::Session& session, const std::vector<scenario::Predicate>& predicates,
            std::vector<Hit>& into) {
    world->record_decisions(true);
    if (!play_next(session, *world)) return false;
    add_hits(*world->decided(), world->position(), into);
    if (predicates.empty()) return true;
    const sim::ClusterView view = world->cluster().view();
    for (std::size_t i = 0; i < predicates.size(); ++i) {
      const bool holds = scenario::evaluate(predicates[i], view);
      if (holds && !held[i]) into.push_back({world->position(), kStopKinds + i, {}});
      held[i] = holds;
    }
    return true;
  }

  std::unique_ptr<session::World> world;
  std::vector<bool> held;  // the predicates that held after the last event
};

HitFinder::HitFinder() = default;
HitFinder::HitFinder(HitFinder&&) noexcept = default;
HitFinder& HitFinder::operator=(HitFinder&&) noexcept = default;
HitFinder::~HitFinder() = default;

const std::vector<check::Difference>& HitFinder::differences() const {
  return search_ ? search_->world->differences().found() : trace_differences_;
}

void HitFinder::start(const session::Session& session,
                      std::vector<scenario::Predicate> predicates) {
  *this = {};
  branch_ = active_branch(session);
  predicates_ = std::move(predicates);
  for (const scenario::Predicate& predicate : predicates_)
    texts_.push_back(scenario::print(predicate));
  const sim::Cluster* const boot = session.checkpoint(0);
  failed_ = boot == nullptr;
  if (failed_) return;
  search_ = std::make_unique<Search>();
  search_->world = std::make_unique<session::World>(boot->clone());
  unreported_[kDifferenceStop] = boot->config().program == nullptr;
  const sim::Cluster& copy = search_->world->cluster();
  for (const scenario::Predicate& predicate : predicates_)
    search_->held.push_back(scenario::evaluate(predicate, copy.view()));
}

void HitFinder::set_late_hits(std::vector<Hit> late) {
  late = in_order(std::move(late));
  if (late == late_) return;
  late_ = std::move(late);
  spread_ = {};
  std::erase_if(hits_, [](const Hit& hit) {
    return hit.stop == kViolationStop || hit.stop == kDifferenceStop;
  });
  const auto first = hits_.insert(hits_.end(), late_.begin(), late_.end());
  std::inplace_merge(hits_.begin(), first, hits_.end(),
                     [](const Hit& a, const Hit& b) { return a.at.events < b.at.events; });
}

void HitFinder::follow(const session::Session& session,
                       const std::vector<scenario::Predicate>& predicates,
                       const std::function<bool()>& more) {
  constexpr std::uint64_t kEventsPerAsk = 32;
  std::vector<std::string> texts;
  for (const scenario::Predicate& predicate : predicates)
    texts.push_back(scenario::print(predicate));
  const std::uint64_t end = session.tip().events;
  if ((!search_ && !failed_) || active_branch(session) != branch_ || texts != texts_ ||
      (search_ && search_->world->position().events > end))
    start(session, predicates);
  permille_ = 1000;
  if (!search_) return;
  const session::World& world = *search_->world;
  while (!failed_ && world.position().events < end) {
    failed_ = !search_->play(session, predicates_, hits_);
    if (world.position().events % kEventsPerAsk == 0 && !more()) break;
  }
  if (!failed_ && end > 0) permille_ = world.position().events * 1000 / end;
  std::vector<Hit> late = hits_of(world.checkers().violations(), differences());
  if (done()) {
    for (const Hit& hit : linearizability_hits(session)) late.push_back(hit);
  }
  set_late_hits(std::move(late));
}

// Even a long trace is searched at once, because nothing has to be played again.
void HitFinder::follow(const explain::Trace& trace, const std::function<bool()>& /*more*/) {
  if (done()) return;
  TraceHits found = trace.hits();
  hits_ = std::move(found.hits);
  unreported_ = ~found.reported;
  trace_differences_ = trace.differences();
  set_late_hits(hits_of(trace.report().violations, trace_differences_));
  for (const Hit& hit : hits_) unreported_[hit.stop] = false;
  permille_ = 1000;
}

const std::vector<Hit>& HitFinder::spread(const Stops& stops) const {
  constexpr std::uint64_t kMost = 400;
  std::vector<Hit>& kept = spread_.hits;
  if (spread_.of == hits_.size() && spread_.kinds == stops.kinds && spread_.node == stops.node)
    return kept;
  spread_ = {stops.kinds, stops.node, hits_.size()};
  const std::uint64_t apart = (hits_.empty() ? 0 : hits_.back().at.at.millis) / kMost;
  for (const Hit& hit : hits_) {
    const bool crowded =
        kept.size() > kMost / 4 && hit.at.at.millis < kept.back().at.at.millis + apart;
    if (hit.counts_for(stops) && !crowded) kept.push_back(hit);
  }
  return kept;
}

std::span<const Hit> HitFinder::in_event(std::uint64_t event) const {
  const auto [first, end] =
      std::equal_range(hits_.data(), hits_.data() + hits_.size(), Hit{{{}, event}, 0, {}},
                       [](const Hit& a, const Hit& b) { return a.at.events < b.at.events; });
  return {first, end};
}

std::size_t HitFinder::count(std::size_t stop, raft::NodeId node) const {
  return static_cast<std::size_t>(std::count_if(hits_.begin(), hits_.end(), [&](const Hit& hit) {
    return hit.stop == stop && (node == raft::kNoNode || hit.node == node || stop >= kStopKinds);
  }));
}

std::string HitFinder::words(const Hit& hit) const {
  if (hit.stop >= kStopKinds) return texts_[hit.stop - kStopKinds];
  return words::tr(stop_kinds()[hit.stop].mark, words::node_label(hit.node));
}

std::optional<Hit> HitFinder::previous(const Stops& stops, std::uint64_t event) const {
  for (auto hit = hits_.rbegin(); hit != hits_.rend(); ++hit) {
    if (hit->at.events < event && hit->counts_for(stops)) return *hit;
  }
  return std::nullopt;
}

std::optional<Hit> HitFinder::next(const Stops& stops, std::uint64_t event) const {
  for (const Hit& hit : hits_) {
    if (hit.at.events > event && hit.counts_for(stops)) return hit;
  }
  return std::nullopt;
}

std::optional<Hit> HitFinder::after_end(const session::Session& session, const Stops& stops) const {
  // A workload has many events in a tick. This limit keeps the search well below a second.
  constexpr int kMostEvents = 20'000;
  if (failed_ || !search_) return std::nullopt;
  Search ahead;
  ahead.world = search_->world->clone();
  ahead.held = search_->held;
  const session::World& world = *ahead.world;
  const sim::Instant until = session.tip().at + kLookedAhead;
  std::vector<Hit> hits;
  for (int i = 0;
       i < kMostEvents && world.position().at < until && may_play_next(session, world.cluster());
       ++i) {
    hits.clear();
    if (!ahead.play(session, predicates_, hits)) break;
    add_violations(world.checkers().violations(), world.position().events, hits);
    for (const Hit& hit : hits) {
      if (hit.counts_for(stops)) return hit;
    }
  }
  return std::nullopt;
}

bool HitFinder::stays_quiet(const session::Session& session, sim::Duration span) const {
  if (failed_ || !search_ || search_->world->position().events != session.tip().events)
    return false;
  const std::unique_ptr<session::World> world = search_->world->clone();
  world->record_decisions(true);
  while (world->position().at < session.tip().at + span) {
    if (!may_play_next(session, world->cluster()) || !play_next(session, *world) ||
        !world->decided()->decisions.empty())
      return false;
  }
  return true;
}

const LineStop* nearest_line_stop(const Stops& stops, const sim::Position& from, bool ahead) {
  const LineStop* found = nullptr;
  for (const LineStop& stop : stops.lines) {
    if (ahead && session::is_before(from, stop.at)) return &stop;
    if (!ahead && session::is_before(stop.at, from)) found = &stop;
  }
  return found;
}

std::optional<words::Phrase> run_to_stop(session::Session& session, const Stops& stops,
                                         sim::Instant at, HitFinder* finder) {
  const std::vector<scenario::Predicate>& predicates = session.breakpoints();
  const auto typed = [&](std::size_t i) {
    return words::Phrase::as_is(scenario::print(predicates[i]));
  };
  const auto named = [](std::size_t stop) {
    return words::Phrase::of_key(stop_kinds()[stop].text);
  };
  const LineStop* line = nearest_line_stop(stops, session.position(), true);
  if (line != nullptr && line->at.at > at) line = nullptr;
  // A line may begin between two events of one instant.
  const auto goes_on = [&] {
    if (line != nullptr) return session.position().events < line->at.events;
    const std::optional<sim::Instant> next = session.next_instant();
    return next && *next < at;
  };
  if (stops.kinds.none() && line == nullptr) {
    const std::optional<std::size_t> hit = session.run(at);
    return hit ? std::optional(typed(*hit)) : std::nullopt;
  }
  HitFinder own;
  if (finder == nullptr) finder = &own;
  const bool compares = stops.kinds[kDifferenceStop] && session.cluster().config().program;
  if (compares) finder->follow(session, predicates, [] { return true; });
  const std::vector<Hit> unexplained = linearizability_hits(session);
  std::vector<bool> held;
  for (const scenario::Predicate& predicate : predicates) held.push_back(session.holds(predicate));
  while (goes_on()) {
    const bool is_new = session.position().events >= session.tip().events;
    if (!session.step_event()) return std::nullopt;
    const std::uint64_t event = session.position().events;
    if (compares && is_new) finder->follow(session, predicates, [] { return true; });
    const auto differs =
        compares ? difference_reached(*finder, stops, event, is_new) : std::nullopt;
    std::vector<Hit> hits;
    if (differs) hits.push_back(*differs);
    add_violations(session.violations(), event, hits);
    for (const Hit& hit : unexplained) {
      if (hit.at.events == event) hits.push_back(hit);
    }
    if (session.decided() != nullptr) add_hits(*session.decided(), session.position(), hits);
    for (const Hit& hit : hits) {
      if (!hit.counts_for(stops)) continue;
      if (hit.at.events < event && session.seek(session::AtEvent{hit.at.events}))
        return words::phrase("{1}, as event {2} shows", named(hit.stop), event);
      return named(hit.stop);
    }
    for (std::size_t i = 0; i < predicates.size(); ++i) {
      const bool before = held[i];
      held[i] = session.holds(predicates[i]);
      if (held[i] && !before) return typed(i);
    }
  }
  session.run_until(line != nullptr ? line->at.at : at);
  if (line == nullptr) return std::nullopt;
  if (line->line == 0) return words::phrase("a line fails");
  return words::phrase("before line {1}", line->line);
}

}  // namespace step
