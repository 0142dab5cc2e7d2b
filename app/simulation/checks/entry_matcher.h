// Checks log matching (paper 5.3) by induction. Suppose that each entry (index, term) has the same
// content and the same predecessor in every log. Then logs that share an entry share all earlier
// entries, so it is enough to check each entry once.
#pragma once

#include <vector>

#include "app/simulation/checks/model.h"
#include "app/simulation/cluster/chunked.h"

namespace check {

class EntryMatcher {
 public:
  // With kDiskLogMatching, violations name the disk of a node instead of the node.
  explicit EntryMatcher(Property property) : property_(property) {}

  // Checks the consecutive entries in the fact. `log` supplies the entry before them.
  // If `unknown_base` is set, the term of the entry just before the start of `log` is unknown.
  void seen(const sim::Fact& fact, const NodeLog& log, bool unknown_base, Findings& findings);

 private:
  static constexpr Term kUnknown{UINT64_MAX};
  struct Known {
    raft::EntryPtr entry;
    Term previous = kUnknown;
    Source source;
  };

  static bool is_before(const Known& known, Term term) { return known.entry->term < term; }
  const Known* find(const raft::Entry& entry) const;

  // `previous` is the term of the entry before `entry`, or kUnknown.
  void match(const sim::Fact& fact, const raft::EntryPtr& entry, Term previous, Findings& findings);

  Property property_;
  // These two tables keep one copy of each entry, by index. first_ has the first entry seen at an
  // index. others_ has the entries with that index but another term, sorted by term. Other terms
  // are rare, unless many leaders in a row commit nothing.
  sim::SparseTable<Known> first_;
  sim::SparseTable<std::vector<Known>> others_;
};

}  // namespace check
