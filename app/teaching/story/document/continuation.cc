#include "app/teaching/story/document/continuation.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "app/checking/experiment/script.h"
#include "app/simulation/analysis/reach.h"

namespace story {
namespace {

// What a teacher notices of a run's last part.
struct NoticedEnding {
  std::vector<sim::NodeId> leaders;  // the one at its start, and each winner
  std::vector<sim::NodeState> states;
  std::vector<std::vector<sim::NodeId>> islands;
  std::vector<std::pair<sim::Outcome, std::optional<std::string>>> answers;
  bool operator==(const NoticedEnding&) const = default;
};

NoticedEnding noticed_after(session::Session& run, std::uint64_t event) {
  NoticedEnding noticed;
  for (const session::Milestone& milestone : run.milestones()) {
    if (milestone.kind != session::MilestoneKind::kLeader) continue;
    if (milestone.at.events <= event) noticed.leaders.clear();
    noticed.leaders.push_back(milestone.node);
  }
  for (const sim::NodeView& node : run.view().nodes) noticed.states.push_back(node.state);
  noticed.islands = analysis::islands_of(run.view());
  for (std::uint64_t id = 1; id <= run.cluster().request_count(); ++id) {
    const sim::RequestView& request = *run.cluster().request(id);
    if (request.call_event > event) noticed.answers.emplace_back(request.outcome, request.output);
  }
  return noticed;
}

// The part of the whole run that comes after the story.
struct UntoldPart {
  Seam seam{};
  experiment::Steps left_out{}, added{};  // before and after Seam::drafted
  std::vector<session::Mark> marks{};
  sim::Instant end{};
  NoticedEnding noticed{};
};

Result<UntoldPart> untold_part_of(const session::Recording& whole, const Seam& seam) {
  RAFT_TRY_ASSIGN(session::Session run, session::Session::replay(whole));
  RAFT_TRY_ASSIGN(const experiment::Script script, experiment::script_of(whole, run.tip()));
  UntoldPart part{.seam = seam, .marks = run.all_marks(), .end = run.tip().at};
  part.noticed = noticed_after(run, seam.drafted.events);
  std::erase_if(part.marks, [&](const session::Mark& mark) {
    return session::is_before(mark.at, seam.drafted);
  });
  for (const experiment::Step& step : script.steps) {
    const auto* request = std::get_if<sim::Request>(&step.command);
    if (step.given.events >= seam.drafted.events) {
      part.added.push_back(step);
    } else if (step.given.events >= seam.told.events && step.given.at >= seam.told.at &&
               (request == nullptr || sim::is_write(request->operation))) {
      part.left_out.push_back(step);
    }
  }
  return part;
}

// Returns true if the same things happen as in the whole run.
bool play_untold_part(const UntoldPart& part, bool with_left_out, session::Session& run) {
  const sim::Instant start = run.position().at;
  const auto wait_for = [&](sim::Instant at) { run.run_until(start + (at - part.seam.told.at)); };
  for (std::size_t i = 0; with_left_out && i < part.left_out.size(); ++i) {
    wait_for(part.left_out[i].given.at);
    // It fails if it repairs a fault that the story lacks, and then it is not needed.
    (void)run.act(part.left_out[i].command);
  }
  wait_for(part.seam.drafted.at);
  const std::uint64_t first = run.position().events;
  const std::vector<session::Mark> kept = run.all_marks();
  auto mark = part.marks.begin();
  const auto add_marks_up_to = [&](std::uint64_t event) {
    for (; mark != part.marks.end() && mark->at.events <= event; ++mark) {
      const auto same = [&](const session::Mark& other) { return other.text == mark->text; };
      if (mark->at == part.seam.drafted && std::any_of(kept.begin(), kept.end(), same)) continue;
      wait_for(mark->at.at);
      if (mark->kind == session::MarkKind::kBookmark) run.bookmark(mark->text);
      if (mark->kind == session::MarkKind::kNote) run.note(mark->text);
    }
  };
  bool possible = true;
  for (const experiment::Step& step : part.added) {
    add_marks_up_to(step.given.events);
    wait_for(step.given.at);
    possible = run.act(step.command).has_value() && possible;
  }
  add_marks_up_to(UINT64_MAX);
  wait_for(part.end);
  return possible && noticed_after(run, first) == part.noticed;
}

}  // namespace

bool passes_through(const session::Recording& recording, const session::DigestMark& moment) {
  const auto run = session::Session::replay(recording, session::AtPosition{moment.at});
  return run && run->cluster().digest() == moment.digest;
}

Result<Continuation> continuation_of(const session::Recording& shortened, const sim::Position& end,
                                     const session::Recording& whole, const Seam& seam) {
  constexpr std::uint64_t kLongestPause = 30, kMostEvents = 100'000;
  RAFT_TRY_ASSIGN(const UntoldPart part, untold_part_of(whole, seam));
  Continuation unlike;
  std::uint64_t events = 0;
  for (std::uint64_t pause = 0; pause <= kLongestPause && events < kMostEvents; ++pause) {
    // The new part may build on a command that the point did not need, such as the last `heal`.
    for (const bool with_left_out : {false, true}) {
      if (with_left_out && part.left_out.empty()) continue;
      RAFT_TRY_ASSIGN(session::Session run,
                      session::Session::replay(shortened, session::AtPosition{end}));
      run.tick(sim::ticks(pause));
      if (play_untold_part(part, with_left_out, run)) return Continuation{run.recording(), true};
      if (pause == 0) unlike.run = run.recording();
      events += run.position().events;
    }
  }
  return unlike;
}

}  // namespace story
