#include "app/explaining/script/branch_text.h"

#include <algorithm>
#include <utility>

#include "app/explaining/script/mark_lines.h"

namespace script {

BranchText::BranchText(std::string text, Kind kind, bool has_run)
    : kind_(kind), growth_(std::nullopt), behind_(false), rewritten_(has_run) {
  text_.set(std::move(text));
  text_.mark_saved();
}

void BranchText::mark_saved() {
  kind_ = Kind::kScenario;
  text_.mark_saved();
  if (later_time_ == LaterTime::kInHistory) later_time_ = LaterTime::kNone;
}

void BranchText::set_text(std::string text) {
  const LineMap map = text_.set(std::move(text));
  if (aim) aim = moved(*aim, map);
  if (results_) results_->lay_beside(text_.get());
  new_line = 0;
}

void BranchText::begin_edit(const session::Session& session, bool joins) {
  history_.add({text_.get(), kind_, spot(session), text_.stops()}, joins, text_.get().size());
  if (kind_ != Kind::kScenario) mark_saved();
}

void BranchText::change(std::string text) {
  ++edits_;
  rewritten_ = false;
  set_text(std::move(text));
}

bool BranchText::can_undo(bool redo) const {
  return redo ? history_.can_redo() : history_.can_undo() || later_time_ == LaterTime::kUnwritten;
}

void BranchText::undo(const session::Session& session, bool redo) {
  if (!redo && later_time_ == LaterTime::kUnwritten && !needs_run()) {
    later_time_ = LaterTime::kUndone;
    return;
  }
  Undone state{text_.get(), kind_, spot(session), text_.stops()};
  if (!(redo ? history_.redo(state) : history_.undo(state))) return;
  const LineMap map(text_.get(), state.text);
  change(std::move(state.text));
  // A deleted line comes back with its stop.
  for (const std::size_t line : state.stops) {
    if (map.was(line) == 0) text_.toggle_stop(line);
  }
  kind_ = state.kind;
  aim = state.spot;
}

bool BranchText::needs_run() const {
  if (later_time_ == LaterTime::kUndone) return true;
  if (rewritten_) return false;
  return results_ ? results_->first_edited() != 0 : kind_ != Kind::kLive;
}

Spot BranchText::spot(const session::Session& session) const {
  if (aim) return *aim;
  if (!results_ || (keeps_to_end_ && !session.in_past())) return {text_.lines()};
  return results_->spot(session, session.position());
}

void BranchText::begin_growing(const std::vector<session::Mark>& known) {
  const Outcome& outcome = results_->outcome();
  const std::optional<Verdict>& verdict = outcome.run.verdict;
  growth_.reset();
  if (kind_ == Kind::kLive) {
    growth_.emplace();
  } else if (verdict && verdict->began && !verdict->failed) {
    growth_.emplace(outcome, known);
  }
}

void BranchText::take_run(Outcome outcome, const session::Session& session) {
  ShownResults results(std::move(outcome), text_.get());
  if (results_) results.compare_with(*results_);
  results_ = std::move(results);
  ++results_revision_;
  behind_ = grown_ = rewritten_ = false;
  keeps_to_end_ = !session.in_past() && (keeps_to_end_ || results_->line_at(session.tip()) == 0);
  marks_to_write_ = 0;
  later_time_ = LaterTime::kNone;
  written_to_ = session.tip();
  aim.reset();
  actions_ = actions_in(session);
  last_seen_ = session.position();
  // A bookmark without a line may have moved to the end. It must not change the new text.
  begin_growing(actions_->marks);
}

BranchText::Actions BranchText::actions_in(const session::Session& session) {
  return {session.work(), session.branch(session.active_branch()).commands.size(),
          session.all_marks()};
}

void BranchText::notice_actions(const session::Session& session, bool as_edit) {
  const sim::Position before = std::exchange(last_seen_, session.position());
  if (actions_ && actions_->work == session.work()) return;
  const std::optional<Actions> old = std::exchange(actions_, actions_in(session));
  if (!old || needs_run()) return;
  const bool commanded = old->commands != actions_->commands,
             marked = old->marks != actions_->marks;
  if (!commanded && !marked) return;
  if (marked) marks_to_write_ = actions_->marks.size() + 1;
  if (kind_ != Kind::kScenario && (!as_edit || is_behind())) {
    history_ = {};  // an older text would take back much more than the last action
    return;
  }
  ++edits_;
  if (!results_) return;
  history_.add({text_.get(), kind_, results_->spot(session, before)}, false, text_.get().size());
  if (commanded && kind_ != Kind::kScenario) mark_saved();
  later_time_ = LaterTime::kInHistory;
  behind_ = true;
  has_new_command_ = commanded && as_edit;
  new_line = 0;
}

bool BranchText::has_other_marks() const {
  if (!actions_ || !results_ || rewritten_) return false;
  const std::vector<session::Mark>& written = results_->outcome().run.marks;
  return actions_->marks != written &&
         std::any_of(actions_->marks.begin(), actions_->marks.end(),
                     [&](const session::Mark& mark) {
                       return mark.kind != session::MarkKind::kExpectation &&
                              std::find(written.begin(), written.end(), mark) == written.end();
                     });
}

void BranchText::update_results(Outcome outcome) {
  ShownResults results(std::move(outcome), text_.get());
  if (results_) results.continue_from(*results_);
  results_ = std::move(results);
  ++results_revision_;
}

bool BranchText::notice_time(const session::Session& session, bool writes_time) {
  const bool only_time =
      kind_ == Kind::kScenario && growth_ && results_ && !behind_ && session.tip() != written_to_;
  if (only_time && !writes_time) {
    later_time_ = LaterTime::kUnwritten;
    return false;
  }
  if (only_time && std::exchange(later_time_, LaterTime::kInHistory) != LaterTime::kInHistory) {
    history_.add({text_.get(), kind_, results_->spot(session, written_to_)}, false,
                 text_.get().size());
  }
  written_to_ = session.tip();
  return true;
}

void BranchText::follow(const session::Session& session, const std::function<bool()>& more,
                        bool writes_time) {
  if (needs_run() || rewritten_ || !notice_time(session, writes_time)) return;
  if (auto grown = growth_ ? growth_->follow(session, more) : std::nullopt) {
    if (results_ && kind_ != Kind::kLive) {
      grown->options = results_->outcome().options;
      grown->run.verdict = results_->outcome().run.verdict;
    }
    text_.set(grown->text);
    update_results(*std::move(grown));
    grown_ = true;
  }
  behind_ = growth_ && !growth_->has_caught_up();
  if (behind_) return;
  if (std::exchange(has_new_command_, false)) {
    const auto& commands = session.branch(session.active_branch()).commands;
    first_new_line = new_line =
        line_of_event(results_->outcome().run.lines, commands.back().at.events + 1);
  }
  if (marks_to_write_ > 0 && !is_written_from_run()) write_marks(session);
}

void BranchText::write_marks(const session::Session& session) {
  std::optional<std::string> text = with_changed_marks(results_->outcome(), session);
  marks_to_write_ = text ? marks_to_write_ - 1 : 0;
  if (!text) return;
  set_text(*std::move(text));
  growth_.reset();
  rewritten_ = true;
}

void BranchText::take_results(Outcome outcome) {
  if (outcome.text != text_.get()) {
    if (rewritten_ || !results_) return;
    // The text has grown during this run. Its verdict is shown until the longer text has run.
    Outcome longer = results_->outcome();
    longer.run.verdict = std::move(outcome.run.verdict);
    return update_results(std::move(longer));
  }
  update_results(std::move(outcome));
  grown_ = false;
  if (!std::exchange(rewritten_, false)) return;
  begin_growing(results_->outcome().run.marks);
  behind_ = true;
}

}  // namespace script
