// Why a scenario has failed, and what is left of that once replays have tested the faults that it
// names.
#pragma once

#include <cstddef>
#include <vector>

#include "app/explaining/script/reason.h"
#include "app/explaining/script/run.h"

namespace script {

class Trials;

// A fault that a reason rests on.
struct Suspect {
  std::size_t line = 0;
  why::Suspect fault{};
};

struct Explanation {
  sim::Position at{};  // of the failure
  bool is_violation = false;
  std::vector<Reason> reasons{};  // at least one; a condition has one for each false part
  // A clause that says when the condition would have come true with a longer wait. May be empty.
  words::Phrase later{};
  // The faults that are in force. A violation lists the commands against Raft's assumptions
  // instead, if there are any.
  words::Phrase faults_title{};
  std::vector<why::Cause> faults{};
  std::vector<Suspect> suspects{};
  std::vector<std::size_t> fault_lines{};  // of all faults so far, ascending
};

// Fills in the explanation's faults and suspects, from the decisions up to the session's moment.
// The first reason's proof then says that the suspects are not checked yet.
void find_faults(Explanation& explanation, session::Session& session,
                 const std::vector<Line>& lines);
// Asks the trials to test the explanation's suspects and cures.
void put_to_trial(const Explanation& explanation, Trials& trials);
// Removes the clauses and events about the faults that the trials have cleared. If a clause cannot
// go, another one says that the fault is not the cause. Once all lines are tried, the first
// reason's proof says what the trials have shown about the other suspects.
void judge_suspects(Explanation& explanation, const Trials& trials);

}  // namespace script
