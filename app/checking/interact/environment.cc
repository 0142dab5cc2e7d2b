#include "app/checking/interact/environment.h"

#include <algorithm>
#include <utility>

#include "app/simulation/models/models.h"
#include "app/support/characters/lines.h"
#include "raft/raft.h"

namespace interact {
namespace {

// True if the message goes from one node to another, so that a network could lose it.
bool crosses_network(const Envelope& envelope) {
  const raft::Message& message = envelope.message;
  return message.from != message.to && !is_thread(message.from) && !is_thread(message.to);
}

}  // namespace

Result<raft::SnapshotPtr> Environment::Storage::snapshot() const {
  if (newest.index().value == 0) {
    return Error{Code::kUnavailable, "there is no snapshot yet"};
  }
  return newest.snapshot();
}

void Environment::tell_sent() {
  if (witness_ == nullptr) return;
  for (Envelope* envelope : in_flight_.news()) {
    if (!crosses_network(*envelope)) continue;
    envelope->number = ++numbers_;
    witness_->sent(*envelope);
  }
}

void Environment::Logger::observe(const raft::Event& event) {
  const bool changes_log =
      event.kind == raft::EventKind::kAppended || event.kind == raft::EventKind::kTruncated;
  if (changes_log || event.kind == raft::EventKind::kSnapshotRestored) {
    NodeLook& look = environment_->look_of(id_);
    look.changed = changes_log ? std::min(look.changed, event.index) : raft::Index{};
  }
  if (environment_->witness_ != nullptr) {
    // A node that is being added is not in nodes_ yet.
    const bool there = environment_->exists(id_) && environment_->node(id_).core.has_value();
    environment_->witness_->decided(id_, there ? &*environment_->node(id_).core : nullptr, event);
  }
  if (event.kind == raft::EventKind::kRoleChanged && event.role == raft::Role::kLeader) {
    environment_->safety_.became_leader(id_, event.term);
  }
}

void Environment::Logger::step(const raft::Step& step) {
  if (step.kind == raft::StepKind::kConflictFound && step.core->role() == raft::Role::kLeader) {
    environment_->safety_.truncated_while_leading(id_, step.core->term());
  }
  environment_->log(log_level_of(step.kind), log_text(step));
}

void Environment::write(std::string_view text) {
  if (level_ != Level::kNone) output_ += text;
}

void Environment::write_line(std::string_view text) {
  write(text);
  write("\n");
}

void Environment::log(Level level, const std::string& text) {
  if (level >= level_) write_line(level_name(level) + " " + text);
}

Status Environment::find(raft::NodeId id) const {
  if (!exists(id)) return Error{Code::kNotFound, "there is no node " + hex(id.value)};
  if (!node(id).core) return Error{Code::kUnavailable, "node " + hex(id.value) + " is down"};
  return ok();
}

Status Environment::open(Node& node) {
  raft::Config config = node.options.core;
  config.id = node.id;
  config.rng = raft::Rng(1, 0, node.id.value);
  if (!node.options.as_server) {
    config.apply_unstable = !node.options.async_storage_writes;
    config.coalesce_appends = false;
    config.narrow_on_refusal = false;
    config.hand_out_own_messages = true;
    config.lease_from_answers = false;
    config.requests_after_sync = false;
    config.any_term_resets_timer = true;
    // Each mend of the core since this model departs from etcd.
    constexpr std::uint64_t kLastModelLikeEtcd = 7;
    sim::follow_model(kLastModelLikeEtcd, config);
  }
  config.applied = node.storage->newest.index();
  RAFT_TRY_ASSIGN(raft::RawNode core,
                  raft::RawNode::create(config, *node.storage, node.logger.get()));
  node.core = std::move(core);
  const raft::NodeStatus status = node.core->status();
  const std::string id = hex(node.id.value);
  log(Level::kInfo, id + " switched to configuration " + config_text(status.config));
  log(Level::kInfo, id + " became follower at term " + decimal(status.hard_state.term.value));
  log(Level::kInfo, new_core_text(status, *node.core));
  return ok();
}

Status Environment::add_nodes(std::uint64_t count, const NodeOptions& options) {
  if (count > kMostNodes - nodes_.size()) {
    return invalid("there can be " + decimal(kMostNodes) + " nodes at most");
  }
  for (std::uint64_t i = 0; i < count; ++i) {
    Node added;
    added.id = {nodes_.size() + 1};
    added.options = options;
    added.storage = std::make_unique<Storage>();
    added.logger = std::make_unique<Logger>(this, added.id);
    if (options.as_server && options.snapshot.index.value == 0) {
      added.stored_state = added.storage->newest = State(options.snapshot);
      added.storage->set_config(options.snapshot.config);
    } else if (options.bootstrap) {
      if (options.snapshot.index.value <= 1) {
        return invalid("index must be specified as > 1 due to bootstrap");
      }
      raft::Snapshot snapshot = options.snapshot;
      snapshot.term = {1};
      added.stored_state = added.storage->newest = State(snapshot);
      RAFT_TRY(added.storage->apply_snapshot(
          std::make_shared<const raft::Snapshot>(std::move(snapshot))));
    }
    looks_.resize(nodes_.size());  // drop the NodeLook of a node that failed to start
    looks_.emplace_back().id = added.id;
    RAFT_TRY(open(added));
    nodes_.push_back(std::move(added));
    if (witness_ != nullptr) witness_->began(*nodes_.back().core, false);
  }
  return ok();
}

Status Environment::write_storage(Node& node, const std::optional<raft::HardState>& hard_state,
                                  const std::vector<raft::EntryPtr>& entries,
                                  const raft::SnapshotPtr& snapshot) {
  if (hard_state) node.storage->set_hard_state(*hard_state);
  if (snapshot != nullptr) {
    RAFT_TRY(node.storage->apply_snapshot(snapshot));
    node.storage->newest = State(*snapshot);
  }
  RAFT_TRY(node.storage->append(entries));
  if (witness_ != nullptr)
    witness_->stored(node.id, node.storage->hard_state(), node.storage->log().last_index());
  return ok();
}

// The state machine appends each entry's data to its text. It can make a snapshot at any time.
Status Environment::apply(Node& node, const std::vector<raft::EntryPtr>& entries) {
  const raft::EntryList& log = node.storage->log();
  if (witness_ != nullptr && !entries.empty()) witness_->applied(node.id, entries);
  for (const raft::EntryPtr& entry : entries) {
    safety_.applied(node.id, entry);
    const bool stored = entry->index < log.first_index() ||
                        (log.contains(entry->index) && log.at(entry->index)->term == entry->term);
    if (!stored) safety_.applied_before_durable(node.id, *entry);
    State& state = node.storage->newest;
    if (entry->type == raft::EntryType::kNormal) {
      state.apply(*entry, entry->data);
      continue;
    }
    RAFT_TRY_ASSIGN(const raft::ConfChange change,
                    raft::decode_conf_change(entry->type, entry->data));
    const Result<raft::ConfState> changed = node.core->apply_conf_change(change);
    if (changed) {
      state.set_config(*changed);
    } else {
      write_line(changed.error().message);  // all nodes ignore an invalid change
    }
    state.apply(*entry, change.context);
  }
  return ok();
}

std::vector<Envelope> Environment::envelopes_of(const std::vector<raft::Message>& messages) {
  std::vector<Envelope> envelopes;
  for (const raft::Message& message : messages) envelopes.push_back({message});
  return envelopes;
}

Envelope Environment::append_work_of(raft::NodeId id, const raft::Ready& ready) {
  Envelope work{{.type = raft::MessageType::kStorageAppend,
                 .to = kAppendThread,
                 .from = id,
                 .entries = ready.entries,
                 .snapshot = ready.snapshot}};
  if (ready.hard_state) {
    work.message.term = ready.hard_state->term;
    work.message.commit = ready.hard_state->commit;
    work.vote = ready.hard_state->vote;
  }
  work.responses = envelopes_of(ready.messages_after_sync);
  return work;
}

// Like etcd's test environment, this applies entries before it reports the write.
Status Environment::process_ready_sync(Node& node, const raft::Ready& ready) {
  std::vector<Envelope> messages = envelopes_of(ready.messages);
  for (const raft::Message& message : ready.messages_after_sync) {
    if (message.to != node.id) messages.push_back({message});
  }
  write(ready_text(ready, messages));
  RAFT_TRY(write_storage(node, ready.hard_state, ready.entries, ready.snapshot));
  RAFT_TRY(apply(node, ready.committed_entries));
  in_flight_.add(messages);
  // Follow the order of etcd's Advance(). First pass the core the messages that it sent to itself,
  // then report the write, then report the applied index.
  for (const raft::Message& message : ready.messages_after_sync) {
    if (message.to == node.id) node.core->step_own(message);
  }
  node.core->persisted(ready.id);
  if (!ready.committed_entries.empty()) node.core->applied(ready.committed_entries.back()->index);
  return ok();
}

// As in etcd's asynchronous mode, requests to the storage threads and their replies are messages.
Status Environment::process_ready_async(Node& node, const raft::Ready& ready) {
  std::vector<Envelope> messages = envelopes_of(ready.messages);
  const bool writes = !ready.entries.empty() || ready.hard_state || ready.snapshot != nullptr;
  if (writes || !ready.messages_after_sync.empty()) {
    Envelope work = append_work_of(node.id, ready);
    if (ready.id.last_index.value > 0 || ready.snapshot != nullptr) {
      Envelope report{{.type = raft::MessageType::kStorageAppendReply,
                       .to = node.id,
                       .from = kAppendThread,
                       .term = ready.id.term,
                       .log_term = ready.id.last_term,
                       .index = ready.id.last_index,
                       .snapshot = ready.snapshot}};
      report.write = ready.id;
      work.responses.push_back(std::move(report));
    }
    messages.push_back(work);
    node.append_work.push_back(std::move(work));
  }
  if (!ready.committed_entries.empty()) {
    Envelope work{{.type = raft::MessageType::kStorageApply,
                   .to = kApplyThread,
                   .from = node.id,
                   .entries = ready.committed_entries}};
    work.responses.push_back({{.type = raft::MessageType::kStorageApplyReply,
                               .to = node.id,
                               .from = kApplyThread,
                               .entries = ready.committed_entries}});
    messages.push_back(work);
    node.apply_work.push_back(std::move(work));
  }
  write(ready_text(ready, messages));
  for (const Envelope& message : messages) {
    if (!is_thread(message.message.to)) in_flight_.add(message);
  }
  return ok();
}

Status Environment::process_ready(raft::NodeId id) {
  Node& target = node(id);
  if (target.options.as_server) return process_ready_as_server(target);
  const raft::Ready ready = target.core->ready();
  return target.options.async_storage_writes ? process_ready_async(target, ready)
                                             : process_ready_sync(target, ready);
}

Status Environment::store_work(Node& node, const Envelope& work,
                               const std::vector<Envelope>& responses) {
  write_line("Processing:");
  write_line(message_text(work));
  const raft::Message& message = work.message;
  std::optional<raft::HardState> hard_state;
  if (message.term.value > 0 || message.commit.value > 0 || work.vote != raft::kNoNode) {
    hard_state = raft::HardState{message.term, work.vote, message.commit};
  }
  RAFT_TRY(write_storage(node, hard_state, message.entries, message.snapshot));
  print_responses(responses);
  return ok();
}

void Environment::print_responses(const std::vector<Envelope>& responses) {
  write_line("Responses:");
  for (const Envelope& response : responses) write_line(message_text(response));
}

Status Environment::finish_write_async(Node& node) {
  Envelope work = std::move(node.append_work.front());
  node.append_work.pop_front();
  const std::vector<Envelope> responses = std::exchange(work.responses, {});
  RAFT_TRY(store_work(node, work, responses));
  in_flight_.add(responses);
  return ok();
}

Status Environment::process_append(raft::NodeId id) {
  if (!has_append_work(id)) {
    write("no append work to perform");
    return ok();
  }
  Node& target = node(id);
  const Status written =
      target.options.as_server ? finish_write_as_server(target) : finish_write_async(target);
  if (!written) write_line(written.error().message);
  return ok();
}

Status Environment::process_apply(raft::NodeId id) {
  Node& target = node(id);
  if (target.apply_work.empty()) {
    write("no apply work to perform");
    return ok();
  }
  Envelope work = std::move(target.apply_work.front());
  target.apply_work.pop_front();
  const std::vector<Envelope> responses = std::exchange(work.responses, {});
  write_line("Processing:");
  write_line(message_text(work));
  if (Status applied = apply(target, work.message.entries); !applied) {
    write_line(applied.error().message);
    return ok();
  }
  print_responses(responses);
  in_flight_.add(responses);
  return ok();
}

Status Environment::step(Node& target, const Envelope& envelope) {
  const raft::Message& message = envelope.message;
  if (message.type == raft::MessageType::kStorageAppendReply && message.from == kAppendThread) {
    target.core->persisted(envelope.write);
    return ok();
  }
  if (message.type == raft::MessageType::kStorageApplyReply && message.from == kApplyThread) {
    if (!message.entries.empty()) target.core->applied(message.entries.back()->index);
    return ok();
  }
  if (message.type == raft::MessageType::kForgetLeader) {
    (void)target.core->forget_leader();
    return ok();
  }
  if (raft::is_local(message.type)) return invalid("raft: cannot step raft local message");
  Status status = target.core->step(message);
  if (status) return status;
  // Use etcd's error texts where it has them.
  if (status.error().code == Code::kNotFound) return invalid("raft: cannot step as peer not found");
  if (status.error().code == Code::kUnavailable) return invalid("raft proposal dropped");
  return status;
}

void Environment::hand_over(const Envelope& envelope) {
  if (witness_ != nullptr && envelope.number != 0) witness_->arrived(envelope, false);
  if (Status status = step(node(envelope.message.to), envelope); !status) {
    write_line(status.error().message);
  }
}

std::size_t Environment::deliver(const std::vector<Recipient>& recipients,
                                 std::optional<raft::MessageType> type) {
  tell_sent();
  std::size_t count = 0;
  for (const Recipient& recipient : recipients) {
    // Messages for a node that is down, or does not exist yet, stay in flight.
    if (!recipient.drop && !find(recipient.id)) continue;
    const std::vector<Envelope> taken =
        in_flight_.take(recipient.id, [&](const Envelope& envelope) {
          return (!recipient.drop || crosses_network(envelope)) &&
                 (!type || envelope.message.type == *type);
        });
    count += taken.size();
    for (const Envelope& envelope : taken) {
      if (recipient.drop) write("dropped: ");
      if (recipient.drop && witness_ != nullptr) witness_->arrived(envelope, true);
      write_line(message_text(envelope));
      if (!recipient.drop) hand_over(envelope);
    }
  }
  return count;
}

bool Environment::deliver_nth(raft::NodeId id, std::uint64_t nth) {
  tell_sent();
  std::uint64_t seen = 0;
  const std::vector<Envelope> taken =
      in_flight_.take(id, [&](const Envelope&) { return ++seen == nth; });
  if (taken.empty()) return false;
  write_line(message_text(taken.front()));
  hand_over(taken.front());
  return true;
}

void Environment::duplicate(raft::NodeId id) {
  std::vector<Envelope> copies;
  for (const Envelope* envelope : in_flight_.to(id)) {
    if (!crosses_network(*envelope)) continue;
    copies.push_back(*envelope);
    copies.back().number = 0;
  }
  in_flight_.add(copies);
}

Status Environment::indented(const std::function<Status()>& work) {
  std::string outer = take_output();
  Status result = work();
  for (const std::string_view line : characters::lines_of(output_))
    outer.append("  ").append(line).push_back('\n');
  output_ = std::move(outer);
  return result;
}

Status Environment::stabilize(const std::vector<raft::NodeId>& ids) {
  std::vector<raft::NodeId> active = ids;
  if (active.empty()) {
    for (const Node& each : nodes_) {
      if (each.core) active.push_back(each.id);
    }
  }
  bool done = false;
  const auto begin_work = [&](raft::NodeId id, const char* what) {
    done = false;
    write_line("> " + decimal(id.value) + " " + what);
  };
  while (!done) {
    done = true;
    for (const raft::NodeId id : active) {
      if (!core(id).has_ready()) continue;
      begin_work(id, "handling Ready");
      RAFT_TRY(indented([&] { return process_ready(id); }));
    }
    for (const raft::NodeId id : active) {
      if (!in_flight_.has_any_to(id)) continue;
      begin_work(id, "receiving messages");
      RAFT_TRY(indented([&] {
        deliver({{id}}, std::nullopt);
        return ok();
      }));
    }
    for (const raft::NodeId id : active) {
      if (has_append_work(id)) begin_work(id, "processing append thread");
      while (has_append_work(id)) RAFT_TRY(indented([&] { return process_append(id); }));
    }
    for (const raft::NodeId id : active) {
      if (!node(id).apply_work.empty()) begin_work(id, "processing apply thread");
      while (!node(id).apply_work.empty()) RAFT_TRY(indented([&] { return process_apply(id); }));
    }
  }
  return ok();
}

Status Environment::step_by_hand(raft::NodeId id, std::string_view text) {
  RAFT_TRY_ASSIGN(raft::Message message, parse_message(text));
  Envelope envelope{std::move(message)};
  envelope.write = {
      0, envelope.message.term, envelope.message.index, envelope.message.log_term, {}};
  return step(node(id), envelope);
}

Status Environment::send_snapshot(raft::NodeId from, raft::NodeId to) {
  RAFT_TRY_ASSIGN(const raft::SnapshotPtr snapshot, node(from).storage->snapshot());
  Envelope envelope{{.type = raft::MessageType::kSnapshot,
                     .to = to,
                     .from = from,
                     .term = core(from).term(),
                     .snapshot = snapshot}};
  write(message_text(envelope));
  in_flight_.add(std::move(envelope));
  return ok();
}

Status Environment::compact(raft::NodeId id, raft::Index index) {
  RAFT_TRY(node(id).storage->compact(index));
  print_log(id);
  return ok();
}

void Environment::print_log(raft::NodeId id) {
  const raft::EntryList& log = node(id).storage->log();
  if (log.empty()) {
    write("log is empty: first index=" + decimal(log.first_index().value) +
          ", last index=" + decimal(log.last_index().value));
    return;
  }
  write(entries_text(log.range(log.first_index(), log.end_index())));
}

void Environment::print_states() {
  for (const Node& each : nodes_) {
    if (!each.core) continue;
    const raft::NodeStatus status = each.core->status();
    write_line(decimal(each.id.value) + ": " + role_text(status.soft_state.role) +
               (raft::is_voter(status.config, each.id) ? " (Voter)" : " (Non-Voter)") +
               " Term:" + decimal(status.hard_state.term.value) +
               " Lead:" + decimal(status.soft_state.leader.value));
  }
}

void Environment::print_status(raft::NodeId id) {
  for (const auto& [peer, progress] : core(id).status().progress) {
    write_line(decimal(peer.value) + ": " + progress_text(progress, node(id).options.core));
  }
}

void Environment::crash(raft::NodeId id) {
  Node& target = node(id);
  target.core.reset();
  look_of(id).changed = {};
  if (witness_ != nullptr) witness_->crashed(id);
  if (target.options.as_server) crash_as_server(target);
  target.append_work.clear();
  target.apply_work.clear();
  (void)in_flight_.take(id, [](const Envelope& envelope) { return !crosses_network(envelope); });
}

Status Environment::restart(raft::NodeId id) {
  Node& target = node(id);
  if (target.core) return invalid("node " + hex(id.value) + " is up");
  target.storage->set_config(target.storage->newest.config());
  look_of(id).changed = {};
  RAFT_TRY(open(target));
  if (witness_ != nullptr) witness_->began(*target.core, true);
  return ok();
}

// Copies the node's state into `look`. It copies only the log entries that have changed.
void Environment::look_at(const Node& node, NodeLook& look) const {
  look.stored = node.storage->hard_state();
  look.leads = false;
  look.commit = {};
  look.term = {};
  look.halted.clear();
  if (!node.core) {
    if (look.changed != NodeLook::kUnchanged) look.log = node.storage->log();
    return;
  }
  const raft::RawNode& core = *node.core;
  const raft::Index first = core.first_index();
  raft::Index next = std::max(look.changed, first);
  if (look.changed.value == 0 || first < look.log.first_index() || first > look.log.end_index()) {
    look.changed = {};
    look.log.reset(first);
    next = first;
  } else {
    look.log.compact_through(raft::previous_index(first));
    look.log.truncate_from(next);
    next = look.log.end_index();
  }
  for (; next <= core.last_index(); next = raft::next_index(next))
    look.log.push_back(core.entry(next));
  look.commit = core.commit();
  look.term = core.term();
  look.leads = core.role() == raft::Role::kLeader;
  if (core.halted() != nullptr) look.halted = core.halted();
}

void Environment::observe_safety() {
  looks_.resize(nodes_.size());
  for (std::size_t i = 0; i < nodes_.size(); ++i) look_at(nodes_[i], looks_[i]);
  safety_.look(looks_);
  for (NodeLook& look : looks_) look.changed = NodeLook::kUnchanged;
}

void Environment::check_safety() {
  observe_safety();
  for (const std::string& violation : safety_.violations()) write_line("violated: " + violation);
}

}  // namespace interact
