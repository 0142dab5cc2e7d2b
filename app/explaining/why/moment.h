// The words that all answers share about one moment of a run. What they say comes from the
// analysis.
#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/why/answer.h"
#include "app/simulation/analysis/derived.h"
#include "app/simulation/analysis/elections.h"
#include "app/simulation/analysis/entry_history.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/reach.h"

namespace why {

using analysis::Commit;
using analysis::Election;
using analysis::entry_in_log;
using analysis::goes;
using analysis::has_full_disk;
using analysis::has_newer_log;
using analysis::is_candidate;
using analysis::is_up;
using analysis::kUnreportedIndex;
using analysis::kUnreportedTerm;
using analysis::leads;
using analysis::Moment;
using analysis::progress_of;
using analysis::Shortfall;
using analysis::shortfall;
using analysis::Source;
using analysis::TraceReports;
using raft::NodeId;
using sim::Fact;
using sim::FactKind;
using sim::NodeView;
using words::phrase;
using words::Phrase;

// Returns the commands `campaign` up to the current position.
std::vector<analysis::Order> orders_in(const session::Session& session);

std::string tick_text(sim::Instant at);
// The cause gets its words when the answer is complete.
std::optional<Cause> cause_of(const Fact* fact);
// Appends the time of the fact to the clause, if there is a fact: "…, since tick 12.5".
Phrase since(const Phrase& clause, const Fact* fact);
void add_event(Answer& answer, const Fact* fact);
// Adds a condition to the answer, and returns `holds`.
bool require(Answer& answer, const Phrase& condition, bool holds);
// Lets `inner` explain the last condition of `answer`. Its reason is left to the caller.
void take_details(Answer& answer, Answer inner);

Phrase name_of(sim::Endpoint end);
// Returns a text such as "n5's append m12".
Phrase message_name(sim::Endpoint from, std::string_view type, std::uint64_t id);
// Names the message of the fact, or says "a message" if there is no fact.
Phrase message_name(const Fact* fact);

// The lines that entries, votes and requests have in common. Those that return an optional give
// nullopt if the node runs, or the links are open.
std::optional<NodeLine> not_running(const Moment& moment, const NodeView& node);
std::optional<NodeLine> closed(const Moment& moment, NodeId node, NodeId from, NodeId to);
// Like closed(), for both directions between the two nodes.
std::optional<NodeLine> blocked(const Moment& moment, NodeId node, NodeId other);
// The node is up as far as a trace reports, but has fallen silent.
std::optional<NodeLine> silent(const Moment& moment, const NodeView& node);
// The node has `what` in memory only: it writes it, or its disk is stalled.
NodeLine writing(const Moment& moment, const NodeView& node, const Phrase& what);
// Like writing() for an entry, which may have come inside a snapshot.
NodeLine writing_entry(const Moment& moment, const NodeView& node, raft::Index index);
// `message` is in flight to the node. Or it is the node's answer; the text then says "its answer".
NodeLine travelling(const Moment& moment, NodeId node, const sim::MessageView& message);
NodeLine lost(const Moment& moment, NodeId node, const Fact& drop);

// Adds the lines of the missing voters to `more`, those nearest to done first. If enough of them
// are under way to make a majority, it adds only as many as are needed.
void name_the_missing(Answer& answer, const Shortfall& shortfall);

}  // namespace why
