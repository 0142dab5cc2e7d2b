#include "app/simulation/own_core/core.h"

#include <algorithm>
#include <utility>

#include "raft/membership.h"
#include "raft/stored_log.h"

namespace own {
namespace {

Error has_no_call() {
  return {Code::kUnavailable, "the protocol of one's own program has no call for it"};
}

// A Ready without writes takes no time. If each `advance` brings it again, the event never ends.
bool repeats_ready_for_ever(const Step& step, const OwnReady& ready) {
  constexpr int kMostRepeats = 1000;
  if (ready.hard_state || !ready.entries.empty() || ready.disk) return false;
  const Step* earlier = step.before;
  for (int repeats = 0; repeats < kMostRepeats; ++repeats, earlier = earlier->before) {
    if (earlier == nullptr || earlier->answer != step.answer) return false;
  }
  return true;
}

}  // namespace

std::unique_ptr<kv::Core> OwnCore::start(std::shared_ptr<Program> program, Votes told_votes,
                                         bool has_disk, const raft::Config& config,
                                         const kv::Store& store, raft::Observer* observer) {
  auto core = std::make_unique<OwnCore>(OwnState{}, store, observer);
  core->program_ = std::move(program);
  core->told_votes_ = std::move(told_votes);
  core->id_ = config.id;
  core->mistakes_ = config.mistakes;
  core->has_disk_ = has_disk;
  core->applied_ = config.applied;
  const auto stored = store.initial_state();
  const auto entries =
      store.entries(store.first_index(), raft::next_index(store.last_index()), raft::kNoLimit);
  const auto base = store.term(raft::previous_index(store.first_index()));
  if (!stored || !entries || !base) {
    core->halted_ = "its disk cannot be read";
    return core;
  }
  if (stored->lost_end) {
    // The `start` call has no way to describe a damaged log.
    core->halted_ = "its log is damaged, and its program cannot be told of that";
    return core;
  }
  core->hard_state_ = stored->hard_state;
  core->commit_ = stored->hard_state.commit;
  core->config_ = stored->config;
  core->base_term_ = *base;
  core->log_.reset(store.first_index());
  for (const raft::EntryPtr& entry : *entries) core->log_.push_back(entry);

  auto disk = has_disk ? store.load_core_disk() : std::string();
  if (!disk) {
    core->halted_ = disk.error().message;
    return core;
  }
  Start start;
  start.id = config.id;
  start.voters = stored->config.voters;
  start.election_tick = config.election_tick;
  start.heartbeat_tick = config.heartbeat_tick;
  raft::Rng rng = config.rng;
  start.seed = rng.next() >> 33U;  // 31 bits fit an integer in any language
  start.hard_state = stored->hard_state;
  start.applied = config.applied;
  start.entries = *entries;
  start.disk = *std::move(disk);
  if (store.first_index().value > 1) {
    auto snapshot = std::make_shared<raft::Snapshot>();
    snapshot->index = raft::previous_index(store.first_index());
    snapshot->term = *base;
    snapshot->config = stored->config;
    start.snapshot = std::move(snapshot);
  }
  (void)core->ask({call_start(start), nullptr});
  // A program with its own format need not read the vote from `hard_state`.
  if (start.disk.empty()) core->compare_start(stored->hard_state);
  return core;
}

std::unique_ptr<kv::Core> OwnCore::clone(const raft::Storage& storage,
                                         raft::Observer* observer) const {
  return std::make_unique<OwnCore>(static_cast<const OwnState&>(*this), storage, observer);
}

void OwnCore::halt(std::string why) {
  if (halted_.empty()) halted_ = std::move(why);
}

void OwnCore::note_refusal(const std::string& error) {
  // Limit the set, since each checkpoint copies it and a program may keep returning new error
  // texts.
  constexpr std::size_t kMostRemembered = 64;
  const bool repeated = refusals_.contains(error);
  if (refusals_.size() < kMostRemembered) refusals_.insert(error);
  notes_.push_back({.kind = kv::NoteKind::kRefuses, .why = error, .repeated = repeated});
}

std::string OwnCore::last_call() const { return at_ == nullptr ? "" : call_name(*at_); }

// ---------------------------------------------------------------- calls

std::shared_ptr<const OwnReady> OwnCore::ask(const Call& what) {
  static const auto kNone = std::make_shared<const OwnReady>();
  if (!halted_.empty() || !restart_due_.empty()) return nullptr;
  const Step* step = program_->ask(id_, at_, what.text);
  if (step->not_repeated) {
    restart_due_ = step->failure;
    return nullptr;
  }
  if (!step->printed.empty()) {
    std::string lines;
    for (const std::string& line : step->printed) lines += (lines.empty() ? "" : "\n") + line;
    notes_.push_back({.kind = kv::NoteKind::kPrinted, .why = std::move(lines)});
  }
  if (!step->failure.empty()) {
    halt("its program: " + step->failure);
    return nullptr;
  }
  at_ = step;
  Result<Answer> answer = read_answer(step->answer, numbers_, has_disk_);
  std::string wrong = answer ? "" : answer.error().message;
  if (answer && answer->ready) {
    wrong = open_ == nullptr ? fault_in(*answer->ready) : "has a Ready, though one is open";
    if (wrong.empty() && repeats_ready_for_ever(*step, *answer->ready))
      wrong = "has the same Ready again and again; leave out 'ready' when nothing is new";
  }
  if (!wrong.empty()) {
    // An invalid answer often results from a broken rule of Raft, so report that rule too.
    if (answer && answer->ready && what.message) {
      compare_with(expected_of(what.message.get()), standing(), what.message.get(), *answer->ready);
    }
    halt("its program's answer to " + call_name(*step) + " " + wrong + ": " +
         shortened(step->answer));
    return nullptr;
  }
  if (!answer->error.empty()) {
    if (step->before == nullptr) {
      halt("its program cannot start: " + answer->error);
      return nullptr;
    }
    note_refusal(answer->error);
  }
  const Standing before = standing();
  const std::optional<Expected> expected = expected_of(what.message.get());
  take_over(*answer, what.message.get());
  compare_with(expected, before, what.message.get(), answer->ready ? *answer->ready : *kNone);
  if (!halted_.empty()) return nullptr;
  return answer->ready ? answer->ready : kNone;
}

void OwnCore::call(Call what) {
  if (takes_calls()) {
    (void)ask(what);
  } else {
    waiting_.push_back(std::move(what));
  }
}

// Called when the server has done all the work of the program's current Ready.
void OwnCore::advance() {
  open_.reset();
  stage_ = Stage::kNone;
  (void)ask({call_plain("advance"), nullptr});
  while (stage_ == Stage::kNone && !waiting_.empty() && halted_.empty()) {
    const Call next = std::move(waiting_.front());
    waiting_.pop_front();
    (void)ask(next);
  }
}

Status OwnCore::campaign() {
  call({call_plain("campaign"), nullptr});
  return ok();
}

Status OwnCore::propose(std::string data) {
  Call what{call_propose(data), nullptr};
  if (!takes_calls()) {
    // The proposal is queued, so its result is not reported to the caller.
    waiting_.push_back(std::move(what));
    return ok();
  }
  const auto ready = ask(what);
  const bool taken = ready != nullptr && !ready->entries.empty();
  return taken ? ok() : Status(Error{Code::kUnavailable, "its program did not take the proposal"});
}

Status OwnCore::propose_conf_change(const raft::ConfChange& change, bool /*first_version*/) {
  const bool single = change.changes.size() == 1 && !change.enters_joint() &&
                      (change.changes.front().type == raft::ConfChangeType::kAddNode ||
                       change.changes.front().type == raft::ConfChangeType::kRemoveNode);
  if (!single) return has_no_call();
  call({call_change("change", change.changes.front()), nullptr});
  return ok();
}

Result<raft::ConfState> OwnCore::apply_conf_change(const raft::ConfChange& change) {
  if (change.changes.size() != 1) return has_no_call();
  RAFT_TRY_ASSIGN(raft::ConfState after, raft::changed_config(config_, change, log_.last_index()));
  (void)ask({call_change("apply_change", change.changes.front()), nullptr});
  config_ = std::move(after);
  tell({.kind = raft::EventKind::kConfigChanged, .members = config_.voters});
  return config_;
}

Status OwnCore::read_index(std::string /*context*/, std::optional<raft::ReadMode> /*mode*/) {
  return has_no_call();
}

Status OwnCore::transfer_leader(raft::NodeId to) {
  call({call_transfer(to), nullptr});
  return ok();
}

Status OwnCore::forget_leader() { return has_no_call(); }

Status OwnCore::set_timer(std::uint64_t /*ticks*/) { return has_no_call(); }

Status OwnCore::step(const raft::Message& message) {
  offered_ = message.type == raft::MessageType::kSnapshot ? message.snapshot : nullptr;
  call({call_step(message), std::make_shared<const raft::Message>(message)});
  return ok();
}

// The program learns the result of a snapshot from the receiver's reply.
void OwnCore::report_snapshot(raft::NodeId peer, bool /*delivered*/) {
  snapshots_sent_.erase(peer);
}

// Does nothing, since the program decides whether it leads. If the disk is full, the open Ready
// waits to be written.
void OwnCore::set_may_lead(bool /*may_lead*/, raft::Reason /*reason*/) {}

// The program gets its options only at its start.
void OwnCore::reconfigure(const raft::Config& /*config*/) {}

void OwnCore::compacted(raft::Index through, raft::Term term) {
  log_.compact_through(through);
  base_term_ = term;
  raft::Snapshot snapshot;
  snapshot.index = through;
  snapshot.term = term;
  snapshot.config = config_;
  call({call_compact(snapshot), nullptr});
}

// ---------------------------------------------------------------- the open Ready

bool OwnCore::has_ready() const {
  if (!halted_.empty() || !restart_due_.empty()) return false;
  if (stage_ == Stage::kWrite || stage_ == Stage::kApply) return true;
  return !snapshots_wanted_.empty() && storage_->snapshot().has_value();
}

raft::Ready OwnCore::ready() {
  raft::Ready out;
  out.id.number = next_ready_++;
  // The server drops an offered snapshot that the next Ready does not take.
  const raft::SnapshotPtr offered = std::exchange(offered_, nullptr);
  if (stage_ == Stage::kWrite) {
    out.hard_state = open_->hard_state;
    out.entries = open_->entries;
    if (open_->snapshot != nullptr) out.snapshot = offered;
    unwritten_disk_ = open_->disk;
    out.must_sync = out.hard_state || !out.entries.empty() || open_->disk;
    for (const raft::Message& message : open_->messages) {
      if (message.type == raft::MessageType::kSnapshot) {
        // Do not resend a snapshot that is in flight.
        if (snapshots_sent_.count(message.to) == 0) snapshots_wanted_.push_back(message);
      } else {
        out.messages_after_sync.push_back(message);
      }
    }
    stage_ = Stage::kWriting;
    writing_ = out.id.number;
  } else if (stage_ == Stage::kApply) {
    out.committed_entries = to_apply();
    stage_ = Stage::kApplying;
  }
  if (soft_state_.role != raft::Role::kLeader) snapshots_wanted_.clear();
  if (snapshots_wanted_.empty()) return out;
  // This call makes the server create a snapshot.
  const Result<raft::SnapshotPtr> made = storage_->snapshot();
  if (!made) return out;
  for (raft::Message& message : std::exchange(snapshots_wanted_, {})) {
    if (!snapshots_sent_.insert(message.to).second) continue;
    message.snapshot = *made;
    out.messages.push_back(std::move(message));
  }
  return out;
}

void OwnCore::persisted(const raft::ReadyId& id) {
  if (stage_ != Stage::kWriting || id.number < writing_) return;
  remember_votes(*open_);
  stage_ = Stage::kApply;
  if (!open_->committed.empty() && open_->committed.front()->index <= applied_) {
    const raft::Index again = std::min(applied_, open_->committed.back()->index);
    notes_.push_back({.kind = kv::NoteKind::kAppliesAgain, .entry = again});
  }
  if (to_apply().empty()) advance();
}

// Leaves out entries that are applied already. After a restart, some programs hand out all
// committed entries again.
std::vector<raft::EntryPtr> OwnCore::to_apply() const {
  std::vector<raft::EntryPtr> out = open_->committed;
  std::erase_if(out, [this](const raft::EntryPtr& entry) { return entry->index <= applied_; });
  return out;
}

void OwnCore::applied(raft::Index index) {
  applied_ = index;
  if (stage_ == Stage::kApplying && index >= open_->committed.back()->index) advance();
}

// ---------------------------------------------------------------- status

Result<raft::Term> OwnCore::term_at(raft::Index index) const {
  return raft::stored_term(log_, base_term_, index);
}

raft::NodeStatus OwnCore::status() const {
  raft::NodeStatus status;
  status.id = id_;
  status.hard_state = hard_state_;
  status.hard_state.commit = commit_;
  status.soft_state = soft_state_;
  status.applied = applied_;
  status.timer = timer_.value_or(raft::Timer{});
  status.votes = votes_;
  status.config = config_;
  status.halted = halted();
  if (soft_state_.role != raft::Role::kLeader) return status;
  for (const raft::NodeId member : raft::member_ids(config_)) {
    raft::Progress progress;
    if (const auto told = progress_.find(member); told != progress_.end()) {
      progress.match = told->second.match;
      progress.next = told->second.next;
      progress.recently_active = true;
    }
    if (snapshots_sent_.count(member) != 0) progress.state = raft::ProgressState::kSnapshot;
    status.progress.emplace_back(member, std::move(progress));
  }
  return status;
}

std::uint64_t OwnCore::hidden_state() const {
  const std::uint64_t calls = at_ == nullptr ? 0 : at_->digest;
  return calls + static_cast<std::uint64_t>(stage_) + 8 * waiting_.size();
}

}  // namespace own
