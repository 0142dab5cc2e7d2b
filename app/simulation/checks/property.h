// The properties that the checks know (docs/checks.md). A new property needs an enumerator and a
// row in kPropertyTable; one without the other does not compile.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "app/support/words/tr.h"

namespace check {

// If one event violates several properties, they are reported in this order.
enum class Property : std::uint8_t {
  kElectionSafety,
  kLeaderAppendOnly,
  kLogMatching,
  kLeaderCompleteness,
  kStateMachineSafety,
  kMonotonic,
  kVoteOnce,
  kDurableBeforeAck,
  kDiskLogMatching,
  kAppliedEqualsLog,
  kOneOutcome,
  kMembership,
  kLinearizability,
  kLiveness,
  kCount,  // not a property: keep it last
};
inline constexpr auto kProperties = static_cast<std::uint64_t>(Property::kCount);

struct PropertyWords {
  Property property = Property::kCount;
  std::string_view name;      // as written in scenarios, on the command line and in JSON
  std::string_view title;     // as shown in the window
  std::string_view sentence;  // what the property promises
  std::string_view rule;      // where the paper states it
};

inline constexpr PropertyWords kPropertyTable[] = {
    {Property::kElectionSafety, "election-safety", words::tr_later("Election safety"),
     words::tr_later("At most one leader is elected in a term."), "§5.2"},
    {Property::kLeaderAppendOnly, "leader-append-only", words::tr_later("Leader append-only"),
     words::tr_later("A leader only appends to its log: it removes nothing."), "§5.3"},
    {Property::kLogMatching, "log-matching", words::tr_later("Log matching"),
     words::tr_later("Two logs that hold the same index and term are the same up to there."),
     "§5.3"},
    {Property::kLeaderCompleteness, "leader-completeness", words::tr_later("Leader completeness"),
     words::tr_later("What was committed in a term is in the log of every later leader."), "§5.4"},
    {Property::kStateMachineSafety, "state-machine-safety", words::tr_later("State machine safety"),
     words::tr_later("All nodes apply the same entry at the same index."), "§5.4.3"},
    {Property::kMonotonic, "monotonic", words::tr_later("Monotonic figures"),
     words::tr_later("Term, commit, match and applied index never go back."), "fig. 2"},
    {Property::kVoteOnce, "vote-once", words::tr_later("One vote a term"),
     words::tr_later("A node votes for one candidate in a term, restarts included."), "§5.2"},
    {Property::kDurableBeforeAck, "durable-before-ack", words::tr_later("Stored before answering"),
     words::tr_later("A node confirms a vote or an entry only after it is on its disk."), "fig. 2"},
    {Property::kDiskLogMatching, "disk-log-matching", words::tr_later("Disk log matching"),
     words::tr_later("The logs on the disks match each other as those in memory do."), "§5.3"},
    {Property::kAppliedEqualsLog, "applied-equals-log", words::tr_later("Store equals log"),
     words::tr_later("Each store is the result of its log up to the applied index."), "§2"},
    {Property::kOneOutcome, "one-outcome", words::tr_later("One outcome"),
     words::tr_later("A request has one outcome, and takes effect at most once."), "§8"},
    {Property::kMembership, "membership", words::tr_later("Majority rule"),
     words::tr_later("Only a majority of the members decides, also while the members change."),
     "§6"},
    {Property::kLinearizability, "linearizability", words::tr_later("Linearizability"),
     words::tr_later(
         "What clients saw can be put in an order that one single store could have made."),
     "§8"},
    {Property::kLiveness, "liveness", words::tr_later("Liveness"),
     words::tr_later("A majority that can talk elects a leader and serves requests."), "§5.6"},
};

// REQUIRES: property is not kCount.
constexpr const PropertyWords& words_of(Property property) {
  return kPropertyTable[static_cast<std::uint8_t>(property)];
}

constexpr std::string_view property_name(Property property) { return words_of(property).name; }

constexpr std::optional<Property> property_of(std::string_view name) {
  for (const PropertyWords& row : kPropertyTable) {
    if (row.name == name) return row.property;
  }
  return std::nullopt;
}

constexpr bool property_table_is_complete() {
  std::uint64_t rows = 0;
  for (const PropertyWords& row : kPropertyTable) {
    if (row.property != static_cast<Property>(rows++) || property_of(row.name) != row.property)
      return false;
    if (row.name.empty() || row.title.empty() || row.sentence.empty() || row.rule.empty())
      return false;
  }
  return rows == kProperties;
}
static_assert(property_table_is_complete(),
              "each Property needs a row in kPropertyTable: in the order of the enum, with all "
              "four texts, and with a name of its own");

}  // namespace check
