// What all answers look up in one moment of a run: facts, messages, links and majorities.
#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/why/answer.h"

namespace why {

using raft::NodeId;
using sim::Fact;
using sim::FactKind;
using sim::NodeView;
using words::phrase;
using words::Phrase;

// Enough causes to reach the sender of a message, and what made it send.
inline constexpr std::size_t kLongestChain = 6;

// These stand in a request for a field that the trace does not report.
inline constexpr raft::Index kUnreportedIndex{UINT64_MAX};
inline constexpr raft::Term kUnreportedTerm{UINT64_MAX};

enum class Source : std::uint8_t { kBuiltIn, kOwnCore, kTrace };

// A run reports all of these. A trace reports those that it has lines for.
struct TraceReports {
  bool links = false;  // which are cut
  bool members = false;
  bool terms = false;                            // each change of a term
  bool votes = false, acknowledgements = false;  // their arrival
};

struct Moment {
  const sim::ClusterView& view;
  const std::deque<Fact>& facts;  // only the latest; a fact that is missing proves nothing
  // False if a mistake, a violation or a disk that lost data voids Raft's guarantees.
  bool keeps_rules = true;
  const sim::ClusterView* boot = nullptr;  // the nodes at tick 0; null if they are not known
  Source source = Source::kBuiltIn;
  TraceReports reports{true, true, true, true, true};
  std::vector<session::RecordedCommand> commands{};  // only those of an own core's run

  bool is_built_in() const { return source == Source::kBuiltIn; }
  bool is_trace() const { return source == Source::kTrace; }
  // True if the facts reach back to the boot, which itself has none.
  bool knows_whole_run() const { return facts.size() < session::kFactWindow; }
  // Returns the latest fact that fits and has an id of at least `from`, or null.
  const Fact* latest(const std::function<bool(const Fact&)>& fits, std::uint64_t from = 0) const;
  const Fact* latest(NodeId node, FactKind kind) const;
  // Returns the message that fits and is due first, or null. Held messages come last.
  const sim::MessageView* message(const std::function<bool(const sim::MessageView&)>& fits) const;
  const sim::LinkView* link(sim::Endpoint from, sim::Endpoint to) const;
  // True if this direction is not known to be cut or held.
  bool is_open(NodeId from, NodeId to) const;
  // True if the nodes are the same, or both directions between them are open.
  bool connected(NodeId a, NodeId b) const;
};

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
// Returns the arrival of the message that the node was handling when the fact happened, or null.
const Fact* arrival_behind(const Moment& moment, const Fact& fact);
// Names the message of the fact, or says "a message" if there is no fact.
Phrase message_name(const Fact* fact);
// Returns the arrival of the leader's order that started this election, or null.
const Fact* timeout_now_behind(const Moment& moment, const Fact& start);
bool is_up(const NodeView& node);
bool is_candidate(const NodeView& node);
// A paused leader still leads, but a halted one does not.
bool leads(const NodeView& node);
// True if the node runs, and every link to it is cut or held.
bool is_deaf(const Moment& moment, const NodeView& node);
// True if a write is waiting for room. A disk at its limit may still take writes into free pages.
bool has_full_disk(const NodeView& node);
bool goes(const sim::MessageView& message, NodeId from, NodeId to);
bool goes(const Fact& fact, NodeId from, NodeId to);

// The lines that entries, votes and requests have in common. Those that return an optional give
// nullopt if the node runs, or the links are open.
std::optional<NodeLine> not_running(const Moment& moment, const NodeView& node);
std::optional<NodeLine> closed(const Moment& moment, NodeId node, NodeId from, NodeId to);
// Like closed(), for both directions between the two nodes.
std::optional<NodeLine> blocked(const Moment& moment, NodeId node, NodeId other);
// The node has `what` in memory only: it writes it, or its disk is stalled.
NodeLine writing(const Moment& moment, const NodeView& node, const Phrase& what);
// `message` is in flight to the node. Or it is the node's answer; the text then says "its answer".
NodeLine travelling(const Moment& moment, NodeId node, const sim::MessageView& message);
NodeLine lost(const Moment& moment, NodeId node, const Fact& drop);

// A majority that is not reached. In a joint configuration, `voters` is the half that lacks it.
struct Shortfall {
  std::uint64_t have = 0, need = 0;
  std::vector<NodeId> voters;
  bool joint = false;
};
std::optional<Shortfall> shortfall(const raft::ConfState& members,
                                   const std::function<bool(NodeId)>& counts);
// Adds the lines of the missing voters that are nearest to done to `more`, as many as are needed.
void name_the_missing(Answer& answer, const Shortfall& shortfall);

}  // namespace why
