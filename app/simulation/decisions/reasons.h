// Why a node has answered as it has, in the node's own voice. A picture puts this beside the node,
// and marks the entries that the rule has compared. The rows of the rules name these functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "app/simulation/decisions/seen.h"
#include "app/simulation/teller/deeds.h"

namespace decisions {

// One of the two numbers that a rule compares.
struct Operand {
  std::uint64_t number = 0;
  words::Phrase whose{};  // such as "ours" or "n5's"
  bool operator==(const Operand&) const = default;
};

struct Comparison {
  Operand own{}, other{};
  bool of_terms = true;    // false: the numbers are indexes
  bool is_ordered = true;  // false: it only matters whether they are equal
  bool operator==(const Comparison&) const = default;
};

// An entry that a rule has looked at. Term 0 means that the log lacks it.
struct ComparedEntry {
  raft::Index index{};  // 0: there is none
  raft::Term term{};
};

struct Reason {
  words::Deed deed{};     // for a headline
  words::Phrase words{};  // empty: the deed says enough
  std::optional<Comparison> comparison{};
  ComparedEntry own_entry{}, other_entry{};  // of the decider, and of the message's sender
  // The message's field that decides, by the paper's name. Empty: the check of the logs decides.
  std::string_view field{};
};

// With `several`, the reason is that of several nodes together.
Reason compares_last_entries(const Seen& seen, bool several);
Reason grants_vote(const Seen& seen, bool several);
Reason has_voted(const Seen& seen, bool several);
Reason protects_leader(const Seen& seen, bool several);
Reason compares_previous_entry(const Seen& seen, bool several);
Reason finds_conflict(const Seen& seen, bool several);
Reason compares_terms(const Seen& seen, bool several);
Reason counts_no_old_entry(const Seen& seen, bool several);
Reason goes_back(const Seen& seen, bool several);
Reason adds_nothing(const Seen& seen, bool several);
Reason resets_timer(const Seen& seen, bool several);
Reason hears_follower(const Seen& seen, bool several);
Reason turns_client_away(const Seen& seen, bool several);
Reason does_not_lead(const Seen& seen, bool several);

}  // namespace decisions
