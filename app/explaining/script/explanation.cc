#include "app/explaining/script/explanation.h"

#include <algorithm>
#include <functional>
#include <set>
#include <string>
#include <variant>

#include "app/explaining/explain/obstacle_words.h"
#include "app/explaining/script/trial_words.h"
#include "app/explaining/script/trials.h"
#include "app/explaining/why/moment.h"
#include "app/simulation/analysis/facts.h"
#include "app/support/words/lists.h"

namespace script {
namespace {

using words::phrase;
using words::Phrase;

// Returns the first clause inside `whole` that fits, or null.
const Phrase* find_clause(const Phrase& whole, const std::function<bool(const Phrase&)>& fits) {
  if (fits(whole)) return &whole;
  for (const Phrase& part : whole.arguments()) {
    if (const Phrase* found = find_clause(part, fits)) return found;
  }
  return nullptr;
}

bool has_clause(const Phrase& whole, const Phrase& clause) {
  return find_clause(whole, [&](const Phrase& part) { return part == clause; }) != nullptr;
}

// Returns the clause in which the text names a fault that is still in force. It may be empty.
Phrase present_words(const Phrase& text, const analysis::Obstacle& obstacle) {
  using enum analysis::Obstacle::Kind;
  const bool is_of_disk = obstacle.kind == kDiskStalled || obstacle.kind == kDiskFull;
  const Phrase plain = explain::obstacle_words(obstacle);
  const Phrase* found = find_clause(text, [&](const Phrase& clause) {
    return clause == plain || (is_of_disk && why::blames_disk(clause, obstacle.node));
  });
  return found != nullptr ? *found : Phrase();
}

// Returns the fault by which the line's message was lost, or null.
const FaultLines::Fault* fault_behind_loss(const why::NodeLine& line, const FaultLines& faults,
                                           const std::deque<sim::Fact>& facts) {
  using enum analysis::Obstacle::Kind;
  const sim::Fact* drop = line.cause ? analysis::find_fact(facts, line.cause->fact) : nullptr;
  const auto* loss = drop != nullptr ? std::get_if<sim::Loss>(&drop->detail) : nullptr;
  if (loss == nullptr) return nullptr;
  const FaultLines::Fault* fault =
      faults.between(drop->from.node, drop->to.node, drop->event, drop->event);
  if (fault == nullptr) return nullptr;
  const bool was_cut = *loss == sim::Loss::kCut || *loss == sim::Loss::kCutMeanwhile;
  const bool was_down = *loss == sim::Loss::kReceiverDown || *loss == sim::Loss::kReceiverCrashed;
  return (was_cut && fault->obstacle.kind == kCut) || (was_down && fault->obstacle.kind == kDown)
             ? fault
             : nullptr;
}

std::vector<std::size_t> suspect_lines(const Explanation& explanation) {
  std::set<std::size_t> lines;
  for (const Suspect& suspect : explanation.suspects) lines.insert(suspect.line);
  return {lines.begin(), lines.end()};
}

Phrase listed_lines(const std::vector<std::size_t>& lines) {
  Phrase list;
  for (const std::size_t line : lines)
    list = words::with_item(list, Phrase::as_is(std::to_string(line)));
  return list;
}

// Only these clauses call a fault a cause.
std::vector<Phrase> proof_about(const std::vector<std::size_t>& suspects, const Trials& trials) {
  const std::vector<std::size_t>& joint = trials.joint_causes();
  std::vector<std::size_t> causes, changing, unproven;
  for (const std::size_t line : suspects) {
    const auto ends = [&](TrialEnd end) {
      return std::any_of(
          trials.without_lines().begin(), trials.without_lines().end(),
          [&](const Trial& trial) { return trial.number == line && trial.end == end; });
    };
    if (ends(TrialEnd::kPasses)) {
      causes.push_back(line);
    } else if (ends(TrialEnd::kFailsOtherwise)) {
      changing.push_back(line);
    } else if (std::count(joint.begin(), joint.end(), line) == 0) {
      unproven.push_back(line);
    }
  }
  std::vector<Phrase> proof;
  if (causes.size() == 1)
    proof.push_back(phrase("line {1} is a cause: the scenario passes without it", causes.front()));
  if (causes.size() > 1)
    proof.push_back(phrase("lines {1} are causes: the scenario passes if you leave out one of them",
                           listed_lines(causes)));
  if (!joint.empty())
    proof.push_back(
        phrase("the faults of lines {1} stand in for each other: it fails without any one of them, "
               "and passes without them all",
               listed_lines(joint)));
  if (!changing.empty())
    proof.push_back(
        phrase("without {1}, the scenario fails in another way", line_choice_words(changing)));
  if (!unproven.empty())
    proof.push_back(
        phrase("the replays do not prove that {1} is a cause", line_choice_words(unproven)));
  return proof;
}

}  // namespace

void find_suspects(Explanation& explanation, const FaultLines& faults,
                   const std::deque<sim::Fact>& facts) {
  std::set<std::size_t> lines;
  for (const FaultLines::Fault& fault : faults.all()) lines.insert(fault.line);
  lines.erase(0);
  explanation.fault_lines.assign(lines.begin(), lines.end());
  for (const Reason& reason : explanation.reasons) {
    const Phrase text = text_of(reason);
    for (const FaultLines::Fault& fault : faults.all()) {
      if (fault.line == 0) continue;
      // `why` names only the faults that are in force, and a chain names any.
      const Phrase now = fault.end == UINT64_MAX ? present_words(text, fault.obstacle) : Phrase();
      for (const Phrase& words : {now, past_words(fault)}) {
        if (!words.empty() && has_clause(text, words))
          explanation.suspects.push_back({fault.line, fault.cause.at, words});
      }
    }
    if (!reason.answer) continue;
    for (const why::NodeLine& line : reason.answer->nodes) {
      const FaultLines::Fault* fault = fault_behind_loss(line, faults, facts);
      const auto is_known = [&](const Suspect& known) {
        return has_clause(line.text, known.words);
      };
      if (fault != nullptr && has_clause(text, line.text) &&
          std::none_of(explanation.suspects.begin(), explanation.suspects.end(), is_known))
        explanation.suspects.push_back({fault->line, fault->cause.at, line.text});
    }
  }
  if (explanation.suspects.empty()) return;
  explanation.reasons.front().proof = {phrase("no replay has shown yet whether {1} is a cause",
                                              line_choice_words(suspect_lines(explanation)))};
}

void put_to_trial(const Explanation& explanation, Trials& trials) {
  std::set<Cure> cures;
  for (const Reason& reason : explanation.reasons)
    cures.insert(reason.cures.begin(), reason.cures.end());
  trials.examine(explanation.fault_lines, suspect_lines(explanation), {cures.begin(), cures.end()});
}

void judge_suspects(Explanation& explanation, const Trials& trials) {
  if (trials.core_differs() || !trials.done(Trials::Only::kLines)) return;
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
        reason.answer->more.push_back(
            phrase("but line {1} is not the cause: without it, the scenario fails in the same way",
                   suspect.line));
    }
    return true;
  });
  explanation.reasons.front().proof = proof_about(suspect_lines(explanation), trials);
}

}  // namespace script
