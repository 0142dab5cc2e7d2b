#include "kv/server.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "kv/built_in_core.h"

namespace kv {

Server::Server(ServerState state, std::unique_ptr<Core> node, std::unique_ptr<Store> store)
    : ServerState(std::move(state)), node_(std::move(node)), store_(std::move(store)) {}

Result<Server> Server::open(Options options, std::unique_ptr<Store> store, raft::Observer* observer,
                            const MakeCore& make_core) {
  options.raft.applied = store->applied();
  RAFT_TRY_ASSIGN(Rows rows, store->load_rows());
  RAFT_TRY_ASSIGN(Sessions sessions, store->load_sessions());
  const auto built_in = [&]() -> Result<std::unique_ptr<Core>> {
    RAFT_TRY_ASSIGN(raft::RawNode node, raft::RawNode::create(options.raft, *store, observer));
    return std::unique_ptr<Core>(std::make_unique<BuiltInCore>(std::move(node)));
  };
  RAFT_TRY_ASSIGN(std::unique_ptr<Core> node,
                  make_core ? make_core(options.raft, *store, observer) : built_in());
  Server server({}, std::move(node), std::move(store));
  server.dialect_ = options.raft.dialect;
  server.take_options(options);
  server.machine_ = StateMachine(std::move(rows), std::move(sessions));
  server.applied_ = server.store_->applied();
  server.compact_goal_ = raft::previous_index(server.store_->first_index());
  server.counted_from_ = server.counted_to_ = server.compact_goal_;
  server.watch(options.watcher);
  server.does(Rule::kStarts);
  if (server.watcher_ == nullptr) return server;
  if (const auto stored = server.store_->initial_state(); stored && stored->lost_end)
    server.does(Rule::kFindsDamage, stored->lost_end->index.value);
  return server;
}

void Server::watch(Watcher* watcher) {
  watcher_ = watcher;
  node_->watch(watcher);
}

Server Server::clone(std::unique_ptr<Store> store, raft::Observer* observer) const {
  struct Expected : ServerState {
    void *node = nullptr, *store = nullptr, *watcher = nullptr;
  };
  static_assert(sizeof(Server) == sizeof(Expected),
                "what is added to a server belongs into ServerState, or its copies lack it");
  std::unique_ptr<Core> node = node_->clone(*store, observer);
  return Server(*this, std::move(node), std::move(store));
}

const char* Server::halted() const { return halted_.empty() ? node_->halted() : halted_.c_str(); }

void Server::halt(std::string reason) {
  if (halted_.empty()) halted_ = std::move(reason);
}

void Server::tick() {
  watch_disk();
  forget_dropped_compaction();
  node_->tick();
  maintenance_due_ = true;
  if (!reads_.empty()) expire_lost_reads();
  collect_log();
  if (node_->role() != raft::Role::kLeader) return sender_.stop(*store_);
  if (sender_.idle()) return;
  // Wait this long for a silent follower, since it may be restarting.
  const std::uint64_t patience = 5 * election_tick_;
  sender_.tick(*store_, node_->status(), options_.snapshot, compact_goal_, patience,
               election_tick_);
  report_transfers();
}

void Server::take_options(const Options& options) {
  options_ = options.server;
  election_tick_ = options.raft.election_tick;
  mistakes_ = options.raft.mistakes;
  sender_.set_mistakes(mistakes_);
  if (figure_2()) sender_.follow_figure_2(election_tick_);
}

void Server::reconfigure(const Options& options) {
  take_options(options);
  node_->reconfigure(options.raft);
}

// ---------------------------------------------------------------- requests

// Checks the store and the leadership first, since only the leader's term and configuration matter.
ErrorKind Server::check(const Header& header) const {
  if (const auto& store = header.store) {
    if (asks(Rule::kOtherStore, *store != node_->id(), store->value))
      return ErrorKind::kStoreNotMatch;
  }
  if (asks(Rule::kNotLeader, node_->role() != raft::Role::kLeader)) return ErrorKind::kNotLeader;
  if (const auto& term = header.term) {
    // As in TinyKV, a header is stale if its term is lower by two or more.
    const bool stale = term->value + 2 <= node_->term().value;
    if (asks(Rule::kStaleHeader, stale, term->value)) return ErrorKind::kStaleCommand;
  }
  if (const auto& version = header.conf_version) {
    const bool other = *version != store_->conf_version();
    if (asks(Rule::kOtherConfig, other, *version)) return ErrorKind::kEpochNotMatch;
  }
  return ErrorKind::kNone;
}

void Server::request(Ticket ticket, const Header& header, const Command& command, ReadWay way) {
  Answer answer;
  answer.ticket = ticket;
  if (!is_read(command.op)) way = ReadWay::kLog;
  if (node_->reads_by_log() && way != ReadWay::kLocal) way = ReadWay::kLog;
  // Without a no-op, only an entry shows that the leader knows of all commits (section 8).
  if (figure_2() && way != ReadWay::kLocal) way = ReadWay::kLog;
  bool local = way == ReadWay::kLocal;
  // Mistake: the leader reads its own rows, although it may have been deposed.
  if (wrong(Mistake::kLocalRead) && is_read(command.op) && node_->role() == raft::Role::kLeader)
    local = true;
  // Any node answers a local read, unless the request names another store.
  if (!local || (header.store && *header.store != node_->id())) answer.error = check(header);
  if (asks(Rule::kReadsLocally, local && answer.error == ErrorKind::kNone)) {
    answer.output = machine_.read(command);
    answer.index = applied_;
  } else if (answer.error == ErrorKind::kNotLeader) {
    answer.hint = node_->leader();
  } else if (answer.error == ErrorKind::kNone && way != ReadWay::kLog) {
    std::optional<raft::ReadMode> mode;
    if (way == ReadWay::kIndex) mode = raft::ReadMode::kSafe;
    if (way == ReadWay::kLease) mode = raft::ReadMode::kLease;
    return ask_for_index(ticket, {command, {}, {}, {}}, mode);
  } else if (answer.error == ErrorKind::kNone) {
    return propose(std::move(answer), header, command);
  }
  answers_.push_back(std::move(answer));
}

// Appends the request to the log, or gives `answer` with the reason why not.
void Server::propose(Answer answer, const Header& header, Command command) {
  if (command.client != 0) command.session_limit = options_.session_limit;
  bool whole = true;
  if (wrong(Mistake::kOversizeAppendIsCut)) whole = false;
  command.whole = whole && command.op == Op::kAppend;
  for (Command& part : command.ops) part.whole = whole && part.op == Op::kAppend;
  const bool admitted = admit_write(header, command);
  if (admitted && check_limits(command) && node_->propose(encode(command)))
    return remember(answer.ticket, command);
  answer.error = admitted ? ErrorKind::kDropped : ErrorKind::kSessionExpired;
  answers_.push_back(std::move(answer));
  if (wrong(Mistake::kSlowLeaderStepsDown)) return;
  if (figure_2()) return;
  // A hanging disk keeps max_uncommitted_size exceeded, and watch_disk() needs a new entry to time
  // the others. An empty one always fits.
  const bool all_timed = ticks_waiting_for_disk_ > election_tick_ && pace_.open.empty() &&
                         pace_.seen == node_->last_index();
  if (admitted && all_timed) (void)node_->propose({});
}

// Remembers the proposal that was just appended, to answer the ticket later.
void Server::remember(Ticket ticket, const Command& command) {
  const raft::Index index = node_->last_index();
  if (wrong(Mistake::kOpenRequestIsRefused)) refuse_from(index);
  pending_.push_back(
      {node_->term(), index, ticket, command.client, command.sequence, is_read(command.op)});
}

// Refuses the requests that wait at this index or later, since this log has lost their entries.
// That is wrong: another node may still have such an entry, and commit it as leader.
void Server::refuse_from(raft::Index index) {
  for (; !pending_.empty() && pending_.back().index >= index; pending_.pop_back())
    refuse_stale(pending_.back().ticket);
}

std::vector<Answer> Server::take_answers() { return std::exchange(answers_, {}); }

// True if the outcome of `pending` is known once entry `index` of `term` is committed. That holds
// for every entry of an older term: it is either applied already, or it would follow an entry of a
// newer term, which no log allows. An entry of a newer term has to wait for a commit in that term
// or a later one.
bool Server::is_settled(const Pending& pending, raft::Index index, raft::Term term) const {
  // Mistake: requests past the end of the new leader's log keep waiting.
  if (wrong(Mistake::kOpenRequestIsRefused)) return pending.index <= index;
  return std::pair(pending.term, pending.index) <= std::pair(term, index);
}

// Each proposal has one outcome: its entry is applied, or it never will be.
void Server::answer(raft::Index index, raft::Term term, const Output& output) {
  while (!pending_.empty() && is_settled(pending_.front(), index, term)) {
    const Pending pending = pending_.front();
    pending_.pop_front();
    if (pending.index == index && pending.term == term) {
      give_result(pending.ticket, output, index);
    } else {
      answer_unapplied(pending);
    }
  }
}

// Answers a request whose entry will never be applied. Another copy of it may have been applied;
// then its session has the result, and the request must not be refused.
void Server::answer_unapplied(const Pending& pending) {
  const auto session = sessions().find(pending.client);
  bool done =
      !pending.reads && session != sessions().end() && session->second.sequence == pending.sequence;
  if (wrong(Mistake::kOpenRequestIsRefused)) done = false;
  if (asks(Rule::kProposalReplaced, !done, pending.index.value, pending.term.value)) {
    return refuse_stale(pending.ticket);
  }
  const Result<Output> output = decode_output(session->second.result);
  give_result(pending.ticket, output ? *output : Output{}, session->second.index);
}

void Server::give_result(Ticket ticket, const Output& output, raft::Index index) {
  const ErrorKind error = output.too_large ? ErrorKind::kTooLarge
                          : output.expired ? ErrorKind::kSessionExpired
                                           : ErrorKind::kNone;
  answers_.push_back({ticket, error, raft::kNoNode, output, index});
}

void Server::refuse_stale(Ticket ticket) {
  answers_.push_back({ticket, ErrorKind::kStaleCommand, raft::kNoNode, {}, {}});
}

// ---------------------------------------------------------------- the Ready loop

// Entries after a snapshot wait until it is installed. They also wait for a new term that a full
// disk has not taken: after a crash, the node would follow a leader of an older term that lacks
// them.
bool Server::apply_waits_for_write() const {
  if (unwritten_install_ != nullptr) return true;
  if (!unwritten_log_ || !unwritten_log_->hard_state) return false;
  if (wrong(Mistake::kApplyOvertakesTerm)) return false;
  const Result<raft::InitialState> stored = store_->initial_state();
  return stored && stored->hard_state.term < unwritten_log_->hard_state->term;
}

bool Server::has_work() const {
  const bool can_apply = !to_apply_.empty() && !unwritten_apply_ && !apply_waits_for_write();
  return halted_.empty() && (node_->has_ready() || can_apply || receiver_.needs_round(*node_));
}

Result<Round> Server::persist_ready() {
  if (receiver_.needs_round(*node_)) receiver_.hand_over_late(as_receiver());
  raft::Ready ready = node_->ready();
  take_read_states(ready.read_states);
  Round round;
  round.number = next_round_++;
  if (watcher_ != nullptr) watcher_->took(ready, round.number);
  round.messages = std::move(ready.messages);
  start_transfers(round.messages);
  SnapshotReceiver::Decided received;
  if (ready.snapshot != nullptr || receiver_.is_deciding())
    received = receiver_.decided(*node_, ready);
  std::vector<ChunkAnswer>& owed = received.answers;
  // A new commit index alone causes no transaction. It is written with the next one.
  const std::optional<raft::HardState> hard_state = hard_state_writer_.to_store(ready, mistakes_);
  const bool writes = raft::needs_write(ready);
  if (writes) {
    // Merge this write with those that did not fit on the disk earlier.
    if (!unwritten_log_) unwritten_log_.emplace();
    if (hard_state) unwritten_log_->hard_state = hard_state;
    if (auto disk = node_->take_disk()) unwritten_log_->core_disk = std::move(disk);
    std::vector<raft::EntryPtr>& entries = unwritten_log_->entries;
    if (ready.snapshot) {
      unwritten_log_->snapshot = received.install;
      unwritten_install_ = ready.snapshot;
      entries.clear();
    }
    if (!ready.entries.empty()) {
      const raft::Index first = ready.entries.front()->index;
      while (!entries.empty() && entries.back()->index >= first) entries.pop_back();
      entries.insert(entries.end(), ready.entries.begin(), ready.entries.end());
    }
  }
  answer_reads();
  if (!ready.committed_entries.empty()) take_committed(ready.committed_entries, round);
  // Most rounds only send heartbeats or their replies. They wait for nothing, so they end here.
  if (!unwritten_log_ && outstanding_.empty() && owed.empty() &&
      ready.messages_after_sync.empty()) {
    if (watcher_ != nullptr) watcher_->finished(round.number);
    node_->persisted(ready.id);
    return round;
  }
  round.joined = !writes && owed.empty() && joins_last_round(ready);
  if (!round.joined) {
    outstanding_.push_back({ready.id, round.number, writes, std::move(ready.messages_after_sync),
                            std::move(owed), true, ready.snapshot != nullptr});
  }
  RAFT_TRY(write_waiting(round));
  finish_rounds();
  return round;
}

// Mistake term-and-vote-in-two-writes: a crash between the two leaves the new vote in the old term.
Status Server::write_vote_first(const LogWrite& write) {
  if (!write.hard_state) return ok();
  RAFT_TRY_ASSIGN(const raft::InitialState stored, store_->initial_state());
  LogWrite vote;
  vote.hard_state = stored.hard_state;
  vote.hard_state->vote = write.hard_state->vote;
  return store_->write_log(vote);
}

bool Server::found_no_room(const Status& written) const {
  return asks(Rule::kDiskFull, !written && written.error().code == Code::kUnavailable);
}

bool Server::must_halt(const Status& written) const {
  if (written) return false;
  bool halts = true;
  // Mistake: go on, although nobody knows what the disk holds after a failed sync.
  if (wrong(Mistake::kSyncErrorIgnored) && written.error().code == Code::kIo) halts = false;
  return asks(Rule::kDiskFails, halts);
}

// Committed entries wait for the new term, and one of them may be the compaction that makes room.
// So the term and the vote go ahead of the entries that do not fit. The replies still wait for all.
Status Server::write_term_alone() {
  if (unwritten_install_ != nullptr || unwritten_log_->core_disk || !apply_waits_for_write())
    return ok();
  RAFT_TRY_ASSIGN(const raft::InitialState stored, store_->initial_state());
  LogWrite term;
  term.hard_state = unwritten_log_->hard_state;
  term.hard_state->commit = stored.hard_state.commit;
  const Status written = store_->write_log(term);
  return !written && written.error().code == Code::kUnavailable ? ok() : written;
}

Status Server::write_waiting(Round& round) {
  if (!unwritten_log_) return ok();
  does(Rule::kWrites);
  Status written = ok();
  if (wrong(Mistake::kTermAndVoteInTwoWrites)) written = write_vote_first(*unwritten_log_);
  if (written) written = store_->write_log(*unwritten_log_);
  const bool is_full = found_no_room(written);
  if (is_full) written = write_term_alone();
  if (must_halt(written)) {
    halt("its disk did not take a write of the log");
    return written;
  }
  if (is_full) {
    note_room();
    return ok();
  }
  const LogWrite write = *std::exchange(unwritten_log_, std::nullopt);
  const raft::SnapshotPtr installed = std::exchange(unwritten_install_, nullptr);
  // Mistake: do not wait for the failed write.
  if (wrong(Mistake::kSyncErrorIgnored) && !written) {
    outstanding_.back().wrote = false;
    return ok();
  }
  round.wrote = true;
  if (!write.entries.empty()) {
    round.first = write.entries.front()->index;
    round.last = write.entries.back()->index;
  }
  round.installed = installed;
  if (installed) {
    if (Status read = take_over_installed(*write.snapshot); !read) {
      halt("the snapshot that it installed cannot be read back from its disk");
      return read;
    }
  }
  note_room();
  return ok();
}

// A node with a full disk keeps its promises but makes no new ones, and does not lead. It continues
// normally once there is space.
void Server::note_room() {
  const bool full = unwritten_log_.has_value() || unwritten_apply_.has_value();
  if (full == disk_is_full_) return;
  disk_is_full_ = full;
  update_may_lead();
}

void Server::update_may_lead() {
  node_->set_may_lead(!disk_is_full_ && !disk_is_stalled_,
                      disk_is_stalled_ ? raft::Reason::kDiskStalled : raft::Reason::kDiskFull);
}

void Server::log_durable(std::uint64_t number) {
  bool runs = halted_.empty();
  if (wrong(Mistake::kHaltedServerHeedsDisk)) runs = true;
  if (!runs) return;
  does(Rule::kWriteDurable);
  durable_round_ = number;
  ticks_waiting_for_disk_ = 0;
  if (std::exchange(disk_is_stalled_, false)) update_may_lead();
  finish_rounds();
}

// A round is finished when all writes up to its own are durable. A round that wrote nothing also
// waits for earlier writes: its reply to a duplicate append may confirm entries that are still
// being written.
void Server::finish_rounds() {
  while (!outstanding_.empty()) {
    Outstanding& first = outstanding_.front();
    if (first.wrote && first.number > durable_round_) return;
    for (raft::Message& message : first.after_sync) {
      synced_.push_back({std::move(message), first.number});
    }
    const Outstanding done = std::move(first);
    outstanding_.pop_front();
    if (done.installs) receiver_.installed();
    for (std::uint64_t later = 0; watcher_ != nullptr && later <= done.joined; ++later)
      watcher_->finished(done.number + later);
    if (done.of_raft) node_->persisted(done.id);
    for (const ChunkAnswer& answer : done.chunks) receiver_.durable(as_receiver(), answer);
  }
}

std::vector<raft::Message> Server::asks_behind(std::uint64_t round) const {
  std::vector<raft::Message> asks;
  if (outstanding_.empty() || outstanding_.back().number != round) return asks;
  const std::vector<raft::Message>& waiting = outstanding_.back().after_sync;
  std::copy_if(waiting.begin(), waiting.end(), std::back_inserter(asks),
               [](const raft::Message& message) {
                 return message.type == raft::MessageType::kVote ||
                        message.type == raft::MessageType::kPreVote;
               });
  return asks;
}

std::vector<SyncedMessage> Server::take_synced_messages() { return std::exchange(synced_, {}); }

void Server::take_committed(const std::vector<raft::EntryPtr>& entries, Round& round) {
  // Even if the option is off by now, no entry may overtake those that wait.
  if (!options_.defers_apply && deferred_.empty()) {
    to_apply_.insert(to_apply_.end(), entries.begin(), entries.end());
    return;
  }
  round.deferred = entries.back()->index;
  does(Rule::kDefersApply, entries.front()->index.value, round.deferred.value);
  deferred_.insert(deferred_.end(), entries.begin(), entries.end());
}

void Server::release_deferred(raft::Index last) {
  for (; !deferred_.empty() && deferred_.front()->index <= last; deferred_.pop_front())
    to_apply_.push_back(deferred_.front());
}

std::vector<std::pair<Ticket, raft::Index>> Server::awaiting_apply() const {
  std::vector<std::pair<Ticket, raft::Index>> waiting;
  const raft::Index commit = node_->held_commit();
  if (commit <= applied_) return waiting;
  for (const Pending& pending : pending_) {
    if (pending.index > commit) continue;
    const Result<raft::Term> term = node_->term_at(pending.index);
    if (term && *term == pending.term) waiting.emplace_back(pending.ticket, pending.index);
  }
  for (const auto& [ticket, read] : reads_) {
    if (read.index && *read.index > applied_) waiting.emplace_back(ticket, *read.index);
  }
  return waiting;
}

Result<std::optional<Applied>> Server::apply_committed() {
  if (unwritten_apply_) {
    does(Rule::kAppliesAgain, unwritten_apply_->what.first.value,
         unwritten_apply_->what.last.value);
    return write_apply();
  }
  if (to_apply_.empty() || apply_waits_for_write()) return std::optional<Applied>();
  Applied done;
  done.entries = std::exchange(to_apply_, {});
  done.first = done.entries.front()->index;
  done.last = done.entries.back()->index;
  bool has_gap = done.first != raft::next_index(applied_);
  if (wrong(Mistake::kPageLimitSkips)) has_gap = false;
  if (has_gap) {
    halt("a committed entry was never handed to its state machine");
    return Error{Code::kCorruption, "a committed entry was never handed to the state machine"};
  }
  does(Rule::kApplies, done.first.value, done.last.value);
  // Hold the new answers back until the write has succeeded.
  std::vector<Answer> before = std::exchange(answers_, {});
  ApplyWrite write;
  for (const raft::EntryPtr& entry : done.entries) RAFT_TRY(apply_entry(*entry, write));
  write.applied = done.last;
  write.applied_term = done.entries.back()->term;
  const raft::Index through = compactable(compact_goal_, done.last);
  if (through >= store_->first_index()) {
    write.compact_to = through;
    done.compacted = through;
  }
  unwritten_apply_ = UnwrittenApply{std::move(write), std::move(done), std::move(answers_)};
  if (through >= store_->first_index()) {
    if (const auto term = store_->term(through)) unwritten_apply_->compacted_term = *term;
  }
  answers_ = std::move(before);
  return write_apply();
}

// Applies one entry in memory, adds its changes to `write`, and answers the requests that it
// settles.
Status Server::apply_entry(const raft::Entry& entry, ApplyWrite& write) {
  Output output;
  if (entry.type != raft::EntryType::kNormal) {
    apply_change(entry, write);
  } else if (!entry.data.empty()) {
    Result<Command> command = decode(entry.data);
    if (!command) {
      halt("a committed entry of its log cannot be read");
      return command.error();
    }
    if (watcher_ != nullptr && (command->repeats || machine_.has_applied(*command)))
      does(Rule::kRepeatedRequest, entry.index.value, command->client);
    bool skips_repeats = true;
    if (wrong(Mistake::kNoDedupe)) skips_repeats = false;
    const std::size_t rows = write.rows.size(), sessions = write.sessions.size();
    output = machine_.apply(*command, entry.index, skips_repeats, write);
    if (watcher_ != nullptr) report_effects(*command, entry.index, write, rows, sessions);
    if (const auto last = logged_.sequences.find(command->client);
        !is_read(command->op) && last != logged_.sequences.end() &&
        last->second <= command->sequence)
      logged_.sequences.erase(last);
    if (command->op == Op::kCompact && command->compact_index < entry.index)
      compact_goal_ = std::max(compact_goal_, command->compact_index);
  }
  answer(entry.index, entry.term, output);
  return ok();
}

void Server::report_effects(const Command& command, raft::Index index, const ApplyWrite& write,
                            std::size_t rows, std::size_t sessions) const {
  // Only a client's write that has run gets a session.
  if (write.sessions.size() > sessions && write.rows.size() == rows) {
    const auto row = machine_.rows().find(command.key);
    does(Rule::kChangesNoRow, index.value,
         row != machine_.rows().end() ? row->second.index.value : 0);
  }
  for (; sessions < write.sessions.size(); ++sessions) {
    const auto& [client, session] = write.sessions[sessions];
    if (!session) does(Rule::kDropsSession, index.value, client);
  }
}

Result<std::optional<Applied>> Server::write_apply() {
  Status written = ok();
  if (etcd()) written = store_->write_apply(unwritten_apply_->write);
  // The state machine is in memory, and only a snapshot stores it.
  if (figure_2()) note_unsaved(unwritten_apply_->write);
  if (found_no_room(written)) {
    bool is_ahead = !unwritten_apply_->undone;
    if (wrong(Mistake::kFullDiskKeepsRowsAhead)) is_ahead = false;
    if (is_ahead) {
      machine_.undo();
      logged_ = {};
      unwritten_apply_->undone = true;
    }
    note_room();
    return std::optional<Applied>();
  }
  if (must_halt(written)) {
    halt("its disk did not take a write of the state machine");
    return written.error();
  }
  UnwrittenApply done = *std::exchange(unwritten_apply_, std::nullopt);
  if (done.undone) machine_.redo(done.write);
  machine_.keep();
  answers_.insert(answers_.end(), std::make_move_iterator(done.answers.begin()),
                  std::make_move_iterator(done.answers.end()));
  applied_ = done.what.last;
  if (done.what.compacted.value > 0) {
    does(Rule::kCompacts, done.what.compacted.value, compact_goal_.value);
    log_compacted(done.what.compacted, done.compacted_term);
  }
  node_->applied(applied_);
  answer_reads();
  note_room();
  return std::optional<Applied>(std::move(done.what));
}

// ---------------------------------------------------------------- members

Result<ErrorKind> Server::change(const raft::ConfChange& change, bool first_version) {
  const bool leads = node_->role() == raft::Role::kLeader;
  if (asks(Rule::kChangeAtFollower, !leads)) return ErrorKind::kNotLeader;
  const Status proposed = node_->propose_conf_change(change, first_version);
  if (proposed) return ErrorKind::kNone;
  if (proposed.error().code == Code::kInvalidArgument) return proposed.error();
  return ErrorKind::kDropped;
}

// A change takes effect when it is applied, as in etcd, and is stored with the applied index
// (thesis section 4.1). An impossible change leaves the configuration as it is, on every member.
void Server::apply_change(const raft::Entry& entry, ApplyWrite& write) {
  const Result<raft::ConfChange> change = raft::decode_conf_change(entry.type, entry.data);
  if (!change) return;
  Result<raft::ConfState> config = node_->apply_conf_change(*change);
  const bool out_of_order =
      !config && change->leaves_joint() == node_->status().config.outgoing.empty();
  if (asks(Rule::kImpossibleChange, !config, entry.index.value, out_of_order ? 1 : 0)) return;
  sender_.members_changed(*store_, *config);
  write.config = *std::move(config);
  write.conf_version = write.conf_version.value_or(store_->conf_version()) + 1;
}

}  // namespace kv
