// Says what a trace does not report, so that no answer takes an unknown value for 0. The functions
// that return an optional give nullopt if the value is known, as it always is in a run.
#pragma once

#include <optional>
#include <string>

#include "app/explaining/why/moment.h"

namespace why {

enum class NodeValue : std::uint8_t { kTerm, kVote, kRole, kCommit, kApplied };
std::optional<Phrase> unreported(const Moment& moment, const NodeView& node, NodeValue value);
// The node's log at this index: whether it has an entry there, and of which term.
std::optional<Phrase> unreported_entry(const Moment& moment, const NodeView& node,
                                       raft::Index index);
// Who leads or seeks votes, and in which term.
std::optional<Phrase> unreported_leader(const Moment& moment);
// A trace shows the term and vote from before a crash, which the disk may lack.
bool may_have_forgotten(const Moment& moment, const NodeView& node);

// An answer that cannot even say whether the question's premise is true.
Answer not_reported(const Phrase& gap);
// A trace has no requests and no stores. These two answer the questions about them.
Answer request_in_trace();
Answer value_in_trace(const Moment& moment, const NodeView& node, const std::string& key);
// Adds on which assumption an answer has counted a majority.
void add_assumptions(const Moment& moment, Answer& answer);

}  // namespace why
