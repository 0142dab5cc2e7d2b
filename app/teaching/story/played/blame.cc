#include "app/teaching/story/played/blame.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>

#include "app/checking/experiment/same_course.h"
#include "app/checking/experiment/same_violation.h"
#include "app/teaching/lesson/outline/turns.h"
#include "app/teaching/story/played/blame_searches.h"
#include "app/teaching/story/points/finding.h"

namespace story {
namespace {

bool may_be_blamed(const sim::Command& command) {
  return experiment::mistake_of(command).has_value() || experiment::loses_disk(command);
}

// Runs a search as far as the caller allows.
struct BlameRunner {
  const session::Progress& progress;
  BlameSearches* later = nullptr;
  BlameSearches::Subject subject{};

  // Returns nullopt if the search has stopped early, or is left for later.
  std::optional<experiment::Finding> run(std::unique_ptr<experiment::Search> fresh) const {
    constexpr std::uint64_t kMostEventsAtOnce = 5000;
    experiment::Search& search = later == nullptr ? *fresh : later->keep(subject, std::move(fresh));
    const experiment::Finding& found = search.finding();
    const bool ended = search.go_on([&] {
      return (later == nullptr || found.events < kMostEventsAtOnce) &&
             (!progress || progress(found.permille));
    });
    if (!ended || found.state == experiment::SearchState::kStoppedEarly) return std::nullopt;
    return found;
  }
};

Blame blame_for(const Played& played, std::unique_ptr<experiment::Outcome> outcome,
                const BlameRunner& runner) {
  constexpr std::uint64_t kMostEvents = 3'000'000;  // after a few seconds, nothing is blamed
  const auto found = runner.run(std::make_unique<experiment::Search>(
      played.session.recording(), played.end, std::move(outcome),
      experiment::SearchOptions{
          .may_go = may_be_blamed, .other_seeds = 1, .most_events = kMostEvents}));
  if (!found) return {.stopped_early = true};
  Blame blame;
  for (const experiment::Step& step : found->blamed()) {
    if (const auto mistake = experiment::mistake_of(step.command))
      blame.mistakes.set(*mistake, true);
    blame.lost_disk = blame.lost_disk || experiment::loses_disk(step.command);
  }
  return blame;
}

Blame blame_by_experiment(const Played& played, const BlameRunner& runner) {
  const sim::Position end = played.end;
  const auto is_suspect = [&played](const Decided& one) {
    return is_deed(played, one) && may_be_blamed(*one.command);
  };
  if (!last_decided(played, end, is_suspect)) return {};
  if (played.breaches.empty()) {
    auto acting = experiment::search_for_acting_mistakes(played.session.recording(), end);
    if (acting == nullptr) return {};
    const auto found = runner.run(std::move(acting));
    if (!found) return {.stopped_early = true};
    return {experiment::acting_mistakes(*found).value_or(raft::MistakeSet{})};
  }
  const check::Violation& first = played.breaches.front().violation;
  return blame_for(played, experiment::same_violation(first.property, first.event), runner);
}

}  // namespace

Blame blame_of(Played& played, const session::Progress& progress, BlameSearches* later) {
  if (!played.blame) played.blame = blame_by_experiment(played, {progress, later});
  return *played.blame;
}

Point with_blame(Point point, Played& played, const session::Progress& progress,
                 BlameSearches* later) {
  if (point.mistakes.empty() && !point.lost_disk) return point;
  const bool is_first = !played.breaches.empty() && played.breaches.front().at() == point.seen &&
                        played.breaches.front().violation.property == point.property;
  const Blame blame = is_first || (played.blame && played.blame->stopped_early)
                          ? blame_of(played, progress, later)
                          : blame_for(played, same_point(point, Likeness::kSameNodes),
                                      {progress, later, {point.seen.events, point.property}});
  point.mistakes = blame.mistakes;
  point.lost_disk = blame.lost_disk;
  return point;
}

}  // namespace story
