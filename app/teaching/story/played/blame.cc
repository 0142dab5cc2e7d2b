#include "app/teaching/story/played/blame.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <span>
#include <utility>

#include "app/checking/experiment/same_course.h"
#include "app/checking/experiment/same_violation.h"
#include "app/teaching/story/points/finding.h"

namespace story {
namespace {

bool may_be_blamed(const sim::Command& command) {
  return experiment::mistake_of(command).has_value() || experiment::loses_disk(command);
}

// Returns false if the search has stopped early.
bool finish_search(experiment::Search& search, const session::Progress& progress) {
  search.go_on([&] { return !progress || progress(search.finding().permille); });
  search.stop();
  return search.finding().state != experiment::SearchState::kStoppedEarly;
}

Blame blame_for(const Played& played, std::unique_ptr<experiment::Outcome> outcome,
                const session::Progress& progress) {
  constexpr std::uint64_t kMostEvents = 3'000'000;  // after a few seconds, nothing is blamed
  experiment::Search search(
      played.session.recording(), played.chronicle.end(), std::move(outcome),
      {.may_go = may_be_blamed, .other_seeds = 1, .most_events = kMostEvents});
  if (!finish_search(search, progress)) return {.stopped_early = true};
  Blame blame;
  for (const experiment::Step& step : search.finding().blamed()) {
    if (const auto mistake = experiment::mistake_of(step.command))
      blame.mistakes.set(*mistake, true);
    blame.lost_disk = blame.lost_disk || experiment::loses_disk(step.command);
  }
  return blame;
}

Blame blame_by_experiment(const Played& played, const session::Progress& progress) {
  const sim::Position end = played.chronicle.end();
  const std::span<const Headline> all = played.chronicle.headlines({{}, end});
  const auto is_suspect = [](const Headline& one) {
    return one.command != nullptr && may_be_blamed(*one.command);
  };
  if (std::none_of(all.begin(), all.end(), is_suspect)) return {};
  const Headline* violation = played.chronicle.first_violation();
  if (violation == nullptr) {
    const auto acting = experiment::search_for_acting_mistakes(played.session.recording(), end);
    if (acting == nullptr) return {};
    if (!finish_search(*acting, progress)) return {.stopped_early = true};
    return {experiment::acting_mistakes(acting->finding()).value_or(raft::MistakeSet{})};
  }
  return blame_for(played, experiment::same_violation(violation->property, violation->at.events),
                   progress);
}

}  // namespace

Blame blame_of(Played& played, const session::Progress& progress) {
  if (!played.blame) played.blame = blame_by_experiment(played, progress);
  return *played.blame;
}

Point with_blame(Point point, Played& played) {
  if (point.mistakes.empty() && !point.lost_disk) return point;
  const Headline* first = played.chronicle.first_violation();
  const bool is_first =
      first != nullptr && first->property == point.property && first->at == point.seen;
  const Blame blame = is_first || (played.blame && played.blame->stopped_early)
                          ? blame_of(played)
                          : blame_for(played, same_point(point, Likeness::kSameNodes), {});
  point.mistakes = blame.mistakes;
  point.lost_disk = blame.lost_disk;
  return point;
}

}  // namespace story
