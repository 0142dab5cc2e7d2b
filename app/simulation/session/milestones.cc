#include "app/simulation/session/milestones.h"

namespace session {

bool is_moment(MilestoneKind kind) {
  using enum MilestoneKind;
  return kind == kLeader || kind == kCut || kind == kHeal || kind == kCrash || kind == kRestart ||
         kind == kOverwrite || kind == kFirstCommit || kind == kBookmark || kind == kViolation ||
         kind == kDifference || kind == kCompaction || kind == kSnapshotSent ||
         kind == kSnapshotInstalled || kind == kMembers;
}

namespace {

constexpr std::pair<analysis::Change, MilestoneKind> kMilestoneOfTurn[] = {
    {analysis::Change::kTerm, MilestoneKind::kTerm},
    {analysis::Change::kElection, MilestoneKind::kElection},
    {analysis::Change::kLeader, MilestoneKind::kLeader},
    {analysis::Change::kFollows, MilestoneKind::kStepDown},
    {analysis::Change::kCrash, MilestoneKind::kCrash},
    {analysis::Change::kRestart, MilestoneKind::kRestart},
    {analysis::Change::kPause, MilestoneKind::kPause},
    {analysis::Change::kResume, MilestoneKind::kResume},
    {analysis::Change::kHalt, MilestoneKind::kHalt},
    {analysis::Change::kDifference, MilestoneKind::kDifference},
    {analysis::Change::kOverwrite, MilestoneKind::kOverwrite},
    {analysis::Change::kLeaderCommits, MilestoneKind::kFirstCommit},
    {analysis::Change::kCompaction, MilestoneKind::kCompaction},
    {analysis::Change::kSnapshotSent, MilestoneKind::kSnapshotSent},
    {analysis::Change::kSnapshotInstalled, MilestoneKind::kSnapshotInstalled},
    {analysis::Change::kRetry, MilestoneKind::kRetry},
    {analysis::Change::kMembers, MilestoneKind::kMembers},
};
constexpr std::pair<analysis::Intent, MilestoneKind> kMilestoneOfIntent[] = {
    {analysis::Intent::kWrite, MilestoneKind::kWrite},
    {analysis::Intent::kCut, MilestoneKind::kCut},
    {analysis::Intent::kRepair, MilestoneKind::kHeal},
};

bool stands_for(const Milestone& milestone, const check::Violation& violation) {
  return milestone.kind == MilestoneKind::kViolation && milestone.at.events == violation.event &&
         milestone.text == check::property_name(violation.property);
}

}  // namespace

void MilestoneFinder::insert(Milestone milestone) {
  auto place = list_.end();
  while (place != list_.begin() && is_before(milestone.at, std::prev(place)->at)) --place;
  list_.insert(place, std::move(milestone));
}

void MilestoneFinder::add(MilestoneKind kind, const sim::Fact& fact) {
  Milestone milestone{kind, {fact.at, fact.event}, fact.node, fact.term, fact.text};
  if (kind == MilestoneKind::kMembers)
    milestone.members = std::make_shared<const raft::ConfState>(fact.config);
  if (kind == MilestoneKind::kOverwrite || kind == MilestoneKind::kSnapshotInstalled ||
      milestone.members)
    milestone.index = fact.core.index;
  if (const auto* note = std::get_if<kv::Note>(&fact.detail)) {
    milestone.text.clear();
    milestone.difference = note->difference;
    milestone.peer = note->peer;
    milestone.index = note->entry;
  } else if (const auto* again = std::get_if<sim::TriesAgain>(&fact.detail)) {
    milestone.node = again->silent;
    milestone.term = turns_.highest_term;
    milestone.text = "c" + std::to_string(fact.client);
  }
  insert(std::move(milestone));
}

void MilestoneFinder::see(const sim::Fact& fact) {
  if (fact.event <= seen_) return;
  printed_.see(fact);
  const analysis::Change turn = turns_.see(fact);
  if (turn == analysis::Change::kNothing) return;
  for (const auto& [change, kind] : kMilestoneOfTurn) {
    if (change == turn) add(kind, fact);
  }
}

void MilestoneFinder::see(const sim::Command& command, const RecordedCommand& recorded,
                          analysis::Repair repair) {
  if (recorded.at.events < seen_) return;
  for (const auto& [intent, kind] : kMilestoneOfIntent) {
    if (intent != analysis::intent_of(command)) continue;
    Milestone milestone{kind, recorded.at, raft::kNoNode, turns_.highest_term, recorded.line};
    if (kind == MilestoneKind::kHeal) milestone.repair = repair;
    insert(std::move(milestone));
  }
}

void MilestoneFinder::recall(const Milestone& milestone) {
  using enum MilestoneKind;
  const MilestoneKind kind = milestone.kind;
  list_.push_back(milestone);
  turns_.highest_term = std::max(turns_.highest_term, milestone.term);
  if (kind == kLeader) turns_.leaders.insert(milestone.node);
  if (kind == kStepDown || kind == kCrash || kind == kHalt) turns_.leaders.erase(milestone.node);
  if (kind == kFirstCommit) turns_.committed_term = milestone.term;
  if (kind == kDifference) turns_.differs = true;
  if (kind == kCompaction) turns_.compacted = milestone.index;
  if (kind == kMembers) turns_.members_changed = milestone.index;
}

void MilestoneFinder::see(const check::Violation& violation) {
  const std::string name(check::property_name(violation.property));
  for (const Milestone& known : list_) {
    if (stands_for(known, violation)) return;
  }
  const raft::NodeId node = violation.nodes.empty() ? raft::kNoNode : violation.nodes.front();
  insert({MilestoneKind::kViolation,
          {violation.at, violation.event},
          node,
          turns_.highest_term,
          name});
}

void MilestoneFinder::add_bookmark(const sim::Position& at, const std::string& text) {
  insert({MilestoneKind::kBookmark, at, raft::kNoNode, turns_.highest_term, text});
}

MilestoneFinder MilestoneFinder::up_to(const sim::Position& at) const {
  MilestoneFinder out;
  out.seen_ = std::min(seen_, at.events);
  out.printed_ = printed_.up_to(at);
  out.record_ = record_.up_to(at.events);
  for (const Milestone& milestone : list_) {
    // A command's milestone holds the position just before the command. So a command whose
    // milestone is at `at` runs after the fork, and is left out.
    const bool command = milestone.kind == MilestoneKind::kWrite ||
                         milestone.kind == MilestoneKind::kCut ||
                         milestone.kind == MilestoneKind::kHeal;
    const bool later = command ? milestone.at.events >= at.events : is_before(at, milestone.at);
    if (!later) out.recall(milestone);
  }
  return out;
}

void MilestoneFinder::keep_violations(const std::vector<check::Violation>& found) {
  std::erase_if(list_, [&found](const Milestone& milestone) {
    return milestone.kind == MilestoneKind::kViolation &&
           std::none_of(found.begin(), found.end(), [&milestone](const check::Violation& one) {
             return stands_for(milestone, one);
           });
  });
}

void MilestoneFinder::set_bookmarks(const std::vector<Mark>& marks) {
  std::erase_if(
      list_, [](const Milestone& milestone) { return milestone.kind == MilestoneKind::kBookmark; });
  for (const Mark& mark : marks) {
    if (mark.kind == MarkKind::kBookmark) add_bookmark(mark.at, mark.text);
  }
}

}  // namespace session
