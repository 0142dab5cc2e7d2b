#include "app/teaching/story/drafting/point_steps.h"

#include <algorithm>
#include <span>
#include <utility>

#include "app/explaining/step/message_fields.h"
#include "app/teaching/story/played/moving.h"
#include "app/teaching/story/points/finding.h"
#include "app/teaching/story/telling/close_up_words.h"

namespace story {
namespace {

bool is_about_a_lost_election(const Point& point) {
  using enum PointKind;
  return point.kind == kSplitVote || point.kind == kRefusedCandidate || point.kind == kPreVote ||
         (point.kind == kNoMajority && point.write.empty());
}

class PointThread {
 public:
  PointThread(const Chronicle& chronicle, const std::vector<Point>& points,
              const std::vector<std::uint64_t>& by_chance)
      : chronicle_(chronicle), points_(points), by_chance_(by_chance), bursts_(chronicle.bursts()) {
    for (std::size_t i = bursts_.size(); i-- > 0;) show_the_premise(i);
    for (const Point& point : points) {
      for (const sim::Position& turn : point.turns) stop_at(turn);
      // No headline tells the end of a lease.
      if (point.kind == PointKind::kLease) stop_at(point.seen);
      add_anchor(point.seen, is_about_a_lost_election(point));
      for (const Sequel& sequel : point.sequels) add_anchor(sequel.at, false);
      if (point.kind == PointKind::kSplitVote && point.has(Sequel::Kind::kElected))
        show_the_timers(point);
    }
    while (!bursts_.empty() && !is_needed(bursts_.back()) && !answers_a_user(bursts_.back()))
      bursts_.pop_back();
  }

  std::vector<DraftStep> steps() const {
    std::vector<DraftStep> steps;
    const Burst* last = nullptr;
    sim::Position skipped{};
    bool knows_leader = true;  // the class has seen the last election
    for (std::size_t i = 0; i < bursts_.size(); ++i) {
      const Burst& burst = bursts_[i];
      const bool is_shown =
          is_needed(burst) || (explains(i) && (knows_leader || burst.news != News::kStepDown));
      if (burst.news == News::kLeader) knows_leader = is_shown;
      if (!is_shown) {
        skipped = burst.span.to;
        if (burst.news != News::kNoWinner || (last != nullptr && last->news == News::kRequest))
          last = nullptr;
        continue;
      }
      if (last != nullptr && goes_on(*last, burst)) {
        steps.back().end = burst.span.to;
        skipped = {};
      } else {
        steps.push_back({.end = burst.span.to, .shown_from = std::exchange(skipped, {})});
      }
      last = &burst;
    }
    return steps;
  }

 private:
  bool has_point(PointKind kind) const {
    return std::any_of(points_.begin(), points_.end(),
                       [kind](const Point& one) { return one.kind == kind; });
  }

  // Lets a burst end at just this moment.
  void stop_at(const sim::Position& at) {
    anchors_.push_back(at);
    const auto next = first_burst_reaching(at);
    if (next == bursts_.end() || !next->span.has(at)) {
      bursts_.insert(next, {{{at.at, at.events - 1}, at}, News::kSetting, at});
    } else if (chronicle_.headlines({at, next->span.to}).empty()) {
      next->span.to = at;
    } else {
      const Burst first{{std::exchange(next->span.from, at), at}, News::kSetting, at};
      bursts_.insert(next, first);
    }
  }

  // Adds the moment just before the timeout that breaks a tie.
  void show_the_timers(const Point& split) {
    const auto ballots = chronicle_.ballots({split.seen, split.ends});
    if (ballots.empty()) return;
    const auto start = std::find_if(ballots.begin(), ballots.end(), [&](const sim::Fact& fact) {
      return fact.kind == sim::FactKind::kRole && fact.term == ballots.back().term;
    });
    if (start == ballots.end() || start->core.reason != raft::Reason::kElectionTimeout) return;
    const sim::Position eve{start->at, start->event - 1};
    const auto next = first_burst_reaching(eve);
    if (next == bursts_.begin() || next == bursts_.end() || next->span.has(eve)) return;
    bursts_.insert(next, {{(next - 1)->span.to, eve}, News::kSetting, eve});
    anchors_.push_back(eve);
  }

  // The main question needs a picture of the cause that does not have the effect yet.
  void show_the_premise(std::size_t number) {
    Burst& burst = bursts_[number];
    // What a new leader does at once with a write belongs to the next step.
    const Burst& next = bursts_[std::min(number + 1, bursts_.size() - 1)];
    const bool acts_at_once = (next.news == News::kInherited || next.news == News::kAnswer) &&
                              !has_command(next) &&
                              next.span.from.at - burst.span.to.at <= sim::ticks(2);
    const bool is_about_terms =
        has_point(PointKind::kDisruption) || has_point(PointKind::kSplitVote);
    const Headline* command = nullptr;
    for (const Headline& one : chronicle_.headlines(burst.span)) {
      if (one.news == News::kLeader && acts_at_once) burst.span.to = one.at;
      if (one.commanded) command = &one;
    }
    if (!is_about_terms || burst.news != News::kStepDown || command == nullptr ||
        command->at == burst.point)
      return;
    const Burst cause{
        {std::exchange(burst.span.from, command->at), command->at}, command->news, command->at};
    bursts_.insert(bursts_.begin() + static_cast<std::ptrdiff_t>(number), cause);
  }

  std::vector<Burst>::iterator first_burst_reaching(const sim::Position& at) {
    return std::find_if(bursts_.begin(), bursts_.end(),
                        [&](const Burst& one) { return !is_before(one.span.to, at); });
  }

  // Makes sure that a burst has the moment. The next burst tells it if that follows at once, such
  // as the answer to a commit. Otherwise nothing is new since the last one, which then lasts
  // longer.
  void add_anchor(const sim::Position& at, bool is_defeat) {
    const auto next = first_burst_reaching(at);
    anchors_.push_back(at);
    if (next != bursts_.end() && next->span.has(at)) return;
    const sim::Position eve{at.at, at.events - 1};
    const bool has_last = next != bursts_.begin();
    if (is_defeat && !(has_last && opens_election(*(next - 1), at))) {
      bursts_.insert(next, {{eve, at}, News::kNoWinner, at});
    } else if (next != bursts_.end() && !has_command(*next) && !is_defeat &&
               next->span.from.at - at.at <= sim::ticks(2)) {
      next->span.from = eve;
    } else if (has_last) {
      (next - 1)->span.to = at;
    } else {
      bursts_.insert(next, {{eve, at}, News::kSetting, at});
    }
  }

  // True if the burst begins or tells the election that has just been lost at `at`.
  bool opens_election(const Burst& burst, const sim::Position& at) const {
    return at.at - burst.point.at <= sim::ticks(5) && has_headline(burst, [](const Headline& one) {
             return one.news == News::kNoWinner || one.is<sim::Campaign>();
           });
  }

  template <class Fits>
  bool has_headline(const Burst& burst, Fits fits) const {
    const std::span<const Headline> all = chronicle_.headlines(burst.span);
    return std::any_of(all.begin(), all.end(), fits);
  }
  bool has_command(const Burst& burst) const {
    return has_headline(burst, [](const Headline& one) { return one.commanded; });
  }
  bool is_anchored(const Burst& burst) const {
    return std::any_of(anchors_.begin(), anchors_.end(),
                       [&](const sim::Position& at) { return burst.span.has(at); });
  }
  bool is_needed(const Burst& burst) const {
    return is_anchored(burst) || has_headline(burst, [this](const Headline& one) {
             return one.commanded &&
                    std::count(by_chance_.begin(), by_chance_.end(), one.at.events) == 0;
           });
  }
  // A request that follows the points is there only because the teacher wants it.
  bool follows_the_points(const Headline& answer) const {
    const sim::Position ends = last_to_end(points_).ends;
    return is_before(ends, answer.at) &&
           has_headline({.span = {ends, answer.at}},
                        [](const Headline& one) { return one.is<sim::Request>(); });
  }
  // A client that gives up much later adds nothing.
  bool answers_a_user(const Burst& burst) const {
    return !has_command(burst) && has_headline(burst, [this](const Headline& one) {
      const auto* ending = std::get_if<sim::Ending>(&one.fact.detail);
      const auto is_about_it = [&one](const Point& point) { return point.request == one.request; };
      return ending != nullptr && ending->outcome == sim::Outcome::kOk &&
             (std::any_of(points_.begin(), points_.end(), is_about_it) || follows_the_points(one));
    });
  }

  // True if the same news comes again before the next burst that is needed.
  bool comes_again(std::size_t burst, News news) const {
    for (std::size_t i = burst + 1; i < bursts_.size() && !is_needed(bursts_[i]); ++i) {
      if (bursts_[i].news == news) return true;
    }
    return false;
  }

  // True if the term that has risen in this lost election is why the leader steps down.
  bool deposes_a_leader_later(std::size_t burst) const {
    for (std::size_t i = burst + 1; i < bursts_.size(); ++i) {
      const News news = bursts_[i].news;
      if (news == News::kLeader || news == News::kNoWinner) return false;
      if (news != News::kStepDown) continue;
      const sim::Fact& loser = chronicle_.headlines(bursts_[burst].span).back().fact;
      return has_headline(bursts_[i],
                          [&](const Headline& one) { return one.fact.core.peer == loser.node; });
    }
    return false;
  }

  // True if the class needs the burst to understand the next pictures.
  bool explains(std::size_t number) const {
    const Burst& burst = bursts_[number];
    if (has_command(burst)) return burst.news >= News::kLeader;
    switch (burst.news) {
      case News::kNoWinner:
        return deposes_a_leader_later(number);
      case News::kAnswer:
        return has_headline(burst, [](const Headline& one) {
          const auto* ending = std::get_if<sim::Ending>(&one.fact.detail);
          return ending != nullptr && ending->outcome != sim::Outcome::kUnknown;
        });
      case News::kLeader:
      case News::kStepDown:
      case News::kCaughtUp:
      case News::kCompacted:
        return !comes_again(number, burst.news);
      default:
        return true;
    }
  }

  // Returns no node unless the burst's only command starts an election.
  raft::NodeId sole_candidate(const Burst& burst) const {
    raft::NodeId node;
    for (const Headline& one : chronicle_.headlines(burst.span)) {
      if (!one.commanded) continue;
      if (node != raft::kNoNode || !one.is<sim::Campaign>()) return {};
      node = one.as<sim::Campaign>()->node;
    }
    return node;
  }

  // A teacher crashes or restarts several nodes one by one, and talks in between.
  bool goes_on(const Burst& first, const Burst& second) const {
    const auto is_write = [](const Headline& one) { return one.is_write(); };
    if (first.news == News::kStepDown && second.news == News::kLeader)
      return (has_point(PointKind::kHandover) && is_anchored(second)) ||
             (!is_anchored(first) && !is_anchored(second) &&
              has_headline(second, [](const Headline& one) { return one.ordered; }));
    // Writes that wait side by side make one picture, and so do their late answers.
    if (first.news == News::kRequest && second.news == News::kRequest)
      return first.point.at == second.point.at ||
             (!is_anchored(first) && !is_anchored(second) && has_headline(first, is_write) &&
              has_headline(second, is_write));
    if (first.news == News::kAnswer && second.news == News::kAnswer)
      return !is_needed(first) && !is_needed(second) && !has_command(first) && !has_command(second);
    // It is beside the point that a client first tries a node that is away.
    if (first.news == News::kRequest && second.news == News::kAnswer)
      return !is_anchored(first) && !has_command(second) && !has_point(PointKind::kRetry) &&
             !chronicle_.stirs({first.point, first.span.to});
    // A candidate may need a second try, because the voters have given their votes of that term.
    if (first.news == News::kSetting && second.news == News::kLeader)
      return !is_anchored(first) && sole_candidate(first) != raft::kNoNode &&
             sole_candidate(first) == sole_candidate(second);
    if (first.news != second.news || is_anchored(first) || !has_command(first) ||
        !has_command(second))
      return false;
    const sim::FactKind kind = chronicle_.headlines(first.span).front().fact.kind;
    return kind == chronicle_.headlines(second.span).front().fact.kind &&
           (kind == sim::FactKind::kCrash || kind == sim::FactKind::kRestart ||
            first.news == News::kCut);
  }

  const Chronicle& chronicle_;
  const std::vector<Point>& points_;
  const std::vector<std::uint64_t>& by_chance_;
  std::vector<Burst> bursts_;
  std::vector<sim::Position> anchors_;  // the moments that show the points and their sequels
};

Status add_close_up(Played& played, const DecidingMoment& moment, bool at_vote,
                    const sim::Position& earliest, std::vector<DraftStep>& steps) {
  const bool of_node = moment.shows == DecidingMoment::Shows::kDisk;
  const CloseLook look = of_node ? CloseLook{.node = moment.node}
                                 : CloseLook{.message = moment.message, .at_vote = at_vote};
  const std::size_t first =
      step_that_has(steps, of_node ? moment.at : std::max(moment.at, earliest, is_before));
  if (is_before(steps[first].end, moment.at) || steps[first].shown_from == steps[first].end)
    return ok();
  // A message may be held for some steps.
  for (std::size_t host = first; host < steps.size(); ++host) {
    while (host + 1 < steps.size() && steps[host + 1].close_up) ++host;
    RAFT_TRY(move_session(played.session, steps[host].end));
    if (step::message_in(played.session.view(), look.message) != nullptr) continue;
    RAFT_TRY_ASSIGN(const Told told, tell_close_up(played, steps[host].end, look));
    if (told.title.empty()) break;
    const auto repeats = [&](const DraftStep& one) {
      return one.close_up && one.title == told.title;
    };
    // A question would be asked in front of the open node, without the cluster that it is about.
    if (std::any_of(steps.begin(), steps.end(), repeats) ||
        (of_node && !steps[host].questions.empty()))
      break;
    // The close-up could answer a question about the present.
    if (!steps[host].questions.empty() && !steps[host].questions.front().decided_by.empty()) break;
    DraftStep step{.end = steps[host].end,
                   .title = told.title,
                   .text = told.reason,
                   .focus = told.focus,
                   .questions = std::exchange(steps[host].questions, {}),
                   .notes = told.notes,
                   .close_up = true,
                   .message = look.message};
    steps.insert(steps.begin() + static_cast<std::ptrdiff_t>(host + 1), std::move(step));
    break;
  }
  return ok();
}

}  // namespace

std::vector<DraftStep> steps_for_points(const Chronicle& chronicle,
                                        const std::vector<Point>& points,
                                        const std::vector<std::uint64_t>& by_chance) {
  return PointThread(chronicle, points, by_chance).steps();
}

std::size_t step_that_has(const std::vector<DraftStep>& steps, const sim::Position& at) {
  std::size_t step = 0;
  while (step + 1 < steps.size() && is_before(steps[step].end, at)) ++step;
  return step;
}

words::Phrase read_back_words(const Point& point, const Span& span) {
  using enum PointKind;
  for (const Sequel& read : point.sequels) {
    if (read.kind != Sequel::Kind::kReadBack || !span.has(read.at) || point.write.empty()) continue;
    const bool is_lost = point.kind == kLostWrite || point.kind == kLostMajorityEntry;
    if (point.kind == kRetry)
      return words::phrase("“{1}” has not changed the value twice.", point.write);
    if (is_lost && read.value != point.write)
      return words::phrase("The client sees nothing of “{1}”.", point.write);
    if (!is_lost && read.value == point.write)
      return words::phrase("So the write “{1}” has survived.", point.write);
  }
  return {};
}

Status add_close_ups(Played& played, const Point& point, const sim::Position& earliest,
                     std::vector<DraftStep>& steps) {
  for (const DecidingMoment& moment : point.deciding)
    RAFT_TRY(add_close_up(played, moment, point.kind != PointKind::kDisruption, earliest, steps));
  return ok();
}

}  // namespace story
