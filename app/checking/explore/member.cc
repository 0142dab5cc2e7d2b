#include "app/checking/explore/member.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "raft/assert.h"
#include "raft/conduct.h"
#include "raft/conf_change.h"
#include "raft/quorum.h"

namespace explore {

using check::Property;
using raft::Index;
using raft::Message;
using raft::MessageType;
using raft::NodeId;
using raft::Term;

namespace {

// The data of every client write.
constexpr const char* kWrite = "x";

void found(Effects& out, Property property) {
  if (!out.broken && (out.heeded & only(property)) != 0) out.broken = property;
}

std::vector<NodeId> voters(std::uint64_t nodes) {
  std::vector<NodeId> out;
  for (std::uint64_t id = 1; id <= nodes; ++id) out.push_back({id});
  return out;
}

// Appends the voters as one byte, with a bit for each.
void append_voters(const raft::ConfState& members, const raft::NodeNames& names, std::string& out) {
  unsigned bits = 0;
  for (const NodeId voter : members.voters) bits |= 1u << names[voter.value];
  out.push_back(static_cast<char>(bits));
}

}  // namespace

// raft::Driver calls this host to write to the disk, send messages and apply entries.
struct Member::Host {
  Status write(raft::Ready& ready) {
    member.start_write(ready);
    return ok();
  }
  Status store(const Driver::Pending& done) {
    member.put_on_disk(done.write);
    member.voted(member.disk_.state.term, member.disk_.state.vote, out);
    if (done.write.staged) (void)member.core_.step(*done.write.staged);
    return ok();
  }
  Status send(std::vector<Message>& messages) {
    for (Message& message : messages) {
      member.look_at(message, out);
      out.sent.push_back(std::move(message));
    }
    return ok();
  }
  Status apply(const std::vector<raft::EntryPtr>& entries) {
    member.apply(entries, out);
    return ok();
  }

  Member& member;
  Effects& out;
};

Member::Member(NodeId id, const Bounds& bounds, const raft::MemoryStorage& nowhere)
    : bounds_(&bounds), nowhere_(&nowhere), id_(id), disk_(new_disk(bounds)), core_(start()) {}

Member::Disk Member::new_disk(const Bounds& bounds) {
  return {{}, raft::EntryList{}, {}, {}, {voters(bounds.nodes), {}, {}, {}, false}};
}

Member::Member(raft::RawNode core, const Bounds& bounds, const raft::MemoryStorage& nowhere)
    : bounds_(&bounds),
      nowhere_(&nowhere),
      id_(core.id()),
      disk_{{core.term(), core.vote(), core.commit()},
            raft::EntryList(core.first_index()),
            {},
            core.status().applied,
            core.status().config},
      applied_(disk_.applied),
      core_(std::move(core)) {
  disk_.before = term_at(raft::previous_index(core_.first_index()));
  for (Index i = core_.first_index(); i <= core_.last_index(); i = raft::next_index(i)) {
    disk_.log.push_back(core_.entry(i));
  }
  for (Index i{1}; i <= applied_; i = raft::next_index(i)) {
    history_ += static_cast<char>(term_at(i).value);
  }
  if (core_.first_index().value > 1) compact_through(raft::previous_index(core_.first_index()));
  ballot_ = {core_.term(), core_.vote()};
}

Member::Member(const Member& other, std::unique_ptr<Offer> offer, raft::Observer* observer)
    : bounds_(other.bounds_),
      nowhere_(other.nowhere_),
      id_(other.id_),
      disk_(other.disk_),
      driver_(other.driver_),
      hard_state_writer_(other.hard_state_writer_),
      applied_(other.applied_),
      history_(other.history_),
      goal_(other.goal_),
      offer_(std::move(offer)),
      ballot_(other.ballot_),
      core_(other.core_.clone(storage(), observer)) {}

Member Member::clone(raft::Observer* observer) const {
  return Member(*this, offer_ == nullptr ? nullptr : std::make_unique<Offer>(*offer_), observer);
}

const raft::Storage& Member::storage() const {
  if (offer_ != nullptr) return *offer_;
  return *nowhere_;
}

// The same settings as in sim::Cluster. No tick ever passes, so timer settings do not matter.
raft::Config Member::config() const {
  raft::Config config;
  config.id = id_;
  config.pre_vote = bounds_->pre_vote;
  if (bounds_->single_entries) config.max_size_per_message = 0;
  // This mistake has an effect only if the committed entries per Ready are limited.
  if (bounds_->mistakes.has(raft::Mistake::kPageLimitSkips))
    config.max_committed_size_per_ready = 1;
  config.mistakes = bounds_->mistakes;
  config.applied = disk_.applied;
  sim::follow_model(bounds_->rules, config);
  return config;
}

raft::RawNode Member::start() const {
  raft::MemoryStorage stored;
  stored.set_config(disk_.members);
  const Index first = disk_.log.first_index();
  if (first.value > 1) {
    const raft::Snapshot gone{raft::previous_index(first), disk_.before, disk_.members, {}};
    const Status begun = stored.apply_snapshot(std::make_shared<const raft::Snapshot>(gone));
    RAFT_ASSERT(begun.has_value());
  }
  const Status written = stored.append(disk_.log.range(first, disk_.log.end_index()));
  RAFT_ASSERT(written.has_value());
  raft::HardState state = disk_.state;
  state.commit = std::max(state.commit, disk_.applied);
  stored.set_hard_state(state);
  auto core = raft::RawNode::create(config(), stored, nullptr);
  RAFT_ASSERT(core.has_value());
  // The core now has its log in memory, so it no longer needs `stored`.
  return core->clone(storage(), nullptr);
}

Term Member::term_at(Index index) const {
  if (index.value > 0 && index.value <= history_.size() && index < core_.first_index()) {
    return {static_cast<unsigned char>(history_[index.value - 1])};
  }
  const auto term = core_.term_at(index);
  return term ? *term : Term{};
}

bool Member::holds(Index index, Term term) const {
  if (index < disk_.log.first_index()) return true;
  return disk_.log.contains(index) && disk_.log.at(index)->term == term;
}

bool Member::checked(const std::function<Status()>& call, Effects& out) {
  const Before before = this->before();
  const bool done = call().has_value();
  if (core_.role() == raft::Role::kLeader && before.role != raft::Role::kLeader) out.has_won = true;
  drain(out);
  compare(before, out);
  return done;
}

bool Member::act(MoveKind kind, std::uint32_t with, const Message* message, Effects& out) {
  switch (kind) {
    case MoveKind::kCampaign:
      return checked([&] { return core_.campaign(); }, out);
    case MoveKind::kPropose:
      return checked([&] { return core_.propose(kWrite); }, out);
    case MoveKind::kChange:
      return checked([&] { return propose_change({with}); }, out);
    case MoveKind::kTransfer:
      return checked([&] { return core_.transfer_leader({with}); }, out);
    case MoveKind::kCompact:
      return compact(out);
    case MoveKind::kRead: {
      const bool done = core_.read_index(read_name(with)).has_value();
      drain(out);
      return done;
    }
    case MoveKind::kSync:
      if (writes() > 0) sync(out);
      break;
    case MoveKind::kCrash:
      crash(out);
      break;
    case MoveKind::kDeliver:
    case MoveKind::kDuplicate:
      if (message->type == MessageType::kSnapshot) {
        receive_snapshot(*message);
      } else {
        checked([&] { return core_.step(*message); }, out);  // the core may refuse the message
      }
      break;
  }
  return true;
}

Status Member::propose_change(NodeId member) {
  raft::ConfChange change;
  const bool votes = raft::is_voter(core_.status().config, member);
  change.changes.push_back(
      {votes ? raft::ConfChangeType::kRemoveNode : raft::ConfChangeType::kAddNode, member});
  return core_.propose_conf_change(change);
}

Index Member::answered() const {
  if (core_.role() != raft::Role::kLeader) return {};
  for (Index i = applied_; i >= core_.first_index(); i = raft::previous_index(i)) {
    const raft::EntryPtr entry = core_.entry(i);
    if (entry->term != core_.term()) return {};
    if (entry->data == kWrite && entry->type == raft::EntryType::kNormal) return i;
  }
  return {};
}

void Member::sync(Effects& out) {
  Host host{*this, out};
  checked([&] { return driver_.finish_write(core_, host); }, out);  // this host never fails
}

void Member::crash(Effects& out) {
  driver_.crash();
  hard_state_writer_ = {};
  if (bounds_->lost_disks) disk_ = new_disk(*bounds_);
  applied_ = disk_.applied;
  history_.resize(applied_.value);
  goal_ = raft::previous_index(disk_.log.first_index());
  offer_.reset();
  if (goal_.value > 0) {
    offer_ = std::make_unique<Offer>();
    offer_->first = disk_.log.first_index();
  }
  core_ = start();
  if (core_.term() < disk_.state.term) found(out, Property::kMonotonic);
  voted(core_.term(), core_.vote(), out);
  drain(out);
}

// Handles Readies until the core has no more. After each Ready, it compacts the log or makes a
// snapshot if that is due.
void Member::drain(Effects& out) {
  Host host{*this, out};
  raft::Ready ready;
  while (core_.has_ready()) {
    (void)driver_.handle_ready(core_, host, ready);  // this host never fails
    out.reads.insert(out.reads.end(), ready.read_states.begin(), ready.read_states.end());
    if (!ready.committed_entries.empty() && goal_ >= core_.first_index()) {
      compact_through(std::min(goal_, applied_));
    }
    if (offer_ != nullptr && std::exchange(offer_->wanted, false)) {
      offer_->made = std::make_shared<const raft::Snapshot>(
          raft::Snapshot{applied_, term_at(applied_), core_.status().config, history_});
    }
  }
}

// As in the server, the applied index goes to the disk with the next write.
void Member::start_write(raft::Ready& ready) {
  const std::optional<raft::HardState> state = hard_state_writer_.to_store(ready, core_.mistakes());
  if (!raft::needs_write(ready)) return;
  if (ready.snapshot != nullptr) install(*ready.snapshot);
  Write write;
  write.snapshot = ready.snapshot;
  if (offer_ != nullptr) write.compacted = raft::previous_index(offer_->first);
  write.state = state;
  write.entries = std::move(ready.entries);
  write.applied = applied_;
  write.members = core_.status().config;
  driver_.start_write(std::move(write));
}

std::optional<raft::HardState> Member::delayed_state() const {
  raft::Ready next;
  next.must_sync = true;
  return raft::HardStateWriter(hard_state_writer_).to_store(next, core_.mistakes());
}

void Member::apply(const std::vector<raft::EntryPtr>& entries, Effects& out) {
  if (entries.front()->index != raft::next_index(applied_)) {
    found(out, Property::kAppliedEqualsLog);
  }
  for (const raft::EntryPtr& entry : entries) {
    if (!holds(entry->index, entry->term)) found(out, Property::kDurableBeforeAck);
    history_.resize(entry->index.value - 1);
    history_ += static_cast<char>(entry->term.value);
    goal_ = std::max(goal_, compaction_in(*entry));
    if (entry->type == raft::EntryType::kNormal) continue;
    const auto change = raft::decode_conf_change(entry->type, entry->data);
    // All members ignore an invalid change.
    if (change) (void)core_.apply_conf_change(*change);
  }
  applied_ = entries.back()->index;
}

// Checks that a message acknowledges only what is durable, like
// app/simulation/checks/durability.cc.
void Member::look_at(const Message& message, Effects& out) {
  if (message.reject) return;
  const raft::HardState& state = disk_.state;
  if (message.type == MessageType::kVoteReply) {
    const bool kept =
        state.term > message.term || (state.term == message.term && state.vote == message.to);
    if (!kept) found(out, Property::kDurableBeforeAck);
    voted(message.term, message.to, out);
  } else if (message.type == MessageType::kAppendReply) {
    const bool of_this_log = message.term == core_.term() && message.index <= core_.last_index();
    const bool kept = of_this_log ? holds(message.index, term_at(message.index))
                                  : message.index <= disk_.log.last_index();
    if (!kept || message.term > state.term) found(out, Property::kDurableBeforeAck);
  }
}

void Member::voted(Term term, NodeId candidate, Effects& out) {
  if (candidate != raft::kNoNode) {
    const bool again = ballot_.term == term && ballot_.candidate != raft::kNoNode;
    if (again && ballot_.candidate != candidate) found(out, Property::kVoteOnce);
    if (term >= ballot_.term) ballot_ = {term, candidate};
  }
  // Forget a vote from before the stored term. The member could vote again in that older term only
  // if its term decreased, and another check reports that first.
  if (ballot_.term < disk_.state.term) ballot_ = {};
}

Member::Before Member::before() const {
  Before out{core_.role(), core_.term(),       core_.commit(),
             applied_,     core_.last_index(), core_.first_index()};
  if (out.role != raft::Role::kLeader) return out;
  for (Index i = core_.first_index(); i <= core_.last_index(); i = raft::next_index(i)) {
    out.log.push_back(term_at(i));
  }
  for (const auto& [node, peer] : core_.status().progress) {
    if (node != id_) out.matches.emplace_back(node, peer.match);
  }
  return out;
}

void Member::compare(const Before& before, Effects& out) const {
  if (core_.term() < before.term || core_.commit() < before.commit || applied_ < before.applied) {
    found(out, Property::kMonotonic);
  }
  const raft::NodeStatus status = core_.status();
  const raft::HardState& state = disk_.state;
  const auto& granted = status.votes.granted;
  const bool counts_own_vote = std::find(granted.begin(), granted.end(), id_) != granted.end();
  if (core_.role() == raft::Role::kCandidate && counts_own_vote &&
      (state.term < core_.term() || (state.term == core_.term() && state.vote != id_))) {
    found(out, Property::kDurableBeforeAck);
  }
  if (core_.role() != raft::Role::kLeader) return;
  compare_changes(before.last, out);
  for (const auto& [node, peer] : status.progress) {
    const bool counts = node == id_ && core_.commit() > before.commit &&
                        peer.match >= core_.commit() && core_.commit().value > 0;
    if (counts && !holds(core_.commit(), term_at(core_.commit()))) {
      found(out, Property::kDurableBeforeAck);
    }
  }
  if (before.role != raft::Role::kLeader || before.term != core_.term()) return;
  for (std::size_t i = 0; i < before.log.size(); ++i) {
    const Index at{before.first.value + i};
    if (term_at(at) != before.log[i]) found(out, Property::kLeaderAppendOnly);
  }
  for (const auto& [node, match] : before.matches) {
    const raft::Progress* peer = raft::find_progress(status.progress, node);
    if (peer != nullptr && peer->match < match) found(out, Property::kMonotonic);
  }
}

// A leader may append a membership change only after it has applied the previous one (thesis
// section 4.1).
void Member::compare_changes(Index last_before, Effects& out) const {
  std::uint64_t open = 0;
  for (Index i = raft::next_index(applied_); i <= core_.last_index(); i = raft::next_index(i)) {
    const raft::EntryPtr entry = core_.entry(i);
    if (entry->type == raft::EntryType::kNormal) continue;
    const bool own = i > last_before && entry->term == core_.term();
    if (own && open > 0) found(out, Property::kMembership);
    ++open;
  }
}

void Member::append_conduct(const raft::NodeNames& names, bool may_crash, std::string& out) const {
  using raft::append_number;
  core_.append_conduct(names, out);
  if (offer_ != nullptr) {
    append_number(offer_->first.value, out);
    append_number(offer_->made == nullptr ? 0 : offer_->made->index.value, out);
    out += history_;
  }
  append_number(applied_.value, out);
  out.push_back(static_cast<char>(names[ballot_.candidate.value]));
  append_number(ballot_.term.value, out);
  out.push_back(may_crash ? 1 : 0);
  append_number(writes(), out);
  if (writes() > 0) append_number(disk_.state.term.value, out);
  for (const auto& [write, id, waiting] : driver_.pending()) {
    append_number(write.snapshot == nullptr ? 0 : write.snapshot->index.value, out);
    out.push_back(write.staged ? 1 : 0);
    if (write.staged) raft::append_bytes(*write.staged, names, out);
    append_number(write.entries.size(), out);
    for (const raft::EntryPtr& entry : write.entries) {
      append_number(entry->index.value, out);
      raft::append_bytes(*entry, names, out);
    }
    // Pre-votes add Readies that write nothing. This tells which write each of them waits for.
    if (bounds_->pre_vote) append_number(driver_.pending().back().id.number - id.number, out);
    append_number(waiting.size(), out);
    for (const Message& message : waiting) raft::append_bytes(message, names, out);
  }
  if (may_crash) append_disk(names, out);
}

// Appends what a restart would find on the disk, now and after each further write.
void Member::append_disk(const raft::NodeNames& names, std::string& out) const {
  using raft::append_number;
  const auto append_state = [&](const std::optional<raft::HardState>& state) {
    out.push_back(state ? 1 : 0);
    if (!state) return;
    append_number(state->term.value, out);
    out.push_back(static_cast<char>(names[state->vote.value]));
    append_number(state->commit.value, out);
  };
  append_state(disk_.state);
  append_number(disk_.applied.value, out);
  if (bounds_->changes > 0) append_voters(disk_.members, names, out);
  append_number(disk_.log.size(), out);
  for (Index i = disk_.log.first_index(); i < disk_.log.end_index(); i = raft::next_index(i)) {
    raft::append_bytes(*disk_.log.at(i), names, out);
  }
  for (const Driver::Pending& pending : driver_.pending()) {
    const Write& write = pending.write;
    append_state(write.state);
    append_number(write.applied.value, out);
    append_number(write.compacted.value, out);
    if (bounds_->changes > 0) append_voters(write.members, names, out);
  }
  append_state(delayed_state());
}

}  // namespace explore
