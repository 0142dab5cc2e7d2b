// A predicate is a condition that `expect`, `until` and goals test on a sim::ClusterView. A
// comparison is false if the view has no value to compare. That happens for a missing node, for an
// unknown request, and for progress at a node that is not the leader.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace scenario {

using sim::NodeId;

enum class Comparison : std::uint8_t { kEqual, kNotEqual, kLess, kAtMost, kMore, kAtLeast };
bool compare(std::uint64_t left, Comparison comparison, std::uint64_t right);
std::string_view comparison_text(Comparison comparison);

// The numbers of a node that predicates can compare. kLength counts the entries in its log. Only a
// leader has the last two, for each follower.
enum class Number : std::uint8_t {
  kTerm,
  kCommit,
  kApplied,
  kFirst,
  kLast,
  kDurable,
  kLength,
  kMatch,
  kNext
};
constexpr bool needs_follower(Number number) { return number >= Number::kMatch; }
std::string_view number_text(Number number);

// One side of a comparison, such as `commit n1` or `next n1 n3`.
struct Operand {
  Number number = Number::kTerm;
  NodeId node{}, follower{};
  bool operator==(const Operand&) const = default;
};
// It compares with `other` if that is set, and else with `value`.
struct NumberIs {
  Number number = Number::kTerm;
  NodeId node;
  Comparison comparison = Comparison::kEqual;
  std::uint64_t value = 0;
  NodeId follower{};
  std::optional<Operand> other{};

  Operand own() const { return {number, node, follower}; }
};

// What may follow `result rK = ok`: nothing, a text, absent, true or false.
struct AnyOutput {
  bool operator==(const AnyOutput&) const = default;
};
struct AbsentOutput {
  bool operator==(const AbsentOutput&) const = default;
};
using ExpectedOutput = std::variant<AnyOutput, std::string, AbsentOutput, bool>;

struct Predicate;
using PredicatePtr = std::shared_ptr<const Predicate>;  // never null

// clang-format off
struct LeaderIs   { NodeId node; };  // 0: any
struct NoLeader   {};
struct RoleIs     { NodeId node; sim::RoleName role = sim::RoleName::kNone; };
struct IsUp       { NodeId node; };
struct IsHalted   { NodeId node; };
struct VoteIs     { NodeId node; NodeId vote; };  // vote 0: none
struct LogIs      { NodeId node; std::vector<std::pair<raft::Index, raft::Term>> entries; };
struct ValueIs    { NodeId node; std::string key; std::optional<std::string> value; };  // nullopt: absent
struct ResultIs   { std::uint64_t request = 0; sim::Outcome outcome = sim::Outcome::kPending; std::string reason; ExpectedOutput output; };
struct InFlightIs { std::string type; sim::Endpoint from, to; Comparison comparison = Comparison::kEqual; std::uint64_t value = 0; };
struct ProgressIs { NodeId leader, follower; raft::ProgressState state = raft::ProgressState::kProbe; };
struct SnapshotsAre { NodeId from, to; Comparison comparison = Comparison::kEqual; std::uint64_t value = 0; };  // node 0: any
struct DisksAre   { raft::Index index; raft::Term term; Comparison comparison = Comparison::kEqual; std::uint64_t value = 0; };  // term 0: any
struct IsCommitted { raft::Index index; raft::Term term; };  // term 0: any
struct PeersAre   { NodeId node{}; Comparison comparison = Comparison::kEqual; std::uint64_t value = 0; };
struct VotersAre  { std::vector<NodeId> voters; };  // ascending
struct Converged  {};
struct Not        { PredicatePtr operand; };
struct And        { std::vector<PredicatePtr> operands; };  // two or more
struct Or         { std::vector<PredicatePtr> operands; };  // two or more
// clang-format on

using AnyPredicate =
    std::variant<LeaderIs, NoLeader, RoleIs, IsUp, IsHalted, NumberIs, VoteIs, LogIs, ValueIs,
                 ResultIs, InFlightIs, ProgressIs, SnapshotsAre, DisksAre, IsCommitted, PeersAre,
                 VotersAre, Converged, Not, And, Or>;

struct Predicate {
  // A struct instead of an alias, to save compile time (see sim::Command).
  struct What : AnyPredicate {
    using AnyPredicate::AnyPredicate;
    What();
    What(const What&);
    What(What&&) noexcept;
    What& operator=(const What&);
    What& operator=(What&&) noexcept;
    ~What();
  };

  What what;
};

bool evaluate(const Predicate& predicate, const sim::ClusterView& view);

// Prints the predicate as text that parses back to an equal predicate.
std::string print(const Predicate& predicate);

// Describes the values that the predicate tests, for the message of a failed `expect`: "commit n1
// is 3, n2 leads term 4". Never empty.
words::Phrase explain(const Predicate& predicate, const sim::ClusterView& view);

// Counts the messages in flight that have the predicate's type and direction.
std::uint64_t count_in_flight(const sim::ClusterView& view, const InFlightIs& predicate);
// Counts the snapshot transfers begun from one node to another. Node 0 means any node.
std::uint64_t snapshots_begun(const sim::ClusterView& view, NodeId from, NodeId to);
// For `disks`: counts the nodes whose disks hold the entry, in the log or in a snapshot. With term
// 0, counts the entry at this index that the most disks hold.
std::uint64_t count_disks(const sim::ClusterView& view, raft::Index index, raft::Term term);
// For `peers`: counts the other nodes whose links to and from this node are not cut.
std::uint64_t count_peers(const sim::ClusterView& view, NodeId node);

}  // namespace scenario
