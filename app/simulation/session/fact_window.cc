#include "app/simulation/session/fact_window.h"

#include <utility>

#include "app/simulation/session/session.h"

namespace session {
namespace {

static_assert(sim::kMaxNodes <= UINT8_MAX);
std::uint8_t small(raft::NodeId node) { return static_cast<std::uint8_t>(node.value); }

// True for the fields that only starts, membership changes and snapshot chunks use.
bool says_still_more(const sim::Fact& fact) {
  return fact.chunk != 0 || fact.chunks != 0 || fact.base.value != 0 || fact.base_term.value != 0 ||
         fact.config != raft::ConfState{};
}

bool says_more(const sim::Fact& fact) {
  return fact.has_core || !fact.entries.empty() || !fact.text.empty() || fact.detail.index() != 0 ||
         fact.kind == sim::FactKind::kDurable;
}

// Prefetches memory into the cache.
void fetch(const void* memory, std::size_t bytes) {
  if (memory == nullptr) return;
  constexpr std::size_t kLine = 64;
  for (std::size_t at = 0; at < bytes; at += kLine) {
    __builtin_prefetch(static_cast<const char*>(memory) + at);
  }
}

}  // namespace

FactWindow::Kept::Kept(const sim::Fact& fact) : id(fact.id), event(fact.event) {
  if (says_still_more(fact)) {
    whole = std::make_unique<sim::Fact>(fact);
    return;
  }
  if (says_more(fact)) {
    more =
        std::make_unique<More>(More{fact.core, fact.has_core, fact.entries, fact.detail, fact.text,
                                    fact.durable_term, fact.durable_vote, fact.durable_applied});
  }
  cause = fact.cause;
  at = fact.at;
  message = fact.message;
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

sim::Fact FactWindow::Kept::fact() const {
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
    fact.durable_applied = more->durable_applied;
  }
  fact.id = id;
  fact.cause = cause;
  fact.event = event;
  fact.at = at;
  fact.node = {node};
  fact.client = client;
  fact.kind = kind;
  fact.message = message;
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
  while (looked_at_.size() + kept_.size() > kFactWindow) {
    if (!looked_at_.empty()) {
      looked_at_.pop_front();
      continue;
    }
    // The oldest facts have left the cache, and waiting for each one would cost more than adding a
    // fact. So prefetch them in two stages: first the fact, then the memory that it points to.
    constexpr std::size_t kAhead = 12;
    fetch(&kept_[2 * kAhead], sizeof(Kept));
    const Kept& soon = kept_[kAhead];
    fetch(soon.content.get(), sizeof(raft::Message));
    fetch(soon.more.get(), sizeof(More));
    kept_.pop_front();
  }
}

void FactWindow::add(const sim::Fact& fact) {
  kept_.emplace_back(fact);
  limit();
}

void FactWindow::add_all(FactWindow later) {
  for (const sim::Fact& fact : later.looked_at_) kept_.emplace_back(fact);
  for (Kept& fact : later.kept_) kept_.push_back(std::move(fact));
  limit();
}

const std::deque<sim::Fact>& FactWindow::list() const {
  for (; !kept_.empty(); kept_.pop_front()) looked_at_.push_back(kept_.front().fact());
  return looked_at_;
}

std::uint64_t FactWindow::first_event() const {
  return looked_at_.empty() ? kept_.front().event : looked_at_.front().event;
}

void FactWindow::clear() {
  looked_at_.clear();
  kept_.clear();
}

void FactWindow::cut_behind(std::uint64_t event) {
  while (!kept_.empty() && kept_.back().event > event) kept_.pop_back();
  while (kept_.empty() && !looked_at_.empty() && looked_at_.back().event > event) {
    looked_at_.pop_back();
  }
}

}  // namespace session
