#include <algorithm>

#include "app/simulation/cluster/view.h"

namespace sim {

raft::Term CommittedTerms::at(raft::Index index) const {
  const auto span = std::partition_point(spans_.begin(), spans_.end(),
                                         [index](const Span& one) { return one.last < index; });
  return span == spans_.end() ? raft::Term{} : span->term;
}

void CommittedTerms::learn(const LogView& log, raft::Index first, raft::Index commit) {
  if (commit <= last() && at(commit).value == 0) return;
  // If two logs agree at an index, they agree before it (§5.3). So search back to the first match.
  raft::Index agreed = commit;
  for (; agreed >= first && agreed.value > 0; agreed = raft::previous_index(agreed)) {
    const raft::EntryPtr entry = log.entry(agreed);
    if (entry == nullptr || entry->term == at(agreed)) break;
  }
  if (agreed == commit) return;
  forget_after(agreed);
  while (last() < commit) {
    const raft::Index next = raft::next_index(last());
    extend(next, log.entry(next)->term);
  }
}

void CommittedTerms::forget_after(raft::Index index) {
  const raft::Term term = at(index);
  while (last() > index) spans_.pop_back();
  extend(index, term);
}

void CommittedTerms::extend(raft::Index last, raft::Term term) {
  if (last <= this->last()) return;
  if (spans_.empty() || spans_.back().term != term) spans_.push_back({last, term});
  spans_.back().last = last;
}

}  // namespace sim
