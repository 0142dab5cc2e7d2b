#include "app/simulation/session/milestones.h"

namespace session {

bool is_moment(MilestoneKind kind) {
  using enum MilestoneKind;
  return kind == kLeader || kind == kCut || kind == kHeal || kind == kCrash || kind == kRestart ||
         kind == kOverwrite || kind == kFirstCommit || kind == kBookmark || kind == kViolation ||
         kind == kDifference || kind == kCompaction || kind == kSnapshotSent ||
         kind == kSnapshotInstalled;
}

namespace {

// Returns the milestone kind for a command that writes, cuts links or restores links. Returns
// nullopt for all others.
std::optional<MilestoneKind> kind_of(const sim::Command& command) {
  if (const auto* request = std::get_if<sim::Request>(&command)) {
    const bool reads =
        sim::is_read(request->operation) || request->operation == sim::Operation::kReadIndex;
    if (reads) return std::nullopt;
    return MilestoneKind::kWrite;
  }
  const bool cuts = std::holds_alternative<sim::Partition>(command) ||
                    std::holds_alternative<sim::LinksOnly>(command) ||
                    std::holds_alternative<sim::Cut>(command);
  if (cuts) return MilestoneKind::kCut;
  const bool heals =
      std::holds_alternative<sim::Heal>(command) || std::holds_alternative<sim::Mend>(command);
  if (heals) return MilestoneKind::kHeal;
  return std::nullopt;
}

}  // namespace

void MilestoneFinder::insert(Milestone milestone) {
  auto place = list_.end();
  while (place != list_.begin() && is_before(milestone.at, std::prev(place)->at)) --place;
  list_.insert(place, std::move(milestone));
}

void MilestoneFinder::note_leader(const Milestone& milestone) {
  using enum MilestoneKind;
  const MilestoneKind kind = milestone.kind;
  if (kind == kLeader) leaders_.insert(milestone.node);
  if (kind == kStepDown || kind == kCrash || kind == kHalt) leaders_.erase(milestone.node);
}

void MilestoneFinder::add(MilestoneKind kind, const sim::Fact& fact) {
  const Milestone milestone{kind, {fact.at, fact.event}, fact.node, fact.term, fact.text};
  note_leader(milestone);
  insert(milestone);
}

void MilestoneFinder::see(const sim::Fact& fact) {
  if (fact.event <= seen_) return;
  printed_.see(fact);
  const sim::Position at{fact.at, fact.event};
  switch (fact.kind) {
    case sim::FactKind::kTerm:
      if (fact.term <= highest_term_) return;
      highest_term_ = fact.term;
      return add(MilestoneKind::kTerm, fact);
    case sim::FactKind::kRole:
      if (fact.role == raft::Role::kCandidate) return add(MilestoneKind::kElection, fact);
      if (fact.role == raft::Role::kLeader) return add(MilestoneKind::kLeader, fact);
      if (leaders_.count(fact.node) > 0) return add(MilestoneKind::kStepDown, fact);
      return;
    case sim::FactKind::kCrash:
      return add(MilestoneKind::kCrash, fact);
    case sim::FactKind::kRestart:
      return add(MilestoneKind::kRestart, fact);
    case sim::FactKind::kPause:
      return add(MilestoneKind::kPause, fact);
    case sim::FactKind::kResume:
      return add(MilestoneKind::kResume, fact);
    case sim::FactKind::kHalt:
      return add(MilestoneKind::kHalt, fact);
    case sim::FactKind::kTruncate:
      return insert({MilestoneKind::kOverwrite, at, fact.node, fact.term,
                     std::to_string(fact.core.index.value)});
    case sim::FactKind::kCommit:
      if (fact.role == raft::Role::kLeader && fact.term > committed_term_) {
        committed_term_ = fact.term;
        add(MilestoneKind::kFirstCommit, fact);
      }
      return;
    case sim::FactKind::kNote:
      see_snapshot(fact);
      return see_difference(fact);
    case sim::FactKind::kSend:
      return see_retry(fact);
    case sim::FactKind::kStart:
    case sim::FactKind::kVote:
    case sim::FactKind::kAppend:
    case sim::FactKind::kApply:
    case sim::FactKind::kDurable:
    case sim::FactKind::kSnapshot:
    case sim::FactKind::kReceive:
    case sim::FactKind::kDrop:
    case sim::FactKind::kDuplicate:
    case sim::FactKind::kConfig:
    case sim::FactKind::kCommand:
    case sim::FactKind::kRequest:
      return;
  }
}

void MilestoneFinder::see_snapshot(const sim::Fact& fact) {
  const auto* note = std::get_if<kv::Note>(&fact.detail);
  if (note == nullptr) return;
  const auto add_note = [&](MilestoneKind kind) {
    insert({kind, {fact.at, fact.event}, fact.node, fact.term, {}, {}, note->peer, note->entry});
  };
  if (note->kind == kv::NoteKind::kSendsSnapshot) add_note(MilestoneKind::kSnapshotSent);
  if (note->kind == kv::NoteKind::kPlacedSnapshot) add_note(MilestoneKind::kSnapshotInstalled);
  // Every node applies the same compaction, and one milestone stands for all.
  if (note->kind == kv::NoteKind::kCompacted && note->entry > compacted_) {
    compacted_ = note->entry;
    add_note(MilestoneKind::kCompaction);
  }
}

// A workload's clients retry all the time, so only the user's own requests count.
void MilestoneFinder::see_retry(const sim::Fact& fact) {
  const auto* again = std::get_if<sim::TriesAgain>(&fact.detail);
  if (again == nullptr || fact.client >= sim::kFirstWorkloadClient) return;
  insert({MilestoneKind::kRetry,
          {fact.at, fact.event},
          again->silent,
          highest_term_,
          "c" + std::to_string(fact.client)});
}

// Adds a milestone only for the first broken rule, because later ones mostly follow from it.
void MilestoneFinder::see_difference(const sim::Fact& fact) {
  const auto* note = std::get_if<kv::Note>(&fact.detail);
  if (differs_ || note == nullptr || note->difference == nullptr) return;
  differs_ = true;
  const sim::Position at{fact.at, fact.event};
  insert({MilestoneKind::kDifference, at, fact.node, fact.term, {}, note->difference});
}

void MilestoneFinder::see(const sim::Command& command, const sim::Position& at,
                          const std::string& line) {
  if (at.events < seen_) return;
  const auto kind = kind_of(command);
  if (kind) insert({*kind, at, raft::kNoNode, highest_term_, line});
}

void MilestoneFinder::see(const check::Violation& violation) {
  const std::string name(check::property_name(violation.property));
  for (const Milestone& known : list_) {
    if (known.kind != MilestoneKind::kViolation) continue;
    if (known.at.events == violation.event && known.text == name) return;
  }
  const raft::NodeId node = violation.nodes.empty() ? raft::kNoNode : violation.nodes.front();
  insert({MilestoneKind::kViolation, {violation.at, violation.event}, node, highest_term_, name});
}

void MilestoneFinder::add_bookmark(const sim::Position& at, const std::string& text) {
  insert({MilestoneKind::kBookmark, at, raft::kNoNode, highest_term_, text});
}

MilestoneFinder MilestoneFinder::up_to(const sim::Position& at) const {
  MilestoneFinder out;
  out.seen_ = std::min(seen_, at.events);
  out.printed_ = printed_.up_to(at);
  for (const Milestone& milestone : list_) {
    // A command's milestone holds the position just before the command. So a command whose
    // milestone is at `at` runs after the fork, and is left out.
    const bool command = milestone.kind == MilestoneKind::kWrite ||
                         milestone.kind == MilestoneKind::kCut ||
                         milestone.kind == MilestoneKind::kHeal;
    const bool later = command ? milestone.at.events >= at.events : is_before(at, milestone.at);
    if (later) continue;
    out.list_.push_back(milestone);
    out.note_leader(milestone);
    out.highest_term_ = std::max(out.highest_term_, milestone.term);
    if (milestone.kind == MilestoneKind::kFirstCommit) out.committed_term_ = milestone.term;
    if (milestone.kind == MilestoneKind::kDifference) out.differs_ = true;
    if (milestone.kind == MilestoneKind::kCompaction) out.compacted_ = milestone.index;
  }
  return out;
}

void MilestoneFinder::set_bookmarks(const std::vector<Mark>& marks) {
  std::erase_if(
      list_, [](const Milestone& milestone) { return milestone.kind == MilestoneKind::kBookmark; });
  for (const Mark& mark : marks) {
    if (mark.kind == MarkKind::kBookmark) add_bookmark(mark.at, mark.text);
  }
}

}  // namespace session
