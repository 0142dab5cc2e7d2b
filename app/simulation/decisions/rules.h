// The table of all rules: those of the core, of the server, and of the world around them. A rule's
// row is all that the record, Step and Why know about it. README.md says how to add one.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/simulation/decisions/seen.h"
#include "app/simulation/decisions/value.h"
#include "app/simulation/decisions/weight.h"
#include "app/support/words/phrase.h"

namespace decisions {

// What users, clients, disks and the network decide.
enum class WorldRule : std::uint8_t {
  // --- Commands
  kBreaks,
  kRepairs,
  kOrders,
  kSetsOption,
  // --- Machines
  kBoots,
  kCrashes,
  kPauses,
  kResumes,
  kHalts,
  kStores,
  kHasMadeSnapshot,
  kSendsSnapshot,
  kStopsSendingSnapshot,
  kPlacesSnapshot,
  kRefusesCommand,
  kRemarks,
  kAnswers,
  kRefusesRequest,
  // --- The network
  kLosesMessage,
  kCopiesMessage,
  // --- Clients
  kCalls,
  kHears,
  kIgnoresHint,
  kAsksNext,
  kLearnsOfReplacement,
  kTriesAgain,
  kGetsAnswer,
  kGetsRefusal,
  kGivesUp,
  // --- An own core or a trace shows that this has happened, but not by which rule.
  kShowsDifference,
  kShowsRestart,
  kShowsTerm,
  kShowsPreVote,
  kShowsElection,
  kShowsLeader,
  kShowsFollower,
  kShowsResignation,
  kShowsVote,
  kShowsRefusedVote,
  kShowsAppend,
  kShowsRefusedAppend,
  kShowsRemoval,
  kShowsMatch,
  kShowsCommit,
  kShowsLeadersCommit,
  kShowsApply,
  kShowsSnapshot,
  kShowsCompaction,
  kShowsMembers,
  kShowsTransfer,
  kShowsEndOfTransfer,  // because the leader steps down
  kShowsHoldingBack,
  kShowsRefusedOrder,
};

using AnyRule = std::variant<raft::Rule, kv::Rule, WorldRule>;

// What an answer means for the input.
enum class Outcome : std::uint8_t { kGoesOn, kWaits, kIgnores, kRefuses, kAccepts, kActs, kHalts };
std::string_view outcome_name(Outcome outcome);

// How much a decision matters, the least first.
enum class Rank : std::uint8_t {
  kNone,     // the answer is no decision
  kRoutine,  // every write has several of these
  kStep,     // a step of an entry, a request or an election
  kSetback,  // something is lost, ignored or has to wait
  kTurn,     // a turning point, such as a new leader
  kRefusal,
  kFault,
};
std::string_view rank_name(Rank rank);

struct Decision;
// Says what the decider does, without naming it: "refuses n2 its vote".
using Deed = words::Phrase (*)(const Decision&);

// Returns the principle for a notable case of a rule, or null for the plain case.
using Nuance = const char* (*)(const Decision&);

// See reasons.h.
struct Reason;
using Reasoning = Reason (*)(const Seen&, bool several);

// Says whether a class stops for a decision.
using ClassStop = bool (*)(const Decision&);

// What Seen::number stands for.
enum class Subject : std::uint8_t { kOther, kEntry, kPeer };

// What one answer of a rule does. The functions each fill in one column of a row.
struct Effect {
  Outcome outcome = Outcome::kGoesOn;
  int precedence = 0;  // of the rules in one event, Step marks the last with the highest one
  Rank rank = Rank::kNone;
  Deed deed = nullptr;
  Kinds reads{}, writes{};
  Kinds blocks{}, blocks_at_peer{};  // the values that would have changed with the other answer
  const char* principle = nullptr;   // the general rule, as an English clause
  std::string_view options{};        // the names of those that it depends on, with spaces between
  Subject subject = Subject::kOther;
  Kinds usual_source_of{};          // its principle explains where these values come from
  std::string_view prevented_by{};  // an option with which it may not have happened
  Nuance nuance = nullptr;
  bool is_usual = false;  // a healthy cluster decides this often, so it seldom explains a surprise
  Kinds ranked_by{};      // if it writes none of these, the decision is only a step
  Weight weight = Weight::kNothing;  // only for a rule that a single fact shows
  Reasoning reason = nullptr;
  ClassStop class_stop = nullptr;  // null: a class stops from Rank::kTurn on

  template <class Column>
  constexpr Effect with(Column Effect::*column, Column value) const {
    Effect changed = *this;
    changed.*column = value;
    return changed;
  }
  constexpr Effect deciding(Rank how_much, Deed what) const {
    return with(&Effect::rank, how_much).with(&Effect::deed, what);
  }
  constexpr Effect reading(auto... each) const { return with(&Effect::reads, kinds(each...)); }
  constexpr Effect writing(auto... each) const { return with(&Effect::writes, kinds(each...)); }
  constexpr Effect blocking(auto... each) const { return with(&Effect::blocks, kinds(each...)); }
  constexpr Effect blocking_at_peer(auto... each) const {
    return with(&Effect::blocks_at_peer, kinds(each...));
  }
  constexpr Effect because(const char* clause) const { return with(&Effect::principle, clause); }
  constexpr Effect set_by(std::string_view names) const { return with(&Effect::options, names); }
  constexpr Effect minor_without(Kinds what) const { return with(&Effect::ranked_by, what); }
  constexpr Effect source_of(Kinds what) const { return with(&Effect::usual_source_of, what); }
  constexpr Effect unless(std::string_view name) const { return with(&Effect::prevented_by, name); }
  constexpr Effect notably(Nuance cases) const { return with(&Effect::nuance, cases); }
  constexpr Effect weighing(Weight how_much) const { return with(&Effect::weight, how_much); }
  constexpr Effect arguing(Reasoning why) const { return with(&Effect::reason, why); }
  constexpr Effect stopping(ClassStop when) const { return with(&Effect::class_stop, when); }
  constexpr Effect usual() const { return with(&Effect::is_usual, true); }
  constexpr Effect about(Subject what) const { return with(&Effect::subject, what); }
};

// How Step lists a rule.
enum class RuleListing : std::uint8_t {
  kAlways,
  kIfYes,  // most inputs pass it, so it is left out unless it applies or a mistake changes it
  kDeed,   // it is no question, and its answer is always yes
  kIfMistaken,
};

struct RuleInfo {
  AnyRule rule;
  std::string_view name;  // as in the code
  RuleListing listing;
  const char* text;  // in English; null for a rule of the world
  Effect yes, no = {};
  std::string_view cite = {};     // "figure 2", "§7" or "thesis 6.4"; empty: the rule is our own
  std::string_view number = {};   // its number in figure 2
  const char* differs = nullptr;  // how it differs from the paper, in English
  const char* tinykv = nullptr;   // how TinyKV's lab differs, in English
};

// Each list is in the order of its enum.
std::span<const RuleInfo> core_rules();
std::span<const RuleInfo> server_rules();
std::span<const RuleInfo> world_rules();
// The rules that nodes check: those of the core, and then those of the server.
std::span<const RuleInfo> rule_table();
// The same rows as the paper's Raft words them. They differ only in their texts and options.
std::span<const RuleInfo> figure_2_rules();
const RuleInfo& info_of(AnyRule rule, raft::Dialect dialect = raft::Dialect::kEtcd);
// Returns the effect that a value of this kind usually comes from. It is empty if no row says so.
const Effect& usual_source(ValueKind kind, raft::Dialect dialect = raft::Dialect::kEtcd);
// False if only the effect of a rule is known.
bool is_reported(AnyRule rule);
// Returns the name in JSON, such as "log-older" or "not-reported".
std::string rule_name(AnyRule rule);
// Returns the rule that the mistake breaks, or nullopt for a mistake without a name.
std::optional<AnyRule> rule_broken_by(raft::Mistake mistake);

// The values that a rule has compared, in words.
struct Values {
  words::Phrase sentence;         // may be empty
  words::Phrase comparison = {};  // for JSON, such as "term 3 > own term 1"; may be empty
  words::Phrase brief = {};       // the same for people: "n1 was in term 1"
};
Values values_of(AnyRule rule, const Seen& seen);

}  // namespace decisions
