#include "app/explaining/explain/request_situation.h"

#include <algorithm>
#include <string>
#include <vector>

#include "app/explaining/explain/network_words.h"
#include "app/explaining/explain/obstacle_words.h"
#include "app/simulation/analysis/applying.h"
#include "app/simulation/analysis/clients.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/situation.h"
#include "app/simulation/teller/requests.h"

namespace explain {
namespace {

using sim::ClusterView;
using sim::NodeView;
using sim::RequestView;
using words::phrase;
using words::Phrase;

Phrase request_in_headline(const RequestView& request) {
  using enum sim::Operation;
  const sim::Operation operation = request.request.operation;
  const Phrase key = words::whole_or(request.request.key, {}),
               value = words::whole_or(request.request.value, {});
  if (key.empty() || operation == kScan || operation == kReadIndex)
    return phrase("{1}'s request", client_in_headline(request));
  if (operation == kGet) return phrase("the read of {1}", key);
  return operation == kPut && !value.empty() ? phrase("the write {1}={2}", key, value)
                                             : phrase("the write to {1}", key);
}

// Says what keeps the leader from counting more copies.
std::vector<Phrase> missing_copy_words(const ClusterView& view, const NodeView& leader,
                                       analysis::EntryId entry) {
  using analysis::Flow;
  std::vector<Phrase> near, far;
  analysis::Nodes hindered;
  for (const NodeView& node : view.nodes) {
    if (!raft::is_voter(leader.config, node.id) ||
        analysis::knows_of_copy(leader, node.id, entry.index))
      continue;
    const analysis::Obstacle obstacle =
        worse(analysis::between(view, leader.id, node.id), analysis::at_disk(view, node));
    const bool has_it = analysis::copy_at(view, node, entry) == analysis::Copy::kStored;
    if (has_it && analysis::on_link(view, node.id, leader.id).flow() == Flow::kBlocked) {
      near.insert(near.begin(), phrase("{1} has a copy, but its answers are lost", node.id));
    } else if (obstacle.flow() != Flow::kFree) {
      (obstacle.flow() == Flow::kBlocked ? far : near)
          .push_back(obstacle_in_network(view, obstacle));
    } else if (node.last < leader.snapshot_index) {
      near.push_back(phrase("{1} needs a snapshot before it can store a copy", node.id));
    } else {
      continue;
    }
    hindered.push_back(node.id);
  }
  const auto is_free = [&](raft::NodeId id) { return !analysis::lists(hindered, id); };
  if (analysis::tally(view, leader, is_free).is_majority())
    return {phrase("a leader commits an entry once a majority has stored it")};
  near.insert(near.end(), far.begin(), far.end());
  near.erase(std::unique(near.begin(), near.end()), near.end());
  near.resize(std::min<std::size_t>(near.size(), 2));
  return near;
}

// True if the read asks for a lease, which the leader has had time to get, but does not hold.
bool has_outlived_lease(const ClusterView& view, const RequestView& read, const NodeView& leader) {
  const bool asks = read.request.read == sim::ReadMode::kLease ||
                    (read.request.read == sim::ReadMode::kDefault &&
                     leader.options.read_mode == raft::ReadMode::kLease);
  return asks && leader.options.check_quorum && !leader.holds_lease &&
         view.config.program == nullptr && leader.transferee == raft::kNoNode &&
         analysis::term_in_log(leader, leader.commit) == leader.term &&
         leader.role_since + sim::ticks(leader.options.election_tick) < view.position.at;
}

Headline waiting_at_node(const ClusterView& view, const RequestView& request, const NodeView& node,
                         const Phrase& name) {
  if (const auto awaited = analysis::awaited_apply(view, request, node.id)) {
    return {phrase("{1} waits: {2} has not applied entry {3}", name, node.id, *awaited),
            {phrase("entry {1} is committed, but not yet in {2}'s store", *awaited, node.id)}};
  }
  const auto entry = analysis::uncommitted_entry_of(node, request);
  if (const auto earlier = entry ? analysis::committed_entry_of(node, request) : std::nullopt) {
    return {
        phrase("{1} is committed, but {2} does not know that", name, client_in_headline(request)),
        {phrase("entry {1} only repeats entry {2}", entry->index, earlier->index)}};
  }
  if (entry && analysis::leads(node) && !node.progress.empty()) {
    const auto missing = analysis::shortfall(node.config, [&](raft::NodeId id) {
      return analysis::knows_of_copy(node, id, entry->index);
    });
    if (missing && missing->have == 0 && node.durable < entry->index)
      return {phrase("{1} waits: {2} is storing its own copy", name, node.id),
              missing_copy_words(view, node, *entry)};
    if (missing && !missing->joint) {
      const Phrase copies =
          missing->have == 1 ? phrase("1 copy") : phrase("{1} copies", missing->have);
      return {
          phrase("{1} waits: {2} knows of {3} and needs {4}", name, node.id, copies, missing->need),
          missing_copy_words(view, node, *entry)};
    }
  }
  Headline out{entry ? phrase("{1} waits: {2} has not committed it", name, node.id)
                     : phrase("{1} waits for {2}'s answer", name, node.id)};
  const analysis::Obstacle disk = analysis::at_disk(view, node);
  if (disk.flow() == analysis::Flow::kStalled) {
    out.next.push_back(obstacle_words(disk));
  } else if (!entry && analysis::leads(node) && sim::is_read(request.request.operation)) {
    out.next.push_back(
        has_outlived_lease(view, request, node)
            ? phrase("the lease of {1} has ended, so it must ask a majority", node.id)
            : phrase("before a read, a leader makes sure that it is up to date"));
  }
  out.next.push_back(retry_words(view, request));
  return out;
}

// Returns the message of the client's latest attempt that is in flight, or null.
const sim::MessageView* flight_of_request(const ClusterView& view, const RequestView& request) {
  const sim::Endpoint client{{}, request.client}, server{request.asked};
  const bool has_arrived = request.passage == sim::Passage::kArrived;
  for (auto one = view.messages.rbegin(); one != view.messages.rend(); ++one) {
    if (one->from == (has_arrived ? server : client) && one->to == (has_arrived ? client : server))
      return one->sent >= request.called && !one->unwritten ? &*one : nullptr;
  }
  return nullptr;
}

// Says why this attempt brings no answer. Empty if it may bring one.
Phrase setback_words(const RequestView& request, const NodeView& node, const Phrase& name) {
  const Phrase client = client_in_headline(request);
  if (request.backing_off) return phrase("{1} waits: {2} has refused it", name, node.id);
  if (node.state == sim::NodeState::kDown)
    return phrase("{1} waits: {2} asked {3}, which is down", name, client, node.id);
  if (node.state == sim::NodeState::kPaused)
    return phrase("{1} waits: {2} asked {3}, which is paused", name, client, node.id);
  if (node.state == sim::NodeState::kHalted)
    return phrase("{1} waits: {2} asked {3}, which has halted", name, client, node.id);
  if (request.passage == sim::Passage::kRequestLost)
    return phrase("{1} waits: it did not reach {2}", name, node.id);
  if (request.passage == sim::Passage::kAnswerLost)
    return phrase("{1} waits: {2}'s answer was lost", name, node.id);
  if (request.passage == sim::Passage::kForgotten)
    return phrase("{1} waits: {2} has restarted, and will not answer", name, node.id);
  return {};
}

}  // namespace

Phrase ticks_until(const ClusterView& view, sim::Instant then) {
  const std::uint64_t millis = then.millis - std::min(then, view.position.at).millis;
  const std::uint64_t ticks = (millis + 999) / 1000;
  return ticks <= 1 ? phrase("{1} tick", 1) : phrase("{1} ticks", ticks);
}

Phrase client_in_headline(const RequestView& request) {
  return Phrase::as_is("c" + std::to_string(request.client));
}

Phrase retry_words(const ClusterView& view, const RequestView& request) {
  const analysis::Wait wait = *analysis::wait_of(view, request);
  const Phrase client = client_in_headline(request), time = ticks_until(view, wait.until);
  if (wait.is_endless(view.position.at)) return {};
  if (!wait.tries_again) return phrase("without an answer, {1} gives up in {2}", client, time);
  return request.backing_off || request.passage == sim::Passage::kRequestLost
             ? phrase("in {3}, {1} tries {2}", client, request.next, time)
             : phrase("without an answer, {1} tries {2} in {3}", client, request.next, time);
}

Headline waiting_headline(const ClusterView& view, const RequestView& request) {
  const NodeView* node = view.node(request.asked);
  if (node == nullptr) return {};
  const Phrase name = request_in_headline(request), client = client_in_headline(request);
  const sim::MessageView* flight = request.backing_off ? nullptr : flight_of_request(view, request);
  Headline out{setback_words(request, *node, name)};
  if (flight != nullptr && !flight->due) {
    return {phrase("{1} waits: a message between {2} and {3} is held", name, client, node->id),
            {retry_words(view, request)}};
  }
  const NodeView* leader = view.node(view.leader);
  // The client goes round and round, and the reason stays the same.
  if (leader != nullptr && leader->transferee != raft::kNoNode &&
      request.attempts > request.timeouts + 1 && !sim::is_read(request.request.operation))
    return {phrase("{1} waits: {2} is handing over to {3}", name, leader->id, leader->transferee),
            {phrase("a leader takes no writes until its transfer ends or times out")}};
  const bool is_answered = flight != nullptr && flight->to.client != 0;
  if (is_answered && !flight->refusal)
    return {phrase("{2} answers {1}", name, node->id),
            {phrase("the answer is on its way to {1}", client)}};
  if (out.first.empty() && flight == nullptr) return waiting_at_node(view, request, *node, name);
  // A leader of an older term is not the one that the client should find.
  if (leader != nullptr && leader != node && leader->term == view.term &&
      request.request.via == raft::kNoNode)
    out.next.push_back(phrase("the client does not know that {1} leads now", leader->id));
  if (is_answered) {
    out.first = phrase("{2} refuses {1}", name, node->id);
  } else if (out.first.empty()) {
    out.first = phrase("{1} is on its way to {2}", name, node->id);
  } else {
    out.next.push_back(retry_words(view, request));
  }
  if (out.next.empty())
    out.next = {analysis::leads(*node) ? phrase("{1} leads term {2}", node->id, node->term)
                                       : phrase("{1} is not the leader", node->id)};
  return out;
}

Phrase recent_answer_words(const ClusterView& view) {
  constexpr sim::Duration kRecent = sim::ticks(3);
  if (view.requests.empty()) return {};
  const RequestView& last = view.requests.back();
  if (last.outcome == sim::Outcome::kPending ||
      last.returned.value_or(last.timer) + kRecent < view.position.at)
    return {};
  const Phrase name = request_in_headline(last), client = client_in_headline(last);
  if (last.outcome == sim::Outcome::kUnknown) return phrase("{2} has given up {1}", name, client);
  if (last.outcome != sim::Outcome::kOk) return phrase("{2} has refused {1}", name, last.answered);
  if (last.request.operation == sim::Operation::kPut) return phrase("{1} has succeeded", name);
  const Phrase value = last.output ? words::whole_or(*last.output, {}) : Phrase();
  return last.request.operation == sim::Operation::kGet && !value.empty()
             ? phrase("{1} has returned {2}", name, value)
             : phrase("{2} has answered {1}", name, last.answered);
}

}  // namespace explain
