// Why a scenario has failed, and what is left of that once replays have tested the faults that it
// names.
#pragma once

#include <cstddef>
#include <deque>
#include <vector>

#include "app/explaining/script/fault_lines.h"

namespace script {

class Trials;

// A fault that a reason names, in these words.
struct Suspect {
  std::size_t line = 0;
  sim::Position at{};
  words::Phrase words{};
};

struct Explanation {
  sim::Position at{};             // of the failure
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

// Fills in Explanation::suspects and Explanation::fault_lines. The first reason's proof then says
// that the suspects are not checked yet. `facts` are the latest ones of the run.
void find_suspects(Explanation& explanation, const FaultLines& faults,
                   const std::deque<sim::Fact>& facts);
// Asks the trials to test the explanation's suspects and cures.
void put_to_trial(const Explanation& explanation, Trials& trials);
// Removes the clauses and events about the faults that the trials have cleared. If a clause cannot
// go, another one says that the fault is not the cause. Once all lines are tried, the first
// reason's proof says what the trials have shown about the other suspects.
void judge_suspects(Explanation& explanation, const Trials& trials);

}  // namespace script
