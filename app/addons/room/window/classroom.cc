#include "app/addons/room/window/classroom.h"

#include <utility>

#include "app/addons/room/room/wire.h"
#include "app/addons/room/wall/wall.h"
#include "app/addons/room/window/panels.h"
#include "app/addons/room/window/room_line.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/support/characters/meant.h"
#include "app/support/files/whole_file.h"

namespace ui {

using words::tr;

Classroom::Classroom(session::Session& session, UiState& state, Playback& playback, Guide& guide,
                     Lecture& lecture)
    : session_(session), state_(state), playback_(playback), guide_(guide), lecture_(lecture) {}

Status Classroom::open(const std::string& where) {
  if (host_ != nullptr && host_->choose_address(where)) return ok();
  RAFT_TRY_ASSIGN(std::unique_ptr<host::Line> line,
                  open_room_line(std::string(characters::unquoted(characters::shown_part(where)))));
  put_away();
  host_ = std::make_unique<host::Host>(std::move(line));
  detours_ = 0;
  state_.presenter.room = true;
  told_.clear();
  present(ok());
  return ok();
}

void Classroom::close() {
  if (host_ == nullptr) return;
  put_away();
  last_polls_ = host_->polls();
  host_.reset();
  state_.shown.close(Show::kGame);
  state_.presenter.room = false;
  state_.notice = tr("The room is closed.");
}

void Classroom::play(double seconds) {
  played_ = false;
  if (host_ == nullptr || session_.seeking()) return;
  // The room outlives the lecture, because students may still fetch a run. Watch does not show it.
  const bool presents = class_has_picture(state_) || state_.shown.has(Show::kNotes);
  if (std::exchange(presented_, presents) && !presents)
    state_.notice = tr("The room stays open. You can close it under Lesson > Open a room…");
  played_ = host_->play(session_, playback_.runs(), seconds);
  follow_host();
  if (LessonRun* run = guide_.lesson(); run != nullptr && plays()) run->away = true;
  // A game has its own pace.
  if (host_->game() != nullptr && !host_->game()->over()) state_.playing = false;
}

// Another action of this frame may have replaced the run, or left the game.
void Classroom::catch_up() { host_->play(session_, playback_.runs(), 0); }

void Classroom::follow_host() {
  if (!plays()) state_.shown.close(Show::kGame);
  if (plays() && !state_.shown.has(Show::kGame)) state_.shown.open(Show::kGame);
  if (std::exchange(detours_, host_->detours()) != host_->detours()) {
    playback_.stand();
    playback_.arrive();
    state_.playing = false;
  }
  if (std::string problem = host_->take_problem(); !problem.empty()) {
    if (state_.dialog.open == Dialog::kRoom) state_.dialog.error = problem;
    state_.notice = std::move(problem);
  }
}

void Classroom::tell_home_progress() {
  const std::string progress = host_->home_progress();
  const std::string before = std::exchange(home_told_, progress);
  if (progress == before) return;
  if (!progress.empty() || state_.notice == before) state_.notice = progress;
  // The code must not close a dialog that the lecturer has opened meanwhile.
  const bool free = state_.dialog.open == Dialog::kNone || state_.dialog.open == Dialog::kRoom;
  if (host_->screen() == host::Screen::kHome && free) present(ok());
}

void Classroom::turn_to_class() {
  if (host_ == nullptr) return;
  put_away();
  present(ok());
}

void Classroom::show(double seconds, const sim::ClusterView& view, const presenting::Board& board,
                     const presenting::Sight& sight, bool hidden) {
  if (host_ == nullptr || !host_->show({view, board, &sight, hidden}, seconds)) return;
  tell_home_progress();
  const room::Report* report = host_->report();
  const std::string news =
      report != nullptr
          ? tr("The room is open at {1}", report->address)
          : tr("The room does not answer: {1}. The lecture goes on without it", host_->trouble());
  // A problem comes after the news, which would hide it.
  if (std::exchange(told_, news) != news) state_.notice = news;
  follow_host();
}

std::string Classroom::why_closed() const { return host_ == nullptr ? tr("No room is open") : ""; }

std::string Classroom::why_no_game() const {
  if (host_ == nullptr) return why_closed();
  const std::string why = playback_.run().why_not(Needs::kActing);
  return why.empty() ? host_->why_no_game() : why;
}

std::string Classroom::why_no_second_vote() const {
  return host_ == nullptr ? why_closed() : host_->why_no_second_vote();
}

// Without a second window, this one becomes the wall.
void Classroom::present(const Status& done) {
  state_.notice = done ? "" : done.error().message;
  state_.dialog.error = state_.notice;
  if (!done) return state_.own<HallState>().reply_with(state_.notice);
  state_.dialog.open = Dialog::kNone;
  state_.welcome_open = false;
  playback_.end_comparison();
  state_.stage_view = StageView::kRing;
  if (!state_.presenter.wall) state_.shown.open(Show::kDemo);
}

bool Classroom::put_away() {
  if (host_ == nullptr) return false;
  catch_up();
  const bool had_wall = host_->put_away(session_);
  follow_host();
  return had_wall;
}

void Classroom::switch_code() {
  if (host_ == nullptr) return;
  catch_up();
  host_->switch_code(session_);
  present(ok());
  follow_host();
}

void Classroom::vote_again() {
  if (host_ == nullptr) return;
  catch_up();
  present(host_->vote_again(session_));
  follow_host();
}

void Classroom::switch_game(room::GameKind kind) {
  if (host_ == nullptr) return;
  lecture_.arrive();
  playback_.make_way();
  playback_.stand();
  catch_up();
  present(
      host_->switch_game(kind, session_, guide_.lesson() != nullptr || lecture_.now() != nullptr));
  follow_host();
}

// The room's dialog stays open, and shows the progress.
void Classroom::give_home(std::uint64_t minutes) {
  if (host_ == nullptr) return;
  if (minutes == 0) {
    cancel_home();
    return;
  }
  lecture_.arrive();
  catch_up();
  const std::string why = playback_.run().why_not(Needs::kSaving);
  const Status begun = why.empty() ? host_->give_home(session_, minutes, state_.page_address)
                                   : Error{Code::kUnavailable, why};
  if (!begun) return present(begun);
  state_.dialog.error.clear();
  tell_home_progress();
  follow_host();
}

bool Classroom::cancel_home() {
  if (host_ == nullptr || !host_->cancel_home()) return false;
  tell_home_progress();
  return true;
}

bool Classroom::has_tallies() const {
  return (host_ != nullptr ? host_->polls() : last_polls_).has_votes();
}

Status Classroom::save_tallies(const std::string& path) const {
  RAFT_TRY(files::write_file(path, (host_ != nullptr ? host_->polls() : last_polls_).csv()));
  hand_over(path);
  return ok();
}

Phones::Wall Classroom::wall() const {
  if (wall::invites(host())) return Wall::kCode;
  return wall::covers(host()) ? Wall::kGame : Wall::kLecture;
}

void Classroom::draw_code(const scene::Pen& pen, const scene::Box& box) const {
  wall::draw_invitation(pen, box, *host_);
}

void Classroom::add_to(presenting::Sight& sight, const Hands& hands, bool decided) const {
  wall::add_room(sight, {host(), hands}, decided);
}

void Classroom::add_to_preview(presenting::Sight& sight, const Hands& hands, bool answers) const {
  sight = wall::preview(std::move(sight), {host(), hands}, answers);
}

std::optional<Phones::Votes> Classroom::votes() const {
  const host::Poll* poll = host_ == nullptr ? nullptr : host_->polls().shown();
  if (poll == nullptr) return std::nullopt;
  const bool again = poll->question.second;
  return Votes{again ? poll->second : poll->first, again ? poll->first : Hands(), poll->votes_now(),
               host_->report() == nullptr ? 0 : host_->report()->phones};
}

void Classroom::add_controls(PanelContext& c, Column& column) const {
  if (host_ == nullptr && !has_tallies()) return;
  column.gap(Gap::kLarge);
  add_room_controls(c, column);
}

std::string Classroom::memory() const {
  const room::Memory kept = host_ != nullptr ? host_->memory() : room::Memory{last_polls_.all()};
  return kept.lecture.empty() && kept.polls.empty() ? "" : room::to_json(kept);
}

void Classroom::recall(const std::string& memory) {
  Result<room::Memory> kept = room::from_json<room::Memory>(memory);
  if (!kept) return;
  last_polls_ = host::Polls(kept->polls);
  if (host_ != nullptr && !kept->lecture.empty()) host_->recall(*std::move(kept));
}

}  // namespace ui
