#include "app/explaining/script/explanation.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "app/explaining/explain/obstacle_words.h"
#include "app/explaining/script/trials.h"
#include "app/support/words/lists.h"

namespace script {
namespace {

using words::Phrase;

bool has_clause(const Phrase& whole, const Phrase& clause) {
  const std::vector<Phrase>& parts = whole.arguments();
  return whole == clause || std::any_of(parts.begin(), parts.end(), [&](const Phrase& part) {
           return has_clause(part, clause);
         });
}

}  // namespace

void find_suspects(Explanation& explanation, const FaultLines& faults) {
  std::set<std::size_t> lines;
  for (const FaultLines::Fault& fault : faults.all()) lines.insert(fault.line);
  lines.erase(0);
  explanation.fault_lines.assign(lines.begin(), lines.end());
  for (const Reason& reason : explanation.reasons) {
    const Phrase text = text_of(reason);
    for (const FaultLines::Fault& fault : faults.all()) {
      if (fault.line == 0) continue;
      // `why` names only the faults that are in force, and a chain names any.
      const Phrase now =
          fault.end == UINT64_MAX ? explain::obstacle_words(fault.obstacle) : Phrase();
      for (const Phrase& words : {now, past_words(fault)}) {
        if (!words.empty() && has_clause(text, words))
          explanation.suspects.push_back({fault.line, fault.cause.at, words});
      }
    }
  }
}

void put_to_trial(const Explanation& explanation, Trials& trials) {
  std::set<std::size_t> lines;
  for (const Suspect& suspect : explanation.suspects) lines.insert(suspect.line);
  std::set<Cure> cures;
  for (const Reason& reason : explanation.reasons)
    cures.insert(reason.cures.begin(), reason.cures.end());
  trials.examine(explanation.fault_lines, {lines.begin(), lines.end()},
                 {cures.begin(), cures.end()});
}

void drop_cleared_faults(Explanation& explanation, const Trials& trials) {
  if (!trials.joint_causes().empty() && !std::exchange(explanation.fault_lines, {}).empty()) {
    Phrase lines;
    for (const std::size_t line : trials.joint_causes())
      lines = words::with_item(lines, Phrase::as_is(std::to_string(line)));
    Reason& last = explanation.reasons.back();
    (last.answer ? last.answer->more : last.clauses)
        .push_back(words::phrase("the faults of lines {1} stand in for each other: it fails "
                                 "without any one of them, and passes without them all",
                                 lines));
  }
  const std::vector<std::size_t>& cleared = trials.cleared();
  std::erase_if(explanation.suspects, [&](const Suspect& suspect) {
    if (std::count(cleared.begin(), cleared.end(), suspect.line) == 0) return false;
    const auto names_it = [&](const Phrase& clause) { return has_clause(clause, suspect.words); };
    for (Reason& reason : explanation.reasons) {
      std::erase_if(reason.clauses, names_it);
      std::erase_if(reason.events, [&](const why::Cause& event) { return event.at == suspect.at; });
      if (!reason.answer) continue;
      std::erase_if(reason.answer->more, names_it);
      if (names_it(reason.answer->reason))
        reason.answer->more.push_back(words::phrase(
            "but line {1} is not the cause: without it, the scenario fails in the same way",
            suspect.line));
    }
    return true;
  });
}

}  // namespace script
