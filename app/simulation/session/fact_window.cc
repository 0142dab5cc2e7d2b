#include "app/simulation/session/fact_window.h"

#include <utility>

#include "app/simulation/session/session.h"

namespace session {
namespace {

constexpr std::size_t kReserve = kFactWindow / 4;

static_assert(sim::kMaxNodes <= UINT8_MAX);
std::uint8_t small(raft::NodeId node) { return static_cast<std::uint8_t>(node.value); }

// True if the fact uses a rare field: one for node starts, membership changes or snapshot chunks.
bool needs_whole(const sim::Fact& fact) {
  return fact.chunk != 0 || fact.chunks != 0 || fact.base.value != 0 || fact.base_term.value != 0 ||
         fact.config != raft::ConfState{};
}

bool needs_more(const sim::Fact& fact) {
  return fact.has_core || !fact.entries.empty() || !fact.text.empty() || fact.detail.index() != 0 ||
         fact.kind == sim::FactKind::kDurable;
}

void prefetch(const void* memory, std::size_t bytes) {
  if (memory == nullptr) return;
  constexpr std::size_t kLine = 64;
  for (std::size_t at = 0; at < bytes; at += kLine) {
    __builtin_prefetch(static_cast<const char*>(memory) + at);
  }
}

}  // namespace

FactWindow::Compact::Compact(const sim::Fact& fact) : id(fact.id), event(fact.event) {
  if (needs_whole(fact)) {
    whole = std::make_unique<sim::Fact>(fact);
    return;
  }
  if (needs_more(fact)) {
    more = std::make_unique<More>(More{fact.core, fact.has_core, fact.entries, fact.detail,
                                       fact.text, fact.durable_term, fact.durable_vote,
                                       fact.durable_commit, fact.durable_applied, fact.read_index});
  }
  cause = fact.cause;
  at = fact.at;
  message = fact.message;
  request = fact.request;
  message_type = fact.message_type;
  content = fact.content;
  client = fact.client;
  from_client = fact.from.client;
  to_client = fact.to.client;
  term = fact.term;
  commit = fact.commit;
  applied = fact.applied;
  last = fact.last;
  node = small(fact.node);
  from_node = small(fact.from.node);
  to_node = small(fact.to.node);
  vote = small(fact.vote);
  kind = fact.kind;
  role = fact.role;
  disk_lied = fact.disk_lied;
}

sim::Fact FactWindow::Compact::fact() const {
  if (whole) return *whole;
  sim::Fact fact;
  if (more) {
    fact.core = more->core;
    fact.has_core = more->has_core;
    fact.entries = more->entries;
    fact.detail = more->detail;
    fact.text = more->text;
    fact.durable_term = more->durable_term;
    fact.durable_vote = more->durable_vote;
    fact.durable_commit = more->durable_commit;
    fact.durable_applied = more->durable_applied;
    fact.read_index = more->read_index;
  }
  fact.id = id;
  fact.cause = cause;
  fact.event = event;
  fact.at = at;
  fact.node = {node};
  fact.client = client;
  fact.kind = kind;
  fact.message = message;
  fact.request = request;
  fact.message_type = message_type;
  fact.content = content;
  fact.from = {{from_node}, from_client};
  fact.to = {{to_node}, to_client};
  fact.term = term;
  fact.role = role;
  fact.vote = {vote};
  fact.commit = commit;
  fact.applied = applied;
  fact.last = last;
  fact.disk_lied = disk_lied;
  return fact;
}

void FactWindow::limit() {
  while (expanded_.size() + compact_.size() > kFactWindow) {
    if (expanded_.empty()) {
      reserve_.push_back(std::move(compact_.front()));
      compact_.pop_front();
    } else {
      reserve_.emplace_back(expanded_.front());
      expanded_.pop_front();
    }
    if (reserve_.size() <= kReserve) continue;
    // Freeing an old fact is slow because it is not in the CPU cache. So prefetch the facts that
    // are freed next, in two stages: first the fact, then the memory that it points to.
    constexpr std::size_t kAhead = 12;
    prefetch(&reserve_[2 * kAhead], sizeof(Compact));
    const Compact& soon = reserve_[kAhead];
    prefetch(soon.content.get(), sizeof(raft::Message));
    prefetch(soon.more.get(), sizeof(More));
    reserve_.pop_front();
    from_boot_ = false;
  }
}

void FactWindow::add(const sim::Fact& fact) {
  compact_.emplace_back(fact);
  limit();
}

void FactWindow::add_all(FactWindow later) {
  if (empty()) {
    later.from_boot_ = later.from_boot_ && from_boot_;
    *this = std::move(later);
    return;
  }
  for (Compact& fact : later.reserve_) compact_.push_back(std::move(fact));
  for (const sim::Fact& fact : later.expanded_) compact_.emplace_back(fact);
  for (Compact& fact : later.compact_) compact_.push_back(std::move(fact));
  limit();
}

void FactWindow::add_before(FactWindow earlier) {
  from_boot_ = true;  // from now on, `earlier` decides that
  earlier.add_all(std::move(*this));
  *this = std::move(earlier);
}

FactWindow FactWindow::up_to(std::uint64_t event) const {
  FactWindow copy;
  copy.from_boot_ = from_boot_;
  const auto add_compact = [&](const std::deque<Compact>& part) {
    for (auto one = part.begin(); one != part.end() && one->event <= event; ++one)
      copy.add(one->fact());
  };
  add_compact(reserve_);
  for (auto one = expanded_.begin(); one != expanded_.end() && one->event <= event; ++one)
    copy.add(*one);
  add_compact(compact_);
  return copy;
}

const std::deque<sim::Fact>& FactWindow::list() const {
  for (; !compact_.empty(); compact_.pop_front()) expanded_.push_back(compact_.front().fact());
  return expanded_;
}

bool FactWindow::lacks_facts() const {
  return !from_boot_ && expanded_.size() + compact_.size() < kFactWindow;
}

std::uint64_t FactWindow::first_id() const {
  if (!reserve_.empty()) return reserve_.front().id;
  return expanded_.empty() ? compact_.front().id : expanded_.front().id;
}

std::uint64_t FactWindow::first_event() const {
  if (!reserve_.empty()) return reserve_.front().event;
  return expanded_.empty() ? compact_.front().event : expanded_.front().event;
}

void FactWindow::clear() {
  reserve_.clear();
  expanded_.clear();
  compact_.clear();
  from_boot_ = false;
}

void FactWindow::cut_after(std::uint64_t event) {
  while (!compact_.empty() && compact_.back().event > event) compact_.pop_back();
  while (compact_.empty() && !expanded_.empty() && expanded_.back().event > event) {
    expanded_.pop_back();
  }
  while (!reserve_.empty() && reserve_.back().event > event) reserve_.pop_back();
  while (!reserve_.empty() && expanded_.size() + compact_.size() < kFactWindow) {
    if (expanded_.empty()) {
      compact_.push_front(std::move(reserve_.back()));
    } else {
      expanded_.push_front(reserve_.back().fact());
    }
    reserve_.pop_back();
  }
}

}  // namespace session
