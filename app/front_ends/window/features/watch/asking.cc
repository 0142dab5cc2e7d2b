#include "app/front_ends/window/features/watch/asking.h"

#include <imgui.h>

#include <chrono>
#include <utility>

#include "app/explaining/explain/trace.h"
#include "app/explaining/why/needs.h"
#include "app/explaining/why/way_on.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/program.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/pictures/desk_picture/tape.h"
#include "app/support/words/server_names.h"

namespace ui {

using words::tr;

namespace {

const std::string& branch_name(const session::Session& session) {
  return session.branch(session.active_branch()).name;
}

Result<why::Answer> answer_in(Run& run, const why::Question& question,
                              const std::optional<raft::MistakeSet>& acting) {
  const words::ServerNumbers numbers(run.first_server());
  const explain::Trace* trace = run.trace();
  return trace != nullptr ? trace->answer(question) : why::answer(*run.session(), question, acting);
}

}  // namespace

Asking::Asking(session::Session& session, UiState& state, Playback& playback, Wait wait)
    : session_(session),
      state_(state),
      playback_(playback),
      wait_(std::move(wait)),
      experiments_(session, playback, wait_) {}

std::string Asking::why_not() const {
  const LessonRun* lesson = playback_.own_run().lesson.get();
  const bool finished = lesson != nullptr && lesson->finished();
  return state_.shown.why_not(finished ? Use::kQuestionAfterLesson : Use::kQuestion);
}

Status Asking::ask(const why::Question& question) {
  if (std::string reason = why_not(); !reason.empty())
    return Error{Code::kUnavailable, std::move(reason)};
  const std::optional<raft::MistakeSet> acting = experiments_.acting_mistakes();
  RAFT_TRY_ASSIGN(why::Answer answer, answer_in(playback_.run(), question, acting));
  playback_.stand();
  state_.playing = state_.welcome_open = false;
  state_.pane_open = true;
  // Keep the entry that was meant, even if another one takes its place later.
  const why::Question meant = answer.question;
  position_ = playback_.run().view().position;
  open_ = Open{meant, position_, std::move(answer), {}, acting};
  pointer_at_question_ = pointer_;
  mistakes_tested_ = false;
  run_ = playback_.runs();
  moment_ = session_.cluster().moment();
  branch_ = branch_name(session_);
  return ok();
}

Status Asking::ask_at(const Asked& asked, std::vector<Asked> earlier) {
  if (playback_.run().view().position != asked.at) {
    playback_.go_to(session::AtPosition{asked.at});
    while (session_.seeking()) playback_.follow();
  }
  RAFT_TRY(ask(asked.question));
  open_->earlier = std::move(earlier);
  return ok();
}

Status Asking::ask_in_turn(const why::Link& link) {
  std::vector<Asked> earlier;
  if (open_) {
    earlier = open_->earlier;
    earlier.push_back({open_->question, shown_moment()});
  }
  // A decision can be asked only once it has been made.
  const sim::Position now = playback_.run().view().position;
  return ask_at({link.question, now.events < link.at.events ? link.at : now}, std::move(earlier));
}

Status Asking::go_back() {
  if (!open_ || open_->earlier.empty()) return ok();
  std::vector<Asked> earlier = open_->earlier;
  const Asked last = earlier.back();
  earlier.pop_back();
  return ask_at(last, std::move(earlier));
}

void Asking::visit(const sim::Position& at) {
  if (open_ && open_->shown() != nullptr && at != shown_moment())
    open_->visit = Visit{*open_->shown(), shown_moment(), at};
  playback_.go_to(session::AtPosition{at});
}

bool Asking::can_try_without() const {
  return open_ && open_->shown() != nullptr && open_->question.asks != why::Asks::kDecision &&
         playback_.run().trace() == nullptr && playback_.run().view().config.program == nullptr;
}

void Asking::try_other_run(const why::OtherRun& change) {
  using words::phrase;
  if (!can_try_without()) return;
  playback_.stand();
  state_.playing = false;
  const Result<why::Answer> other =
      why::answer_in_other_run(session_, shown_moment(), change, open_->question, patience());
  if (!other && other.error().code != Code::kNotFound) return show_error(state_, other.error());
  const words::Phrase then = other ? other->reason : phrase("that does not exist");
  const bool is_same = then == open_->shown()->reason;
  if (change.option.empty()) {
    open_->tried[change] =
        is_same ? phrase("Even without it, {1}.", then) : phrase("Without it, {1}.", then);
  } else {
    open_->tried[change] = is_same ? phrase("Even with {1}, {2}.", change.option, then)
                                   : phrase("With {1}, {2}.", change.option, then);
  }
}

void Asking::point_at(const why::Question& question) {
  pointed_ = question;
  pointer_ = {ImGui::GetMousePos().x, ImGui::GetMousePos().y};
}

bool Asking::ask_or_walk_back() {
  if (pointed_ && (!open_ || (*pointed_ != open_->question && pointer_ != pointer_at_question_))) {
    show_error(state_, ask(*pointed_));
    return true;
  }
  if (!open_ || open_->shown() == nullptr) return false;
  std::optional<sim::Position> earlier;
  for (const why::Link& link : open_->shown()->chain.links) {
    if (session::is_before(link.at, playback_.run().view().position)) earlier = link.at;
  }
  if (earlier) visit(*earlier);
  if (!earlier) state_.notice = tr("The chain has no earlier link");
  return true;
}

void Asking::mark_tape(scene::TapeInput& tape) const {
  if (!open_ || open_->shown() == nullptr) return;
  tape.numbers = {};
  for (const why::Link& link : open_->shown()->chain.links) {
    tape.numbers.moments.push_back(link.at.at);
    if (!session::is_before(position_, link.at)) ++tape.numbers.current;
  }
}

session::Progress Asking::patience() const {
  constexpr std::chrono::milliseconds kUnnoticed{300};
  const auto shown_from = std::chrono::steady_clock::now() + kUnnoticed;
  return [this, shown_from](std::uint64_t permille) {
    return std::chrono::steady_clock::now() < shown_from ||
           wait_({tr("Searching for a run"), tr("Press Esc to cancel"), "", permille});
  };
}

void Asking::follow() {
  pointed_.reset();
  if (open_ && (run_ != playback_.runs() || !why_not().empty())) close();
  if (!open_) return;
  const sim::Position now = playback_.run().view().position;
  const bool moved = moment_ != session_.cluster().moment() || position_ != now;
  if (moved) mistakes_tested_ = false;
  // While the run plays, each frame would need another experiment.
  const bool names_mistakes =
      open_->question.asks != why::Asks::kViolated && playback_.run().trace() == nullptr;
  if (names_mistakes && !state_.playing && !std::exchange(mistakes_tested_, true))
    experiments_.test_mistakes();
  if (!moved && open_->acting == experiments_.acting_mistakes()) return;
  open_->acting = experiments_.acting_mistakes();
  moment_ = session_.cluster().moment();
  const sim::Position subject = shown_moment();
  const bool has_left = std::exchange(branch_, branch_name(session_)) != branch_name(session_);
  if (open_->visit && (has_left || (moved && now != open_->visit->to))) open_->visit.reset();
  position_ = now;
  if (has_left || shown_moment() != subject) open_->tried.clear();
  if (branch_name(session_) != way_branch_ || session::is_before(position_, open_->asked_at) ||
      session::is_before(way_end_, position_)) {
    open_->searched = {};
    open_->shows_way = false;
  }
  Result<why::Answer> answer = answer_in(playback_.run(), open_->question, open_->acting);
  open_->answer = answer ? std::optional(*std::move(answer)) : std::nullopt;
}

void Asking::find_needs() {
  if (!why_not().empty() || playback_.run().trace() != nullptr) return;
  if (lacks_program(&session_)) {
    state_.needs_program = true;
    return;
  }
  const check::Violation* asked = why::violation_in_question(session_);
  for (const check::Violation& violation : session_.violations()) {
    if (open_ ? &violation == asked : violation.property == state_.own<WatchState>().check_chosen)
      return experiments_.find_needs(violation);
  }
}

void Asking::show_way_on() {
  follow();
  if (!open_ || !open_->answer || !open_->answer->holds || playback_.run().trace() != nullptr)
    return;
  if (lacks_program(&session_)) state_.needs_program = true;
  playback_.stand();
  state_.playing = false;
  const why::WayOn way = why::find_way_on(session_, *open_->answer, patience());
  const sim::Position from = session_.position();
  open_->asked_at = from;
  open_->searched = way.text;
  if (way.can_happen == true) show_error(state_, why::play(session_, way));
  way_branch_ = branch_name(session_);
  way_end_ = session_.position();
  open_->shows_way = way_end_ != from;
  if (way_end_ == from) return;
  explain::Pace pace(session_.facts(), from, session_.position());
  const bool replays =
      !state_.reduced_motion && pace.seconds() > 0 && session_.seek(session::AtPosition{from});
  playback_.arrive();
  if (replays) playback_.move(std::move(pace));
}

}  // namespace ui
