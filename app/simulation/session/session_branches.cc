// Creates, renames and deletes the branches of a session. Undo and redo also work with branches.
#include <algorithm>

#include "app/simulation/session/session_state.h"
#include "app/support/words/error.h"

namespace session {
MilestoneFinder& Session::State::finder_of(const Line& to) {
  MilestoneFinder& own = finders[to.branch()];
  // Reuse the milestones that another branch has found in the shared past.
  const MilestoneFinder* best = nullptr;
  sim::Position best_shared;
  std::uint64_t known = own.seen();
  for (const auto& [number, found] : finders) {
    if (number == to.branch()) continue;
    const sim::Position shared = line(number).shared_with(to);
    if (std::min(found.seen(), shared.events) <= known) continue;
    known = std::min(found.seen(), shared.events);
    best = &found;
    best_shared = shared;
  }
  if (best != nullptr) own = best->up_to(best_shared);
  if (best == nullptr && own.seen() > 0 && to.branch() == log.get().active) return own;
  // Bookmarks of the shared past may have changed while another branch was active.
  own.set_bookmarks(to.marks());
  return own;
}

std::string Session::State::free_name() const {
  for (std::size_t number = log.get().branches();; ++number) {
    std::string name = "branch-" + std::to_string(number);
    if (!log.get().find_branch(name)) return name;
  }
}

Status Session::State::check_room_for_branch() const {
  if (log.get().branches() < kMaxBranches) return ok();
  return words::invalid(
      words::phrase("that would begin another branch, and there are {1}, as many as a recording "
                    "holds; delete one first",
                    kMaxBranches));
}

void Session::State::fork_here(std::string name) {
  leave_tip();
  Branch branch;
  branch.name = name.empty() ? free_name() : std::move(name);
  branch.fork = Fork{walk->line().owner(walk->position()), walk->position()};
  log.add_branch(std::move(branch));
  const Line to = line(log.get().active);
  finder_of(to);
  walk->change_line(to);
}

// Removes the branch that fork_here() has just made, when nothing was recorded on it.
void Session::State::unfork(std::size_t before) {
  finders.erase(log.get().branches() - 1);
  log.edit().forks.pop_back();
  log.edit().active = before;
  walk->change_line(line(before));
}

std::size_t Session::branches() const { return state_->log.get().branches(); }
const Branch& Session::branch(std::size_t number) const { return state_->log.get().branch(number); }
std::size_t Session::active_branch() const { return state_->log.get().active; }

namespace {

Status check_name(const Recording& recording, const std::string& name) {
  if (!is_branch_name(name)) {
    return Error{Code::kInvalidArgument, "a branch has a name of 1 to " +
                                             std::to_string(kMaxNameBytes) +
                                             " bytes, without control characters"};
  }
  if (recording.find_branch(name)) {
    return Error{Code::kInvalidArgument, "there is a branch '" + name + "' already"};
  }
  return ok();
}

// Returns the number of the branch with this name, if it has no commands and no marks.
std::optional<std::size_t> find_empty_branch(const Recording& recording, const std::string& name) {
  const auto number = recording.find_branch(name);
  if (!number) return std::nullopt;
  const Branch& branch = recording.branch(*number);
  return branch.commands.empty() && branch.marks.empty() ? number : std::nullopt;
}

}  // namespace

std::optional<sim::Instant> Session::known() const {
  const MilestoneFinder& found = state_->finder();
  if (found.seen() >= tip().events) return std::nullopt;
  const sim::Instant last = found.list().empty() ? sim::Instant{} : found.list().back().at.at;
  return std::max(position().at, last);
}

sim::Position Session::shared_with(std::size_t number) const {
  return state_->line(number).shared_with(state_->walk->line());
}

Result<std::size_t> Session::fork(std::string name) {
  RAFT_TRY(state_->check_room_for_branch());
  if (!name.empty()) RAFT_TRY(check_name(state_->log.get(), name));
  cancel_seek();
  state_->fork_here(std::move(name));
  state_->log.rewrite();
  return active_branch();
}

Status Session::rename_branch(std::size_t number, std::string name) {
  if (number == 0 || number >= branches()) {
    return Error{Code::kInvalidArgument,
                 number == 0 ? "main keeps its name" : "there is no such branch"};
  }
  if (branch(number).name == name) return ok();
  RAFT_TRY(check_name(state_->log.get(), name));
  for (MarkChange& change : state_->mark_changes) {
    for (std::optional<BranchMark>* side : {&change.before, &change.after}) {
      if (*side && (*side)->branch == branch(number).name) (*side)->branch = name;
    }
  }
  state_->log.edit().branch(number).name = std::move(name);
  state_->log.count_work();
  state_->log.rewrite();
  return ok();
}

Status Session::delete_branch(std::size_t number) {
  if (number == 0 || number >= branches()) {
    return Error{Code::kInvalidArgument,
                 number == 0 ? "main cannot be deleted" : "there is no such branch"};
  }
  for (const Line::Stretch& stretch : state_->walk->line().stretches()) {
    if (stretch.branch != number) continue;
    return Error{Code::kInvalidArgument, "'" + branch(number).name +
                                             "' is open, or the open branch comes from it; open "
                                             "another one first"};
  }
  for (std::size_t i = 1; i < branches(); ++i) {
    if (branch(i).fork->parent != number) continue;
    return Error{Code::kInvalidArgument, "'" + branch(i).name + "' comes from '" +
                                             branch(number).name + "'; delete that one first"};
  }
  cancel_seek();
  // Deleting an empty branch does not count as unsaved work.
  const Branch& gone = branch(number);
  if (!gone.commands.empty() || !gone.marks.empty()) state_->log.count_work();
  Recording& recording = state_->log.edit();
  recording.forks.erase(recording.forks.begin() + static_cast<std::ptrdiff_t>(number - 1));
  for (Branch& other : recording.forks) {
    if (other.fork->parent > number) --other.fork->parent;
  }
  if (recording.active > number) --recording.active;
  state_->timeline.forget_branch(number);
  state_->trail.clear();
  if (state_->history) state_->history->forget_branch(number);
  std::map<std::size_t, MilestoneFinder> finders;
  for (auto& [which, found] : state_->finders) {
    if (which != number) finders[which > number ? which - 1 : which] = std::move(found);
  }
  state_->finders = std::move(finders);
  state_->walk->change_line(state_->line(recording.active));
  state_->log.rewrite();
  return ok();
}

bool Session::can_undo() const {
  return state_->undoes_mark() || state_->walk->line().commands_before(position().events) > 0;
}

bool Session::can_redo() const { return !state_->undone.empty(); }

Status Session::undo() {
  if (state_->undoes_mark()) {
    state_->undo_mark();
    return ok();
  }
  const Line& line = state_->walk->line();
  const std::size_t count = line.commands_before(position().events);
  if (count == 0) return Error{Code::kInvalidArgument, "there is no command to undo"};
  RAFT_TRY(state_->check_room_for_branch());
  const sim::Position before = line.command(count - 1).at;
  const State::Place from{branch(active_branch()).name, position()};
  RAFT_TRY(seek(AtPosition{before}));
  const std::string unused = state_->undo_branch;
  state_->fork_here({});
  state_->undo_branch = branch(active_branch()).name;
  state_->undone.push_back(from);
  if (auto& marks = state_->mark_changes; !marks.empty() && marks.back().later_commands > 0)
    --marks.back().later_commands;
  // Delete the branch that the previous undo() made, if it is still empty.
  if (const auto left = find_empty_branch(state_->log.get(), unused)) {
    std::erase_if(state_->undone, [&](const State::Place& at) { return at.branch == unused; });
    (void)delete_branch(*left);
  }
  state_->log.rewrite();
  return ok();
}

Status Session::redo() {
  if (state_->undone.empty()) return Error{Code::kInvalidArgument, "there is nothing to redo"};
  const State::Place to = state_->undone.back();
  const auto number = state_->log.get().find_branch(to.branch);
  if (!number) {
    state_->undone.pop_back();
    return Error{Code::kInvalidArgument, "the branch '" + to.branch + "' was deleted"};
  }
  if (to.change) {
    state_->undone.pop_back();
    state_->change_mark(*to.change);
    return ok();
  }
  RAFT_TRY(open_branch(*number, AtPosition{to.at}));
  state_->undone.pop_back();
  if (!state_->mark_changes.empty()) ++state_->mark_changes.back().later_commands;
  if (const auto left = find_empty_branch(state_->log.get(), state_->undo_branch)) {
    (void)delete_branch(*left);
  }
  state_->undo_branch.clear();
  state_->log.rewrite();
  return ok();
}

}  // namespace session
