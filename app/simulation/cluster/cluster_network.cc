// Sends and delivers messages over the simulated links.
#include <algorithm>
#include <utility>

#include "app/simulation/cluster/cluster_state.h"
#include "raft/assert.h"
#include "raft/node_name.h"
#include "raft/wire.h"

namespace sim {
namespace {

// Records a granted vote. The core stops counting votes once it has won, but the view also shows
// the votes that arrive later.
void count_vote(const raft::Message& message, NodeData::Votes& votes) {
  if (message.type != raft::MessageType::kVoteReply || message.reject) return;
  if (message.term > votes.term) votes = {message.term, 0};
  if (message.term != votes.term || message.from == raft::kNoNode) return;
  votes.voters = static_cast<std::uint16_t>(votes.voters | 1u << (message.from.value - 1));
}

// Sets InFlight::shown for a message of a user's program.
void show_refused_append(InFlight& flight, std::shared_ptr<const raft::Message>& unanswered) {
  const raft::Message& reply = *flight.message;
  if (reply.type != raft::MessageType::kAppendReply) return;
  std::shared_ptr<const raft::Message> asked;
  if (unanswered && unanswered->from == reply.to) asked.swap(unanswered);
  if (!reply.reject) return;
  const bool of_entry =
      asked && asked->type == raft::MessageType::kAppend && asked->term >= reply.term;
  raft::Message shown = reply;
  shown.index = of_entry ? asked->index : raft::Index{};
  flight.shown = std::make_shared<const raft::Message>(std::move(shown));
}

}  // namespace

Link& Cluster::State::link(Endpoint from, Endpoint to) {
  const auto found = links.find({from, to});
  return (found != links.end() ? found : links.add({from, to}, Link{base_quality}))->second;
}

Link Cluster::State::link_or_default(Endpoint from, Endpoint to) const {
  const auto found = links.find({from, to});
  return found == links.end() ? Link{base_quality} : found->second;
}

// Puts a message on its link. The message gets an id even if it is lost.
void Cluster::State::send(InFlight&& message) {
  if (is_absent(message.to.node)) return;
  const Link& on = link(message.from, message.to);
  if (message.id == 0) message.id = ++sent_messages;
  message.sent = now;
  const ClientTraffic* const asked = message.traffic.get();
  message.cause =
      asked != nullptr && asked->silent != raft::kNoNode
          ? tell_message(FactKind::kSend, message, TriesAgain{asked->request, asked->silent})
          : tell_message(FactKind::kSend, message);
  if (on.cut) return lose(message, Loss::kCut);
  const LinkQuality quality = on.quality;
  const bool held = on.held;
  auto draw_delay = [&] {
    return Duration{network_rng.between(quality.delay.low.millis, quality.delay.high.millis)};
  };
  const bool lost = network_rng.chance(quality.loss.numerator, quality.loss.denominator);
  const bool doubled =
      network_rng.chance(quality.duplicate.numerator, quality.duplicate.denominator);
  auto put = [&](InFlight&& copy, Duration delay) {
    copy.held = held;
    copy.remaining = delay;
    copy.due = now + delay;
    const std::uint64_t id = copy.id;
    const Instant due = copy.due;
    messages.add(id, std::move(copy));
    if (!held) push(due, Phase::kDelivery, id, 0);
  };
  const Duration delay = draw_delay();
  std::optional<InFlight> twin;
  if (doubled) twin = message;
  if (lost) message.fate = Fate::kLostOnWay;
  // A lost message disappears after half its delay.
  put(std::move(message), lost ? Duration{delay.millis / 2} : delay);
  if (!twin) return;
  twin->id = ++sent_messages;
  twin->duplicate = true;
  twin->cause = tell_message(FactKind::kDuplicate, *twin);
  const Duration twin_delay = draw_delay();
  put(*std::move(twin), twin_delay);
}

InFlight Cluster::State::flight_of(NodeId from, raft::Message message,
                                   std::uint64_t caused_by) const {
  InFlight flight;
  flight.type = raft::scenario_name(message.type);
  flight.from = {from, 0};
  flight.to = {message.to, 0};
  flight.bytes = raft::encoded_size(message);
  flight.cause = caused_by;
  flight.message = std::make_shared<const raft::Message>(std::move(message));
  if (config.wire) put_on_wire(flight);
  return flight;
}

void Cluster::State::put_on_wire(InFlight& message) const {
  message.wire = nullptr;
  if (!config.wire || !message.message) return;
  message.wire = std::make_shared<const std::string>(raft::encode(*message.message));
  // Bytes that cannot be decoded will halt the receiver. Until then, observers see the original
  // message.
  if (auto read = raft::decode_message(*message.wire))
    message.message = std::make_shared<const raft::Message>(*std::move(read));
}

// Adds a candidate's unsent vote requests to `messages`, so that the user can select them. They are
// sent only when the candidate's own vote is durable. Requests on a cut link are left out.
void Cluster::State::show_asks(NodeSlot& from, std::uint64_t round) {
  for (raft::Message& ask : from.server->asks_behind(round)) {
    if (!has_node(ask.to) || link_or_default({from.id, 0}, {ask.to, 0}).cut) continue;
    InFlight flight = flight_of(from.id, std::move(ask), cause_at(from));
    flight.id = ++sent_messages;
    flight.sent = now;
    flight.unwritten_round = round;
    from.last_asks_round = std::max(from.last_asks_round, round);
    const std::uint64_t id = flight.id;
    messages.add(id, std::move(flight));
  }
}

// Removes the node's vote requests that were not sent yet.
void Cluster::State::forget_asks(NodeId from) {
  for (auto entry = messages.begin(); entry != messages.end();) {
    const bool unsent = entry->second.unwritten_round != 0 && entry->second.from.node == from;
    entry = unsent ? messages.erase(entry) : std::next(entry);
  }
}

bool Cluster::State::leave_now(std::uint64_t id) {
  const InFlight& message = messages.at(id);
  if (message.unwritten_round == 0) return true;
  NodeSlot& slot = node(message.from.node);
  // Cancel the queue items of the pending writes, because the loop finishes them now.
  ++slot.sync_stamp;
  for (std::size_t writes = slot.syncs.size(); writes > 0 && runs(slot); --writes) sync_done(slot);
  return messages.contains(id);
}

// Sends the messages that waited for the disk. A message's cause is the kDurable fact of its write.
// If the message only waited for an older write, its cause is the message that it answers.
void Cluster::State::send_synced(NodeSlot& slot) {
  for (kv::SyncedMessage& waited : slot.server->take_synced_messages()) {
    // If a full disk delayed the write, the cause is stored under a later Ready round.
    const auto write = slot.round_causes.lower_bound(waited.round);
    RAFT_ASSERT(write != slot.round_causes.end());
    if (!reaches(slot, waited.message.to)) return;
    InFlight flight = flight_of(slot.id, std::move(waited.message), write->second);
    if (config.program) show_refused_append(flight, slot.unanswered);
    const auto from = waited.round <= slot.last_asks_round ? messages.begin() : messages.end();
    const auto shown = std::find_if(from, messages.end(), [&](const auto& entry) {
      return entry.second.unwritten_round == waited.round && entry.second.from == flight.from &&
             entry.second.to == flight.to;
    });
    if (shown != messages.end()) {
      flight.id = shown->first;
      messages.erase(shown);
    }
    send(std::move(flight));
  }
}

// A stored log may name a former member that this cluster does not have. Nothing is sent to it.
bool Cluster::State::is_absent(NodeId id) const {
  return id != raft::kNoNode && !has_node(id) && !config.program &&
         since::kAbsentNodeIsSilent.in(config.rules);
}

// Halts a user's program that addresses a node that does not exist.
bool Cluster::State::reaches(NodeSlot& slot, NodeId to) {
  if (has_node(to) || is_absent(to)) return true;
  halt(slot,
       "its program sends a message to " + raft::node_name(to) +
           ", which does not exist, in its answer to " + slot.server->raft().last_call(),
       true);
  return false;
}

void Cluster::State::send_snapshots(NodeSlot& slot) {
  if (!config.program && !slot.server->has_news()) return;
  std::vector<kv::Note> notes = slot.server->take_notes();
  if (events > 0 && slot.difference_at_boot) {
    notes.insert(notes.begin(), *std::exchange(slot.difference_at_boot, std::nullopt));
  }
  for (kv::Note& note : notes) {
    if (events == 0 && note.difference) slot.difference_at_boot = note;
    if (note.kind == kv::NoteKind::kPrinted) {
      slot.printed = note.why;
      slot.printed_event = events;
    }
    tell_note(slot, std::move(note), cause_at(slot));
  }
  for (const NodeId to : slot.server->take_transfers_begun()) ++snapshots_begun[{slot.id, to}];
  const auto put = [&](std::string_view type, NodeId to, std::uint64_t bytes) {
    InFlight flight;
    flight.type = type;
    flight.from = {slot.id, 0};
    flight.to = {to, 0};
    flight.bytes = bytes;
    flight.cause = cause_at(slot);
    return flight;
  };
  for (kv::ChunkPtr& chunk : slot.server->take_chunks()) {
    if (!reaches(slot, chunk->to)) return;
    InFlight flight = put("snapshot-chunk", chunk->to, kv::encoded_size(*chunk));
    flight.chunk = std::move(chunk);
    send(std::move(flight));
  }
  for (kv::ReplyPtr& reply : slot.server->take_chunk_replies()) {
    InFlight flight = put("snapshot-chunk-reply", reply->to, 32);
    flight.chunk_reply = std::move(reply);
    send(std::move(flight));
  }
}

// Handles a message that is due: it is lost, waits at a paused node, or is delivered.
void Cluster::State::arrive(std::uint64_t id) {
  const auto found = messages.find(id);
  RAFT_ASSERT(found != messages.end());
  InFlight& message = found->second;
  if (message.arrived && !node(message.to.node).paused) return hand_over(take(id));
  if (message.fate == Fate::kLostOnWay) return lose(take(id), Loss::kOnTheWay);
  if (link_or_default(message.from, message.to).cut) return lose(take(id), Loss::kCutMeanwhile);
  if (message.to.node != raft::kNoNode && node(message.to.node).server &&
      node(message.to.node).paused) {
    message.waiting = true;
    node(message.to.node).waiting.push_back({id, {}});
    return;
  }
  hand_over(take(id));
}

void Cluster::State::hand_over(InFlight&& message) {
  if (message.to.client != 0) {
    Client& client = clients.at(message.to.client);
    cause = tell_message(FactKind::kReceive, message, reaction_to(client, message));
    return reply_arrived(client, message);
  }
  NodeSlot& slot = node(message.to.node);
  if (!slot.server && slot.halted.empty()) return lose(message, Loss::kReceiverDown);
  if (!runs(slot)) return lose(message, Loss::kReceiverHalted);
  const bool asks_core = !message.chunk && !message.chunk_reply;
  if (asks_core && !slot.server->raft().takes_calls()) {
    const std::uint64_t id = message.id;
    message.waiting = true;
    message.arrived = true;
    message.due = now;
    messages.add(id, std::move(message));
    slot.waiting.push_back({id, {}});
    return;
  }
  cause = tell_message(FactKind::kReceive, message);
  slot.last_fact = 0;
  if (message.traffic) {
    serve(slot, message);
  } else if (message.chunk) {
    slot.server->receive(*message.chunk);
  } else if (message.chunk_reply) {
    // In figure 2, a follower that takes a snapshot gets no heartbeats to answer.
    if (config.is_figure_2()) slot.last_answers[message.from.node.value] = now;
    slot.server->receive(*message.chunk_reply);
  } else {
    receive(slot, message);
  }
  drain(slot);
}

void Cluster::State::hand_over_late(NodeSlot& slot) {
  if (slot.waiting.empty() || !runs(slot) || !slot.server->raft().takes_calls()) return;
  for (const Waiting& item : std::exchange(slot.waiting, {})) {
    const auto found = messages.find(item.message);
    if (found == messages.end()) continue;
    found->second.waiting = false;
    found->second.due = now;
    push(now, Phase::kDelivery, item.message, 0);
  }
}

void Cluster::State::receive(NodeSlot& slot, const InFlight& message) {
  if (raft::is_reply(message.message->type)) slot.last_answers[message.from.node.value] = now;
  count_vote(*message.message, slot.votes_arrived);
  if (config.program) slot.unanswered = message.message;
  // Ignore the result. The core reports a refusal as a fact, and drain() checks whether it halted.
  if (!message.wire) return (void)slot.server->raft().step(*message.message);
  const Result<raft::Message> read = raft::decode_message(*message.wire);
  if (read) return (void)slot.server->raft().step(*read);
  halt(slot, "it cannot read m" + std::to_string(message.id) + " of " +
                 raft::node_name(message.from.node) + ": " + read.error().message);
}

void Cluster::State::lose(const InFlight& message, Loss why) {
  if (const auto& traffic = message.traffic)
    note_passage(traffic->request, traffic->attempt,
                 message.to.client != 0 ? Passage::kAnswerLost : Passage::kRequestLost);
  tell_message(FactKind::kDrop, message, why);
}

// Updates NodeData::hears, the cache of which incoming links are healthy.
void Cluster::State::measure_links() {
  for (auto& slot : nodes) {
    slot->hears = 0;
    for (const auto& other : nodes) {
      if (other == slot) continue;
      const Link link = link_or_default({other->id, 0}, {slot->id, 0});
      const bool healthy = !link.cut && !link.held && link.quality.loss.numerator == 0 &&
                           link.quality.delay.high <= kHealthyDelay;
      if (!healthy) continue;
      slot->hears = static_cast<std::uint16_t>(slot->hears | 1u << (other->id.value - 1));
    }
  }
}

// Lets the link's held messages continue with their remaining delay.
void Cluster::State::release_held(Endpoint from, Endpoint to) {
  for (auto& [id, message] : messages) {
    if (message.from != from || message.to != to || !message.held) continue;
    message.held = false;
    message.due = now + message.remaining;
    push(message.due, Phase::kDelivery, id, 0);
  }
}

}  // namespace sim
