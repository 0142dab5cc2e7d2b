#include "app/front_ends/window/features/lectures/lecture.h"

#include <filesystem>
#include <utility>

#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/look.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/front_ends/window/widgets/key_names.h"
#include "app/presenting/branches.h"
#include "app/simulation/session/journal.h"
#include "app/support/files/new_file.h"
#include "app/support/files/text_file.h"
#include "app/support/os/paths.h"
#include "app/teaching/lesson/library.h"

namespace ui {

using words::tr;

namespace fs = std::filesystem;

namespace {

lesson::Playlist playlist_of_lesson(const std::string& path) {
  const lesson::FrontMatter read = lesson::front_matter_of(path);
  lesson::Scene only;
  only.minutes = read.minutes;
  only.file = os::text_of(fs::path(path).filename());
  only.title = read.title;
  return {path, read.title, {only}};
}

}  // namespace

Lecture::Lecture(UiState& state, Playback& playback, Files& files, Guide& guide, Look& look)
    : state_(state), playback_(playback), files_(files), guide_(guide), look_(look) {}

session::Session* Lecture::session() { return playback_.run().session(); }
explain::Trace* Lecture::trace() { return playback_.run().trace(); }
std::uint64_t Lecture::runs() { return playback_.runs(); }

Status Lecture::take(presenting::SceneRun run) {
  if (plan_) RAFT_TRY(keep_run(playlist()->file));
  if (run.trace) return files_.show_trace(std::move(run.trace), run.file, session::AtEnd{});
  files_.begin(*std::move(run.session));
  state_.file.clear();
  return ok();
}

// Loads all characters at once, so that no press has to wait for the fonts.
void Lecture::expect_texts(const lesson::Playlist& list) {
  for (const lesson::Scene& scene : list.scenes) {
    look_.expect_drawn(scene.title + scene.text + scene.notes);
    if (!files::names_lesson(scene.file)) continue;
    if (const auto text = lesson::read_lesson_file(lesson::path_of(list, scene)))
      look_.expect_drawn(*text);
  }
}

Status Lecture::open(const std::string& path, const std::string& original) {
  const words::LanguageScope language(state_.language);
  RAFT_TRY_ASSIGN(lesson::Playlist list, files::names_lesson(path) ? playlist_of_lesson(path)
                                                                   : lesson::load_playlist(path));
  RAFT_TRY_ASSIGN(presenting::Lecture plan, presenting::Lecture::begin(std::move(list), *this));
  plan_ = std::move(plan);
  detour_.reset();
  file_in_stops_ = original.empty() ? playlist()->file : original;
  offered_stop_ = noted_stop_ =
      find_stop(state_.lecture_stops, file_in_stops_, playlist()->scenes.size());
  expect_texts(plan_->playlist());
  start_clock();
  // The notes would close demo mode, so they open before it.
  const bool demo = state_.shown.has(Show::kDemo);
  state_.shown.open(Show::kLecture);
  state_.shown.open(Show::kNotes);
  if (demo) state_.shown.open(Show::kDemo);
  state_.welcome_open = false;
  state_.notice.clear();
  for (const std::string& warning : plan_->playlist().warnings)
    state_.notice = state_.notice.empty() ? warning : tr("{1}; {2}", state_.notice, warning);
  return ok();
}

void Lecture::end() {
  arrive();
  remember_place();
  plan_.reset();
  detour_.reset();
  offered_stop_.reset();
  begun_.reset();
  for (const Show show : {Show::kLecture, Show::kNotes, Show::kDemo}) state_.shown.close(show);
  state_.presenter.wall = false;
  follow();
  state_.notice = tr("The lecture has ended. Its last run stays open");
}

presenting::Lecture* Lecture::now() {
  if (lesson_ && runs() == borrowed_.run) return &*lesson_;
  // A puzzle, or a lesson that cannot be played to its end, keeps its own keys.
  const bool guided = state_.shown.has(Show::kLesson) || state_.shown.has(Show::kPuzzle);
  if (!plan_ || guided) return nullptr;
  return detour_ ? &*detour_ : &*plan_;
}

const presenting::Lecture* Lecture::waiting() {
  return plan_ && now() != nullptr && now() != &*plan_ ? &*plan_ : nullptr;
}

presenting::Lecture::Upcoming Lecture::upcoming(bool covered) {
  const presenting::Lecture::Upcoming own = now()->upcoming(covered);
  return own.sight == nullptr && waiting() != nullptr ? plan_->upcoming(true) : own;
}

Status Lecture::plan_lesson() {
  const std::size_t press = lesson_->place().press;
  RAFT_TRY(keep_run(borrowed_.path));
  RAFT_TRY_ASSIGN(plan_, presenting::Lecture::begin(playlist_of_lesson(borrowed_.path), *this));
  file_in_stops_ = borrowed_.path;
  noted_stop_.reset();
  state_.shown.open(Show::kLecture);
  return plan_->go_to({0, press});
}

void Lecture::take_detour(const std::string& path, std::size_t step) {
  follow();
  if (now() == nullptr) return;
  arrive();
  prepare_jump();
  report_jump([&]() -> Status {
    if (!plan_) RAFT_TRY(plan_lesson());
    RAFT_TRY_ASSIGN(detour_, presenting::Lecture::begin(playlist_of_lesson(path), *this));
    expect_texts(detour_->playlist());
    return detour_->go_to_step(step);
  }());
}

void Lecture::end_detour() {
  if (waiting() == nullptr) return;
  prepare_jump();
  // The playlist has lost its run, so this returns to its script.
  const Status returned = plan_->next(false);
  // If its scene no longer opens, the lecturer must still be able to reach the others.
  detour_.reset();
  report_jump(returned);
}

void Lecture::resume() {
  if (!offered_stop_) return;
  prepare_jump();
  detour_.reset();
  const Status gone = plan_->go_to(offered_stop_->place);
  report_jump(gone);
  if (!gone) return;
  start_clock(std::chrono::minutes(offered_stop_->minutes));
  offered_stop_.reset();
}

// It is noted all the time, so that it also survives a crash of the laptop.
void Lecture::remember_place() {
  constexpr std::uint64_t kSecondsOfMinute = 60;
  if (!plan_) return;
  const presenting::Lecture::Place place = plan_->place();
  if (offered_stop_ && place.scene == 0 && place < offered_stop_->place) return;
  offered_stop_.reset();
  const bool is_over = place.scene + 1 == playlist()->scenes.size() &&
                       place.press + 1 == plan_->script().presses.size();
  std::optional<StoppedAt> stop;
  if (!is_over && place != presenting::Lecture::Place{})
    stop = StoppedAt{place, seconds() / kSecondsOfMinute};
  if (std::exchange(noted_stop_, stop) != stop)
    note_stop(state_.lecture_stops, file_in_stops_, stop);
}

void Lecture::speak() {
  if (!plan_ || !look_.ready()) return;
  if (detour_) end_detour();
  const std::string& file = plan_->playlist().file;
  const bool chinese = state_.language == words::Language::kChinese;
  if (chinese && lesson::is_translation(file)) return;
  auto twin =
      lesson::load_playlist(lesson::is_translation(file) ? lesson::original_path(file) : file);
  // Without a translation, a playlist still gets the shipped lessons in the new language.
  if (std::error_code ignored; chinese && fs::exists(lesson::translation_path(file), ignored))
    twin = lesson::load_playlist(lesson::translation_path(file));
  if (!twin || now() != &*plan_ || (twin->file == file && twin->scenes == playlist()->scenes))
    return;
  expect_texts(*twin);
  show_error(state_, plan_->retell(*std::move(twin)));
}

void Lecture::borrow_lesson() {
  LessonRun& run = *guide_.lesson();
  playback_.finish_moving();
  run.movement.reset();
  prepare_jump();
  const bool clean = !files_.unsaved();
  borrowed_ = {runs(), run.path()};
  Result<presenting::Lecture> begun = presenting::Lecture::begin(run.walk(), *this);
  if (clean) files_.forgive();
  if (!begun) return show_error(state_, begun.error());
  lesson_ = *std::move(begun);
  borrowed_.first_press = lesson_->place().press;
  run.presented = true;
  if (!begun_) start_clock();
}

// The learner goes on at the step that the class has seen last.
void Lecture::give_lesson_back() {
  const presenting::Lecture over = *std::exchange(lesson_, std::nullopt);
  LessonRun* const run = guide_.lesson();
  const bool same_run = std::exchange(borrowed_.run, UINT64_MAX) == runs();
  if (run == nullptr || !same_run) return;
  run->presented = false;
  const bool clean = !files_.unsaved();
  guide_.return_to_lesson();
  // The script's branch stays if free play comes from it.
  if (const auto script = presenting::branch_called(*session(), over.branch()))
    (void)session()->delete_branch(*script);
  if (clean) files_.forgive();
  if (over.place().press == borrowed_.first_press) return;
  const std::size_t step = over.press().in_outline()->step;
  if (step < run->walk().step()) guide_.go_to_step(step);
  guide_.pass_to(step);
}

void Lecture::follow() {
  const LessonRun* const run = guide_.lesson();
  const bool wanted = run != nullptr && has_audience(state_);
  const bool same = wanted && borrowed_.run == runs() && borrowed_.path == run->path();
  // A game returns to the script's branch when it ends.
  if (same || (run != nullptr && state_.shown.has(Show::kGame))) return;
  // After a reload or a change of language, the lecture stays at its press.
  const bool renewed =
      wanted && lesson_ && lesson::name_of(borrowed_.path) == lesson::name_of(run->path());
  const std::size_t press = renewed ? lesson_->place().press : 0;
  if (lesson_) give_lesson_back();
  if (!wanted) return;
  borrow_lesson();
  if (renewed && lesson_) show_error(state_, lesson_->go_to({0, press}));
}

void Lecture::pass(double seconds) {
  follow();
  if (!begun_ && state_.shown.has(Show::kNotes)) start_clock();
  if (state_.playing && !was_playing_ && !playback_.moves()) before_action();
  was_playing_ = state_.playing;
  remember_place();
  if (plan_) plan_->pass(seconds);
  if (detour_) detour_->pass(seconds);
  if (lesson_) lesson_->pass(seconds);
}

void Lecture::before_action() {
  follow();
  if (presenting::Lecture* lecture = now()) show_error(state_, lecture->before_action());
}

void Lecture::arrive() {
  if (presenting::Lecture* lecture = now()) lecture->arrive();
}

void Lecture::prepare_jump() {
  playback_.stand();
  playback_.arrive();
  state_.playing = false;
  state_.selected = {};
  state_.notice.clear();
  state_.console.error.clear();
  state_.own<HallState>().hint = 0;
}

// The reason names a file, so the class does not see it.
void Lecture::report_jump(const Status& done) {
  show_error(state_, done);
  if (!done)
    state_.own<HallState>().reply_with(
        tr("This slide cannot be shown. Press {1} to see why", shortcut_name("F11")));
}

bool Lecture::turn(bool ahead) {
  follow();
  presenting::Lecture* lecture = now();
  if (lecture == nullptr) return false;
  // Both ends of a detour lead back to the playlist.
  const bool at_start = lecture->place().press == 0 && !lecture->improvises();
  if (waiting() != nullptr && (ahead ? lecture->upcoming().sight == nullptr : at_start)) {
    end_detour();
    return true;
  }
  prepare_jump();
  report_jump(ahead ? lecture->next(guide_.moves() && !state_.reduced_motion) : lecture->back());
  return true;
}

Status Lecture::go_to(std::size_t scene, std::size_t press) {
  follow();
  prepare_jump();
  return now() == nullptr ? ok() : now()->go_to({scene, press});
}

session::Landmark Lecture::landmark() const {
  const session::Session* shown = playback_.run().session();
  return shown != nullptr && has_audience(state_) ? presenting::landmark_of(*shown)
                                                  : session::Landmark::kMoment;
}

// Saves the run automatically, because a lecturer should not face a dialog in front of the class.
Status Lecture::keep_run(const std::string& playlist) {
  files_.come_back();
  const std::string sessions = session::journal_folder();
  if (!files_.unsaved() || kInBrowser || sessions.empty()) return ok();
  const fs::path folder = fs::path(sessions).parent_path() / "lectures";
  RAFT_TRY(files::make_private_folder(os::text_of(folder)));
  std::error_code ignored;
  std::size_t number = 1;
  const auto path = [&] {
    return os::text_of(
        folder / (fs::path(playlist).stem().string() + "-" + std::to_string(number) + ".raftrec"));
  };
  while (fs::exists(path(), ignored)) ++number;
  RAFT_TRY(files_.save(path()));
  fs::permissions(path(), fs::perms::owner_read | fs::perms::owner_write, ignored);
  state_.notice = tr("Your run is saved in {1}", path());
  return ok();
}

std::uint64_t Lecture::seconds() const {
  if (!begun_) return 0;
  const auto passed = std::chrono::steady_clock::now() - *begun_;
  return static_cast<std::uint64_t>(
      std::chrono::duration_cast<std::chrono::seconds>(passed).count());
}

void Lecture::scene_from_start() {
  follow();
  prepare_jump();
  if (now() != nullptr) return show_error(state_, now()->step_from_start());
  playback_.go_to(session::AtTick{});
}

void Lecture::lesson_from_start() {
  follow();
  if (now() != nullptr) return show_error(state_, go_to(now()->place().scene));
  playback_.go_to(session::AtTick{});
}

void Lecture::healthy_cluster() {
  for (const session::Milestone& milestone : playback_.run().milestones()) {
    if (milestone.kind != session::MilestoneKind::kLeader) continue;
    return playback_.go_to(session::AtPosition{milestone.at});
  }
  state_.notice = tr("This run has had no leader yet");
}

}  // namespace ui
