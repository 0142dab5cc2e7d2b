// Tables that map enumerators to their words in scenarios. Parsing and printing share these tables.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "app/simulation/cluster/command.h"
#include "app/simulation/scenario/predicate.h"
#include "raft/progress.h"

namespace scenario {

template <class Enum>
struct Named {
  Enum value;
  std::string_view word;
};

// Returns "" if the table does not have the value.
template <class Enum, std::size_t N>
std::string_view word_for(const Named<Enum> (&table)[N], Enum value) {
  for (const Named<Enum>& row : table) {
    if (row.value == value) return row.word;
  }
  return {};
}

template <class Enum, std::size_t N>
std::optional<Enum> value_named(const Named<Enum> (&table)[N], std::string_view word) {
  for (const Named<Enum>& row : table) {
    if (row.word == word) return row.value;
  }
  return std::nullopt;
}

inline constexpr Named<Comparison> kComparisonWords[] = {
    {Comparison::kEqual, "="},   {Comparison::kNotEqual, "!="}, {Comparison::kLess, "<"},
    {Comparison::kAtMost, "<="}, {Comparison::kMore, ">"},      {Comparison::kAtLeast, ">="}};
// "durable" is an older spelling, which is read but not printed.
inline constexpr Named<Number> kNumberWords[] = {
    {Number::kTerm, "term"},       {Number::kCommit, "commit"}, {Number::kApplied, "applied"},
    {Number::kFirst, "first"},     {Number::kLast, "last"},     {Number::kDurable, "stabled"},
    {Number::kDurable, "durable"}, {Number::kLength, "length"}, {Number::kMatch, "match"},
    {Number::kNext, "next"}};
// The JSON of `--state` uses these two tables as well.
inline constexpr Named<sim::Operation> kOperationWords[] = {
    {sim::Operation::kPut, "put"},
    {sim::Operation::kGet, "get"},
    {sim::Operation::kDelete, "delete"},
    {sim::Operation::kCas, "cas"},
    {sim::Operation::kAppend, "append"},
    {sim::Operation::kScan, "scan"},
    {sim::Operation::kReadIndex, "read-index"}};
inline constexpr Named<raft::ProgressState> kProgressWords[] = {
    {raft::ProgressState::kProbe, "probe"},
    {raft::ProgressState::kReplicate, "replicate"},
    {raft::ProgressState::kSnapshot, "snapshot"}};
// sim::role_name() and sim::outcome_name() give the words for these two tables.
inline constexpr sim::RoleName kRoles[] = {sim::RoleName::kNone,         sim::RoleName::kFollower,
                                           sim::RoleName::kPreCandidate, sim::RoleName::kCandidate,
                                           sim::RoleName::kLeader,       sim::RoleName::kLearner};
inline constexpr sim::Outcome kOutcomes[] = {sim::Outcome::kPending, sim::Outcome::kOk,
                                             sim::Outcome::kRefused, sim::Outcome::kDropped,
                                             sim::Outcome::kUnknown};
inline constexpr std::string_view kRefusalWords[] = {"not-leader",      "stale-command",
                                                     "epoch-not-match", "store-not-match",
                                                     "too-large",       "session-expired"};

}  // namespace scenario
