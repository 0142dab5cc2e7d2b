// Compaction and snapshots of a member, modelled on kv/log_gc.cc and kv/server_snapshot.cc. A
// snapshot's data is the term of each entry that it replaces.
#include <algorithm>
#include <charconv>
#include <string_view>
#include <utility>

#include "app/checking/explore/member.h"

namespace explore {

using raft::Index;

namespace {

// A compaction entry of the search holds this prefix and an index. The search ignores the
// compaction entries that servers wrote before it began.
constexpr std::string_view kCompaction = "search: compact to ";

}  // namespace

Index Member::compaction_in(const raft::Entry& entry) {
  if (!entry.data.starts_with(kCompaction)) return {};
  Index index;
  const char* end = entry.data.data() + entry.data.size();
  std::from_chars(entry.data.data() + kCompaction.size(), end, index.value);
  return index;
}

bool Member::receives_state() const {
  return std::any_of(driver_.pending().begin(), driver_.pending().end(), [](const auto& pending) {
    return pending.write.staged || pending.write.snapshot != nullptr;
  });
}

bool Member::compact(Effects& out) {
  if (applied_ < core_.first_index()) return false;
  const bool done =
      core_.propose(std::string(kCompaction) + std::to_string(applied_.value)).has_value();
  drain(out);
  return done;
}

void Member::compact_through(Index index) {
  const bool first_time = offer_ == nullptr;
  if (first_time) offer_ = std::make_unique<Offer>();
  offer_->first = raft::next_index(index);
  if (first_time) core_ = core_.clone(*offer_, nullptr);
}

// Like a server, the member ignores a snapshot that it does not need. It stores any other snapshot
// before it passes the message to the core.
void Member::receive_snapshot(const raft::Message& message) {
  const Index index = message.snapshot->index;
  const bool again =
      bounds_->mistakes.has(raft::Mistake::kSnapshotReplacesLog) && index >= applied_;
  const Index held = std::min(core_.commit(), core_.last_index());
  if (message.term < core_.term() || receives_state() || (index <= held && !again)) return;
  Write write;
  write.staged = message;
  write.applied = applied_;
  write.members = core_.status().config;
  driver_.start_write(std::move(write));
}

void Member::install(const raft::Snapshot& snapshot) {
  applied_ = snapshot.index;
  history_ = snapshot.data;
  goal_ = std::max(goal_, snapshot.index);
  compact_through(snapshot.index);
  offer_->made = nullptr;
}

void Member::put_on_disk(const Write& write) {
  if (write.state) disk_.state = *write.state;
  raft::EntryList& log = disk_.log;
  if (write.snapshot != nullptr) {
    log.reset(raft::next_index(write.snapshot->index));
    disk_.before = write.snapshot->term;
  }
  if (!write.entries.empty()) {
    const Index first = write.entries.front()->index;
    if (first <= log.last_index()) log.truncate_from(first);
    for (const raft::EntryPtr& entry : write.entries) log.push_back(entry);
  }
  if (write.compacted >= log.first_index() && write.compacted <= log.last_index()) {
    disk_.before = log.at(write.compacted)->term;
    log.compact_through(write.compacted);
  }
  if (write.applied > disk_.applied) {
    disk_.applied = write.applied;
    disk_.members = write.members;
  }
}

}  // namespace explore
