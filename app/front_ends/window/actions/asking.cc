#include "app/front_ends/window/actions/asking.h"

#include <chrono>
#include <utility>

#include "app/explaining/why/way_on.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"

namespace ui {

using words::tr;

namespace {

const std::string& branch_name(const session::Session& session) {
  return session.branch(session.active_branch()).name;
}

}  // namespace

Asking::Asking(session::Session& session, UiState& state, Playback& playback, Wait wait)
    : session_(session), state_(state), playback_(playback), wait_(std::move(wait)) {}

std::string Asking::why_not() const {
  if (playback_.run().session() == nullptr) return tr("A trace cannot answer questions");
  const LessonRun* lesson = playback_.own_run().lesson.get();
  const bool finished = lesson != nullptr && lesson->finished();
  return state_.shown.why_not(finished ? Use::kQuestionAfterLesson : Use::kQuestion);
}

Status Asking::ask(const why::Question& question) {
  if (std::string reason = why_not(); !reason.empty())
    return Error{Code::kUnavailable, std::move(reason)};
  RAFT_TRY_ASSIGN(why::Answer answer, why::answer(session_, question));
  playback_.stand();
  state_.playing = state_.welcome_open = false;
  state_.pane_open = true;
  // Keep the entry that was meant, even if another one takes its place later.
  const why::Question meant = answer.question;
  open_ = Open{meant, session_.position(), std::move(answer)};
  run_ = playback_.runs();
  moment_ = session_.cluster().moment();
  position_ = session_.position();
  return ok();
}

void Asking::follow() {
  if (open_ && (run_ != playback_.runs() || !why_not().empty())) close();
  if (!open_ || (moment_ == session_.cluster().moment() && position_ == session_.position()))
    return;
  moment_ = session_.cluster().moment();
  position_ = session_.position();
  if (branch_name(session_) != way_branch_ || session::is_before(position_, open_->asked_at) ||
      session::is_before(way_end_, position_))
    open_->searched = {};
  Result<why::Answer> answer = why::answer(session_, open_->question);
  open_->answer = answer ? std::optional(*std::move(answer)) : std::nullopt;
}

void Asking::show_way_on() {
  follow();
  if (!open_ || !open_->answer || !open_->answer->holds) return;
  playback_.stand();
  state_.playing = false;
  constexpr std::chrono::milliseconds kUnnoticed{300};
  const auto shown_from = std::chrono::steady_clock::now() + kUnnoticed;
  const why::WayOn way = why::find_way_on(session_, *open_->answer, [&](std::uint64_t permille) {
    return std::chrono::steady_clock::now() < shown_from ||
           wait_({tr("Searching for a run"), tr("Press Esc to cancel"), "", permille});
  });
  const sim::Position from = session_.position();
  open_->asked_at = from;
  open_->searched = way.text;
  if (way.can_happen == true) show_error(state_, why::play(session_, way));
  way_branch_ = branch_name(session_);
  way_end_ = session_.position();
  if (way_end_ == from) return;
  explain::Pace pace(session_.facts(), from, session_.position());
  const bool replays =
      !state_.reduced_motion && pace.seconds() > 0 && session_.seek(session::AtPosition{from});
  playback_.arrive();
  if (replays) playback_.move(std::move(pace));
}

}  // namespace ui
