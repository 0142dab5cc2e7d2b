#include "app/explaining/explain/moments.h"

#include <utility>

#include "app/simulation/decisions/words.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/teller/commands.h"
#include "app/simulation/teller/difference.h"
#include "app/simulation/teller/reason.h"
#include "app/simulation/teller/requests.h"
#include "app/simulation/teller/rule_behind.h"
#include "app/support/words/lists.h"

namespace explain {
namespace {

using session::MilestoneKind;
using words::Phrase;

// REQUIRES: the milestone is a cut or a repair.
Phrase network_words(const session::Milestone& milestone) {
  const Result<sim::Command> command = scenario::parse_command(milestone.text);
  const bool has_done_nothing =
      milestone.kind == MilestoneKind::kHeal && milestone.repair >= analysis::Repair::kReleased;
  if (has_done_nothing) return words::repair_words(milestone.repair);
  return command ? words::command_words(*command, milestone.text).title : Phrase();
}

// The teller's general rule for a fact of this kind.
std::string rule_for(sim::FactKind kind) {
  sim::Fact fact;
  fact.kind = kind;
  fact.role = raft::Role::kLeader;
  return words::rule_behind(fact).text();
}

}  // namespace

words::Deed deed_of(const session::Milestone& milestone) {
  namespace deed = words::deed;
  switch (milestone.kind) {
    case MilestoneKind::kTerm:
      return deed::enters_term(milestone.term);
    case MilestoneKind::kElection:
      return deed::asks_for_votes(false, milestone.term);
    case MilestoneKind::kLeader:
      return deed::leads(milestone.term);
    case MilestoneKind::kStepDown:
      return deed::steps_down();
    case MilestoneKind::kCrash:
      return deed::crashes();
    case MilestoneKind::kRestart:
      return deed::restarts();
    case MilestoneKind::kPause:
      return deed::is_paused();
    case MilestoneKind::kResume:
      return deed::resumes();
    case MilestoneKind::kHalt:
      return deed::halts();
    case MilestoneKind::kOverwrite:
      return deed::removes_from(milestone.index);
    case MilestoneKind::kFirstCommit:
      return deed::commits_first_in(milestone.term);
    case MilestoneKind::kCompaction:
      return deed::compacts(milestone.index);
    case MilestoneKind::kSnapshotSent:
      return deed::sends_snapshot(milestone.peer);
    case MilestoneKind::kSnapshotInstalled:
      return deed::installs_snapshot(milestone.index);
    case MilestoneKind::kRetry:
      return deed::tries_again({});
    case MilestoneKind::kMembers:
      return deed::has_members(*milestone.members);
    case MilestoneKind::kCut:
    case MilestoneKind::kHeal:
    case MilestoneKind::kWrite:
    case MilestoneKind::kBookmark:
    case MilestoneKind::kViolation:
    case MilestoneKind::kDifference:
    case MilestoneKind::kRefusal:
      break;
  }
  return {};
}

MomentWords moment_words(const session::Milestone& moment) {
  using enum MilestoneKind;
  if (moment.kind == kCut || moment.kind == kHeal) {
    const Phrase what = network_words(moment);
    return what.empty() ? MomentWords{moment.text, ""} : MomentWords{what.text(), moment.text};
  }
  if (moment.kind == kViolation) return {words::phrase("A check is violated").text(), moment.text};
  if (moment.decision) {
    return {decisions::clause_of(*moment.decision).text(),
            decisions::values_of(*moment.decision).text()};
  }
  if (moment.kind == kDifference) {
    const words::Narration told = words::difference_words(moment.node, *moment.difference);
    return {told.what.capitalised().text(), told.reason.text()};
  }
  const words::Deed deed = deed_of(moment);
  if (deed.one.empty()) return {moment.text, ""};
  if (moment.kind == kRetry)
    return {words::subject_and_deed(Phrase::as_is(moment.text), deed.one).what.text(),
            words::silence_words(moment.node).text()};
  constexpr std::pair<MilestoneKind, sim::FactKind> kWithRule[] = {
      {kCrash, sim::FactKind::kCrash},
      {kRestart, sim::FactKind::kRestart},
      {kOverwrite, sim::FactKind::kTruncate}};
  MomentWords out{words::done_by(moment.node, deed).text(), ""};
  for (const auto& [milestone, fact] : kWithRule) {
    if (milestone == moment.kind) out.more = rule_for(fact);
  }
  // The list is too narrow for the index or the names after these words.
  if (moment.kind == kCompaction || moment.kind == kSnapshotInstalled || moment.kind == kMembers)
    out = {words::subject_and_deed(words::named_nodes({moment.node}), deed.label()).what.text(),
           out.what};
  if (moment.kind == kSnapshotSent) out.more = words::snapshot_reason().text();
  return out;
}

std::optional<scene::Told> network_told(const std::vector<session::Milestone>& milestones,
                                        const sim::Position& now, std::uint64_t since) {
  for (auto milestone = milestones.rbegin(); milestone != milestones.rend(); ++milestone) {
    // A milestone's position is just before the event in which its command runs.
    const std::uint64_t event = milestone->at.events + 1;
    if (event > now.events) continue;
    if (event < since) break;
    if (milestone->kind != MilestoneKind::kCut && milestone->kind != MilestoneKind::kHeal) continue;
    if (Phrase what = network_words(*milestone); !what.empty())
      return scene::Told{event, std::move(what), {}};
  }
  return std::nullopt;
}

}  // namespace explain
