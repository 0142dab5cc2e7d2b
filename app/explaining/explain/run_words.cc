#include "app/explaining/explain/run_words.h"

#include <algorithm>
#include <utility>

#include "app/explaining/explain/moments.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/decisions/weight.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/teller/commands.h"
#include "app/simulation/teller/narrate.h"
#include "app/simulation/teller/requests.h"

namespace explain {

scene::Told narration(const std::deque<sim::Fact>& facts, const Words& words_of,
                      const std::function<bool(const sim::Fact&)>& hides) {
  constexpr std::size_t kLooked = 6000;
  // Find the latest event with a notable fact, and take its fact with the greatest change.
  const sim::Fact* best = nullptr;
  std::size_t looked = 0;
  for (auto fact = facts.rbegin(); fact != facts.rend(); ++fact) {
    if (best != nullptr && fact->event != best->event) break;
    if (hides && looked++ > kLooked) break;
    if (hides && hides(*fact)) continue;
    const decisions::Weight change = decisions::weight_of(*fact);
    if (is_notable(change) && (best == nullptr || change > decisions::weight_of(*best)))
      best = &*fact;
  }
  if (best == nullptr) return {};
  const words::Narration told = words_of ? words_of(*best) : words::narrate(*best);
  return {best->event, told.what, told.reason};
}

bool is_routine_note(const sim::Fact& fact) {
  return fact.kind == sim::FactKind::kNote &&
         (fact.core.kind == raft::EventKind::kProgressChanged ||
          fact.core.kind == raft::EventKind::kReadConfirmed ||
          fact.core.reason == raft::Reason::kStaleReply);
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
    if (is_routine_note(*fact)) continue;
    const words::Narration told = words_of(*fact);
    out.push_back({fact->id, fact->at, told.did.empty() ? told.what : told.did.capitalised(),
                   told.reason, told.rule});
  }
  return out;
}

namespace {

constexpr std::pair<session::MilestoneKind, scene::TapeMark> kTapeMarks[] = {
    {session::MilestoneKind::kCrash, scene::TapeMark::kCrash},
    {session::MilestoneKind::kHalt, scene::TapeMark::kHalt},
    {session::MilestoneKind::kRestart, scene::TapeMark::kRestart},
    {session::MilestoneKind::kPause, scene::TapeMark::kPause},
    {session::MilestoneKind::kResume, scene::TapeMark::kResume},
    {session::MilestoneKind::kCut, scene::TapeMark::kCut},
    {session::MilestoneKind::kHeal, scene::TapeMark::kHeal},
    {session::MilestoneKind::kWrite, scene::TapeMark::kWrite},
    {session::MilestoneKind::kBookmark, scene::TapeMark::kBookmark},
    {session::MilestoneKind::kViolation, scene::TapeMark::kViolation},
    {session::MilestoneKind::kCompaction, scene::TapeMark::kCompaction},
    {session::MilestoneKind::kSnapshotSent, scene::TapeMark::kSnapshotSent},
    {session::MilestoneKind::kSnapshotInstalled, scene::TapeMark::kSnapshotInstalled},
    {session::MilestoneKind::kMembers, scene::TapeMark::kMembers},
    {session::MilestoneKind::kRetry, scene::TapeMark::kRetry}};

scene::TapeEvent tape_event(const session::Milestone& milestone, scene::TapeMark mark) {
  using scene::TapeMark;
  scene::TapeEvent event{milestone.at.at, mark, milestone.node, milestone.text, deed_of(milestone)};
  if (mark == TapeMark::kHeal) event.label = words::repair_label(milestone.repair);
  if (mark != TapeMark::kWrite && mark != TapeMark::kCut) return event;
  event.text.clear();
  const Result<sim::Command> command = scenario::parse_command(milestone.text);
  const auto* const write = command ? std::get_if<sim::Request>(&*command) : nullptr;
  if (write != nullptr) event.label = words::call_label(*write);
  if (mark == TapeMark::kCut) event.label = words::cut_label(command ? *command : sim::Command());
  return event;
}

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

bool has_tape_mark(session::MilestoneKind kind) {
  return kind == session::MilestoneKind::kRefusal ||
         std::any_of(std::begin(kTapeMarks), std::end(kTapeMarks),
                     [kind](const auto& mark) { return mark.first == kind; });
}

void TapeBuilder::update(const std::vector<session::Milestone>& milestones, sim::Instant now,
                         sim::Instant tip, std::optional<sim::Instant> known) {
  if (milestones.size() < seen_ || lacks_violation(milestones, seen_, input)) {
    seen_ = 0;
    open_ = false;
    input = {};
  }
  using session::MilestoneKind;
  for (; seen_ < milestones.size(); ++seen_) {
    const session::Milestone& milestone = milestones[seen_];
    const sim::Instant at = milestone.at.at;
    const bool elected = milestone.kind == MilestoneKind::kLeader;
    const bool stops = milestone.kind == MilestoneKind::kStepDown ||
                       milestone.kind == MilestoneKind::kCrash ||
                       milestone.kind == MilestoneKind::kHalt;
    if (open_ && (elected || (stops && input.bands.back().leader == milestone.node))) {
      input.bands.back().to = at;
      open_ = false;
    }
    if (elected) {
      input.bands.push_back({at, at, milestone.term, milestone.node});
      open_ = true;
    }
    if (milestone.kind == MilestoneKind::kRefusal) input.refusals.push_back(at);
    for (const auto& [kind, mark] : kTapeMarks) {
      if (kind != milestone.kind) continue;
      input.events.push_back(tape_event(milestone, mark));
      // The milestone of a command lies just before its event.
      const bool is_command = kind == MilestoneKind::kCut || kind == MilestoneKind::kHeal ||
                              kind == MilestoneKind::kWrite;
      input.events.back().event = milestone.at.events + (is_command ? 1 : 0);
    }
  }
  input.now = now;
  input.tip = std::max(now, tip);
  input.known = known ? std::max(now, std::min(*known, input.tip)) : input.tip;
  if (open_) input.bands.back().to = input.known;
}

}  // namespace explain
