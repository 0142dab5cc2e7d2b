// The induction behind log matching (paper 5.3): if each entry (index, term) has one content and
// one predecessor wherever it is seen, logs that share an entry share all before it. So one look
// per entry is enough.
#pragma once

#include <vector>

#include "app/checking/checks/model.h"
#include "app/simulation/cluster/chunked.h"

namespace check {

class EntryMatcher {
 public:
  // `on_disks`: what the nodes' disks hold is compared, not their memory.
  explicit EntryMatcher(Property property, bool on_disks = false)
      : property_(property), on_disks_(on_disks) {}

  // The fact's node holds `entries` in a row; before the first of them `log` is as it was.
  // `unknown_base`: what stands before the first entry of `log` is not known.
  void seen(const sim::Fact& fact, const std::vector<raft::EntryPtr>& entries, const NodeLog& log,
            bool unknown_base, Findings& findings);

 private:
  static constexpr Term kUnknown{UINT64_MAX};
  struct Known {
    raft::EntryPtr entry;
    Term previous = kUnknown;
    Source source;
  };

  template <class List>
  static auto place_of(List& list, Term term);
  const Known* find(const raft::Entry& entry) const;

  // `previous`: the term of the entry before it, or kUnknown.
  void match(const sim::Fact& fact, const raft::EntryPtr& entry, Term previous, Findings& findings);

  Property property_;
  bool on_disks_;
  // By index, one per term: the first that was seen, and the others by term. They are few, unless
  // leaders follow each other without committing anything.
  sim::SparseTable<Known> first_;
  sim::SparseTable<std::vector<Known>> others_;
};

// disk-log-matching: the same of what the disks hold, as far as finished writes and starts tell.
class DiskLogChecks {
 public:
  void on_fact(const sim::Fact& fact, const Model& model, Findings& findings);

 private:
  EntryMatcher matcher_{Property::kDiskLogMatching, true};
};

}  // namespace check
