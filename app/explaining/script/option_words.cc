#include "app/explaining/script/option_words.h"

#include <set>
#include <string>

namespace script {

using words::phrase;
using words::Phrase;

Phrase option_meaning(std::string_view key) {
  if (key == "pre-vote")
    return phrase("A node asks whether it could win before it raises its term.");
  if (key == "check-quorum") return phrase("A leader steps down if no majority answers.");
  if (key == "answer-old-terms")
    return phrase("A node refuses a request of an older term, as in the paper.");
  if (key == "election-tick") return phrase("The election timeout, in ticks.");
  if (key == "equal-timeouts") return phrase("All nodes wait equally long before an election.");
  if (key == "heartbeat-tick") return phrase("Ticks between two heartbeats.");
  if (key == "apply-latency") return phrase("Ticks between commit and apply.");
  if (key == "log-gc-count") return phrase("Compact at this many entries. 0 is never.");
  if (key == "sync-latency") return phrase("Ticks that a disk needs to store a write.");
  if (key == "client-timeout") return phrase("Ticks until a client tries again.");
  if (key == "read-mode") return phrase("Whether a read asks a majority, or trusts a lease.");
  if (key == "tick-phase") return phrase("Whether all nodes tick together.");
  return {};
}

Phrase option_note(std::string_view key, const sim::ClusterView* view) {
  const auto add_value = [key](std::set<std::string>& values, const sim::ClusterConfig& config,
                               raft::NodeId node) {
    for (const sim::OptionValue& option : sim::option_values(config, node)) {
      if (option.key == key) values.insert(option.value);
    }
  };
  std::set<std::string> usual, here;
  add_value(usual, {}, raft::kNoNode);
  if (usual.empty()) return {};
  if (view != nullptr) {
    add_value(here, view->config, raft::kNoNode);
    for (const sim::NodeView& node : view->nodes) add_value(here, view->config, node.id);
  }
  const Phrase value = here.size() == 1 ? phrase("So far it is {1}.", *here.begin())
                                        : phrase("The default is {1}.", *usual.begin());
  const Phrase meaning = option_meaning(key);
  return meaning.empty() ? value : phrase("{1} {2}", meaning, value);
}

}  // namespace script
