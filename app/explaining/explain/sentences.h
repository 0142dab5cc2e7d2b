// Short sentences for web pages, phones and the wall. One that describes the cluster fits one line
// of a phone.
#pragma once

#include <cstdint>
#include <string>

#include "app/simulation/cluster/view.h"

namespace explain {

// "n3 leads term 1. n2 is down."
std::string cluster_sentence(const sim::ClusterView& view);
// "follows n2", without the node's name.
std::string node_standing(const sim::ClusterView& view, const sim::NodeView& node);

// Describes the entry with this index in a node's log. Both texts are empty if the entry is
// unknown.
struct EntrySentences {
  std::string what, more;
};
EntrySentences entry_sentences(const sim::ClusterView& view, const sim::NodeView& node,
                               std::uint64_t index);
// The node that holds the newest entry: the leader, or else the node with the longest log.
const sim::NodeView* newest_log(const sim::ClusterView& view);

}  // namespace explain
