#include "app/teaching/lesson/outline/bursts.h"

#include <algorithm>
#include <initializer_list>

namespace story {
namespace {

// A burst ends after this much quiet. Clients of a workload never rest, so it also ends this long
// after its last headline.
constexpr sim::Duration kQuiet{2500}, kLongest{6000};
// A message and its answer need about this long.
constexpr sim::Duration kRoundTrip{3000};
constexpr std::size_t kMostWrites = 6, kMostSettings = 2;

bool is_among(News news, std::initializer_list<News> kinds) {
  return std::find(kinds.begin(), kinds.end(), news) != kinds.end();
}

class Grouper {
 public:
  explicit Grouper(const Happenings& run) : run_(run) {}

  std::vector<Burst> bursts() && {
    for (const Headline& headline : run_.headlines) {
      if (!group_.empty() && !joins(headline)) close(headline.at.events);
      group_.push_back(&headline);
    }
    if (!group_.empty()) close(UINT64_MAX);
    return std::move(bursts_);
  }

 private:
  const sim::RequestView* request_of(const Headline& headline) const {
    if (headline.news == News::kAnswer)
      return &run_.requests[static_cast<std::size_t>(headline.request - 1)];
    for (std::size_t i = run_.requests.size(); headline.news == News::kRequest && i-- > 0;) {
      if (run_.requests[i].call_event == headline.at.events) return &run_.requests[i];
    }
    return nullptr;
  }

  // True for a write that is sent or answered, and that succeeds without delay.
  bool is_smooth_write(const Headline& headline) const {
    const sim::RequestView* request = request_of(headline);
    return request != nullptr && request->request.operation == sim::Operation::kPut &&
           request->outcome == sim::Outcome::kOk && request->returned &&
           *request->returned - request->called <= kLongest;
  }

  std::size_t count(News news) const {
    return static_cast<std::size_t>(std::count_if(
        group_.begin(), group_.end(), [news](const Headline* one) { return one->news == news; }));
  }

  News weightiest() const {
    News news = News::kSetting;
    for (const Headline* one : group_) news = std::max(news, one->news);
    return news;
  }

  // True if the group has a command of one of these kinds that no node has refused.
  template <class... Kinds>
  bool has_command() const {
    return std::any_of(group_.begin(), group_.end(), [](const Headline* one) {
      return one->refuser == raft::kNoNode && one->is<Kinds...>();
    });
  }

  bool has_command_like(const Headline& next) const {
    return std::any_of(group_.begin(), group_.end(), [&](const Headline* one) {
      return one->refuser == raft::kNoNode && one->command != nullptr &&
             one->command->index() == next.command->index();
    });
  }

  // Writes that succeed one after the other all make the same point.
  bool is_one_more_write(const Headline& next) const {
    return is_smooth_write(next) &&
           (next.news == News::kAnswer || count(News::kRequest) < kMostWrites) &&
           std::all_of(group_.begin(), group_.end(),
                       [this](const Headline* one) { return is_smooth_write(*one); });
  }

  bool command_joins(const Headline& next) const {
    const Headline& last = *group_.back();
    if (!last.commanded || last.news != next.news || weightiest() != next.news ||
        last.fact.kind != next.fact.kind || next.at.at - last.at.at > kQuiet)
      return false;
    // Crashes, and also restarts, share a title.
    if (next.news == News::kCrash || next.news == News::kRestart) return true;
    if (next.news == News::kSetting)
      return count(News::kSetting) < kMostSettings && has_command_like(next);
    return next.news != News::kRequest && next.at.at == last.at.at;
  }

  // True if the headline is what the group has brought about, or a mere detail of its point.
  bool effect_joins(const Headline& next) const {
    using enum News;
    const News point = weightiest();
    if (next.news == kAnswer || (next.news == kViolation && next.request != 0)) {
      const sim::RequestView& request = run_.requests[static_cast<std::size_t>(next.request - 1)];
      if (is_among(point, {kRequest, kAnswer}))
        return request.call_event >= group_.front()->at.events;
      return is_among(point, {kOverwrite, kInherited}) && next.news == kAnswer &&
             (point == kInherited) == (request.outcome == sim::Outcome::kOk);
    }
    if (has_command<sim::Campaign, sim::Transfer>() && is_among(point, {kSetting, kStepDown}))
      return is_among(next.news, {kStepDown, kLeader, kViolation}) ||
             (point == kSetting && is_among(next.news, {kNoWinner, kHandover}));
    if (point == kSetting) {
      return (has_command<sim::Compact>() && next.news == kCompacted) ||
             (has_command<sim::Change>() && is_among(next.news, {kMembers, kCaughtUp}));
    }
    // The joint phase is a step of its own, however short it is.
    const auto is_joint = [](const Headline* one) { return !one->fact.config.outgoing.empty(); };
    if (next.news == kMembers && std::any_of(group_.begin(), group_.end(), is_joint)) return false;
    if (point == kHeal) return is_among(next.news, {kStepDown, kCaughtUp, kSnapshot, kOverwrite});
    if (point == kCaughtUp && next.news == kMembers) return has_command<sim::Change>();
    if (next.news == kCaughtUp)
      return point >= kCaughtUp &&
             !is_among(point, {kHandover, kStepDown, kNoWinner, kCompacted, kSnapshotSent});
    if (next.news == kOverwrite) return is_among(point, {kOverwrite, kCaughtUp});
    return next.news == point && is_among(point, {kSnapshot, kMembers});
  }

  // A second vote and the two leaders that it soon makes are one point.
  bool leads_to_two_leaders(const Headline& next) const {
    const auto second_vote = std::find_if(group_.begin(), group_.end(), [](const Headline* one) {
      return one->news == News::kViolation && one->property == check::Property::kVoteOnce;
    });
    if (second_vote == group_.end()) return false;
    for (const Headline& later :
         run_.headlines.subspan(static_cast<std::size_t>(&next - run_.headlines.data()))) {
      if (later.commanded || later.at.at - (*second_vote)->at.at > kRoundTrip) return false;
      if (later.news == News::kViolation) return later.property == check::Property::kElectionSafety;
      if (later.news != News::kLeader) return false;
    }
    return false;
  }

  bool joins(const Headline& next) const {
    const Headline& last = *group_.back();
    if (next.at == last.at || is_one_more_write(next) || leads_to_two_leaders(next)) return true;
    if (next.commanded) return command_joins(next);
    return next.at.at - last.at.at <= kLongest && effect_joins(next);
  }

  // Returns the last effect of the point, which comes before the event `before`.
  sim::Position follow(const Burst& burst, std::uint64_t before) const {
    sim::Position end = burst.point;
    auto effect =
        std::partition_point(run_.effects.begin(), run_.effects.end(),
                             [&](const Effect& one) { return one.at.events <= end.events; });
    for (; effect != run_.effects.end() && effect->at.events < before; ++effect) {
      if (effect->kind == Effect::Kind::kVoteRefused) continue;
      // A commit or a second try is the next point.
      const bool other_point =
          effect->kind == Effect::Kind::kRetry ||
          (effect->kind == Effect::Kind::kLeaderCommits && burst.news == News::kCaughtUp);
      if (other_point || effect->at.at - end.at > kQuiet ||
          effect->at.at - burst.point.at > kLongest)
        break;
      end = effect->at;
    }
    return end;
  }

  // Returns a moment at which the messages of the point have had their time.
  sim::Position settle(const Burst& burst, std::uint64_t before) const {
    const auto late = std::partition_point(
        run_.beats.begin(), run_.beats.end(),
        [&](const auto& at) { return at.events < before && at.at <= burst.point.at + kRoundTrip; });
    return late == run_.beats.begin() || is_before(*(late - 1), burst.point) ? burst.point
                                                                             : *(late - 1);
  }

  // A voter stores the new term first, so its refusal leaves a little after its decision.
  sim::Position last_refusal(const Burst& burst, std::uint64_t before) const {
    sim::Position end = burst.point;
    auto effect =
        std::partition_point(run_.effects.begin(), run_.effects.end(),
                             [&](const Effect& one) { return one.at.events <= end.events; });
    for (; effect != run_.effects.end() && effect->at.events < before &&
           effect->at.at - burst.point.at <= sim::ticks(1);
         ++effect) {
      if (effect->kind == Effect::Kind::kVoteRefused) end = effect->at;
    }
    return end;
  }

  void close(std::uint64_t before) {
    using enum News;
    const sim::Position& first = group_.front()->at;
    Burst burst{{{first.at, first.events - 1}, group_.back()->at}, weightiest(), group_.back()->at};
    if (is_among(burst.news, {kRequest, kHeal})) {
      burst.span.to = settle(burst, before);
      if (burst.news == kRequest)
        burst.span.to = std::max(burst.span.to, follow(burst, before), is_before);
    } else if (burst.news == kNoWinner && group_.back()->refusal == raft::Reason::kLogOlder) {
      burst.span.to = last_refusal(burst, before);
    } else if (!is_among(burst.news, {kSetting, kBusy, kRestart, kCut, kCrash, kHandover, kNoWinner,
                                      kStepDown, kSnapshotSent, kViolation})) {
      burst.span.to = follow(burst, before);
    }
    bursts_.push_back(burst);
    group_.clear();
  }

  const Happenings& run_;
  std::vector<const Headline*> group_;
  std::vector<Burst> bursts_;
};

}  // namespace

std::vector<Burst> bursts_of(const Happenings& run) { return Grouper(run).bursts(); }

}  // namespace story
