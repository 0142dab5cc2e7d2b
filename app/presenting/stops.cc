#include "app/presenting/stops.h"

#include <algorithm>

#include "app/explaining/explain/trace.h"
#include "app/pictures/signs/message_words.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/analysis/messages.h"

namespace presenting {
namespace {

using decisions::Decision;
using decisions::Rank;
using decisions::ValueKind;

// A decision is no news after this time, even if a slow link still carries its message.
constexpr sim::Duration kLongestFlight = sim::ticks(8);
// The answers to one request are decided within this time.
constexpr sim::Duration kOneRound = sim::ticks(3);

bool serves_workload(const sim::ClusterView& view) {
  return std::any_of(view.open_requests.begin(), view.open_requests.end(), [&](std::uint64_t id) {
    return view.requests[id - 1].client >= sim::kFirstWorkloadClient;
  });
}

// A vote that comes after the election has ended decides nothing.
bool is_late_vote(const Decision& decision, const sim::ClusterView& view) {
  if (decision.rank() >= Rank::kTurn || !decision.effect().writes.has_any(ValueKind::kPreVote))
    return false;
  const sim::NodeView* asker = view.node(decision.peer);
  return asker == nullptr ||
         (asker->role != sim::RoleName::kCandidate && asker->role != sim::RoleName::kPreCandidate);
}

// A client that is turned away again only waits, until some node leads.
bool is_further_try(const Decision& decision, const sim::ClusterView& view) {
  if (decision.rank() != Rank::kRefusal || decision.request == 0 ||
      decision.request > view.requests.size())
    return false;
  const sim::RequestView& request = view.requests[decision.request - 1];
  return request.attempts > 1 || request.client >= sim::kFirstWorkloadClient;
}

sim::Instant before(sim::Instant at, sim::Duration by) {
  return {at.millis - std::min(at.millis, by.millis)};
}

// Returns the stops from this time on that nothing has overtaken.
std::vector<Decision> standing_stops(const ToldRun& run, sim::Instant from, double speed) {
  std::vector<Decision> stops;
  const auto first = std::partition_point(run.facts.begin(), run.facts.end(),
                                          [from](const sim::Fact& one) { return one.at < from; });
  if (first == run.facts.end() || !run.has_decisions()) return stops;
  decisions_of(run).each({first->event, UINT64_MAX}, {}, [&](const Decision& one) {
    std::erase_if(stops, [&one](const Decision& earlier) { return overtakes(one, earlier); });
    if (is_stop(one, run.view, speed)) stops.push_back(one);
  });
  return stops;
}

}  // namespace

decisions::Reader decisions_of(const ToldRun& run) {
  decisions::Reader reader = run.record.session != nullptr ? run.record.session->decisions()
                                                           : run.record.trace->decisions();
  reader.end_at(run.view.position.events);
  return reader;
}

bool is_stop(const Decision& decision, const sim::ClusterView& view, double ticks_per_second) {
  if (decision.id.event == 0 || !decision.stops_class() || is_late_vote(decision, view) ||
      is_further_try(decision, view))
    return false;
  const bool moves_role = decision.write_of(ValueKind::kRole) != nullptr;
  const bool is_routine = decision.rank() < Rank::kTurn || (decision.is_usual() && !moves_role);
  // Elections and retries that fail again would replace each other in every frame.
  if (ticks_per_second > kHighSpeed)
    return decision.rank() == Rank::kFault || (moves_role && decision.who.node == view.leader);
  return ticks_per_second <= 0 || !is_routine || decision.who.client != 0 || !serves_workload(view);
}

std::vector<Decision> shown_stop(const ToldRun& run, sim::Instant since, double ticks_per_second) {
  const sim::Instant now = run.view.position.at;
  std::vector<Decision> stops =
      standing_stops(run, std::min(since, before(now, kLongestFlight)), ticks_per_second);
  const auto found = std::find_if(stops.rbegin(), stops.rend(),
                                  [&](const Decision& one) { return is_shown(one, run, since); });
  if (found == stops.rend()) return {};
  std::erase_if(stops, [&run, newest = *found](const Decision& one) {
    const bool belongs = one.at == newest.at || answer_the_same(one, newest);
    // Rivals in one election are seen together.
    const bool stays = one.rank() == Rank::kRefusal ||
                       (one.rule == newest.rule && one.write_of(ValueKind::kRole) != nullptr);
    return !belongs && !(stays && is_in_flight(one, run));
  });
  return stops;
}

std::vector<Decision> newest_stop(const ToldRun& run) {
  std::vector<Decision> stop = shown_stop(run, before(run.view.position.at, kJustNow));
  if (stop.empty()) return stop;
  std::erase_if(stop, [newest = stop.back()](const Decision& one) {
    return one.at != newest.at && !answer_the_same(one, newest);
  });
  return stop;
}

std::vector<Decision> stop_around(const ToldRun& run, std::uint64_t event) {
  std::vector<Decision> stop;
  decisions::Reader reader = decisions_of(run);
  const Decision* first = event <= reader.end() ? reader.at({event, 0}) : nullptr;
  if (first == nullptr) return stop;
  const sim::Instant at = first->at;
  const auto round =
      std::partition_point(run.facts.begin(), run.facts.end(),
                           [at](const sim::Fact& one) { return one.at < before(at, kOneRound); });
  const std::uint64_t from = round == run.facts.end() ? event : std::min(round->event, event);
  reader.each({from, UINT64_MAX}, {}, [&](const Decision& one) {
    std::erase_if(stop, [&one](const Decision& earlier) { return overtakes(one, earlier); });
    const bool belongs = one.at == at || answer_the_same(one, *first);
    if (one.id.event == event || (belongs && one.stops_class())) stop.push_back(one);
  });
  return stop;
}

std::optional<std::uint64_t> first_event_of_stop(const ToldRun& run) {
  const std::vector<Decision> stop = newest_stop(run);
  return stop.empty() ? std::nullopt : std::optional(stop.front().id.event);
}

bool is_answer(const Decision& decision) {
  return decision.letter.id != 0 && decision.who.client == 0 && decision.rank() != Rank::kTurn &&
         decision.rank() != Rank::kFault && decision.write_of(ValueKind::kLog) == nullptr;
}

bool is_sent_by(const Decision& decision, const sim::MessageView& message, const ToldRun& run) {
  if (message.from != decision.who || analysis::is_heartbeat_type(message.type)) return false;
  // A message that has waited for the disk is caused by the end of that write.
  const sim::Fact* cause = analysis::find_fact(run.facts, message.cause);
  while (cause != nullptr && cause->event > decision.id.event &&
         (cause->kind == sim::FactKind::kSend || cause->kind == sim::FactKind::kDurable))
    cause = analysis::find_fact(run.facts, cause->cause);
  return cause != nullptr && cause->event == decision.id.event;
}

bool is_in_flight(const Decision& decision, const ToldRun& run) {
  // On a slow link, the wait matters more than the decision that has begun it.
  constexpr sim::Duration kUsualFlight{1500};
  const bool answers = is_answer(decision);
  if (!answers && run.view.position.at > decision.at + kUsualFlight) return false;
  const auto shows_it = [&](const sim::MessageView& message) {
    if ((!message.due && !message.unwritten) || !is_sent_by(decision, message, run)) return false;
    return answers ||
           (!analysis::is_lost(analysis::course_of(run.view, message)) &&
            picture::worded_message(run.view, message, false).kind != picture::MessageKind::kDot);
  };
  return std::any_of(run.view.messages.begin(), run.view.messages.end(), shows_it) ||
         waits_for_disk(decision, run);
}

bool is_shown(const Decision& decision, const ToldRun& run, sim::Instant since) {
  return decision.at >= (is_answer(decision) ? before(run.view.position.at, kJustNow) : since) ||
         is_in_flight(decision, run);
}

bool waits_for_disk(const Decision& answer, const ToldRun& run) {
  const sim::NodeView* node = run.view.node(answer.who.node);
  if (node == nullptr || node->pending_epochs == 0 || !is_answer(answer) ||
      answer.effect().outcome == decisions::Outcome::kIgnores)
    return false;
  for (auto fact = run.facts.rbegin(); fact != run.facts.rend() && fact->event >= answer.id.event;
       ++fact) {
    if (fact->kind == sim::FactKind::kSend && fact->from == answer.who &&
        fact->to == answer.letter.from && !analysis::is_heartbeat_type(fact->message_type))
      return false;
  }
  return !analysis::is_reply_type(answer.letter.type);
}

bool asks_the_same(const Decision& decision, const sim::MessageView& message) {
  const decisions::Letter& letter = decision.letter;
  return letter.id != 0 && !analysis::is_reply_type(letter.type) && message.from == letter.from &&
         message.type == letter.type && message.term == letter.head.term &&
         message.to != letter.to && message.due && *message.due <= decision.at + kOneRound;
}

bool answer_the_same(const Decision& one, const Decision& other) {
  return one.letter.id != 0 && one.letter.from.client == 0 && one.who != other.who &&
         one.letter.from == other.letter.from && one.letter.type == other.letter.type &&
         one.letter.head.term == other.letter.head.term && one.at <= other.at + kOneRound &&
         other.at <= one.at + kOneRound;
}

bool overtakes(const Decision& later, const Decision& earlier) {
  using enum ValueKind;
  constexpr decisions::Kinds kOfItsLife = decisions::kinds(kRunning, kTerm, kRole);
  constexpr decisions::Kinds kDrawn = decisions::kinds(kVote, kLog, kCommit, kFirst, kMembers);
  if (later.who != earlier.who) return false;
  // The decisions of one event belong together, unless a later one undoes an earlier one.
  if (later.id.event == earlier.id.event) {
    return later.write_of(kRunning) != nullptr ||
           (later.write_of(kRole) != nullptr && earlier.write_of(kRole) != nullptr) ||
           (later.write_of(kCommit) != nullptr && earlier.effect().blocks.has_any(kCommit));
  }
  if (earlier.who.client != 0) return later.rank() > Rank::kRoutine;
  return std::any_of(later.writes.begin(), later.writes.end(), [&](const decisions::Write& write) {
    const ValueKind kind = write.value.kind;
    const bool rests_on_it = earlier.effect().reads.has_any(kind) ||
                             earlier.effect().blocks.has_any(kind) ||
                             earlier.write_of(kind) != nullptr;
    return kOfItsLife.has_any(kind) || (kDrawn.has_any(kind) && rests_on_it);
  });
}

}  // namespace presenting
