#include "app/explaining/script/branch_texts.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "app/explaining/script/edits.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/replace_branch.h"

namespace script {
namespace {

sim::Position fork_position(const session::Branch& branch) {
  return branch.fork ? branch.fork->at : sim::Position{};
}

void tie_to_branch(BranchTexts::Entry& entry, const session::Session& session, std::size_t number) {
  entry.number = number;
  entry.name = session.branch(number).name;
  entry.fork = fork_position(session.branch(number));
}

// Returns false if the branch was deleted.
bool find_branch_again(BranchTexts::Entry& entry, const session::Session& session,
                       bool may_be_renamed) {
  const auto forks_alike = [&](std::size_t number) {
    return number < session.branches() && fork_position(session.branch(number)) == entry.fork;
  };
  for (std::size_t number = entry.number + 1; number-- > 0;) {
    if (!forks_alike(number) || session.branch(number).name != entry.name) continue;
    entry.number = number;
    return true;
  }
  if (!may_be_renamed || !forks_alike(entry.number)) return false;
  tie_to_branch(entry, session, entry.number);
  return true;
}

}  // namespace

BranchTexts::BranchTexts(BranchText first, const session::Session& session)
    : branches_(session.branches()) {
  entries_.push_back({std::move(first)});
  tie_to_branch(active(), session, session.active_branch());
}

bool BranchTexts::follow(const session::Session& session) {
  const std::uint32_t was_active = active().id;
  const bool as_many = std::exchange(branches_, session.branches()) == session.branches();
  entries_.remove_if([&](Entry& entry) { return !find_branch_again(entry, session, as_many); });
  auto found = std::find_if(entries_.begin(), entries_.end(), [&](const Entry& entry) {
    return entry.number == session.active_branch();
  });
  if (found == entries_.end()) {
    found = entries_.insert(found, {text_for_new_branch(session), ++last_id_});
    tie_to_branch(*found, session, session.active_branch());
  }
  if (found->id == was_active) return false;
  if (ShownResults* left = active().text.results()) left->drop_checkpoints();
  entries_.splice(entries_.begin(), entries_, found);
  return true;
}

// The branch keeps the comments and checks of the text that it has left, up to its fork.
BranchText BranchTexts::text_for_new_branch(const session::Session& session) {
  const auto& program = session.cluster().config().program;
  if (program != nullptr && !program->may_run()) return {};  // no text could run
  for (Entry& entry : entries_) {
    const ShownResults* results = entry.text.results();
    if (results == nullptr || entry.text.kind() == BranchText::Kind::kLive) continue;
    const Outcome& ran = results->outcome();
    // The text may not have all of its branch. The new text gets the rest by following.
    sim::Position end;
    for (const Line& line : ran.run.lines) {
      if (line.to && line.state != LineState::kFailed) end = *line.to;
    }
    end = std::min(end, session.shared_with(entry.number), session::is_before);
    return {cut_at(ran.text, {ran.run.lines, &session}, end), BranchText::Kind::kCut, true};
  }
  return {};
}

std::optional<session::Session> BranchTexts::place(session::Session run,
                                                   session::Session& session) {
  const ShownResults* results = active().text.results();
  const Outcome none, &last = results == nullptr ? none : results->outcome();
  const bool fits = session::can_replace_branch(session, run), has_others = session.branches() > 1;
  const auto earlier = std::find_if(aside_.begin(), aside_.end(), [&](const SetAside& one) {
    return (!fits || !has_others || one.text == active().text.text().get()) &&
           session::can_replace_branch(one.session, run);
  });
  if (fits && earlier == aside_.end()) {
    session::replace_branch(session, std::move(run), last.run.marks);
    for (Entry& entry : entries_) tie_to_branch(entry, session, entry.number);
    return std::nullopt;
  }
  if (has_others) {
    aside_.push_front({session::copy_of(session), {}, last.text, last.run.marks});
    std::list<Entry>& others = aside_.front().others;
    others.splice(others.end(), entries_, std::next(entries_.begin()), entries_.end());
  }
  if (earlier != aside_.end()) {
    session::replace_branch(earlier->session, std::move(run), earlier->marks);
    run = std::move(earlier->session);
    entries_.splice(entries_.end(), earlier->others);
    aside_.erase(earlier);
  }
  run.breakpoints() = session.breakpoints();
  branches_ = run.branches();
  active().number = run.active_branch();
  for (Entry& entry : entries_) tie_to_branch(entry, run, entry.number);
  return run;
}

}  // namespace script
