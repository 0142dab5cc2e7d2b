#include "app/pictures/explain/run_words.h"

#include <algorithm>

#include "app/pictures/scene/fact_sign.h"
#include "app/support/words/narrate.h"

namespace explain {

int weight(const sim::Fact& fact) {
  using sim::FactKind;
  switch (fact.kind) {
    case FactKind::kHalt:
      return 10;
    case FactKind::kCrash:
    case FactKind::kRestart:
    case FactKind::kPause:
    case FactKind::kResume:
      return 9;
    case FactKind::kRole:
      if (fact.core.reason == raft::Reason::kDiskStalled) return 8;
      return fact.core.role == raft::Role::kLeader     ? 8
             : fact.core.role == raft::Role::kFollower ? 3
                                                       : 7;
    case FactKind::kTruncate:
    case FactKind::kSnapshot:
      return 7;
    case FactKind::kCommand:
      return 6;
    case FactKind::kVote:
      return 6;
    case FactKind::kCommit:
      return 5;
    case FactKind::kAppend:
      return 5;
    case FactKind::kDrop:
      return fact.message_type == "heartbeat" || fact.message_type == "heartbeat-reply" ? 0 : 4;
    case FactKind::kApply:
      return 2;
    case FactKind::kTerm:
      return 2;
    case FactKind::kConfig:
      return 1;
    case FactKind::kNote:
      // A refused request is important, unless the refusal is a repeat.
      if (words::is_refusal(fact)) return words::is_repeated(fact) ? 0 : 8;
      if (const auto* note = std::get_if<kv::Note>(&fact.detail)) return note->difference ? 9 : 0;
      if (!fact.has_core) return 0;
      switch (fact.core.kind) {
        case raft::EventKind::kTransferStarted:
        case raft::EventKind::kTransferAborted:
          return 7;
        case raft::EventKind::kAppendRefused:
        case raft::EventKind::kCommitHeld:
        case raft::EventKind::kProposalDropped:
          return 5;
        default:
          return 0;
      }
    case FactKind::kRequest:
      return 3;
    case FactKind::kStart:
    case FactKind::kDurable:
    case FactKind::kSend:
    case FactKind::kReceive:
    case FactKind::kDuplicate:
      return 0;
  }
  return 0;
}

scene::Told narration(const std::deque<sim::Fact>& facts, const Words& words_of,
                      const std::function<bool(const sim::Fact&)>& hides) {
  constexpr std::size_t kLooked = 6000;
  // Find the latest event with a notable fact, and take its fact with the highest weight.
  const sim::Fact* best = nullptr;
  std::size_t looked = 0;
  for (auto fact = facts.rbegin(); fact != facts.rend(); ++fact) {
    if (best != nullptr && fact->event != best->event) break;
    if (hides && looked++ > kLooked) break;
    if (hides && hides(*fact)) continue;
    const int now = weight(*fact);
    if (now > 0 && (best == nullptr || now > weight(*best))) best = &*fact;
  }
  if (best == nullptr) return {};
  const words::Narration told = words_of(*best);
  return {best->event, told.what, told.reason};
}

std::vector<Reasoned> why_list(const std::deque<sim::Fact>& facts, raft::NodeId node,
                               std::size_t most, const Words& words_of) {
  std::vector<Reasoned> out;
  std::size_t looked = 0;
  for (auto fact = facts.rbegin(); fact != facts.rend() && out.size() < most && looked < 6000;
       ++fact, ++looked) {
    if (fact->node != node) continue;
    using sim::FactKind;
    if (fact->kind == FactKind::kSend || fact->kind == FactKind::kReceive ||
        fact->kind == FactKind::kDurable)
      continue;
    if (fact->kind == FactKind::kNote && fact->core.kind == raft::EventKind::kProgressChanged)
      continue;
    if (fact->kind == FactKind::kNote && fact->core.kind == raft::EventKind::kReadConfirmed)
      continue;
    // Skip stale replies, which are most of what a leader receives.
    if (fact->kind == FactKind::kNote && fact->core.reason == raft::Reason::kStaleReply) continue;
    const words::Narration told = words_of(*fact);
    out.push_back({fact->id, fact->at, told.did.empty() ? told.what : told.did.capitalised(),
                   told.reason, told.rule});
  }
  return out;
}

std::vector<scene::LostMessage> lost_messages(const std::deque<sim::Fact>& facts,
                                              sim::Instant now) {
  std::vector<scene::LostMessage> out;
  for (auto fact = facts.rbegin(); fact != facts.rend() && out.size() < 12; ++fact) {
    if (fact->at.millis + 1000 < now.millis) break;
    if (fact->kind != sim::FactKind::kDrop || fact->message_type == "heartbeat-reply") continue;
    scene::LostMessage lost;
    lost.id = fact->message;
    lost.type = std::string(fact->message_type);
    lost.from = fact->from;
    lost.to = fact->to;
    if (const auto* why = std::get_if<sim::Loss>(&fact->detail)) lost.why = *why;
    if (const sim::Fact* sent = scene::find_fact(facts, fact->cause)) lost.term = sent->term;
    out.push_back(std::move(lost));
  }
  return out;
}

namespace {

// Returns true if a violation was found late and inserted among the milestones already processed.
bool lacks_violation(const std::vector<session::Milestone>& milestones, std::size_t seen,
                     const scene::TapeInput& input) {
  if (seen >= milestones.size()) return false;
  const auto told =
      std::count_if(milestones.begin(), milestones.begin() + static_cast<std::ptrdiff_t>(seen),
                    [](const auto& one) { return one.kind == session::MilestoneKind::kViolation; });
  return told != std::count_if(input.events.begin(), input.events.end(), [](const auto& one) {
           return one.mark == scene::TapeMark::kViolation;
         });
}

}  // namespace

void TapeBuilder::update(const std::vector<session::Milestone>& milestones, sim::Instant now,
                         sim::Instant tip, std::optional<sim::Instant> known) {
  if (milestones.size() < seen_ || lacks_violation(milestones, seen_, input)) {
    seen_ = 0;
    open_ = false;
    input = {};
  }
  using session::MilestoneKind;
  const auto close = [&](sim::Instant at) {
    if (open_) input.bands.back().to = at;
    open_ = false;
  };
  const auto mark = [&](const session::Milestone& milestone, scene::TapeMark kind) {
    input.events.push_back({milestone.at.at, kind});
  };
  for (; seen_ < milestones.size(); ++seen_) {
    const session::Milestone& milestone = milestones[seen_];
    switch (milestone.kind) {
      case MilestoneKind::kTerm:
      case MilestoneKind::kElection:
      case MilestoneKind::kOverwrite:
      case MilestoneKind::kFirstCommit:
      case MilestoneKind::kDifference:
        break;
      case MilestoneKind::kLeader:
        // End the previous leader's band, unless it has ended already.
        close(milestone.at.at);
        input.bands.push_back({milestone.at.at, milestone.at.at, milestone.term, milestone.node});
        open_ = true;
        break;
      case MilestoneKind::kStepDown:
        if (open_ && input.bands.back().leader == milestone.node) close(milestone.at.at);
        break;
      case MilestoneKind::kCrash:
      case MilestoneKind::kHalt:
        if (open_ && input.bands.back().leader == milestone.node) close(milestone.at.at);
        mark(milestone, milestone.kind == MilestoneKind::kCrash ? scene::TapeMark::kCrash
                                                                : scene::TapeMark::kHalt);
        break;
      case MilestoneKind::kRestart:
        mark(milestone, scene::TapeMark::kRestart);
        break;
      case MilestoneKind::kPause:
        mark(milestone, scene::TapeMark::kPause);
        break;
      case MilestoneKind::kResume:
        mark(milestone, scene::TapeMark::kResume);
        break;
      case MilestoneKind::kCut:
        mark(milestone, scene::TapeMark::kCut);
        break;
      case MilestoneKind::kHeal:
        mark(milestone, scene::TapeMark::kHeal);
        break;
      case MilestoneKind::kWrite:
        mark(milestone, scene::TapeMark::kWrite);
        break;
      case MilestoneKind::kBookmark:
        mark(milestone, scene::TapeMark::kBookmark);
        break;
      case MilestoneKind::kViolation:
        mark(milestone, scene::TapeMark::kViolation);
        break;
    }
  }
  input.now = now;
  input.tip = std::max(now, tip);
  input.known = known ? std::max(now, std::min(*known, input.tip)) : input.tip;
  if (open_) input.bands.back().to = input.known;
}

}  // namespace explain
