#include "app/checking/explore/same.h"

#include <algorithm>
#include <vector>

namespace explore {
namespace {

bool same_entries(const std::vector<raft::EntryPtr>& a, const std::vector<raft::EntryPtr>& b) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](const auto& one, const auto& other) {
    return one->term == other->term && one->index == other->index && one->type == other->type &&
           one->data.empty() == other->data.empty();
  });
}

}  // namespace

bool same(const raft::Message& a, const raft::Message& b) {
  return a.type == b.type && a.from == b.from && a.to == b.to && a.term == b.term &&
         a.log_term == b.log_term && a.index == b.index && a.commit == b.commit &&
         a.commit_term == b.commit_term && a.reject == b.reject && a.reject_hint == b.reject_hint &&
         a.context == b.context && same_entries(a.entries, b.entries);
}

}  // namespace explore
