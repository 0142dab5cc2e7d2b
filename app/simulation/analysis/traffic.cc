#include "app/simulation/analysis/traffic.h"

#include <algorithm>

#include "app/simulation/analysis/messages.h"

namespace analysis {
namespace {

// Most traces do not number their events. There, a node's lines belong together if they follow each
// other at once, unless the later one needs no message.
bool continues_handling(const Handling& handling, const Fact& fact, bool is_trace,
                        bool has_just_won) {
  constexpr sim::Duration kAtOnce{50};
  if (handling.id == 0 || fact.kind == FactKind::kReceive || fact.at > handling.at + kAtOnce)
    return false;
  if (fact.event == handling.event) return true;
  // A line without a number is its own event, or in that of its cause.
  if (!is_trace || (fact.event != fact.id && handling.event != handling.id)) return false;
  switch (fact.kind) {
    case FactKind::kStart:
    case FactKind::kCrash:
    case FactKind::kRestart:
    case FactKind::kPause:
    case FactKind::kResume:
      return false;
    case FactKind::kAppend:
      return fact.role != raft::Role::kLeader || has_just_won || fact.at == handling.at;
    default:
      return true;
  }
}

bool is_core_event(const Fact& fact, raft::EventKind kind) {
  return fact.has_core && fact.core.kind == kind;
}

bool carries_snapshot(const Transit& transit) {
  return transit.type == "snapshot-chunk" || transit.type == "snapshot";
}

// Returns the rest of the majority that `last` has completed: one answer of each other node.
std::vector<Transit*> earlier_answers_to_read(std::deque<Transit>& transits, const Transit& last) {
  constexpr std::size_t kFarthest = 1000;
  std::vector<Transit*> answers;
  if (last.content == nullptr || last.content->context.empty()) return answers;
  std::set<sim::Endpoint> senders{last.from};
  for (std::size_t i = transits.size() - std::min(transits.size(), kFarthest); i < transits.size();
       ++i) {
    Transit& one = transits[i];
    if (one.how == Transit::End::kArrived && one.to == last.to && one.term == last.term &&
        one.type == last.type && one.content != nullptr &&
        one.content->context == last.content->context && senders.insert(one.from).second)
      answers.push_back(&one);
  }
  return answers;
}

}  // namespace

sim::Endpoint actor_of(const Fact& fact) {
  if (fact.kind == FactKind::kDrop || fact.kind == FactKind::kDuplicate) return {};
  if (fact.node != raft::kNoNode) return {fact.node, 0};
  if (fact.kind == FactKind::kSend) return fact.from;
  return fact.kind == FactKind::kReceive ? fact.to : sim::Endpoint{{}, fact.client};
}

std::deque<Transit>::const_iterator Traffic::first_from(std::uint64_t fact) const {
  return std::partition_point(transits_.begin(), transits_.end(),
                              [fact](const Transit& one) { return one.send < fact; });
}

const Transit* Traffic::find(std::uint64_t send) const {
  if (send == 0) return nullptr;
  const auto found = first_from(send);
  return found != transits_.end() && found->send == send ? &*found : nullptr;
}

Transit* Traffic::edit(std::uint64_t send) { return const_cast<Transit*>(find(send)); }

const Transit* Traffic::transit_of(const Fact& fact) const {
  if (fact.kind == FactKind::kSend || fact.kind == FactKind::kDuplicate) return find(fact.id);
  if (fact.kind != FactKind::kReceive && fact.kind != FactKind::kDrop) return nullptr;
  auto found = first_from(fact.cause);
  if (found == transits_.end() || found->send != fact.cause) return nullptr;
  // In a trace, the cause of a duplicate's arrival is the sending of the original.
  while (found != transits_.end() && found->message != fact.message) ++found;
  return found == transits_.end() ? nullptr : &*found;
}

Traffic::Counts Traffic::between(sim::Instant from, sim::Instant to) const {
  const auto end = transits_.end();
  const auto first = std::partition_point(transits_.begin(), end,
                                          [from](const Transit& one) { return one.sent <= from; });
  const auto last =
      std::partition_point(first, end, [to](const Transit& one) { return one.sent < to; });
  if (first == last) return {};
  return {static_cast<std::uint64_t>(last - first),
          (last == end ? heartbeats_ : last->heartbeats_before) - first->heartbeats_before,
          (last == end ? others_ : last->others_before) - first->others_before};
}

void Traffic::forget_before(std::uint64_t fact) {
  while (!transits_.empty() && transits_.front().send < fact) transits_.pop_front();
}

void Traffic::mark(Transit& transit, Importance importance) {
  if (transit.matters()) return;
  if (transit.rejects() && importance != Importance::kLost) importance = Importance::kRefusal;
  const bool needs_request = importance == Importance::kRefusal ||
                             importance == Importance::kRead ||
                             (importance == Importance::kCounts && is_vote_type(transit.type));
  if (Transit* request = needs_request ? edit(transit.request) : nullptr)
    mark(*request, Importance::kAsked);
  transit.importance = importance;
  marked_.push_back(&transit);
}

void Traffic::see_send(const std::deque<Fact>& facts, const Fact& fact, bool hidden) {
  Transit transit;
  transit.message = fact.message;
  transit.send = transit.sent_in = fact.id;
  transit.decided = transit.sent = transit.ended = fact.at;
  transit.from = fact.from;
  transit.to = fact.to;
  transit.type = fact.message_type;
  if (!hidden) transit.content = fact.content;
  transit.term = fact.content && fact.content->term.value != 0 ? fact.content->term : fact.term;
  transit.senders_last = fact.last;
  if (fact.kind == FactKind::kSend) {
    const Handling& handling = handling_of(actor_of(fact));
    transit.sent_in = handling.id;
    transit.decided = handling.at;
  } else if (const Transit* copied = find(fact.cause)) {
    transit.original = copied->original != 0 ? copied->original : copied->send;
  }
  const Fact* arrival = transit.is_reply() ? arrival_before(facts, fact.cause) : nullptr;
  const Transit* request = arrival != nullptr ? transit_of(*arrival) : nullptr;
  if (request != nullptr && request->from == fact.to && request->to == fact.from &&
      request->how == Transit::End::kArrived && !request->is_reply())
    transit.request = request->send;
  const bool answers_append = transit.type == "append-reply";
  transit.has_news = is_vote_type(transit.type) || carries_snapshot(transit) ||
                     transit.type == "timeout-now" || transit.has_entries() ||
                     (answers_append && transit.content && transit.content->index > fact.commit);
  transit.heartbeats_before = heartbeats_;
  transit.others_before = others_;
  if (transit.type == "heartbeat" ||
      (transit.type == "append" && transit.content && !transit.has_entries())) {
    ++heartbeats_;
  } else if (transit.rejects() || !(answers_append || is_heartbeat_type(transit.type))) {
    ++others_;
  }
  transits_.push_back(std::move(transit));
}

void Traffic::see_loss(Transit& transit, const Fact& fact) {
  using sim::Loss;
  const Loss* loss = std::get_if<Loss>(&fact.detail);
  const bool at_receiver = loss == nullptr
                               ? actors_[transit.to].is_down
                               : *loss == Loss::kReceiverDown || *loss == Loss::kReceiverHalted ||
                                     *loss == Loss::kReceiverCrashed;
  transit.how = at_receiver ? Transit::End::kLostAtReceiver : Transit::End::kLostOnLink;
  // A crash explains the losses at its node, and a cut explains the lost heartbeats.
  if (transit.is_of_client() ||
      (transit.has_news && !at_receiver &&
       links_[{transit.from, transit.to}].lost.insert(transit.type).second))
    mark(transit, Importance::kLost);
}

void Traffic::see_client_arrival(Transit& transit, const Fact& fact, bool is_trace) {
  if (transit.to.client == 0) {
    if (fact.role == raft::Role::kLeader || !std::exchange(actors_[transit.from].was_refused, true))
      mark(transit, Importance::kClient);
    return;
  }
  const Transit* request = find(transit.request);
  if (request == nullptr || request->matters()) mark(transit, Importance::kClient);
  // A trace does not say when a request ends.
  if (is_trace && request == nullptr) actors_[transit.to].was_refused = false;
}

// An acknowledgement counts only while its entry still needs a majority.
bool Traffic::acknowledges_more(const Transit& reply, const Fact& arrival) {
  if (arrival.role != raft::Role::kLeader || reply.term != arrival.term) return false;
  raft::Index index = reply.content ? reply.content->index : raft::Index{};
  const Transit* request = index.value == 0 ? find(reply.request) : nullptr;
  if (request != nullptr && request->has_entries()) index = request->content->entries.back()->index;
  auto& highest = links_[{reply.from, reply.to}].acknowledged;
  if (std::pair(reply.term, index) <= highest) return false;
  highest = {reply.term, index};
  return index > arrival.commit;
}

void Traffic::see_arrival(Transit& transit, const Fact& fact, bool is_trace) {
  transit.how = Transit::End::kArrived;
  transit.to = actor_of(fact);
  if (transit.is_of_client()) return see_client_arrival(transit, fact, is_trace);
  LinkMemory& link = links_[{transit.from, transit.to}];
  link.lost.clear();
  if (transit.rejects()) {
    const std::pair refusal(transit.term, transit.senders_last);
    if (std::exchange(link.refusals[transit.type], refusal) != refusal)
      mark(transit, Importance::kRefusal);
  } else if (carries_snapshot(transit)) {
    mark(transit, Importance::kChange);
  } else if (transit.type == "append-reply") {
    if (acknowledges_more(transit, fact)) mark(transit, Importance::kCounts);
  } else if (transit.type == "vote-reply") {
    if (fact.role == raft::Role::kCandidate && transit.term == fact.term)
      mark(transit, Importance::kCounts);
  } else if (transit.type == "pre-vote-reply") {
    if (fact.role == raft::Role::kPreCandidate) mark(transit, Importance::kCounts);
  }
}

void Traffic::see_effect(Transit& transit, const Fact& fact, const Actor& before) {
  using raft::EventKind;
  if (transit.is_of_client()) {
    if (fact.kind == FactKind::kRequest) mark(transit, Importance::kClient);
  } else if (fact.kind == FactKind::kCommit && fact.role == raft::Role::kLeader) {
    mark(transit, Importance::kCounts);
  } else if (fact.kind == FactKind::kTerm || fact.kind == FactKind::kAppend ||
             fact.kind == FactKind::kTruncate || fact.kind == FactKind::kSnapshot ||
             fact.kind == FactKind::kHalt || fact.role != before.role || fact.term > before.term ||
             is_core_event(fact, EventKind::kVoteGranted)) {
    mark(transit, Importance::kChange);
  } else if (is_core_event(fact, EventKind::kReadConfirmed)) {
    for (Transit* answer : earlier_answers_to_read(transits_, transit)) {
      if (Transit* request = edit(answer->request)) mark(*request, Importance::kAsked);
      mark(*answer, Importance::kCounts);
    }
    mark(transit, Importance::kRead);
  } else if (is_core_event(fact, EventKind::kMessageIgnored) && !transit.is_reply() &&
             fact.core.reason == raft::Reason::kTermOlder &&
             std::exchange(actors_[transit.from].ignored_in, transit.term) != transit.term) {
    mark(transit, Importance::kOldTerm);
  }
}

std::vector<const Transit*> Traffic::see(const std::deque<Fact>& facts, const Fact& fact,
                                         bool is_trace, bool hidden) {
  const sim::Endpoint where = actor_of(fact);
  Actor& actor = actors_[where];
  const bool is_known = actor.handling.id != 0;
  Transit* handled = edit(actor.handling.arrival);
  const bool has_just_won = handled != nullptr && handled->type == "vote-reply";
  if (!continues_handling(actor.handling, fact, is_trace, has_just_won)) {
    actor.handling = {fact.id, fact.event, fact.at};
  } else if (handled != nullptr && !hidden) {
    see_effect(*handled, fact, actor);
  }
  if (fact.kind == FactKind::kSend || fact.kind == FactKind::kDuplicate) {
    see_send(facts, fact, hidden);
  } else if (const Transit* found = transit_of(fact); found != nullptr && found->end == 0) {
    Transit& transit = *edit(found->send);
    transit.end = transit.ended_in = fact.id;
    transit.ended = std::max(transit.sent, fact.at);
    longest_ = std::max(longest_, transit.ended - transit.sent);
    if (fact.kind == FactKind::kDrop) {
      see_loss(transit, fact);
    } else if (where != sim::Endpoint{}) {
      // Some traces report a reply's answer only when it arrives, or the new term in that line.
      if (transit.content == nullptr && !hidden) transit.content = fact.content;
      actor.handling.arrival = transit.send;
      see_arrival(transit, fact, is_trace);
      if (is_trace && is_known && fact.term > actor.term && fact.term == transit.term)
        mark(transit, Importance::kChange);
    }
  }
  if (fact.kind == FactKind::kRequest) actor.was_refused = false;
  if (fact.kind == FactKind::kCrash || fact.kind == FactKind::kHalt) actor.is_down = true;
  if (fact.kind == FactKind::kRestart || fact.kind == FactKind::kStart) actor.is_down = false;
  actor.role = fact.role;
  actor.term = fact.term;
  return std::exchange(marked_, {});
}

}  // namespace analysis
