#include "app/teaching/story/drafting/plan.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "app/presenting/for_class/class_scene.h"
#include "app/presenting/live/next_headline.h"
#include "app/presenting/stops.h"
#include "app/simulation/analysis/messages.h"
#include "app/teaching/lesson/outline/moving.h"
#include "app/teaching/story/points/own_point.h"

namespace story {
namespace {

using decisions::Rank;
using decisions::ValueKind;

// A healthy cluster has answered a command after this time.
constexpr sim::Duration kAnswerTime = sim::ticks(6);
// A request that has no answer after this time is seen to wait. An election takes as long.
constexpr sim::Duration kWait = sim::ticks(3);
// With its title, its question and its close-up, the draft of one point has fourteen slides.
constexpr std::size_t kStepsOfPoint = 10, kStepsOfFurtherPoint = 5;

// A draft that is too long drops the stops that it needs least.
enum class Need : std::uint8_t { kNone, kAside, kLink, kContext, kKey };

// A moment that may get a slide.
struct Stop {
  sim::Position at;
  std::optional<Decided> decided{};  // none: the moment only shows how things stand
  Need need = Need::kKey;
  bool is_link = false;

  const sim::Command* command() const { return decided ? decided->command.get() : nullptr; }
  bool is(const Fits& fits) const { return decided && fits(*decided); }
};
// The stops of one slide. It shows the last one, and tells the commands of the others.
using Group = std::vector<const Stop*>;

bool is_of_election(const Decided& decided) {
  return is_candidacy(decided) ||
         (decided.rank() == Rank::kRefusal && analysis::is_vote_type(decided.letter.type));
}

// The picture shows whom a client asks, so its search for the leader needs no slide.
bool only_routes(const Decided& decided) {
  return decided.command == nullptr && !ends_request(decided) &&
         (decided.who.client != 0 ||
          (decided.rank() == Rank::kRefusal && decided.letter.from.client != 0));
}

Need need_of(const Decided& turn) {
  if (turn.command != nullptr || turn.rank() == Rank::kFault) return Need::kKey;
  if (is_victory(turn)) return Need::kContext;
  if (is_of_election(turn) || turn.rule == decisions::AnyRule(decisions::WorldRule::kGivesUp))
    return Need::kNone;
  return ends_request(turn) ? Need::kContext : Need::kAside;
}

class Planner {
 public:
  Planner(Played& played, const Plot& plot, const DraftOptions& options)
      : played_(played), plot_(plot), options_(options) {}

  Result<Plan> plan() && {
    RAFT_TRY(move_session(played_.session, played_.end));
    requests_ = played_.session.view().requests;
    for (const sim::RequestView& one : requests_) {
      if (one.request.operation == sim::Operation::kPut && one.outcome == sim::Outcome::kOk &&
          *one.returned - one.called <= kAnswerTime)
        smooth_writes_.insert({one.call_event, one.return_event});
    }
    add_turns();
    for (const Breach& breach : played_.breaches) {
      if (!plot_.chosen || &breach == &played_.breaches.front()) add_moment(breach.at());
    }
    for (const Point& point : plot_.points) RAFT_TRY(add_point(point));
    stops_.erase(stops_.begin(), stops_.upper_bound(options_.after.events));
    if (plot_.chosen) keep_to_points();
    std::vector<Group> groups = grouped();
    if (!plot_.chosen) keep_busiest(groups);
    for (std::size_t i = 0; i < groups.size(); ++i) {
      const auto next = std::next(stops_.find(groups[i].back()->at.events));
      RAFT_TRY(add_step(groups[i], next != stops_.end() ? &next->second : nullptr));
    }
    return std::move(plan_);
  }

 private:
  // A node that cannot win tries again and again, and all followers repair their logs. So a rule is
  // a turn only once, until the leader or the faults change. A victory stands for its election.
  void add_turns() {
    std::set<decisions::AnyRule> told;
    for (const Decided& turn : turns_in(played_, {{}, played_.end})) {
      const bool only_sets_scene = turn.at == sim::Instant{} && command_of<sim::SetNetwork>(turn);
      const bool gives_way = takes_role(turn, raft::Role::kFollower) && !is_resignation(turn);
      const bool may_repeat = need_of(turn) >= Need::kContext || ends_request(turn) ||
                              is_resignation(turn) || has_written(turn, ValueKind::kMembers);
      if (is_victory(turn) || (turn.command && !command_of<sim::Request>(turn))) told.clear();
      if (only_sets_scene || gives_way || only_routes(turn) ||
          (!may_repeat && !told.insert(turn.rule).second))
        continue;
      for (auto stop = stops_.rbegin();
           is_victory(turn) && stop != stops_.rend() && turn.at - stop->second.at.at <= kWait;) {
        stop = stop->second.is(is_of_election)
                   ? std::reverse_iterator(stops_.erase(std::next(stop).base()))
                   : std::next(stop);
      }
      stops_.try_emplace(turn.id.event, Stop{turn.position(), turn, need_of(turn)});
    }
  }

  Stop& add_stop(const sim::Position& at, std::optional<Decided> decided, Need need) {
    Stop& stop = stops_.try_emplace(at.events, Stop{at, std::move(decided), need}).first->second;
    stop.need = std::max(stop.need, need);
    return stop;
  }

  void add_moment(const sim::Position& at) {
    const std::vector<Decided> all =
        decided_in(played_, {{at.at, at.events - 1}, at}, [&at](const Decided& one) {
          return one.at == at.at && !is_loss(one) && one.who.client < sim::kFirstWorkloadClient &&
                 (one.rank() >= Rank::kStep ||
                  has_written(one, decisions::kinds(ValueKind::kLeader, ValueKind::kStored)));
        });
    add_stop(at, all.empty() ? std::nullopt : std::optional(all.back()), Need::kKey).is_link = true;
  }

  Status add_point(const Point& point) {
    std::optional<Decided>& deciding = plan_.deciding.emplace_back();
    // Each run begins with an election, which needs its chain only if the teacher asks for it.
    if (!plot_.chosen && point.kind == PointKind::kElection && point.term.value == 1) return ok();
    RAFT_TRY(move_session(played_.session, point.seen));
    const why::Question question = question_of(point, played_.session);
    const auto answer = why::answer(played_.session, question);
    decisions::Reader reader = played_.session.decisions();
    for (const why::Link& link : answer ? answer->chain.links : std::vector<why::Link>{}) {
      const Decided& decided = *reader.at({link.question.event, link.question.number});
      if (link.at.events == 0) continue;
      const bool is_key = link.decides || link.is_head;
      if (link.decides) deciding = decided;
      // The picture shows the cut or the crash that takes a message.
      if ((only_routes(decided) && point.kind != PointKind::kRedirect) ||
          (is_loss(decided) && !is_key))
        continue;
      // The class is asked what the client gets, so no slide comes between its request and that.
      if (!point.own && question.request != 0 && decided.command == nullptr &&
          !ends_request(decided) && link.at.events > requests_[question.request - 1].call_event) {
        stops_.erase(link.at.events);
        continue;
      }
      Stop& stop = add_stop(link.at, decided, is_key ? Need::kKey : Need::kLink);
      stop.is_link = stop.command() == nullptr || !sim::is_one_of<sim::Request>(*stop.command());
    }
    add_moment(point.seen);
    for (const sim::Position& turn : point.turns) add_moment(turn);
    for (const Sequel& sequel : point.sequels) add_moment(sequel.at);
    return add_waits();
  }

  // A slow link or disk keeps an entry between two links of its chain, and a slide shows that wait.
  Status add_waits() {
    const auto advances = [](const Decided& one) {
      return is_append(one) || has_written(one, ValueKind::kCommit);
    };
    std::vector<sim::Instant> waits;
    const Stop* before = nullptr;
    for (const auto& [event, stop] : stops_) {
      if (before != nullptr && before->is_link && before->is(decisions::is_append) &&
          stop.is_link && stop.is(advances) && stop.at.at - before->at.at > kWait)
        waits.push_back(before->at.at + kWait);
      before = &stop;
    }
    for (const sim::Instant at : waits) {
      RAFT_TRY(move_session(played_.session, at));
      if (!played_.session.view().open_requests.empty())
        add_stop(played_.session.position(), std::nullopt, Need::kLink).is_link = true;
    }
    return ok();
  }

  // Of several leaders in a row, the class needs only the last.
  void keep_to_points() {
    std::uint64_t end = 0;
    for (const auto& [event, stop] : stops_) {
      if (stop.need == Need::kKey) end = event;
    }
    bool has_later_leader = false;
    for (auto latest = stops_.rbegin(); latest != stops_.rend(); ++latest) {
      auto& [event, stop] = *latest;
      const bool is_late = event > end && !stop.is([this](const Decided& one) {
        return ends_request(one) && requests_[one.request - 1].outcome == sim::Outcome::kOk;
      });
      const bool is_outdated =
          has_later_leader && !stop.is_link &&
          (stop.is(decisions::is_victory) || stop.is(decisions::is_resignation));
      if (is_late || is_outdated ||
          std::count(options_.by_chance.begin(), options_.by_chance.end(), event) > 0)
        stop.need = Need::kNone;
      has_later_leader = stop.is(decisions::is_victory) ||
                         (has_later_leader && stop.need != Need::kKey && !stop.is_link);
    }
    drop([](const Stop& stop) { return stop.need == Need::kNone; });
    const std::size_t most = kStepsOfPoint + kStepsOfFurtherPoint * (plot_.points.size() - 1);
    for (const Need need : {Need::kAside, Need::kLink, Need::kContext}) {
      for (std::size_t steps = grouped().size(); steps > most; steps = grouped().size()) {
        std::size_t surplus = steps - most;
        if (!drop([&](const Stop& stop) {
              const bool goes = stop.need == need && surplus > 0;
              if (goes) --surplus;
              return goes;
            }))
          break;
      }
    }
  }

  // Returns false if no stop fits.
  bool drop(const std::function<bool(const Stop&)>& fits) {
    return 0 < std::erase_if(stops_, [&](const auto& one) {
             return fits(one.second) && dropped_.insert({one.first, one.second.at}).second;
           });
  }

  // A command shares its slide with the others of its moment, and with its effect.
  bool joins(const Group& group, const Stop& next) const {
    constexpr std::size_t kMostStops = 6;
    constexpr sim::Duration kAtOnce{1500};
    const Stop& last = *group.back();
    const sim::Duration pause = next.at.at - last.at.at;
    const sim::Command *command = last.command(), *later = next.command();
    if (!next.decided && last.decided && command == nullptr) return pause <= kAtOnce;
    // Several nodes answer one round of messages alike.
    if (command == nullptr && later == nullptr && last.decided && next.decided)
      return last.decided->rule == next.decided->rule && last.decided->who != next.decided->who &&
             last.decided->letter.from == next.decided->letter.from &&
             last.decided->letter.id != 0 && last.decided->answer == next.decided->answer &&
             pause <= kAtOnce;
    if (command == nullptr) {
      return later != nullptr && !last.is_link && last.is(decisions::ends_request) &&
             group.size() < kMostStops && smooth_writes_.contains(last.at.events) &&
             smooth_writes_.contains(next.at.events);
    }
    if (later != nullptr && command->index() == later->index())
      return pause.millis == 0 || (group.size() < kMostStops && (pause <= kWait || plot_.chosen));
    if (later != nullptr) return pause.millis == 0 && !last.is_link;
    const bool asks =
        sim::is_one_of<sim::Request, sim::Transfer, sim::Compact, sim::Change>(*command);
    const bool is_alone = last.is_link && !sim::is_one_of<sim::Compact, sim::Change>(*command);
    return !is_alone && pause <= kAnswerTime && (asks || sim::is_one_of<sim::Campaign>(*command));
  }

  std::vector<Group> grouped() const {
    std::vector<Group> groups;
    for (const auto& [event, stop] : stops_) {
      if (groups.empty() || !joins(groups.back(), stop)) groups.emplace_back();
      groups.back().push_back(&stop);
    }
    return groups;
  }

  // A long run keeps the stretch with the most news. That has the first violation, if there is one.
  void keep_busiest(std::vector<Group>& groups) {
    constexpr std::size_t kKept = kMostDraftSteps - 2;  // a start and an ending may be added
    if (groups.size() <= kKept) return;
    std::vector<int> sums{0};
    for (const Group& group : groups) {
      const Stop& stop = *group.back();
      const bool is_climax = !played_.breaches.empty() && stop.at == played_.breaches.front().at();
      const bool is_great = stop.is_link || stop.is(decisions::is_victory);
      sums.push_back(sums.back() + (is_climax ? 1000 : is_great ? 3 : 1));
    }
    // The first step of the stretch may get no weight, because a question needs a step before it.
    const auto weight = [&](std::size_t from) {
      return sums[from + kKept] - sums[from + (from > 0)];
    };
    std::size_t first = 0;
    for (std::size_t from = 1; from + kKept <= groups.size(); ++from) {
      if (weight(from) > weight(first)) first = from;
    }
    const sim::Position start = groups[first].front()->at;
    plan_.shown = {first == 0 ? sim::Position{} : sim::Position{start.at, start.events - 1},
                   groups[first + kKept - 1].back()->at};
    groups.erase(groups.begin(), groups.begin() + static_cast<std::ptrdiff_t>(first));
    groups.resize(kKept);
  }

  // A slide ends when the messages of its decision have left. A request that has no answer yet gets
  // some time to show that.
  Status add_step(const Group& group, const Stop* next) {
    session::Session& session = played_.session;
    const Stop& last = *group.back();
    const Stop& shown = last.decided || group.size() == 1 ? last : *group[group.size() - 2];
    const sim::Position limit =
        next != nullptr ? sim::Position{next->at.at, next->at.events - 1} : played_.end;
    DraftStep step{.event = shown.decided ? shown.at.events : 0,
                   .is_link = std::any_of(group.begin(), group.end(),
                                          [](const Stop* one) { return one->is_link; })};
    RAFT_TRY(move_session(session, last.at));
    if (shown.command() != nullptr && sim::is_one_of<sim::Request>(*shown.command())) {
      step.event = 0;
      if (last.decided) RAFT_TRY(move_session(session, std::min(last.at.at + kWait, limit.at)));
    } else if (last.decided) {
      const std::vector<Decided> stop =
          presenting::stop_around(presenting::told_run(session), step.event);
      presenting::complete_stop(session, stop, limit.events);
    }
    step.end = std::max(last.at, std::min(session.position(), limit, is_before), is_before);
    // The class does not see the stops that the draft has dropped.
    const sim::Position start = plan_.steps.empty() ? options_.after : plan_.steps.back().end;
    for (auto one = dropped_.upper_bound(start.events);
         one != dropped_.end() && one->second.at + kWait <= group.front()->at.at; ++one)
      step.shown_from = one->second;
    if (plan_.shown && plan_.steps.empty() && is_before(start, plan_.shown->from))
      step.shown_from = plan_.shown->from;
    if (plan_.shown) plan_.shown->to = std::max(plan_.shown->to, step.end, is_before);
    RAFT_TRY_ASSIGN(picture::Content picture, picture_of(played_, step, start));
    if (!plan_.steps.empty() && picture == plan_.last_picture) {
      // One slide tells both, and the one that belongs to a point gives the headline.
      const DraftStep& earlier = plan_.steps.back();
      if (step.event == 0 || (earlier.is_link && !step.is_link)) step.event = earlier.event;
      step.is_link = step.is_link || earlier.is_link;
      step.shown_from = earlier.shown_from;
      plan_.steps.pop_back();
    }
    plan_.last_picture = std::move(picture);
    plan_.steps.push_back(std::move(step));
    return ok();
  }

  Played& played_;
  const Plot& plot_;
  const DraftOptions& options_;
  sim::Requests requests_;                          // at the end of the run
  std::map<std::uint64_t, Stop> stops_;             // by event
  std::map<std::uint64_t, sim::Position> dropped_;  // likewise
  std::set<std::uint64_t> smooth_writes_;  // the calls and answers of puts that succeed at once
  Plan plan_;
};

}  // namespace

Result<Plan> plan_of(Played& played, const Plot& plot, const DraftOptions& options) {
  return Planner(played, plot, options).plan();
}

Result<picture::Content> picture_of(Played& played, const DraftStep& step,
                                    const sim::Position& start) {
  RAFT_TRY(move_session(played.session, step.end));
  lesson::Focus focus;
  focus.items.push_back({lesson::FocusKind::kShow, {}, {}, step.event, "decision"});
  RAFT_TRY_ASSIGN(
      const auto scene,
      presenting::ClassScene::of(played.session,
                                 {{.at = step.end, .focus = focus, .news_after = start.events}}));
  return scene.content(0);
}

std::size_t step_that_has(const std::vector<DraftStep>& steps, const sim::Position& at) {
  std::size_t step = 0;
  while (step + 1 < steps.size() && is_before(steps[step].end, at)) ++step;
  return step;
}

}  // namespace story
