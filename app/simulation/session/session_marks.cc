// The bookmarks and notes of a session. They belong to no digest, so changing them starts no
// branch.
#include <algorithm>
#include <utility>

#include "app/simulation/session/session_state.h"

namespace session {

BranchMark Session::State::on_its_branch(Mark mark) const {
  return {log.get().branch(walk->line().owner(mark.at)).name, std::move(mark)};
}

void Session::State::replace_mark(const std::optional<BranchMark>& old,
                                  const std::optional<BranchMark>& now) {
  if (const auto branch = old ? log.get().find_branch(old->branch) : std::nullopt) {
    // A mark may be all that records how far the branch has run.
    leave_tip();
    std::vector<Mark>& marks = log.edit().branch(*branch).marks;
    const auto found = std::find(marks.rbegin(), marks.rend(), old->mark);
    if (found != marks.rend()) marks.erase(std::prev(found.base()));
    log.count_work();
    log.rewrite();
  }
  if (const auto branch = now ? log.get().find_branch(now->branch) : std::nullopt)
    log.add(*branch, now->mark);
}

void Session::State::change_mark(MarkChange change) {
  replace_mark(change.before, change.after);
  finder().set_bookmarks(walk->line().marks());
  mark_changes.push_back(std::move(change));
}

bool Session::State::undoes_mark() const {
  if (mark_changes.empty() || mark_changes.back().later_commands > 0) return false;
  const auto shown = [this](const std::optional<BranchMark>& side) {
    return !side || on_its_branch(side->mark).branch == side->branch;
  };
  return shown(mark_changes.back().before) && shown(mark_changes.back().after);
}

void Session::State::undo_mark() {
  MarkChange change = std::move(mark_changes.back());
  mark_changes.pop_back();
  replace_mark(change.after, change.before);
  finder().set_bookmarks(walk->line().marks());
  undone.push_back({log.get().branch(log.get().active).name, {}, std::move(change)});
}

void Session::bookmark(std::string text) {
  state_->finder().add_bookmark(position(), text);
  MarkChange added{std::nullopt,
                   state_->on_its_branch({MarkKind::kBookmark, position(), std::move(text)})};
  state_->replace_mark(added.before, added.after);
  state_->mark_changes.push_back(std::move(added));
}

void Session::note(std::string text) {
  MarkChange added{std::nullopt,
                   state_->on_its_branch({MarkKind::kNote, position(), std::move(text)})};
  state_->replace_mark(added.before, added.after);
  state_->mark_changes.push_back(std::move(added));
}

Status Session::change_mark(const Mark& mark, std::optional<Mark> changed) {
  const std::vector<Mark> all = all_marks();
  if (mark.kind == MarkKind::kExpectation || std::find(all.begin(), all.end(), mark) == all.end())
    return Error{Code::kNotFound, "this branch has no such bookmark or caption"};
  if (changed == mark) return ok();
  MarkChange change{state_->on_its_branch(mark), std::nullopt};
  if (changed) {
    if (changed->text.size() > kMaxMarkBytes)
      return Error{Code::kInvalidArgument, "the text is too long for a recording"};
    if (changed->kind != mark.kind || (changed->at != mark.at && changed->at != position()))
      return Error{Code::kInvalidArgument,
                   "a bookmark or caption can only move to the current moment"};
    change.after = state_->on_its_branch(*std::move(changed));
  }
  // What was undone before may be about the old mark.
  std::erase_if(state_->undone, [](const State::Place& place) { return place.change.has_value(); });
  state_->change_mark(std::move(change));
  return ok();
}

std::vector<Mark> Session::all_marks() const { return state_->walk->line().marks(); }

std::vector<Mark> Session::marks() const {
  std::vector<Mark> out = all_marks();
  std::erase_if(out, [this](const Mark& mark) { return is_before(position(), mark.at); });
  return out;
}

}  // namespace session
