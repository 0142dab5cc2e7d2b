#include "app/simulation/session/milestones.h"

#include <utility>

#include "app/simulation/analysis/idle_commands.h"
#include "app/simulation/decisions/recorder.h"

namespace session {

bool is_moment(MilestoneKind kind) {
  using enum MilestoneKind;
  return kind == kLeader || kind == kCut || kind == kHeal || kind == kCrash || kind == kRestart ||
         kind == kOverwrite || kind == kFirstCommit || kind == kBookmark || kind == kViolation ||
         kind == kDifference || kind == kCompaction || kind == kSnapshotSent ||
         kind == kSnapshotInstalled || kind == kMembers;
}

namespace {

using decisions::WorldRule;

// These rules are a milestone each time that a fact shows them. The core accepts a snapshot first,
// but the turning point is that the store has it.
constexpr std::pair<WorldRule, MilestoneKind> kMilestoneOfRule[] = {
    {WorldRule::kShowsElection, MilestoneKind::kElection},
    {WorldRule::kShowsLeader, MilestoneKind::kLeader},
    {WorldRule::kCrashes, MilestoneKind::kCrash},
    {WorldRule::kShowsRestart, MilestoneKind::kRestart},
    {WorldRule::kPauses, MilestoneKind::kPause},
    {WorldRule::kResumes, MilestoneKind::kResume},
    {WorldRule::kHalts, MilestoneKind::kHalt},
    {WorldRule::kShowsRemoval, MilestoneKind::kOverwrite},
    {WorldRule::kSendsSnapshot, MilestoneKind::kSnapshotSent},
    {WorldRule::kPlacesSnapshot, MilestoneKind::kSnapshotInstalled},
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

// Raises `highest` to `value`. Returns false if it was that high already.
template <class Value>
bool raises(Value& highest, Value value) {
  return std::exchange(highest, std::max(highest, value)) < value;
}

// Several nodes refuse one request, and one node may refuse the same thing again and again.
bool repeats(const Milestone& earlier, const decisions::Decision& refusal) {
  const decisions::Decision* first = earlier.decision.get();
  return first != nullptr && first->rule == refusal.rule && first->peer == refusal.peer &&
         std::max(first->letter.head.term, first->seen.term) ==
             std::max(refusal.letter.head.term, refusal.seen.term) &&
         (refusal.letter.id != 0 || refusal.after != 0U) &&
         (first->who == refusal.who || refusal.at < first->at + sim::ticks(3));
}

}  // namespace

std::optional<MilestoneKind> Turns::see(const sim::Fact& fact) {
  using enum MilestoneKind;
  const auto only_if = [](bool is_news, MilestoneKind kind) {
    return is_news ? std::optional(kind) : std::nullopt;
  };
  if (fact.kind == sim::FactKind::kSend)
    return only_if(decisions::weight_of(fact) == decisions::Weight::kRetry, kRetry);
  const std::optional<WorldRule> rule =
      fact.kind != sim::FactKind::kReceive ? decisions::shown_by(fact).rule : std::nullopt;
  if (!rule) return std::nullopt;
  if (rule == WorldRule::kShowsTerm) return only_if(raises(highest_term, fact.term), kTerm);
  if (rule == WorldRule::kShowsLeadersCommit)
    return only_if(raises(committed_term, fact.term), kFirstCommit);
  if (rule == WorldRule::kShowsCompaction)
    return only_if(raises(compacted, std::get<kv::Note>(fact.detail).entry), kCompaction);
  // The members in a snapshot are those of an earlier change, and its fact has no term.
  if (rule == WorldRule::kShowsMembers)
    return only_if(fact.core.term.value != 0 && raises(members_changed, fact.core.index), kMembers);
  if (rule == WorldRule::kShowsDifference)
    return only_if(!std::exchange(differs, true), kDifference);
  if (rule == WorldRule::kShowsLeader) leaders.insert(fact.node);
  if (rule == WorldRule::kCrashes || rule == WorldRule::kHalts) leaders.erase(fact.node);
  for (const auto& [shown, kind] : kMilestoneOfRule) {
    if (shown == rule) return kind;
  }
  return only_if(fact.kind == sim::FactKind::kRole && leaders.erase(fact.node) > 0, kStepDown);
}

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
  if (const std::optional<MilestoneKind> turn = turns_.see(fact)) add(*turn, fact);
}

void MilestoneFinder::see(std::uint64_t event, const decisions::Segment& decided) {
  record_.add(event, decided);
  if (event > seen_) see_refusals(decided);
}

void MilestoneFinder::see_refusals(const decisions::Segment& decided) {
  constexpr std::size_t kMostCompared = 32;
  for (const decisions::Decision& one : decided.decisions) {
    if (one.rank() != decisions::Rank::kRefusal || one.is_usual()) continue;
    const auto recent = static_cast<std::ptrdiff_t>(std::min(list_.size(), kMostCompared));
    if (std::any_of(list_.end() - recent, list_.end(),
                    [&one](const Milestone& earlier) { return repeats(earlier, one); }))
      continue;
    Milestone refusal{MilestoneKind::kRefusal, one.position(), one.who.node, one.seen.term, {}};
    refusal.peer = one.peer;
    refusal.decision = std::make_shared<const decisions::Decision>(one);
    insert(std::move(refusal));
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
