#include "app/explaining/explain/gone_entries.h"

#include <algorithm>

#include "app/simulation/analysis/facts.h"

namespace explain {

namespace {

// How many of the newest entries of each log are tracked. Older entries are committed, and are not
// shown one by one.
constexpr std::size_t kTail = 64;
// A key moment normally hides the removed entries, but not if it comes within this time after their
// removal. The unit is thousandths of a tick.
constexpr std::uint64_t kTogether = 3000;

void put(std::map<std::uint64_t, raft::EntryPtr>& tail, const raft::EntryPtr& entry) {
  tail[entry->index.value] = entry;
  while (tail.size() > kTail) tail.erase(tail.begin());
}

}  // namespace

void GoneEntries::take(raft::NodeId node, std::uint64_t first, bool crash,
                       const sim::Position& at) {
  Tail& tail = tails_[node];
  // A damaged log also loses entries that are not tracked, so a list of the rest would mislead.
  if (crash && !wiped_.contains(node) && !tail.contains(first))
    tail.erase(tail.lower_bound(first), tail.end());
  for (auto entry = tail.lower_bound(first); entry != tail.end(); entry = tail.erase(entry)) {
    list_.push_back({node, entry->first, entry->second->term, entry->second, crash,
                     crash && wiped_.contains(node)});
    when_.push_back(at);
  }
}

// After a disk fault or another crash, the disk no longer shows what this crash alone has lost.
void GoneEntries::forget_crash(raft::NodeId node) {
  crashed_.erase(node);
  for (std::size_t i = list_.size(); i-- > 0;) {
    if (list_[i].node == node && list_[i].crash) drop(i);
  }
}

void GoneEntries::drop(std::size_t place) {
  list_.erase(list_.begin() + static_cast<std::ptrdiff_t>(place));
  when_.erase(when_.begin() + static_cast<std::ptrdiff_t>(place));
}

void GoneEntries::see(const sim::Fact& fact) {
  const sim::Position at{fact.at, fact.event};
  switch (fact.kind) {
    case sim::FactKind::kAppend:
      for (const raft::EntryPtr& entry : fact.entries) put(tails_[fact.node], entry);
      return;
    case sim::FactKind::kTruncate:
      return take(fact.node, fact.core.index.value, false, at);
    case sim::FactKind::kSnapshot:
      tails_[fact.node].clear();
      return;
    case sim::FactKind::kCrash:
      forget_crash(fact.node);
      crashed_[fact.node] = at;
      wiped_.erase(fact.node);
      if (std::holds_alternative<sim::DiskLost>(fact.detail)) wiped_.insert(fact.node);
      return;
    case sim::FactKind::kCommand:
      if (std::holds_alternative<sim::DiskFault>(fact.detail)) forget_crash(fact.node);
      return;
    case sim::FactKind::kHalt:
      // A node that fails while it starts reports no term, and shows nothing of its disk.
      if (fact.term.value != 0) return;
      tails_[fact.node].clear();
      return forget_crash(fact.node);
    case sim::FactKind::kStart:
    case sim::FactKind::kRestart:
      if (const auto crash = crashed_.extract(fact.node))
        take(fact.node, fact.last.value + 1, true, crash.mapped());
      tails_[fact.node].clear();
      for (std::size_t i = fact.entries.size() - std::min(fact.entries.size(), kTail);
           i < fact.entries.size(); ++i)
        put(tails_[fact.node], fact.entries[i]);
      return;
    default:
      return;
  }
}

void GoneEntries::update(const std::deque<sim::Fact>& facts, const sim::ClusterView& view,
                         const std::vector<session::Milestone>& moments) {
  for (auto fact = analysis::fact_after(facts, last_); fact != facts.end(); ++fact) {
    see(*fact);
    last_ = fact->id;
  }
  // The view of a crashed node shows what its disk kept. All later entries were lost.
  for (auto node = crashed_.begin(); node != crashed_.end();) {
    const sim::NodeView* there = view.node(node->first);
    if (there != nullptr && there->state == sim::NodeState::kDown &&
        !there->unknown.last.is_covered()) {
      take(node->first, there->last.value + 1, true, node->second);
      node = crashed_.erase(node);
    } else {
      ++node;
    }
  }
  for (std::size_t i = list_.size(); i-- > 0;) {
    const sim::Position& at = when_[i];
    // Search only the milestones after the removal, because a run may have many.
    bool over = false;
    for (auto moment = moments.rbegin();
         !over && moment != moments.rend() && moment->at.events > at.events; ++moment) {
      over = session::is_moment(moment->kind) && moment->at.at.millis > at.at.millis + kTogether &&
             moment->at.events < view.position.events;
    }
    if (over) drop(i);
  }
}

}  // namespace explain
