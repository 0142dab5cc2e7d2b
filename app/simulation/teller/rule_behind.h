// The rule of Raft that explains an event, in one sentence for a class.
#pragma once

#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace words {

// Returns an empty phrase if no single rule does. It holds only for nodes without a mistake.
Phrase rule_behind(const sim::Fact& fact);
// The same for a run as `view` shows it, at the fact or just after it. It states no rule that has
// an exception there: it names the exception, or returns an empty phrase. A discreet rule never
// names one, because a lesson may hide it.
Phrase rule_behind(const sim::Fact& fact, const sim::ClusterView& view, bool is_discreet);

// False if a mistake is on, or if nobody knows the node's rules, as with an own core or a trace.
bool keeps_rules(const sim::ClusterView& view, raft::NodeId node);

// Few traces repeat the role in every line, so for them the view decides.
bool is_by_leader(const sim::Fact& fact, const sim::ClusterView& view);

}  // namespace words
