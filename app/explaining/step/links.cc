// The links from an event to those in which its messages were sent, or arrive.
#include <algorithm>

#include "app/explaining/step/parts.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/teller/labels.h"

namespace step {
namespace {

using words::phrase;
using words::Phrase;

// Returns the kSend fact of a message with this cause, or null if it is too old.
const sim::Fact* send_of(const std::deque<sim::Fact>& facts, std::uint64_t cause) {
  const sim::Fact* fact = analysis::find_fact(facts, cause);
  if (fact != nullptr && fact->kind == sim::FactKind::kDuplicate)
    fact = analysis::find_fact(facts, fact->cause);
  return fact != nullptr && fact->kind == sim::FactKind::kSend ? fact : nullptr;
}

// True if a Ready of the event in which the message left has it. The event runs again for that.
bool is_of_new_ready(const session::Session& session, Rerun& rerun, const sim::Fact& send) {
  if (!rerun.go_to(session, send.event - 1)) return true;
  std::optional<Recorder> recorder;  // it must outlive the copy
  sim::Cluster copy = rerun.cluster().clone();
  recorder.emplace(copy, send.event);
  NodeAccount node{send.node};
  if (play_next(session, copy)) recorder->complete(node, nullptr);
  const auto has = [&](const std::vector<raft::Message>& messages, const When& when) {
    return when.kind == When::Kind::kAt &&
           std::any_of(messages.begin(), messages.end(),
                       [&](const raft::Message& one) { return carries(send, one); });
  };
  return std::any_of(node.readies.begin(), node.readies.end(), [&](const TakenReady& taken) {
    return has(taken.ready.messages, taken.sent) ||
           has(taken.ready.messages_after_sync, taken.sent_after_sync);
  });
}

// Returns the event that made the message. It may have waited for a write since then. But a
// finished write also lets a leader make new requests.
sim::Position made_at(const session::Session& session, Rerun& rerun, const sim::Fact& send) {
  const std::deque<sim::Fact>& facts = session.facts();
  const sim::Fact* cause = send.content ? analysis::find_fact(facts, send.cause) : nullptr;
  if (cause != nullptr && cause->kind == sim::FactKind::kDurable && cause->event == send.event &&
      (raft::is_reply(send.content->type) || !is_of_new_ready(session, rerun, send)))
    cause = analysis::find_fact(facts, cause->cause);
  const sim::Fact& maker = cause != nullptr && cause->node == send.node ? *cause : send;
  return {maker.at, maker.event};
}

// Returns the arrival of the request that the reply answers, or null.
const sim::Fact* request_of(const std::deque<sim::Fact>& facts, const sim::Fact& reply) {
  const sim::Fact* fact = analysis::find_fact(facts, reply.cause);
  while (fact != nullptr && fact->node == reply.node && fact->kind != sim::FactKind::kReceive &&
         fact->cause < fact->id)
    fact = analysis::find_fact(facts, fact->cause);
  const bool asks = fact != nullptr && fact->kind == sim::FactKind::kReceive &&
                    fact->from == reply.to && !analysis::is_reply_type(fact->message_type);
  return asks ? fact : nullptr;
}

}  // namespace

Link sent_link(const sim::Endpoint& sender, const sim::Position& made, std::uint64_t left) {
  const std::string name = words::endpoint_name(sender);
  if (left == made.events) return {made, phrase("{1} in event {2}", name, left)};
  return {made, phrase("{1} in event {2}; it left in event {3}", name, made.events, left)};
}

Phrase request_words(std::string_view type, std::uint64_t message,
                     std::optional<raft::Index> previous) {
  const Phrase what = type == "append" && previous ? phrase("the append after entry {1}", *previous)
                                                   : Phrase::as_is(std::string(type));
  return message == 0 ? what : phrase("{1}, {2}", "m" + std::to_string(message), what);
}

Link end_link(const sim::Position& at, bool lost, bool expected) {
  const Phrase text =
      lost ? phrase("is lost in event {1}", at.events) : phrase("arrives in event {1}", at.events);
  return {at, expected ? phrase("{1}, if nothing interferes", text) : text};
}

Phrase outgoing_title(std::string_view type, std::uint64_t message, const sim::Endpoint& to) {
  return message == 0 ? phrase("{1} → {2}", type, words::endpoint_name(to))
                      : phrase("{1} m{2} to {3}", type, message, words::endpoint_name(to));
}

Phrase arrival_words(const Input& input, std::optional<bool> refusal) {
  const raft::NodeId from = input.from.node, to = input.to.node;
  if (from == raft::kNoNode) return {};
  if (input.type == "vote") return phrase("{1} receives {2}'s request for a vote", to, from);
  if (input.type == "pre-vote")
    return phrase("{1} receives {2}'s request for a pre-vote", to, from);
  if (!refusal) return {};
  if (input.type != "append-reply" && input.type != "vote-reply") return {};
  if (*refusal) return phrase("{1} receives a refusal from {2}", to, from);
  return input.type == "vote-reply" ? phrase("{1} receives a vote from {2}", to, from)
                                    : phrase("{1} receives an acknowledgement from {2}", to, from);
}

void link_input(const session::Session& session, Rerun& rerun, std::uint64_t cause, Input& input) {
  const std::deque<sim::Fact>& facts = session.facts();
  const sim::Fact* const send = send_of(facts, cause);
  if (send == nullptr) return;
  input.sent = sent_link(send->from, made_at(session, rerun, *send), send->event);
  const bool replies = send->content && raft::is_reply(send->content->type);
  const sim::Fact* const request = replies ? request_of(facts, *send) : nullptr;
  if (request == nullptr) return;
  const sim::Fact* const asked = send_of(facts, request->cause);
  const auto previous = request->content ? std::optional(request->content->index) : std::nullopt;
  input.answers = {asked != nullptr ? made_at(session, rerun, *asked)
                                    : sim::Position{request->at, request->event},
                   request_words(request->message_type, request->message, previous)};
}

}  // namespace step
