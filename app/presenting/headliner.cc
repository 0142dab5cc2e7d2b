#include "app/presenting/headliner.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "app/explaining/explain/request_situation.h"
#include "app/explaining/explain/surprises.h"
#include "app/presenting/nearby_commands.h"
#include "app/simulation/analysis/changes.h"
#include "app/simulation/session/bookmark_name.h"

namespace presenting {
namespace {

using explain::Headline;
using explain::HeadlineTopic;

// Before a class, time runs twice as fast, and news takes turns with the situation.
constexpr double kStaysBeforeClass = 2;

Headline event_as_headline(const scene::Told& event) {
  Headline out{event.what};
  if (!event.why.empty()) out.next = {event.why};
  return out;
}

bool event_has_fact(const session::Session& session, std::uint64_t event,
                    bool (*fits)(const sim::Fact&)) {
  const auto& facts = session.facts();
  for (auto fact = facts.rbegin(); fact != facts.rend() && fact->event >= event; ++fact) {
    if (fact->event == event && fits(*fact)) return true;
  }
  return false;
}

bool has_entries_for(const sim::Compact& compact, const sim::ClusterView& view) {
  const sim::NodeView* node = view.node(compact.node != raft::kNoNode ? compact.node : view.leader);
  if (node == nullptr) return false;
  return compact.to > 0 ? compact.to >= node->first.value : node->applied > node->first;
}

// Returns no headline if the usual one is the command's consequence. A fresh action was given a few
// seconds ago, however many ticks have passed.
Headline consequence_of(const session::RecordedCommand& action, bool is_fresh,
                        const Headliner::Now& now, HeadlineTopic usual) {
  using enum HeadlineTopic;
  const sim::ClusterView& view = now.view;
  const std::uint64_t event = action.at.events + 1;
  // A request takes longer than the other commands.
  const auto is_recent = [&](sim::Instant at, std::uint64_t ticks = 1) {
    return view.position.at < at + sim::ticks(ticks);
  };
  if (!view.requests.empty() && view.requests.back().call_event == event) {
    const sim::RequestView& request = view.requests.back();
    if (request.outcome == sim::Outcome::kPending && is_recent(request.called, now.runs ? 3 : 1))
      return explain::headline_about(view, kRequest, request.id);
    // From kFault on, the usual headline already has the answer in its second line.
    if (!request.returned || usual >= kFault ||
        !is_recent(now.runs ? *request.returned : request.called))
      return {};
    return {.first = explain::recent_answer_words(view), .request = request.id};
  }
  if (!is_fresh && !is_recent(action.at.at)) return {};
  const Result<sim::Command>& command = action.parsed();
  if (!command) return {};
  const bool is_told = now.event.event == event;
  if (is_told && event_has_fact(*now.session, event, analysis::is_refusal))
    return event_as_headline(now.event);
  if (const auto* compact = std::get_if<sim::Compact>(&*command)) {
    // An own core may report the new entry only later.
    const bool has_effect =
        (view.config.program != nullptr && has_entries_for(*compact, view)) ||
        event_has_fact(*now.session, event, [](const sim::Fact&) { return true; });
    if (has_effect) return explain::headline_about(view, kCompaction);
    return {words::phrase("There was nothing to compact"),
            {words::phrase("write something first, so that the log has old entries")}};
  }
  // The topics before kRequest, such as a missing majority, matter more than the command.
  if (usual < kRequest) return {};
  const analysis::Intent intent = analysis::intent_of(*command);
  if (intent == analysis::Intent::kCut || std::holds_alternative<sim::Crash>(*command) ||
      std::holds_alternative<sim::Pause>(*command))
    return explain::headline_about(view, kFault);
  if (intent == analysis::Intent::kRepair || std::holds_alternative<sim::Restart>(*command) ||
      std::holds_alternative<sim::Resume>(*command)) {
    if (Headline behind = explain::headline_about(view, kBehind); !behind.first.empty())
      return behind;
  }
  return is_told ? event_as_headline(now.event) : Headline{};
}

// A lasting situation, or a node that is behind, gives way to a compaction and to a request.
Headline change_or_request(const sim::ClusterView& view, const Headline& usual) {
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

// Returns the user's own words for this moment. They last until the next notable event.
words::Phrase note_for_headline(const Headliner::Now& now) {
  words::Phrase note;
  if (now.session == nullptr || !now.with_notes) return note;
  for (const session::Mark& mark : now.session->marks()) {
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
  const sim::Position at = now.view.position;
  const std::uint64_t work = now.session != nullptr ? now.session->work() : 0;
  const bool has_moved = std::exchange(before_, at) != at;
  const bool has_acted = std::exchange(work_, work) != work;
  if (now.failure.brief.empty() || at.events < now.failure.event) {
    failure_ = {};
    return false;
  }
  if (now.runs) failure_age_ += now.seconds;
  if (has_moved && !now.runs) failure_age_ += kJumpSeconds;
  if (has_acted || (has_moved && now.events == Events::kFirst)) failure_age_ = kFailureSeconds;
  if (failure_ != now.failure.brief || (!now.runs && at.events == now.failure.event))
    failure_age_ = 0;
  failure_ = now.failure.brief;
  return failure_age_ < kFailureSeconds;
}

// Returns the shown headline with the numbers of now, or no headline if it has become false.
Headline Headliner::if_still_true(const Now& now) const {
  if (shown_.first == surprise_.first) return surprise_;
  Headline again = explain::headline_about(now.view, shown_.topic, shown_.request);
  const bool is_same = again.first.key() == shown_.first.key() && again.request == shown_.request;
  return is_same ? again : Headline{};
}

Headline Headliner::situation(const Now& now) {
  const session::RecordedCommand* action =
      now.session != nullptr ? nearby_commands(*now.session).last : nullptr;
  const std::uint64_t event = action != nullptr ? action->at.events + 1 : 0;
  const bool has_acted = std::exchange(action_, event) != event;
  const bool for_class = now.events == Events::kNever;
  const bool is_recent = action != nullptr && now.view.position.at < action->at.at + sim::ticks(1);
  if (has_acted || !now.runs) action_stays_ = is_recent && !for_class ? kActionSeconds : 0;
  if (has_acted && !for_class) stays_ = std::max(kStaysSeconds, action_stays_);

  const Headline usual = explain::situation_of(now.view);
  const Headline surprise = for_class || now.session == nullptr
                                ? Headline{}
                                : explain::recent_surprise(now.session->facts(), now.view);
  Headline out = !has_acted && seen_.holds ? if_still_true(now) : Headline{};
  if (out.first.empty() && action != nullptr) {
    out = consequence_of(*action, action_stays_ > 0, now, usual.topic);
    if (usual.topic < HeadlineTopic::kRequest && out.topic != HeadlineTopic::kEvent)
      out.next.clear();
    if (out.next.empty()) out.next = {usual.first};
  }
  if (for_class) return out.first.empty() ? usual : out;
  // The trouble that a fresh action has caused is its consequence.
  const bool has_caused_it = action_stays_ > 0 && usual.topic < HeadlineTopic::kRequest;
  if (out.first.empty() && has_caused_it) return usual;
  if (out.first.empty() && !surprise.first.empty()) return surprise_ = surprise;
  return with_background(out.first.empty() ? change_or_request(now.view, usual) : out, usual,
                         surprise);
}

void Headliner::follow(const Now& now) {
  const bool fails = failure_leads(now);
  if (fails || now.events == Events::kOnly) {
    shown_ = fails ? now.failure.headline : event_as_headline(now.event);
    seen_ = {};
    return;
  }
  stays_ -= now.seconds;
  if (now.runs) action_stays_ -= now.seconds;
  Seen seen{.at = now.view.position,
            .work = work_ + 1,
            .events = now.events,
            .holds = now.runs && stays_ > 0};
  constexpr std::uint64_t kCountdownStep = 100;  // thousandths of a tick
  if (now.runs) seen.at.at.millis -= seen.at.at.millis % kCountdownStep;
  if (now.session != nullptr) seen.moment = now.session->cluster().moment();
  if (std::exchange(seen_, seen) == seen) return;
  Headline next = situation(now);
  if (const words::Phrase note = note_for_headline(now); !note.empty()) {
    next = {note, {next.first}};
  } else if (next.first.empty() || (now.events == Events::kFirst && !now.event.what.empty())) {
    const bool is_surprise = !next.first.empty() && next.first == surprise_.first;
    next = event_as_headline(now.event);
    if (is_surprise) next.next.push_back(surprise_.first);
  } else if (now.session == nullptr && !now.event.what.empty()) {
    next.next = {now.event.what};
  }
  if (next.topic != shown_.topic || next.first.key() != shown_.first.key())
    stays_ =
        now.events == Events::kNever ? kStaysBeforeClass : std::max(kStaysSeconds, action_stays_);
  shown_ = std::move(next);
}

std::string Headliner::first_line() const { return shown_.first.capitalised().text(); }

std::vector<std::string> Headliner::sentences() const {
  std::vector<std::string> out;
  for (const words::Phrase& one : shown_.next) {
    std::string text = one.capitalised().text();
    const bool has_stop = text.ends_with('.') || text.ends_with("。");
    out.push_back(has_stop ? std::move(text) : words::phrase("{1}.", text).text());
  }
  return out;
}

}  // namespace presenting
