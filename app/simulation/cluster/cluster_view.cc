// Builds the views of the cluster (view.h).
#include <algorithm>
#include <bit>
#include <tuple>
#include <utility>

#include "app/simulation/cluster/cluster_state.h"
#include "raft/quorum.h"

namespace sim {
namespace {

const kv::Rows kNoRows;

RoleName role_of(const raft::NodeStatus& status) {
  switch (status.soft_state.role) {
    case raft::Role::kFollower:
      if (status.is_learner) return RoleName::kLearner;
      // A node has no role if its own configuration does not list it as a member.
      return raft::is_member(status.config, status.id) ? RoleName::kFollower : RoleName::kNone;
    case raft::Role::kPreCandidate:
      return RoleName::kPreCandidate;
    case raft::Role::kCandidate:
      return RoleName::kCandidate;
    case raft::Role::kLeader:
      return RoleName::kLeader;
  }
  return RoleName::kNone;
}

// Fills `view` with the state of a running node, and reuses the memory of the view's lists.
void view_running(const NodeSlot& slot, NodeView& view) {
  const kv::Server& server = *slot.server;
  const kv::Core& core = server.raft();
  raft::NodeStatus& status = slot.viewed;
  if (const raft::RawNode* built_in = core.built_in()) {
    built_in->status(status);
  } else {
    status = core.status();
  }
  view.role = role_of(status);
  view.term = status.hard_state.term;
  view.vote = status.hard_state.vote;
  view.leader = status.soft_state.leader;
  view.commit = status.hard_state.commit;
  view.applied = server.applied();
  view.first = core.first_index();
  view.last = core.last_index();
  view.snapshot_index = raft::previous_index(view.first);
  const auto term = core.term_at(view.snapshot_index);
  view.snapshot_term = term ? *term : raft::Term{};
  const kv::Core::Untold untold = core.untold();
  view.timer = status.timer;
  if (untold.timer) view.timer.reset();
  view.unknown.role = untold.role;
  view.unknown.leader = untold.leader;
  if (view.role == RoleName::kCandidate || view.role == RoleName::kPreCandidate) {
    view.votes = status.votes;
  } else {
    view.votes.granted.clear();
    view.votes.rejected.clear();
  }
  view.votes_arrived = 0;
  if (view.role == RoleName::kLeader) {
    const NodeData::Votes& votes = slot.votes_arrived;
    const int others = votes.term == view.term ? std::popcount(votes.voters) : 0;
    view.votes_arrived = 1 + static_cast<std::uint64_t>(others);
  }
  if (status.lacks_committed && status.soft_state.leader == raft::kNoNode && slot.halted.empty())
    view.reason = "its log lacks a committed entry: it starts no election until it has caught up";
  view.transferee = status.transferee;
  view.holds_lease = view.role == RoleName::kLeader && core.built_in() != nullptr &&
                     core.built_in()->holds_lease();
  view.heartbeat_elapsed = status.heartbeat_elapsed;
  view.rows = &server.rows();
  view.sessions = server.sessions().size();
  if (view.config != status.config) view.config = status.config;
  if (!server.snapshots().idle() || !view.transfers.empty())
    view.transfers = server.snapshots().transfers();
  view.making_snapshot = server.snapshots().making();
  const auto& staged = server.store().staged();
  view.staged_chunks = staged ? staged->numbers.size() : 0;
  view.staged_of = staged ? staged->id.chunks : 0;
  const bool has_itself =
      std::any_of(status.progress.begin(), status.progress.end(),
                  [&slot](const auto& member) { return member.first == slot.id; });
  if (untold.progress) return view.progress.clear();
  view.progress.resize(status.progress.size() - (has_itself ? 1 : 0));
  auto peer = view.progress.begin();
  for (const auto& [id, progress] : status.progress) {
    if (id == slot.id) continue;
    peer->node = id;
    peer->progress = progress;
    peer->last_answer = id.value <= kMaxNodes ? slot.last_answers[id.value] : std::nullopt;
    ++peer;
  }
}

void view_disk_only(const NodeSlot& slot, NodeView& view) {
  view.role = RoleName::kNone;
  view.rows = &kNoRows;
  if (!slot.content) return;
  const DiskContent& content = *slot.content;
  view.term = content.hard_state.term;
  view.vote = content.hard_state.vote;
  view.commit = content.hard_state.commit;
  view.applied = content.applied;
  view.first = content.log.first_index();
  view.last = content.log.last_index();
  view.snapshot_index = raft::previous_index(view.first);
  view.snapshot_term = content.truncated_term;
  view.rows = &content.rows;
  view.sessions = content.sessions;
  view.config = content.config;
}

// Replaces the empty state of a core that was not started with what its disk holds.
void view_unstarted(const storage::NodeStore& store, NodeView& view) {
  if (const auto stored = store.initial_state()) {
    view.term = stored->hard_state.term;
    view.vote = stored->hard_state.vote;
    view.commit = stored->hard_state.commit;
    view.config = stored->config;
  }
  view.first = store.first_index();
  view.last = view.durable = store.last_index();
  view.snapshot_index = raft::previous_index(view.first);
  view.snapshot_term = store.truncated_term();
}

// Fills in the disk problems of a running node.
void view_ailment(const NodeSlot& slot, NodeView& view) {
  const auto& store = static_cast<const storage::NodeStore&>(slot.server->store());
  if (const auto& damage = store.damage()) {
    view.damage =
        NodeView::LogDamage{damage->first, damage->end.index, damage->text, damage->end.term};
    view.reason = "its log is damaged from entry " + std::to_string(damage->first.value) +
                  " on, and its peers refill it up to entry " +
                  std::to_string(damage->end.index.value) + " (" + damage->text + ")";
  } else if (slot.server->disk_is_full()) {
    view.waits_for_room = true;
    view.reason = "its disk is full: new entries wait until there is room";
  } else if (slot.server->disk_is_stalled()) {
    view.reason = "its disk is stalled: it does not lead until a write is finished";
  }
}

NodeState state_of(const NodeSlot& slot) {
  if (!slot.halted.empty()) return NodeState::kHalted;
  if (!slot.server) return NodeState::kDown;
  return slot.paused ? NodeState::kPaused : NodeState::kUp;
}

void view_syncs(const NodeSlot& slot, NodeView& node) {
  node.pending_epochs = slot.disk.pending_epochs();
  node.disk_busy_until = slot.syncs.empty() ? Instant{} : slot.last_sync_due;
  node.waits_for_disk = std::any_of(slot.syncs.begin(), slot.syncs.end(),
                                    [](const PendingSync& write) { return write.round != 0; });
  node.disk_lies = slot.disk.faults().lie || slot.disk.has_lied();
}

void view_applying(const NodeSlot& slot, NodeView& node) {
  if (slot.batches.empty()) return node.applying.reset();
  const WaitingBatch& last = slot.batches.back();
  node.applying = {slot.batches.front().last, slot.apply_due, last.last,
                   std::max(slot.apply_due, last.since + node.options.apply_latency)};
}

// Fills in what only commands, crashes, transactions and the user's program change.
void view_machine(const NodeSlot& slot, const NodeOptions& options, NodeView& node) {
  // Clear the fields that only a running node has.
  if (!slot.server) node = NodeView{};
  node.id = slot.id;
  node.state = state_of(slot);
  node.clock = slot.clock;
  node.log = &slot;
  const std::uint64_t used = slot.disk.bytes_used();
  node.disk_bytes = slot.file.empty() ? used : storage::NodeStore::file_size(slot.file);
  node.transactions = slot.disk.transactions();
  const storage::CrashedChunks& crashed = slot.disk.crashed();
  node.crashed = {crashed.stored, crashed.lost, crashed.torn};
  const std::vector<DiskFault> faults = disk_faults(slot.disk);
  node.disk_fault = faults.empty() ? DiskFaultKind::kOk : faults.front().kind;
  node.disk_full = used >= slot.disk.faults().capacity_bytes;
  node.disk_faults.clear();
  for (const DiskFault& fault : faults) node.disk_faults.push_back(fault_text(fault));
  node.mistakes = slot.mistakes;
  node.hears = slot.hears;
  node.trap = slot.trap.has_value();
  node.options = options;
  if (node.printed != slot.printed) node.printed = slot.printed;
  node.printed_event = slot.printed_event;
}

// True if the node has been up since it was viewed, on a simulated disk without faults, and has
// written nothing.
bool has_only_computed(const NodeSlot& slot, const NodeView& node) {
  return node.state == NodeState::kUp && state_of(slot) == NodeState::kUp && slot.file.empty() &&
         node.disk_fault == DiskFaultKind::kOk && node.transactions == slot.disk.transactions();
}

// Fills in the rest, which any event may change.
void view_process(const NodeSlot& slot, NodeView& node) {
  if (node.reason != slot.halted) node.reason = slot.halted;
  node.damage.reset();
  node.waits_for_room = false;
  if (node.state == NodeState::kDown && slot.content) node.reason = slot.content->problem;
  node.durable = stored_through(slot);
  node.role_since = slot.role_since;
  view_applying(slot, node);
  view_syncs(slot, node);
  if (slot.server) {
    if (node.reason.empty()) view_ailment(slot, node);
    view_running(slot, node);
  } else {
    view_disk_only(slot, node);
    node.durable = node.last;  // also if the disk is lost or unreadable
  }
  if (node.state != NodeState::kHalted) return;
  if (const storage::NodeStore* store = store_of_unstarted(slot)) view_unstarted(*store, node);
}

// Sets the cluster's term, commit index and leader from the views of its nodes.
void view_highest(ClusterView& view) {
  raft::Term term, led_term;
  raft::Index commit;
  view.leader = {};
  for (const NodeView& node : view.nodes) {
    term = std::max(term, node.term);
    if (node.state == NodeState::kUp) commit = std::max(commit, node.commit);
    const bool leads = node.role == RoleName::kLeader &&
                       (node.state == NodeState::kUp || node.state == NodeState::kPaused);
    if (leads && node.term > led_term) {
      led_term = node.term;
      view.leader = node.id;
    }
  }
  view.term = term;
  view.commit = commit;
}

std::string verdict_text(kv::ChunkVerdict verdict) {
  switch (verdict) {
    case kv::ChunkVerdict::kStaged:
      return "staged";
    case kv::ChunkVerdict::kDamaged:
      return "damaged";
    case kv::ChunkVerdict::kNotNeeded:
      return "not needed";
    case kv::ChunkVerdict::kInstalled:
      return "installed";
  }
  return "";
}

MessageView view_message(const InFlight& message, const Cluster::State& state) {
  MessageView view;
  view.id = message.id;
  view.type = message.type;
  view.from = message.from;
  view.to = message.to;
  view.sent = message.sent;
  view.unwritten = message.unwritten_round != 0;
  if (!message.held && !view.unwritten) view.due = message.due;
  view.duplicate = message.duplicate;
  view.fate = message.fate;
  view.at_receiver = message.waiting || message.arrived;
  view.bytes = message.bytes;
  view.cause = message.cause;
  if (message.message) {
    view.message = message.shown ? message.shown.get() : message.message.get();
    view.wire = message.wire.get();
    view.term = message.message->term;
    view.refusal = message.message->reject;
  } else if (message.chunk) {
    view.term = message.chunk->term;
    view.chunk = message.chunk->number;
    view.chunks = message.chunk->count;
    view.snapshot = message.chunk->snapshot.get();
    view.text = "chunk " + std::to_string(view.chunk) + " of " + std::to_string(view.chunks);
  } else if (message.chunk_reply) {
    view.term = message.chunk_reply->term;
    view.chunk = message.chunk_reply->number;
    view.refusal = message.chunk_reply->verdict == kv::ChunkVerdict::kDamaged ||
                   message.chunk_reply->verdict == kv::ChunkVerdict::kNotNeeded;
    view.text = verdict_text(message.chunk_reply->verdict);
  } else if (message.type == "request") {
    view.request = message.traffic->request;
    view.text = describe(state.request(view.request).request);
  } else {
    view.request = message.traffic->request;
    view.answer = &message.traffic->answer;
    view.refusal = message.traffic->answer.error != kv::ErrorKind::kNone;
    view.text = view.refusal ? "refused" : "ok";
  }
  return view;
}

}  // namespace

std::vector<DiskFault> disk_faults(const storage::SimDisk& disk) {
  const storage::DiskFaults& faults = disk.faults();
  std::vector<DiskFault> out;
  const auto add = [&out](DiskFaultKind kind) -> DiskFault& {
    return out.emplace_back(DiskFault{.node = {}, .kind = kind});
  };
  if (faults.capacity_bytes != storage::DiskFaults::kUnlimited) {
    add(DiskFaultKind::kFullAt).bytes = faults.capacity_bytes;
  }
  const auto add_calls = [&add](DiskFaultKind kind,
                                const std::optional<storage::FailCalls>& calls) {
    if (!calls || calls->times == 0) return;
    DiskFault& fault = add(kind);
    fault.after = calls->skip;
    fault.always = calls->times == storage::FailCalls::kForGood;
  };
  add_calls(DiskFaultKind::kWriteError, faults.writes);
  add_calls(DiskFaultKind::kSyncError, faults.syncs);
  add_calls(DiskFaultKind::kReadError, faults.reads);
  add_calls(DiskFaultKind::kMisdirect, faults.misdirects);
  if (faults.lie) add(DiskFaultKind::kLie);
  for (const storage::Rot& rot : disk.rots()) {
    switch (rot.kind) {
      case storage::RotKind::kLog:
        add(DiskFaultKind::kRotLog).index = rot.index;
        break;
      case storage::RotKind::kVote:
        add(DiskFaultKind::kRotVote);
        break;
      case storage::RotKind::kKv:
        add(DiskFaultKind::kRotKv).key = rot.key;
        break;
    }
  }
  return out;
}

std::string fault_text(const DiskFault& fault) {
  const auto calls = [&fault](std::string text) {
    if (fault.after > 0) text += " after=" + std::to_string(fault.after);
    return fault.always ? text + " always" : text;
  };
  switch (fault.kind) {
    case DiskFaultKind::kFull:
      return "full";
    case DiskFaultKind::kFullAt:
      return "full-at " + std::to_string(fault.bytes);
    case DiskFaultKind::kWriteError:
      return calls("write-error");
    case DiskFaultKind::kSyncError:
      return calls("sync-error");
    case DiskFaultKind::kReadError:
      return calls("read-error");
    case DiskFaultKind::kMisdirect:
      return calls("misdirect");
    case DiskFaultKind::kLie:
      return "lie";
    case DiskFaultKind::kRotLog:
      return "rot log " + std::to_string(fault.index);
    case DiskFaultKind::kRotVote:
      return "rot vote";
    case DiskFaultKind::kRotKv:
      return "rot kv " + fault.key;
    case DiskFaultKind::kOk:
      return "ok";
  }
  return "";
}

raft::EntryPtr NodeSlot::entry(raft::Index index) const {
  if (!server) return content->log.at(index);
  const storage::NodeStore* store = halted.empty() ? nullptr : store_of_unstarted(*this);
  return store != nullptr ? store->log().at(index) : server->raft().entry(index);
}

const ClusterView& Cluster::nodes_view() const {
  const State& state = *state_;
  ClusterView& view = state.nodes_view;
  const bool grown = view.nodes.size() != state.nodes.size();
  const std::uint32_t outdated = grown ? kAllNodes : state.outdated | state.touched;
  state.outdated = 0;
  const std::uint32_t synced = std::exchange(state.synced, 0);
  view.position = position();
  view.changed_nodes = state.changed_nodes;
  if (grown) view.nodes.resize(state.nodes.size());
  // A command marks all nodes as outdated.
  const bool thorough = outdated == kAllNodes || state.config.program;
  bool highest_may_differ = thorough;
  for (std::uint32_t left = outdated | synced; left != 0; left &= left - 1) {
    const NodeId id{1 + static_cast<std::uint64_t>(std::countr_zero(left))};
    if (!state.has_node(id)) continue;
    const std::size_t place = state.place(id);
    const NodeSlot& slot = *state.nodes[place];
    NodeView& node = view.nodes[place];
    if ((outdated & node_bit(id)) == 0) {
      view_syncs(slot, node);
      continue;
    }
    const auto rank = [&node] { return std::tuple(node.state, node.role, node.term, node.commit); };
    const auto before = rank();
    if (thorough || !has_only_computed(slot, node)) view_machine(slot, state.options_of(id), node);
    if (thorough) node.options.apply_latency = state.apply_latency_of(id);
    view_process(slot, node);
    node.committed = &state.committed;
    highest_may_differ = highest_may_differ || rank() != before;
  }
  if (highest_may_differ) view_highest(view);
  return view;
}

ClusterView Cluster::view() const {
  ClusterView view = nodes_view();
  view.config = state_->config;
  view.first_options = state_->first_options;
  view.network_preset = state_->preset;
  view.partition = state_->partition;
  for (std::size_t i = 0; i < view.nodes.size(); ++i) {
    const NodeSlot& slot = *state_->nodes[i];
    if (view.nodes[i].state != NodeState::kUp) continue;
    view.nodes[i].next_tick =
        slot.tick_base +
        Duration{slot.tick_count * 1000 * slot.clock.denominator / slot.clock.numerator};
  }
  for (const auto& [id, client] : state_->clients) {
    if (client.open) view.open_requests.push_back(client.open->request);
  }
  std::sort(view.open_requests.begin(), view.open_requests.end());
  view.messages.reserve(state_->messages.size());
  view.links.reserve(state_->nodes.size() * state_->nodes.size());
  for (const auto& [id, message] : state_->messages) {
    view.messages.push_back(view_message(message, *state_));
  }
  for (const auto& a : state_->nodes) {
    for (const auto& b : state_->nodes) {
      if (a == b) continue;
      const Endpoint from{a->id, 0};
      const Endpoint to{b->id, 0};
      const Link link = state_->link_or_default(from, to);
      view.links.push_back({from, to, link.cut, link.held, link.quality});
    }
  }
  for (const auto& [ends, link] : state_->links) {
    if (ends.first.client == 0 && ends.second.client == 0) continue;
    if (link.cut || link.held) {
      view.links.push_back({ends.first, ends.second, link.cut, link.held, link.quality});
    }
  }
  for (const auto& [id, client] : state_->clients) {
    if (client.last_request != 0) view.last_requests.push_back(client.last_request);
  }
  for (const auto& [ends, count] : state_->snapshots_begun) {
    view.snapshots.push_back({ends.first, ends.second, count});
  }
  view.requests = state_->requests;
  for (const auto& slot : state_->nodes) {
    if (!slot->server || !slot->halted.empty()) continue;
    for (const auto& [ticket, index] : slot->server->awaiting_apply())
      view.awaited_applies.push_back({slot->tickets.at(ticket).request, slot->id, index});
  }
  return view;
}

const RequestView* Cluster::request(std::uint64_t id) const {
  return id == 0 || id > state_->requests.size() ? nullptr : &state_->request(id);
}

std::uint64_t Cluster::request_count() const { return state_->requests.size(); }

}  // namespace sim
