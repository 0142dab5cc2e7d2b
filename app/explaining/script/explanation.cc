#include "app/explaining/script/explanation.h"

#include <algorithm>
#include <functional>
#include <set>
#include <string>

#include "app/checking/experiment/script.h"
#include "app/explaining/script/trial_words.h"
#include "app/explaining/script/trials.h"
#include "app/explaining/why/past.h"
#include "app/simulation/decisions/words.h"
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

// True if nothing has mended or replaced one of the values that the fault has broken.
bool is_in_force(const decisions::Decision& fault, const why::Past& past) {
  return std::any_of(fault.writes.begin(), fault.writes.end(), [&](const decisions::Write& write) {
    const why::ValueKind kind = write.value.kind;
    const bool lasts = kind == why::ValueKind::kRunning || kind == why::ValueKind::kClock ||
                       kind == why::ValueKind::kDisk ||
                       (kind >= why::ValueKind::kCut && kind <= why::ValueKind::kQuality);
    return lasts && (write.now != 0 || kind == why::ValueKind::kDisk) &&
           past.last_write(write.value).by->id == fault.id;
  });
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
  const auto goes_with_repairs = [&](const Trial& trial) {
    return trial.number == causes.front() && !trial.repairs.empty();
  };
  if (causes.size() == 1) {
    proof.push_back(
        std::any_of(trials.without_lines().begin(), trials.without_lines().end(), goes_with_repairs)
            ? phrase("line {1} is a cause: the scenario passes without it and its repair",
                     causes.front())
            : phrase("line {1} is a cause: the scenario passes without it", causes.front()));
  }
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

// Takes a fault that the replays have cleared out of an answer.
void acquit(const Suspect& suspect, why::Answer& answer) {
  const auto names_it = [&suspect](const Phrase& clause) {
    const std::vector<Phrase>& names = suspect.fault.obstacles;
    return std::any_of(names.begin(), names.end(),
                       [&](const Phrase& name) { return has_clause(clause, name); });
  };
  std::erase_if(answer.more, names_it);
  if (names_it(answer.reason))
    answer.more.push_back(
        phrase("but line {1} is not the cause: without it, the scenario fails in the same way",
               suspect.line));
  why::Chain& chain = answer.chain;
  for (why::Link& link : chain.links) {
    if (link.at != suspect.fault.at) continue;
    link.is_root = false;
    for (const Phrase& principle : link.principles) std::erase(chain.principles, principle);
  }
  std::erase_if(chain.links, [&](const why::Link& link) {
    // The fault may still have led to the other links, although the line would fail without it.
    return link.is_loss ? link.root == suspect.fault.at
                        : link.at == suspect.fault.at && !link.has_effect;
  });
  if (!chain.because.empty()) chain.because = why::because_of(chain.links);
}

}  // namespace

void find_faults(Explanation& explanation, session::Session& session,
                 const std::vector<Line>& lines) {
  decisions::Reader reader = session.decisions();
  reader.end_at(session.position().events);
  const why::Past past(reader, decisions::after_event(reader.end()));
  const auto line_at = [&](std::uint64_t event) {
    return session.command_at(event) != nullptr ? line_of_event(lines, event) : 0;
  };
  std::set<std::size_t> fault_lines;
  std::vector<why::Cause> against_rules;
  const auto note = [&](const decisions::Decision& fault) {
    const std::size_t line = line_at(fault.id.event);
    const why::Cause cause{
        fault.position(), 0,
        line != 0 ? phrase("line {1}: {2}", line, session.command_at(fault.id.event)->line)
                  : decisions::clause_of(fault)};
    if (line != 0) fault_lines.insert(line);
    if (fault.command && experiment::breaks_assumptions(*fault.command))
      against_rules.push_back(cause);
    std::vector<why::Cause>& in_force = explanation.faults;
    if ((in_force.empty() || in_force.back().at != cause.at) && is_in_force(fault, past))
      in_force.push_back(cause);
  };
  reader.each({0, reader.end()}, {.rank = decisions::Rank::kFault},
              [&](const decisions::Decision& one) {
                if (one.rank() == decisions::Rank::kFault) note(one);
              });
  explanation.faults_title = phrase("faults and link settings still in force");
  if (explanation.is_violation && !against_rules.empty()) {
    explanation.faults_title = phrase("commands that break Raft's assumptions");
    explanation.faults = std::move(against_rules);
  }
  for (Reason& reason : explanation.reasons) {
    for (why::Link& link : reason.answer.chain.links)
      link.line = link.command.empty() ? 0 : line_at(link.at.events);
    for (const why::Suspect& fault : reason.answer.chain.suspects) {
      if (const std::size_t line = line_at(fault.at.events);
          line != 0 && !explanation.is_violation) {
        explanation.suspects.push_back({line, fault});
        fault_lines.insert(line);
      }
    }
  }
  explanation.fault_lines.assign(fault_lines.begin(), fault_lines.end());
  if (explanation.suspects.empty()) return;
  explanation.reasons.front().proof = {phrase("no replay has shown yet whether {1} is a cause",
                                              line_choice_words(suspect_lines(explanation)))};
}

void put_to_trial(const Explanation& explanation, Trials& trials) {
  std::set<Cure> cures;
  for (const Reason& reason : explanation.reasons) {
    for (const std::string& option : reason.answer.chain.remedies)
      cures.insert({option == "pre-vote" ? Cure::kPreVote : Cure::kCheckQuorum, Cure::kBoth});
  }
  trials.examine(explanation.fault_lines, suspect_lines(explanation), {cures.begin(), cures.end()});
}

void judge_suspects(Explanation& explanation, const Trials& trials) {
  if (trials.core_differs() || !trials.done(Trials::Only::kLines)) return;
  const std::vector<std::size_t>& cleared = trials.cleared();
  std::erase_if(explanation.suspects, [&](const Suspect& suspect) {
    if (std::count(cleared.begin(), cleared.end(), suspect.line) == 0) return false;
    for (Reason& reason : explanation.reasons) acquit(suspect, reason.answer);
    return true;
  });
  explanation.reasons.front().proof = proof_about(suspect_lines(explanation), trials);
}

}  // namespace script
