// Clients send requests, follow leader hints, retry, and record the outcomes.
#include <algorithm>
#include <charconv>
#include <utility>

#include "app/simulation/cluster/cluster_state.h"
#include "app/simulation/cluster/earlier_requests.h"
#include "app/simulation/cluster/watchers.h"
#include "app/support/words/error.h"
#include "raft/node_name.h"

namespace sim {

using words::phrase;

namespace {

kv::Op op_of(Operation operation) {
  switch (operation) {
    case Operation::kPut:
      return kv::Op::kPut;
    case Operation::kDelete:
      return kv::Op::kDelete;
    case Operation::kCas:
      return kv::Op::kCas;
    case Operation::kAppend:
      return kv::Op::kAppend;
    case Operation::kGet:
    case Operation::kReadIndex:
      return kv::Op::kRead;
    case Operation::kScan:
      return kv::Op::kScan;
  }
  return kv::Op::kRead;
}

kv::ReadWay way_of(ReadMode mode) {
  switch (mode) {
    case ReadMode::kDefault:
      return kv::ReadWay::kUsual;
    case ReadMode::kIndex:
      return kv::ReadWay::kIndex;
    case ReadMode::kLog:
      return kv::ReadWay::kLog;
    case ReadMode::kLease:
      return kv::ReadWay::kLease;
    case ReadMode::kLocal:
      return kv::ReadWay::kLocal;
  }
  return kv::ReadWay::kUsual;
}

NodeId turn_after(const Cluster::State& state, NodeId turn, NodeId skipped) {
  do {
    const std::size_t at = state.has_node(turn) ? state.place(turn) + 1 : 0;
    turn = state.nodes[at % state.nodes.size()]->id;
  } while (turn == skipped && state.nodes.size() > 1);
  return turn;
}

// Returns the newest entry that is known to be committed. A run that has begun with snapshots has
// seen no commit of their entries, and in the paper's Raft it sees none before the next write.
raft::Index newest_committed(const CommittedTerms& seen,
                             const std::vector<std::unique_ptr<NodeSlot>>& nodes) {
  raft::Index newest = seen.last();
  for (const auto& node : nodes) {
    if (node->server)
      newest = std::max(newest, raft::previous_index(node->server->raft().first_index()));
  }
  return newest;
}

}  // namespace

std::string_view error_name(kv::ErrorKind kind) {
  switch (kind) {
    case kv::ErrorKind::kNone:
      return "";
    case kv::ErrorKind::kNotLeader:
      return "not-leader";
    case kv::ErrorKind::kStaleCommand:
      return "stale-command";
    case kv::ErrorKind::kEpochNotMatch:
      return "epoch-not-match";
    case kv::ErrorKind::kStoreNotMatch:
      return "store-not-match";
    case kv::ErrorKind::kDropped:
      return "dropped";
    case kv::ErrorKind::kTooLarge:
      return "too-large";
    case kv::ErrorKind::kSessionExpired:
      return "session-expired";
  }
  return "";
}

Status Cluster::State::check_read_mode(ReadMode mode) const {
  if (mode != ReadMode::kLease) return ok();
  for (const auto& slot : nodes) {
    if (options_of(slot->id).check_quorum) continue;
    return words::invalid(
        phrase("read=lease needs a lease that the members keep: set check-quorum on first ({1} has "
               "it off)",
               raft::node_name(slot->id)));
  }
  return ok();
}

// Starts a client's request and sends it. Fails if the client is busy or the request is invalid.
Status Cluster::State::call(const Request& request) {
  if (request.via != raft::kNoNode && !has_node(request.via)) {
    return words::error_of(Code::kNotFound,
                           phrase("there is no node {1}", raft::node_name(request.via)));
  }
  RAFT_TRY(
      kv::check_limits({op_of(request.operation), request.key, request.value, request.expect}));
  RAFT_TRY(check_read_mode(request.read));
  std::uint64_t id = request.client;
  if (id == 0) {
    id = free_client;
    for (auto at = clients.find(id); at != clients.end(); ++at, ++id) {
      if (at->first != id || !at->second.open) break;
    }
    free_client = id;
  }
  Client& client = clients[id];
  client.id = id;
  if (client.open) {
    return words::invalid(
        phrase("client c{1} still waits for request r{2}", id, client.open->request));
  }
  RequestView record;
  record.id = requests.size() + 1;
  record.client = id;
  record.request = request;
  record.called = now;
  record.call_event = events;
  requests.push_back(record);
  client.last_request = record.id;
  client.open.emplace();
  client.open->request = record.id;
  // A real client learns this when it connects.
  client.open->since = newest_committed(committed, nodes);
  Fact fact;
  if (const auto stored = stored_sequences.find(id); stored != stored_sequences.end()) {
    client.last_sequence = std::max(client.last_sequence, stored->second);
    set_earlier_requests(fact, stored->second);
  }
  client.open->sequence = ++client.last_sequence;
  edit_request(record.id).sequence = client.open->sequence;
  client.open->target = request.via;
  if (request.via == raft::kNoNode) {
    client.open->target = client.known_leader != raft::kNoNode ? client.known_leader : client.turn;
  }
  fact.kind = FactKind::kRequest;
  fact.client = id;
  fact.cause = cause;
  fact.message = record.id;
  fact.text = describe(request);
  cause = tell(fact);
  ask(client);
  return ok();
}

std::string ending_text(const Ending& ending) {
  std::string text(outcome_name(ending.outcome));
  if (ending.refusal != kv::ErrorKind::kNone) text.append(" ").append(error_name(ending.refusal));
  return text;
}

// Sends the open request to its target and starts the time-out.
void Cluster::State::ask(Client& client, NodeId silent) {
  OpenRequest& open = *client.open;
  edit_request(open.request).asked = open.target;
  const Request& request = this->request(open.request).request;
  ++open.attempt;
  open.backing_off = false;
  auto traffic = std::make_shared<ClientTraffic>();
  traffic->request = open.request;
  traffic->attempt = open.attempt;
  traffic->silent = silent;
  traffic->way = way_of(request.read);
  traffic->command = kv::Command{op_of(request.operation), request.key, request.value,
                                 request.expect,           client.id,   open.sequence};
  traffic->header.store = request.store;
  if (request.term) traffic->header.term = raft::Term{*request.term};
  traffic->header.conf_version = request.conf_version;
  traffic->header.since = open.since;
  InFlight flight;
  flight.type = "request";
  flight.from = {raft::kNoNode, client.id};
  flight.to = {open.target, 0};
  flight.bytes = 16 + request.key.size() + request.value.size();
  flight.cause = cause;
  flight.traffic = std::move(traffic);
  edit_request(open.request).passage = Passage::kSent;
  send(std::move(flight));
  start_client_timer(client, config.client_timeout);
}

void Cluster::State::start_client_timer(Client& client, Duration wait) {
  ++client.timer_stamp;
  push(now + wait, Phase::kClient, client.id, client.timer_stamp);
  if (!client.open) return;
  RequestView& record = edit_request(client.open->request);
  record.timer = now + wait;
  record.backing_off = client.open->backing_off;
  record.attempts = client.open->attempt;
  note_next_node(client);
}

// A node that joins while the client waits may be the next in turn.
void Cluster::State::note_next_node(const Client& client) {
  if (!client.open) return;
  RequestView& record = edit_request(client.open->request);
  record.next = record.backing_off ? client.turn : turn_after(*this, client.turn, record.asked);
}

// Chooses the next node to ask, and skips the node that timed out.
void Cluster::State::advance_turn(Client& client) {
  if (client.silent_until <= now) client.silent = raft::kNoNode;
  client.turn = turn_after(*this, client.turn, client.silent);
}

void Cluster::State::client_timer(Client& client) {
  if (!client.open) return work(client);
  OpenRequest& open = *client.open;
  const bool once = request(open.request).request.via != raft::kNoNode;
  if (open.backing_off) {
    open.target = client.turn;
    return ask(client);
  }
  edit_request(open.request).timeouts = ++open.timeouts;
  if (open.timeouts >= kMaxTimeouts) return finish(client, Outcome::kUnknown);
  if (once) return start_client_timer(client, config.client_timeout);
  client.silent = open.target;
  client.silent_until = now + config.client_timeout;
  client.known_leader = raft::kNoNode;
  const NodeId silent = open.target;
  advance_turn(client);
  open.target = client.turn;
  ask(client, silent);
}

void Cluster::State::note_passage(std::uint64_t id, std::uint64_t attempt, Passage passage) {
  const RequestView& record = request(id);
  if (record.outcome != Outcome::kPending || clients.at(record.client).open->attempt != attempt)
    return;
  if (passage > record.passage || passage == Passage::kArrived) edit_request(id).passage = passage;
}

// Passes a request that has arrived to the node's server.
void Cluster::State::serve(NodeSlot& slot, const InFlight& message) {
  // Drop a late copy of an attempt that this node refused. The client may have seen the refusal,
  // and a refused request must never take effect. Likewise, an attempt that has taken effect must
  // never be refused.
  const std::pair<std::uint64_t, std::uint64_t> attempt{message.traffic->request,
                                                        message.traffic->attempt};
  const auto done = slot.done.find(message.from.client);
  if (slot.over.count(attempt) != 0 || (done != slot.done.end() && done->second == attempt)) {
    return lose(message, Loss::kCopyOfEnded);
  }
  // Also drop a copy of an attempt that is still open. The copy could take effect after the
  // original was refused. Model version 5 does not drop the copy.
  if (!slot.open_tries.insert(attempt).second &&
      since::kCopiesOfRequestsAreDropped.in(config.rules)) {
    return lose(message, Loss::kCopyOfOpen);
  }
  note_passage(attempt.first, attempt.second, Passage::kArrived);
  const kv::Ticket ticket = slot.next_ticket++;
  slot.tickets[ticket] = {message.from, message.traffic->request, message.traffic->attempt};
  const ClientTraffic& asked = *message.traffic;
  remark_on_lease(slot, asked);
  if (request(asked.request).request.operation == Operation::kReadIndex) {
    return slot.server->read_index(ticket, asked.header);
  }
  slot.server->request(ticket, asked.header, *asked.command, asked.way);
}

// Says once that the leader asks a majority, although the read was meant to use its lease.
void Cluster::State::remark_on_lease(const NodeSlot& slot, const ClientTraffic& asked) {
  const bool by_option = options_of(slot.id).read_mode == raft::ReadMode::kLease;
  const bool wants_lease =
      asked.way == kv::ReadWay::kLease || (asked.way == kv::ReadWay::kUsual && by_option);
  if (!wants_lease || said_reads_safely || !kv::is_read(asked.command->op) ||
      slot.server->raft().role() != raft::Role::kLeader ||
      !since::kCoresLearnOthersSettings.in(config.rules)) {
    return;
  }
  const NodeId breaker = lease_breaker(slot.id);
  if (breaker == raft::kNoNode) return;
  said_reads_safely = true;
  tell_note(slot, {.kind = kv::NoteKind::kReadsSafely, .peer = breaker}, cause);
}

void Cluster::State::send_answers(NodeSlot& slot) {
  for (kv::Answer& answer : slot.server->take_answers()) {
    const auto found = slot.tickets.find(answer.ticket);
    if (found == slot.tickets.end()) continue;
    auto traffic = std::make_shared<ClientTraffic>();
    traffic->request = found->second.request;
    traffic->attempt = found->second.attempt;
    if (answer.error != kv::ErrorKind::kNone) {
      slot.over.emplace(traffic->request, traffic->attempt);
    } else if (since::kCopiesOfDoneRequestsAreDropped.in(config.rules)) {
      auto& done = slot.done[found->second.client.client];
      done = std::max(done, {traffic->request, traffic->attempt});
    }
    if (watchers != nullptr)
      watchers->answered({slot.id, traffic->request, answer.error, answer.index});
    traffic->answer = std::move(answer);
    InFlight flight;
    flight.type = "reply";
    flight.from = {slot.id, 0};
    flight.to = found->second.client;
    flight.bytes = 16;
    flight.cause = cause_at(slot);
    flight.traffic = std::move(traffic);
    slot.open_tries.erase({found->second.request, found->second.attempt});
    slot.tickets.erase(found);
    send(std::move(flight));
  }
}

Detail Cluster::State::reaction_to(const Client& client, const InFlight& message) const {
  const ClientTraffic& reply = *message.traffic;
  const kv::Answer& answer = reply.answer;
  if (answer.error == kv::ErrorKind::kNone || !client.open ||
      client.open->request != reply.request || client.open->attempt != reply.attempt)
    return {};
  const Request& asked = request(reply.request).request;
  if (asked.via != raft::kNoNode) return {};
  if (answer.error == kv::ErrorKind::kStaleCommand && !asked.term) return AsksAgain{};
  if (answer.error == kv::ErrorKind::kNotLeader && has_node(answer.hint) &&
      answer.hint == client.silent && answer.hint != message.from.node && now < client.silent_until)
    return IgnoresRedirect{answer.hint};
  return {};
}

void Cluster::State::reply_arrived(Client& client, const InFlight& message) {
  const ClientTraffic& reply = *message.traffic;
  if (!client.open || client.open->request != reply.request) return;  // the reply to an old request
  OpenRequest& open = *client.open;
  const kv::Answer& answer = reply.answer;
  if (client.silent == message.from.node || client.silent_until <= now) {
    client.silent = raft::kNoNode;
  }
  RequestView& record = edit_request(open.request);
  if (answer.error == kv::ErrorKind::kNone) {
    record.answered = message.from.node;
    // A follower may answer a local read or `read-index`, so those do not reveal the leader.
    const bool by_leader = record.request.read != ReadMode::kLocal &&
                           record.request.operation != Operation::kReadIndex;
    if (by_leader) client.known_leader = message.from.node;
    record.has_output = answer.output.has_value;
    record.output = answer.output.value;
    record.rows = answer.output.rows;
    return finish(client, Outcome::kOk);
  }
  if (answer.error == kv::ErrorKind::kTooLarge) {
    record.answered = message.from.node;
    // An attempt that timed out may have taken effect, and its session may have expired since.
    if (open.timeouts > 0) return finish(client, Outcome::kUnknown);
    return finish(client, Outcome::kRefused, answer.error);
  }
  if (reply.attempt != open.attempt) return;  // a late refusal of an earlier attempt
  if (answer.error == kv::ErrorKind::kSessionExpired) {
    const bool once = record.request.via != raft::kNoNode;
    if (once || open.timeouts > 0) {
      record.answered = message.from.node;
      return finish(client, once ? Outcome::kRefused : Outcome::kUnknown, answer.error);
    }
    // Every attempt was refused, so the client may begin again.
    open.since = newest_committed(committed, nodes);
    return ask(client);
  }
  const bool header_wrong = answer.error == kv::ErrorKind::kEpochNotMatch ||
                            answer.error == kv::ErrorKind::kStoreNotMatch ||
                            (answer.error == kv::ErrorKind::kStaleCommand && record.request.term);
  if (record.request.via != raft::kNoNode || header_wrong) {
    record.answered = message.from.node;
    // An earlier attempt that timed out may have taken effect, so the outcome is unknown. Model
    // version 5 reports a refusal instead.
    if (header_wrong && open.timeouts > 0 &&
        since::kRefusalAfterTimeoutIsUnknown.in(config.rules)) {
      return finish(client, Outcome::kUnknown);
    }
    if (answer.error == kv::ErrorKind::kDropped) return finish(client, Outcome::kDropped);
    return finish(client, Outcome::kRefused, answer.error);
  }
  // A user's program may name any leader.
  if (has_node(answer.hint) && answer.hint != client.silent && answer.hint != message.from.node) {
    client.known_leader = answer.hint;
    open.target = answer.hint;
    return ask(client);
  }
  client.known_leader = raft::kNoNode;
  advance_turn(client);
  open.backing_off = true;
  record.turned_away = answer.error;
  start_client_timer(client, ticks(1));
}

void Cluster::State::finish(Client& client, Outcome outcome, kv::ErrorKind refusal) {
  RequestView& record = edit_request(client.open->request);
  record.outcome = outcome;
  record.refusal = refusal;
  record.reason = error_name(refusal);
  if (outcome != Outcome::kUnknown) {
    record.returned = now;
    record.return_event = events;
  }
  count_finished(record);
  client.open.reset();
  free_client = std::min(free_client, client.id);
  ++client.timer_stamp;
  if (client.rng) learn(client, record);
  Fact fact;
  fact.kind = FactKind::kRequest;
  fact.client = client.id;
  fact.cause = cause;
  fact.message = record.id;
  fact.detail = Ending{outcome, refusal};
  if (record.request.operation == Operation::kReadIndex && record.output) {
    const std::string& index = *record.output;
    std::from_chars(index.data(), index.data() + index.size(), fact.read_index.value);
  }
  fact.text = ending_text({outcome, refusal});
  tell(fact);
  if (client.rng) think(client);
}

}  // namespace sim
