#include "app/simulation/session/replace_branch.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "app/simulation/session/savepoint.h"
#include "app/simulation/session/session_state.h"

namespace session {
namespace {

// Returns the last position that the active branches of both sessions pass through in the same way.
// Returns nullopt if they boot differently.
std::optional<sim::Position> alike_until(const Session& one, const Session& other) {
  sim::ClusterConfig config = records_of(one).config;
  if (rules_of(one) == rules_of(other)) config.rules = records_of(other).config.rules;
  if (config != records_of(other).config ||
      records_of(one).disk_images != records_of(other).disk_images)
    return std::nullopt;
  const Line &a = state_of(one).walk->line(), &b = state_of(other).walk->line();
  std::size_t same = 0;
  while (same < std::min(a.commands(), b.commands()) && a.command(same) == b.command(same)) ++same;
  return std::min(same < a.commands() ? a.command(same).at : one.tip(),
                  same < b.commands() ? b.command(same).at : other.tip(), is_before);
}

// Returns the marks of `run`, and those that the user has added to the session by hand.
std::vector<Mark> marks_after_edit(const Session& session, const Session& run,
                                   const std::vector<Mark>& scripted) {
  const auto key_of = [](const Mark& mark) {
    return std::tuple(mark.at.at, mark.kind, std::string_view(mark.text));
  };
  std::vector<Mark> marks = run.all_marks();
  std::set<decltype(key_of(Mark()))> of_texts;
  for (const Mark& mark : scripted) of_texts.insert(key_of(mark));
  for (const Mark& mark : run.branch(0).marks) of_texts.insert(key_of(mark));
  const std::optional<sim::Position> alike = alike_until(session, run);
  for (Mark& mark : session.all_marks()) {
    if (mark.kind == MarkKind::kExpectation || of_texts.contains(key_of(mark))) continue;
    if (!alike || is_before(*alike, mark.at))
      mark.at = mark.at.at < run.tip().at ? start_of_instant(run, mark.at.at) : run.tip();
    marks.push_back(std::move(mark));
  }
  std::stable_sort(marks.begin(), marks.end(),
                   [](const Mark& a, const Mark& b) { return is_before(a.at, b.at); });
  return marks;
}

// Replaces all marks of the active branch, including those that its ancestors hold for it.
void spread_marks(Recording& recording, const std::vector<Mark>& marks) {
  const Line line(recording, recording.active);
  // An expectation right at the fork belongs to the branch, unless the parent has made it.
  const auto owner_of = [&](const Mark& mark) {
    const std::vector<Mark>& held = recording.branch(line.owner(mark.at)).marks;
    const auto& fork = recording.branch(line.branch()).fork;
    const bool own = mark.kind == MarkKind::kExpectation && fork && fork->at == mark.at &&
                     std::find(held.begin(), held.end(), mark) == held.end();
    return own ? line.branch() : line.owner(mark.at);
  };
  for (const Line::Stretch& stretch : line.stretches()) {
    Branch& branch = recording.branch(stretch.branch);
    // A mark may be all that records how far an ancestor has run.
    if (!branch.end) branch.reached = end_position(branch);
    std::vector<Mark> held;
    for (const Mark& mark : marks) {
      if (owner_of(mark) == stretch.branch) held.push_back(mark);
    }
    for (Mark& mark : branch.marks) {
      if (is_before(stretch.end, mark.at)) held.push_back(std::move(mark));
    }
    branch.marks = std::move(held);
  }
}

// Returns the expected violations that other branches inherit from the past up to `shared`.
std::vector<Mark> inherited_expectations(const Session& session, const sim::Position& shared) {
  std::vector<Mark> marks = session.all_marks();
  std::erase_if(marks, [&shared](const Mark& mark) {
    return mark.kind != MarkKind::kExpectation || is_before(shared, mark.at);
  });
  return marks;
}

}  // namespace

Session copy_of(const Session& session) {
  const auto& original = state_of(session);
  Session copy = original.copy_at(original.log.get(), current_world(session));
  auto& state = state_of(copy);
  state.finders = original.finders;
  state.breakpoints = original.breakpoints;
  return copy;
}

std::optional<sim::Position> shared_until(const Session& session) {
  std::optional<sim::Position> last;
  for (std::size_t other = 0; other < session.branches(); ++other) {
    if (other == session.active_branch()) continue;
    last = std::max(last.value_or(sim::Position{}), session.shared_with(other), is_before);
  }
  return last;
}

bool can_replace_branch(const Session& session, const Session& run) {
  const std::optional<sim::Position> shared = shared_until(session);
  if (!shared) return true;
  const std::optional<sim::Position> alike = alike_until(session, run);
  if (!alike || is_before(*alike, *shared)) return false;
  // An old file has its digests at other places, and those decide where later ones are taken.
  const Line &old = state_of(session).walk->line(), &now = state_of(run).walk->line();
  return old.digests_up_to(*shared) == now.digests_up_to(*shared) &&
         inherited_expectations(session, *shared) == inherited_expectations(run, *shared);
}

void replace_branch(Session& session, Session run, const std::vector<Mark>& scripted) {
  auto& state = state_of(session);
  auto& fresh = state_of(run);
  session.cancel_seek();
  fresh.leave_tip();
  const std::vector<Mark> marks = marks_after_edit(session, run, scripted);

  Recording& recording = state.log.edit();
  Branch& branch = recording.branch(recording.active);
  const std::optional<Fork> fork = branch.fork;
  const auto is_own = [&fork](const sim::Position& at) { return !fork || is_before(fork->at, at); };
  Recording& taken = fresh.log.edit();
  taken.main.name = branch.name;
  branch = std::move(taken.main);
  branch.fork = fork;
  std::erase_if(branch.commands, [&fork](const RecordedCommand& command) {
    return fork && command.at.events < fork->at.events;
  });
  std::erase_if(branch.digests, [&is_own](const DigestMark& mark) { return !is_own(mark.at); });
  recording.config = std::move(taken.config);
  recording.disk_images = std::move(taken.disk_images);
  spread_marks(recording, marks);

  state.held_at_boot = std::move(fresh.held_at_boot);
  state.history.reset();
  state.timeline.replace_branch(recording.active, fresh.timeline, is_own);
  state.trail = fork ? Trail() : std::move(fresh.trail);
  state.finder() = std::move(fresh.finder());
  state.finder().set_bookmarks(marks);
  state.stand_at(current_world(run));
  state.facts = std::move(fresh.facts);
  if (!state.keeps_facts || !fresh.keeps_facts) state.facts.clear();
  state.mark_changes.clear();
  state.undone.clear();
  state.undo_branch.clear();
  state.log.count_work();
  state.log.rewrite();
}

sim::Position start_of_instant(const Session& session, sim::Instant at) {
  auto& state = state_of(session);
  const Line& line = state.walk->line();
  const auto is_earlier = [at](const sim::Position& one) {
    return one.at < at || one == sim::Position{};
  };
  Walk way = state.walk_from(line, *later_of(state.timeline.latest(line, session.tip(), is_earlier),
                                             state.trail.latest(line, session.tip(), is_earlier)));
  while (way.next_instant().value_or(at) < at && way.step()) {
  }
  return {at, way.position().events};
}

}  // namespace session
