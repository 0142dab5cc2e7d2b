#include "app/support/words/lists.h"

#include "app/support/words/server_names.h"

namespace words {

// Both templates have their places swapped. So zh.po can tell them from those that join clauses.

Phrase with_item(const Phrase& list, const Phrase& item) {
  return list.empty() ? item : phrase("{2}, {1}", item, list);
}

Phrase node_list(const std::vector<raft::NodeId>& nodes) {
  Phrase list;
  for (const raft::NodeId node : nodes) {
    const Phrase name = Phrase::as_is(short_name(node));
    list = list.empty() ? name : phrase("{2} {1}", name, list);
  }
  return list;
}

Phrase named_nodes(const std::vector<raft::NodeId>& nodes) {
  Phrase others;
  for (std::size_t i = 0; i + 1 < nodes.size(); ++i)
    others = with_item(others, node_list({nodes[i]}));
  return others.empty() ? node_list(nodes) : phrase("{1} and {2}", others, nodes.back());
}

}  // namespace words
