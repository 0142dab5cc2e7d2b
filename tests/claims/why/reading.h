// A reader of one answer of `why`. It reads the clauses in order, and remembers what "it", "the
// entry" and "that term" mean by now. It knows the run, but none of the code that answered.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/addons/own_raft/trace_checks/trace_check.h"
#include "app/explaining/why/question.h"
#include "app/simulation/checks/differences.h"
#include "tests/claims/book.h"
#include "tests/claims/tried_run.h"

namespace claims {

// A node's latest election.
struct Ballot {
  NodeId candidate;
  const Fact* start = nullptr;
  bool pre_vote = false;
  std::uint64_t term = 0;  // the term that its requests carry

  bool is_request(const Fact& fact, NodeId voter) const;
  bool is_reply(const Fact& fact, NodeId voter) const;
};

// A way on, after it was played.
struct PlayedWay {
  const sim::ClusterView& end;
  sim::Instant start;
  std::vector<session::RecordedCommand> commands;
  // The instant of the deed that is being read, and of all that were read.
  sim::Instant when = start;
  std::set<sim::Instant> named{};
};

// What an answer was made from, if not from the built-in core.
struct Source {
  bool own_core = false;
  bool is_trace = false;
  std::vector<const check::TraceRecord*> lines{};  // those of the trace, up to the question
  std::vector<check::Difference> differences{};
  std::vector<check::Violation> violations{};  // those of the trace
};
inline const Source kBuiltInCore;

struct Reading {
  const TriedRun& record;
  const sim::ClusterView& view;
  why::Question question;
  Event now = view.position.events;
  const Source* source = &kBuiltInCore;

  NodeId it = question.node;
  EntryName entry{question.entry.index.value, question.entry.term.value};
  std::optional<EntryName> entry_of_lines{};  // set if a later sentence turns to another entry
  Event then = now;                           // the moment that a clause in the past tense is about
  const Fact* act = nullptr;  // what the last clause told: a refusal, a loss, a step down
  std::optional<Ballot> ballot{}, ballot_of_lines{};
  std::uint64_t that_term = 0;
  bool condition_holds = true;  // what the answer says of the condition that is being read
  PlayedWay* way = nullptr;

  const NodeState& node(NodeId id) const { return record.node(id, now); }
  NodeId leader() const { return record.leader(now); }
  bool exists(NodeId id) const { return lists(record.nodes(now), id); }
  bool runs(NodeId id) const { return exists(id) && node(id).runs(); }
  bool any_node(const std::function<bool(NodeId)>& is) const;
  bool holds(NodeId id, EntryName name) const { return record.holds(id, name, now); }
  bool is_committed(EntryName name) const;  // with term 0: any entry at that index
  // Completes a bare index with the term of the entry that is being talked about, or the leader's.
  EntryName meant(EntryName name) const;
  // True if the user's code, a mistake, a lost disk or a violation has voided Raft's guarantees.
  bool has_broken_rules() const;

  const Fact* last(const std::function<bool(const Fact&)>& fits, Event from = 0) const {
    return record.last(from, now, fits);
  }
  // Returns the last fact that fits among those at this instant, or null.
  const Fact* at(sim::Instant tick, const std::function<bool(const Fact&)>& fits) const;
  const sim::MessageView* in_flight(std::uint64_t id) const;
  const sim::LinkView& link(NodeId from, NodeId to) const;
  // True if messages cross the link in a trial.
  bool is_open(NodeId from, NodeId to) const;
  // Returns true if the trial agrees. A copy of an own core costs processes, and a trace does not
  // know all that the run knows, so their answers are compared only with the record.
  bool survives(const std::function<bool(const sim::Cluster&)>& attempt) const {
    return source != &kBuiltInCore || attempt(record.cluster(now));
  }
  // True if the leader has an acknowledgement for this index, or has stored it itself.
  bool counts(NodeId leader, NodeId id, std::uint64_t index) const;
  bool has_acknowledgement(NodeId leader, NodeId id, std::uint64_t index) const;
  Ballot ballot_of(NodeId candidate) const;
  // The members at the node that has applied the most.
  const raft::ConfState& newest_members() const;
  // True if the node runs and can exchange messages with a majority of its voters.
  bool reaches_majority(NodeId id) const;
  // True if the node runs, is a voter, and has no trouble with its disk.
  bool may_lead(NodeId id) const;
  bool is_candidate(NodeId id) const;
  // True if the node's log is too old to win, or if too many voters have turned down its election.
  bool is_hopeless(NodeId id) const;
  // True for the leader, unless a later one has written to a log, and for the newest log.
  bool is_best(NodeId id) const;
};

using WhyBook = Book<std::reference_wrapper<Reading>>;

bool goes(const Fact& fact, FactKind kind, NodeId from, NodeId to);
// Returns the last fact since the start of the election that fits, or null.
const Fact* in_election(const Reading& r, const Ballot& ballot,
                        const std::function<bool(const Fact&)>& fits);
// The same among the things that the voter did on a request of this election.
const Fact* reaction(const Reading& r, const Ballot& ballot, NodeId voter,
                     const std::function<bool(const Fact&)>& fits);
// True if the words fit the entry: they name its key, or say that it is empty or changes the
// members.
bool describes(const std::string& words, const raft::EntryPtr& entry);
bool is_newer(EntryName a, EntryName b);  // §5.4.1
// True if `have` of `need` is the count in one half of the members, and falls short there.
bool falls_short(const raft::ConfState& members, const std::function<bool(NodeId)>& counts,
                 std::uint64_t have, std::uint64_t need);

// Adds the claim of a condition, beside which the answer says "yes" or "NO".
void condition(WhyBook& book, std::string_view key,
               const std::function<bool(const Reading&)>& is_so);
void add_entry_claims(WhyBook& book);
void add_copy_claims(WhyBook& book);
void add_derived_claims(WhyBook& book);
void add_unreported_claims(WhyBook& book);
void add_election_claims(WhyBook& book);
void add_vote_claims(WhyBook& book);
void add_obstacle_claims(WhyBook& book);
void add_value_claims(WhyBook& book);
void add_request_claims(WhyBook& book);
void add_way_claims(WhyBook& book);

}  // namespace claims
