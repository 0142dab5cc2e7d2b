#include "app/presenting/headliner.h"

#include <algorithm>
#include <utility>

#include "app/explaining/explain/request_situation.h"
#include "app/explaining/explain/surprises.h"
#include "app/presenting/live/crash_remark.h"
#include "app/presenting/nearby_commands.h"
#include "app/presenting/stops.h"
#include "app/simulation/decisions/follow.h"
#include "app/simulation/decisions/weight.h"
#include "app/simulation/session/bookmark_name.h"

namespace presenting {
namespace {

using explain::Headline;
using explain::HeadlineTopic;

Headline event_as_headline(const scene::Told& event) {
  Headline out{event.what};
  if (!event.why.empty()) out.next = {event.why};
  return out;
}

bool has_entries_for(const sim::Compact& compact, const sim::ClusterView& view) {
  const sim::NodeView* node = view.node(compact.node != raft::kNoNode ? compact.node : view.leader);
  if (node == nullptr) return false;
  return compact.to > 0 ? compact.to >= node->first.value : node->applied > node->first;
}

// Tells a request or a compaction as it goes on. Returns no headline for any other action. A fresh
// action was given a few seconds ago, however many ticks have passed.
Headline progress_of_action(const session::RecordedCommand& action, bool is_fresh,
                            const Headliner::Now& now) {
  const sim::ClusterView& view = now.run.view;
  const std::uint64_t event = action.at.events + 1;
  const auto is_recent = [&](std::uint64_t ticks) {
    return view.position.at < action.at.at + sim::ticks(ticks);
  };
  if (!view.requests.empty() && view.requests.back().call_event == event) {
    // A request takes longer than the other commands.
    const sim::RequestView& request = view.requests.back();
    if (request.outcome != sim::Outcome::kPending || !is_recent(now.runs() ? 3 : 1)) return {};
    return explain::headline_about(view, HeadlineTopic::kRequest, request.id);
  }
  const auto* compact = action.as<sim::Compact>();
  if (compact == nullptr || (!is_fresh && !is_recent(1))) return {};
  const auto& facts = now.run.facts;
  const auto first = std::partition_point(facts.begin(), facts.end(),
                                          [event](const auto& one) { return one.event < event; });
  // In figure 2, the compaction itself is the news.
  if (view.config.is_figure_2() && first != facts.end() && first->event == event) return {};
  // An own core may report the new entry only later.
  if ((first != facts.end() && first->event == event) ||
      (view.config.program != nullptr && has_entries_for(*compact, view)))
    return explain::headline_about(view, HeadlineTopic::kCompaction);
  return {words::phrase("There was nothing to compact"),
          {words::phrase("write something first, so that the log has old entries")}};
}

// Below a fault or a command stands the situation that it has made. Below any other change stands
// its rule, and then the trouble of the cluster.
Headline news_as_headline(const News& news, const Headline& usual) {
  Headline out{news.told.what, {news.told.why}, usual.topic, usual.request};
  const bool is_fault = news.change >= decisions::Weight::kDiskFault;
  if (is_fault && !usual.first.empty()) out.next.clear();
  const bool has_rule = !out.next.empty() && !out.next.front().empty();
  // The situation may be about another candidate than the one that has just started.
  const bool starts_election =
      news.change == decisions::Weight::kElection || news.change == decisions::Weight::kPreVote;
  if (!has_rule || (usual.topic < HeadlineTopic::kRequest && !starts_election))
    out.next.push_back(usual.first);
  out.next.push_back(crash_remark(news));
  if (!has_rule && usual.topic < HeadlineTopic::kFault)
    out.next.insert(out.next.end(), usual.next.begin(), usual.next.end());
  std::erase(out.next, words::Phrase());
  return out;
}

// A lasting situation, or a node that is behind, gives way to a compaction and to a request.
Headline request_or_situation(const sim::ClusterView& view, const Headline& usual) {
  using enum HeadlineTopic;
  if (usual.topic == kElection || usual.topic == kNoLeader) return usual;
  // Without a majority, a compaction stays a proposal for ever.
  Headline found =
      usual.topic >= kRequest ? explain::headline_about(view, kCompaction) : Headline{};
  if (found.first.empty()) found = explain::headline_about(view, kRequest);
  return found.first.empty() ? usual : found;
}

// The second line names the trouble of the cluster, or else a surprise, if the first line does not.
Headline with_background(Headline headline, const Headline& usual, const Headline& surprise) {
  using enum HeadlineTopic;
  if (headline.topic == kRequest && (usual.topic == kNoMajority || usual.topic == kOldLeader)) {
    headline.next = {usual.first};
    if (!usual.next.empty()) headline.next.push_back(usual.next.front());
  } else if (!surprise.first.empty() && (headline.topic >= kRequest || headline.request != 0)) {
    headline.next = {surprise.first, surprise.next.front()};
  }
  return headline;
}

bool has_stop_after(std::uint64_t event, const Headliner::Now& now) {
  if (!now.run.has_decisions() || event >= now.run.view.position.events) return false;
  decisions::Reader reader = decisions_of(now.run);
  const auto stops = [&now](const decisions::Decision& one) {
    return is_stop(one, now.run.view, now.ticks_per_second);
  };
  return reader.latest(decisions::after_event(reader.end()), {.rank = decisions::Rank::kStep},
                       stops, event + 1) != nullptr;
}

// At a high speed, messages come and go in each frame, and only decisions change the picture.
bool has_changed_since(std::uint64_t event, const Headliner::Now& now) {
  if (now.ticks_per_second <= kHighSpeed || !now.run.has_decisions())
    return event != now.run.view.position.events;
  decisions::Reader reader = decisions_of(now.run);
  const decisions::Decision* next = next_decision(reader, event, decisions::Rank::kStep);
  return next != nullptr && next->id.event <= reader.end();
}

Headline probe_or_surprise(const ToldRun& run) {
  const Headline probe = explain::probe_in_vain(run.view);
  return probe.first.empty() ? explain::recent_surprise(run.facts, run.view) : probe;
}

// A surprise explains news about entries better than the usual rule does.
Headline with_surprise(Headline headline, const News& news, const ToldRun& run) {
  const bool is_about_entries = news.entry.value > 0 || news.change == decisions::Weight::kLog ||
                                news.change == decisions::Weight::kRequest;
  if (!is_about_entries || run.session == nullptr) return headline;
  const Headline surprise = explain::recent_surprise(run.facts, run.view);
  if (!surprise.first.empty()) headline.next = {surprise.first, surprise.next.front()};
  return headline;
}

bool tells_reason(const News& news) {
  return news.stop && std::any_of(news.stop->begin(), news.stop->end(), [&](const auto& one) {
           return one.id.event == news.told.event && one.effect().reason != nullptr;
         });
}

// Returns the user's own words for this moment. They last until the next notable event.
words::Phrase note_for_headline(const Headliner::Now& now) {
  words::Phrase note;
  if (now.run.session == nullptr || !now.with_notes || now.run.only_events) return note;
  for (const session::Mark& mark : now.run.session->marks()) {
    if (mark.kind != session::MarkKind::kExpectation && mark.at.events >= now.event.event &&
        session::is_named(mark))
      note = words::Phrase::as_is(mark.text);
  }
  return note;
}

}  // namespace

// True while the failure is the headline. That ends after some seconds, at the user's next action,
// or at a step to an event. While time stands, each jump counts as two seconds.
bool Headliner::failure_leads(const Now& now) {
  constexpr double kJumpSeconds = 2;
  const sim::Position at = now.run.view.position;
  const std::uint64_t work = now.run.session != nullptr ? now.run.session->work() : 0;
  const bool has_moved = std::exchange(before_, at) != at;
  const bool has_acted = std::exchange(work_, work) != work;
  if (now.failure.brief.empty() || at.events < now.failure.event) {
    failure_ = {};
    return false;
  }
  if (now.runs()) failure_age_ += now.seconds;
  if (has_moved && !now.runs()) failure_age_ += kJumpSeconds;
  if (has_acted || (has_moved && now.has_stepped)) failure_age_ = kFailureSeconds;
  if (failure_ != now.failure.brief || (!now.runs() && at.events == now.failure.event))
    failure_age_ = 0;
  failure_ = now.failure.brief;
  return failure_age_ < kFailureSeconds;
}

// Brings the shown news up to date. Once it has been read, it stays only while its messages fly.
bool Headliner::is_still_news(const Now& now) {
  if (!news_.stop) return !is_overtaken(now.run, news_);
  const News again = find_news(now.run, {.after = news_.told.event - 1,
                                         .since = stays_ > 0 ? news_.at : now.run.view.position.at,
                                         .ticks_per_second = now.ticks_per_second});
  if (again.told.event != news_.told.event) return false;
  news_ = again;
  return true;
}

// Returns the shown headline with the numbers of now, or no headline if it has become false.
Headline Headliner::if_still_true(const Now& now) {
  const sim::ClusterView& view = now.run.view;
  if (news_.told.event != 0) {
    if (!is_still_news(now)) return {};
    if (now.run.only_events) return news_as_headline(news_, {});
    // The trouble that an action has made is over when an election begins or ends.
    const Headline usual = explain::situation_of(view);
    const bool has_moved_on =
        news_.told.event == action_ && usual.topic != shown_.topic &&
        (usual.topic == HeadlineTopic::kElection || shown_.topic == HeadlineTopic::kElection ||
         shown_.topic == HeadlineTopic::kNoLeader);
    return has_moved_on ? Headline{}
                        : with_surprise(news_as_headline(news_, usual), news_, now.run);
  }
  if (now.run.only_events) return {};
  if (shown_.first == surprise_.first) {
    const Headline again = probe_or_surprise(now.run);
    return again.first == surprise_.first ? again : Headline{};
  }
  Headline again = explain::headline_about(view, shown_.topic, shown_.request);
  const bool is_same = again.first.key() == shown_.first.key() && again.request == shown_.request;
  return is_same ? again : Headline{};
}

// While time runs, news is what has happened since the last search. While it stands, news is what
// has just happened.
News Headliner::look_for_news(const Now& now, const session::RecordedCommand* action,
                              bool has_acted) {
  const sim::Position at = now.run.view.position;
  const std::uint64_t looked_to = std::exchange(looked_to_, at.events);
  NewsWanted wanted{.after = now.untold_until};
  if (now.runs()) wanted.after = std::max(wanted.after, looked_to);
  if (now.run.only_events) {
    wanted.ticks_per_second = now.ticks_per_second;
    return find_news(now.run, wanted);
  }
  const bool has_come_from_before = stood_at_ && stood_at_->events <= at.events;
  if (!now.runs() && has_come_from_before) wanted.after = std::max(wanted.after, stood_at_->events);
  const double ticks = kActionSeconds * std::max(1.0, now.ticks_per_second);
  const std::uint64_t age = now.runs() ? static_cast<std::uint64_t>(1000 * ticks) : kJustNow.millis;
  wanted.since = {at.at.millis - std::min(age, at.at.millis)};
  // A front end that knows of steps says so. For any other, a jump or one event forwards is a step.
  wanted.of_newest_event = !now.runs() && now.event.event == 0 &&
                           (stood_at_ ? stood_at_->events + 1 == at.events : looked_to == 0);
  if (!has_acted) wanted.ticks_per_second = now.ticks_per_second;
  const bool is_action_news =
      action != nullptr && action->at.events >= wanted.after && action->at.at >= wanted.since;
  if (is_action_news) wanted.after = action->at.events;
  const News news = find_news(now.run, wanted);
  if (!is_action_news || news.told.event == action->at.events + 1) return news;
  // While time runs, the action is told before what follows from it.
  if (news.told.event != 0 && !now.runs()) return news;
  const News own = news_of_action(now.run, *action);
  return own.told.event != 0 ? own : news;
}

Headline Headliner::choose(const Now& now) {
  const ToldRun& run = now.run;
  const session::RecordedCommand* action =
      run.session != nullptr ? nearby_commands(*run.session).last : nullptr;
  const std::uint64_t event = action != nullptr ? action->at.events + 1 : 0;
  const bool has_acted = std::exchange(action_, event) != event;
  const bool is_recent = action != nullptr && run.view.position.at < action->at.at + sim::ticks(1);
  if (has_acted || !now.runs()) action_stays_ = is_recent ? kActionSeconds : 0;
  if (has_acted) shown_ = {};
  // A viewer who pauses wants to read the headline.
  const bool has_news = has_stop_after(looked_to_, now) ||
                        (!news_.stop && !explain::probe_in_vain(run.view).first.empty());
  const bool holds = (stays_ > 0 || news_.stop) && !has_acted && !has_news &&
                     (now.runs() || ran_to_ == run.view.position);
  Headline out = holds ? if_still_true(now) : Headline{};
  if (!out.first.empty()) looked_to_ = run.view.position.events;
  if (!out.first.empty() && news_.told.event != 0) return out;
  if (run.only_events) {
    const News fresh = look_for_news(now, action, has_acted);
    if (fresh.told.event != 0 || !now.runs() || is_overtaken(run, news_)) news_ = fresh;
    return news_.told.event != 0 ? news_as_headline(news_, {}) : Headline{};
  }

  const Headline usual = explain::situation_of(run.view);
  const Headline surprise =
      run.session == nullptr ? Headline{} : explain::recent_surprise(run.facts, run.view);
  news_ = {};
  if (!out.first.empty()) return with_background(out, usual, surprise);
  if (action != nullptr && event > now.untold_until)
    out = progress_of_action(*action, action_stays_ > 0, now);
  if (!out.first.empty() && usual.topic < HeadlineTopic::kRequest &&
      out.topic != HeadlineTopic::kEvent)
    out.next.clear();
  if (!out.first.empty() && out.next.empty()) out.next = {usual.first};
  // The action's progress tells the steps of its request better than the news does.
  const News news = look_for_news(now, action, has_acted);
  const bool is_action_told =
      !out.first.empty() && (now.runs() || run.view.position.events == event);
  const bool is_step = news.told.event == event || news.change == decisions::Weight::kLog;
  if (!is_action_told || !is_step || news.change == decisions::Weight::kRefusal ||
      tells_reason(news))
    news_ = news;
  if (news_.told.event != 0) return with_surprise(news_as_headline(news_, usual), news_, run);
  if (out.first.empty() && run.session != nullptr) {
    if (Headline found = probe_or_surprise(run); !found.first.empty())
      return surprise_ = std::move(found);
  }
  return with_background(out.first.empty() ? request_or_situation(run.view, usual) : out, usual,
                         surprise);
}

// Returns true if nothing has happened that could change the headline.
bool Headliner::is_up_to_date(const Now& now) {
  constexpr std::uint64_t kCountdownStep = 100;  // thousandths of a tick
  constexpr double kShortestSeconds = 0.1;       // for a countdown
  Seen seen{.at = now.run.view.position,
            .work = work_ + 1,
            .stepped_to = now.has_stepped ? now.event.what : words::Phrase(),
            .only_events = now.run.only_events,
            .runs = now.runs(),
            .holds = now.runs() && stays_ > 0};
  unchosen_ += now.seconds;
  if (now.ticks_per_second >= 1 && seen_.runs && seen.work == seen_.work &&
      unchosen_ < kShortestSeconds && !has_changed_since(seen_.at.events, now))
    return true;
  if (now.runs()) seen.at.at.millis -= seen.at.at.millis % kCountdownStep;
  if (now.run.session != nullptr) seen.moment = now.run.session->cluster().moment();
  // What a lesson hides may change while time stands.
  const bool is_same = seen == seen_ && (!now.run.only_events || now.runs());
  seen_ = std::move(seen);
  if (!is_same) unchosen_ = 0;
  return is_same;
}

void Headliner::follow(const Now& now) {
  const sim::Position at = now.run.view.position;
  // "What if…" plays the same moment again on a branch, and all of that is news.
  const std::size_t branch = now.run.session != nullptr ? now.run.session->active_branch() : 0;
  if (std::exchange(branch_, branch) != branch) stands_at_ = stood_at_ = std::nullopt;
  if (!now.runs() && stands_at_ != at) stood_at_ = std::exchange(stands_at_, at);
  if (failure_leads(now)) {
    shown_ = now.failure.headline;
    news_ = {};
    seen_ = {};
    return;
  }
  if (now.runs()) {
    stays_ -= now.seconds;
    action_stays_ -= now.seconds;
    ran_to_ = at;
  } else if (ran_to_ != at) {
    ran_to_.reset();
  }
  if (is_up_to_date(now)) return;
  const std::uint64_t told = news_.told.event;
  Headline next = choose(now);
  if (const words::Phrase note = note_for_headline(now); !note.empty()) {
    const bool adds_nothing = with_full_stop(note.capitalised().text()) ==
                              with_full_stop(next.first.capitalised().text());
    next = {note, adds_nothing ? next.next : std::vector{next.first}};
  } else if (!now.event.what.empty() &&
             (now.has_stepped || (next.first.empty() && !now.run.only_events))) {
    // A probe in flight has nothing to do with this event.
    const bool is_surprise = !next.first.empty() && next.first == surprise_.first &&
                             next.first != explain::probe_in_vain(now.run.view).first;
    next = event_as_headline(now.event);
    if (is_surprise) next.next.push_back(surprise_.first);
  } else if (now.run.session == nullptr && !now.event.what.empty() && news_.told.event == 0) {
    next.next = {now.event.what};
  }
  const bool is_new = news_.told.event != 0 || told != 0
                          ? news_.told.event != told
                          : next.topic != shown_.topic || next.first.key() != shown_.first.key();
  if (is_new) stays_ = std::max(kStaysSeconds, action_stays_);
  shown_ = std::move(next);
}

std::string Headliner::first_line() const { return shown_.first.capitalised().text(); }

std::vector<std::string> Headliner::sentences() const {
  std::vector<std::string> out;
  for (const words::Phrase& one : shown_.next)
    out.push_back(with_full_stop(one.capitalised().text()));
  return out;
}

std::string with_full_stop(const std::string& clause) {
  const bool has_stop = clause.ends_with('.') || clause.ends_with("。");
  return has_stop ? clause : words::phrase("{1}.", clause).text();
}

}  // namespace presenting
