// What the three tables of rules write their rows with. Only those files include this.
#pragma once

#include <array>

#include "app/simulation/decisions/follow.h"
#include "app/simulation/decisions/reasons.h"
#include "app/simulation/teller/deeds.h"
#include "app/support/words/tr.h"

namespace decisions::rows {

using words::phrase;
using words::Phrase;
using words::tr_later;
namespace deed = words::deed;

// The precedences: 1 for routine, 2 for a step on the way, 3 to 6 for results of growing weight,
// and from 7 on for whatever ends the handling.
inline constexpr Effect kGoesOn{};
constexpr Effect waits(int precedence) { return {Outcome::kWaits, precedence}; }
constexpr Effect ignores(int precedence) { return {Outcome::kIgnores, precedence}; }
constexpr Effect accepts(int precedence) { return {Outcome::kAccepts, precedence}; }
constexpr Effect acts(int precedence) { return {Outcome::kActs, precedence}; }
// Every refusal is a decision, and a high one.
constexpr Effect refuses(Deed what, int precedence = 7) {
  return Effect{Outcome::kRefuses, precedence}.deciding(Rank::kRefusal, what);
}

// For Effect::stopping().
inline bool always(const Decision& /*decision*/) { return true; }

// All that a node gives up or begins anew when its role changes.
inline constexpr Kinds kOffice =
    kinds(ValueKind::kRole, ValueKind::kLeader, ValueKind::kTransfer, ValueKind::kMatch);

// All that a node reads from its disk when it starts, or forgets in a crash.
inline constexpr Kinds kStoredValues =
    kinds(ValueKind::kRole, ValueKind::kLeader, ValueKind::kTerm, ValueKind::kVote, ValueKind::kLog,
          ValueKind::kStored, ValueKind::kCommit, ValueKind::kApplied, ValueKind::kFirst,
          ValueKind::kMembers, ValueKind::kKey, ValueKind::kTransfer);

// The principles that rules of several tables share.
// clang-format off
inline constexpr const char* kReadNeedsMajority = tr_later("a leader answers a read only after a majority has confirmed that it still leads, and only with what is committed (§8)");
inline constexpr const char* kStoresBeforeAnswer = tr_later("a copy counts only once it is on the disk, and a write to the disk takes time (figure 2)");
inline constexpr const char* kPauseKeepsState = tr_later("a paused node keeps its state, but its clock stands still and it handles no message");
inline constexpr const char* kCompactsAlone = tr_later("each node takes its own snapshots, which cover the entries that it has applied (§7)");
inline constexpr const char* kFailedWriteHalts = tr_later("a node halts after a failed write, because it cannot know what its disk holds");
// clang-format on

inline constexpr std::string_view kFigure2 = "figure 2";

// A row's sentence. `d` is the decision.
#define DOES(...) []([[maybe_unused]] const Decision& d) -> Phrase { return __VA_ARGS__; }

// True if the rows are in the order of their enum, and none is missing.
template <class Rule, std::size_t Count>
constexpr bool is_complete(const std::array<RuleInfo, Count>& table, Rule last) {
  for (std::size_t i = 0; i < Count; ++i) {
    if (static_cast<std::size_t>(std::get<Rule>(table[i].rule)) != i) return false;
  }
  return static_cast<std::size_t>(last) + 1 == Count;
}

// --- command_principles.cc
const char* principle_of_command(const Decision& decision);

// --- words.cc: parts of sentences
// Returns what the decision has written, or 0.
std::uint64_t now_of(const Decision& decision, ValueKind kind);
// "entry 4 (x=1)", or "entries 3–5".
Phrase entries_of(const Decision& decision);
// "a vote request", or "an answer".
Phrase letter_words(const Decision& decision);
Phrase request_name(const Decision& decision);
bool is_pre_vote(const Decision& decision);
Phrase members_words(const Decision& decision);
Phrase note_words(const Decision& decision);

}  // namespace decisions::rows
