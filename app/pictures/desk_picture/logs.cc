#include "app/pictures/desk_picture/logs.h"

#include <algorithm>

#include "app/simulation/analysis/entries.h"

namespace scene {

std::uint64_t last_index(const sim::ClusterView& view) {
  std::uint64_t last = 0;
  for (const sim::NodeView& node : view.nodes) last = std::max(last, node.last.value);
  return last;
}

const sim::NodeView* longest_log(const sim::ClusterView& view) {
  const sim::NodeView* longest = nullptr;
  for (const sim::NodeView& node : view.nodes) {
    if (node.log != nullptr && (longest == nullptr || node.last > longest->last)) longest = &node;
  }
  return longest;
}

// Log Matching (§5.3): logs with the same term at an index are equal up to that index.
bool logs_agree_on(const sim::ClusterView& view, std::uint64_t first, std::uint64_t last) {
  const sim::NodeView* longest = longest_log(view);
  return longest != nullptr &&
         std::all_of(view.nodes.begin(), view.nodes.end(), [&](const sim::NodeView& node) {
           const std::uint64_t end = std::min(node.last.value, last);
           if (node.log == nullptr || end < first) return true;
           const raft::Term own = analysis::term_at(view, node, {end}),
                            other = analysis::term_at(view, *longest, {end});
           return own == other || own.value == 0 || other.value == 0;
         });
}

}  // namespace scene
