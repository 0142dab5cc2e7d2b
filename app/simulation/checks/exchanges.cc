#include "app/simulation/checks/exchanges.h"

#include <algorithm>

namespace check {
namespace {

using raft::MessageType;

// A run may lose any number of messages without saying so. The oldest ones are then forgotten.
constexpr std::size_t kMostFlights = 2048;
constexpr std::size_t kMostUnanswered = 256;
constexpr std::size_t kMostEffects = 48;

std::optional<MessageType> reply_to(MessageType request) {
  if (request == MessageType::kAppend) return MessageType::kAppendReply;
  if (request == MessageType::kHeartbeat) return MessageType::kHeartbeatReply;
  if (request == MessageType::kVote) return MessageType::kVoteReply;
  return std::nullopt;
}

}  // namespace

std::uint64_t Exchanges::request_behind(const sim::Fact& fact) const {
  const auto known = effects_.find(fact.node);
  if (fact.cause == 0 || known == effects_.end()) return 0;
  for (const Effect& effect : known->second) {
    if (effect.fact == fact.cause) return effect.request;
  }
  return 0;
}

void Exchanges::remember(const sim::Fact& fact, std::uint64_t request) {
  std::vector<Effect>& effects = effects_[fact.node];
  if (effects.size() == kMostEffects) effects.erase(effects.begin());
  effects.push_back({fact.id, request});
}

void Exchanges::follow(const sim::Fact& fact) {
  if (is_start(fact.kind)) {
    std::erase_if(inboxes_, [&fact](const auto& inbox) { return inbox.first.first == fact.node; });
  }
  if (fact.kind == sim::FactKind::kSend || fact.kind == sim::FactKind::kReceive) return;
  if (const std::uint64_t request = request_behind(fact)) remember(fact, request);
}

void Exchanges::expect_reply(const Letter& request) {
  std::vector<Letter>& open = inboxes_[{request.said.to, request.said.from}].unanswered;
  if (open.size() == kMostUnanswered) open.erase(open.begin());
  open.push_back(request);
}

// Without a cause, a reply answers the oldest open request of its type.
void Exchanges::pair(Flight& reply, std::uint64_t caused_by, const Reported& reported) {
  const Said& said = reply.letter.said;
  Inbox& inbox = inboxes_[{said.from, said.to}];
  if (said.answers_snapshot) {
    const bool accepts =
        inbox.snapshot && said.reject == false && said.index == inbox.snapshot->said.index;
    if (accepts) reply.request = inbox.snapshot;
    return;
  }
  std::vector<Letter>& open = inbox.unanswered;
  const auto fits = [&said](const Letter& one) { return reply_to(one.said.type) == said.type; };
  auto found = std::find_if(open.begin(), open.end(),
                            [caused_by](const Letter& one) { return one.number == caused_by; });
  reply.sure = found != open.end();
  if (!reply.sure) {
    found = std::find_if(open.begin(), open.end(), fits);
    const bool has_snapshot = said.type == MessageType::kAppendReply && inbox.snapshot &&
                              said.reject == false && said.index >= inbox.snapshot->said.index;
    if (has_snapshot && (reported.simulated || found == open.end())) {
      reply.request = inbox.snapshot;
      return;
    }
    if (found == open.end()) return;
    reply.sure = !reported.simulated && reported.append_arrivals &&
                 std::count_if(open.begin(), open.end(), fits) == 1;
  }
  reply.request = *found;
  reply.letter.copy = found->copy;
  // An own core answers in turn, so it has ignored the requests before this one.
  open.erase(reported.views && reply.sure ? open.begin() : found, found + 1);
}

Flight Exchanges::send(const sim::Fact& fact, const Said& said, const Reported& reported) {
  Flight flight{.letter = {.said = said, .number = ++letters_, .sent = fact.at},
                .sender_term = fact.term,
                .sender_commit = fact.commit,
                .sender_last = fact.last};
  if (raft::is_reply(said.type)) {
    pair(flight, reported.simulated ? request_behind(fact) : 0, reported);
  } else if (said.type == MessageType::kSnapshot && said.index) {
    inboxes_[{said.to, said.from}].snapshot = flight.letter;
  } else if (said.type == MessageType::kAppend && !reported.append_arrivals) {
    expect_reply(flight.letter);
  }
  if (fact.message == 0) return flight;
  flights_.insert_or_assign(fact.message, flight);
  if (flights_.size() > kMostFlights) flights_.erase(flights_.begin());
  return flight;
}

Flight Exchanges::receive(const sim::Fact& fact, const Said& said, const sim::Position& at,
                          const Reported& reported) {
  Flight flight{.letter = {.said = said, .sent = fact.at}};
  const auto known = flights_.find(fact.message);
  if (known != flights_.end()) {
    flight = known->second;
    // In another program's trace, a copy may arrive under the same number.
    known->second.letter.copy = true;
    if (reported.simulated) flights_.erase(known);
    if (!flight.letter.said.reject) flight.letter.said.reject = said.reject;
    if (!flight.letter.said.index) flight.letter.said.index = said.index;
  } else {
    flight.letter.number = ++letters_;
    if (raft::is_reply(said.type) && !reported.simulated) pair(flight, 0, reported);
  }
  flight.letter.arrived = at;
  if (reply_to(said.type)) {
    expect_reply(flight.letter);
    remember(fact, flight.letter.number);
  }
  return flight;
}

void Exchanges::duplicate(const sim::Fact& fact, const Said& said) {
  if (fact.message == 0) return;
  const Letter copy{.said = said, .number = ++letters_, .sent = fact.at, .copy = true};
  flights_.try_emplace(fact.message, Flight{.letter = copy});
}

}  // namespace check
