#include "app/front_ends/window/features/lectures/lecture.h"

#include <filesystem>
#include <utility>

#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/look.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/presenting/branches.h"
#include "app/simulation/session/journal.h"
#include "app/support/files/new_file.h"
#include "app/support/files/text_file.h"
#include "app/support/os/paths.h"
#include "app/teaching/lesson/library.h"

namespace ui {

using words::tr;

namespace fs = std::filesystem;

Lecture::Lecture(UiState& state, Playback& playback, Files& files, Guide& guide, Look& look)
    : state_(state), playback_(playback), files_(files), guide_(guide), look_(look) {}

session::Session* Lecture::session() { return playback_.run().session(); }
explain::TraceRun* Lecture::trace() { return playback_.run().trace(); }
std::uint64_t Lecture::runs() { return playback_.runs(); }

Status Lecture::take(presenting::SceneRun run) {
  if (plan_) RAFT_TRY(keep_run());
  if (run.trace) return files_.show_trace(*std::move(run.trace), run.file, session::AtEnd{});
  files_.begin(*std::move(run.session));
  state_.file.clear();
  return ok();
}

// Loads all characters at once, so that no press has to wait for the fonts.
void Lecture::expect_texts(const lesson::Playlist& list) {
  for (const lesson::Scene& scene : list.scenes) {
    look_.expect_drawn(scene.title);
    if (!files::names_lesson(scene.file)) continue;
    if (const auto text = lesson::read_lesson_file(lesson::path_of(list, scene)))
      look_.expect_drawn(*text);
  }
}

Status Lecture::open(const std::string& path) {
  const words::LanguageScope language(state_.language);
  RAFT_TRY_ASSIGN(lesson::Playlist list, lesson::load_playlist(path));
  RAFT_TRY_ASSIGN(presenting::Lecture plan, presenting::Lecture::begin(std::move(list), *this));
  plan_ = std::move(plan);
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
  plan_.reset();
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
  return plan_ && !guided ? &*plan_ : nullptr;
}

void Lecture::speak() {
  if (!plan_ || !look_.ready()) return;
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
  if (plan_) plan_->pass(seconds);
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
}

bool Lecture::turn(bool ahead) {
  follow();
  presenting::Lecture* lecture = now();
  if (lecture == nullptr) return false;
  prepare_jump();
  // After a lesson that was opened in between, the playlist goes on.
  if (ahead && plan_ && lesson_ && lesson_->upcoming().sight == nullptr) lecture = &*plan_;
  show_error(state_,
             ahead ? lecture->next(guide_.moves() && !state_.reduced_motion) : lecture->back());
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
Status Lecture::keep_run() {
  files_.come_back();
  const std::string sessions = session::journal_folder();
  if (!files_.unsaved() || kInBrowser || sessions.empty()) return ok();
  const fs::path folder = fs::path(sessions).parent_path() / "lectures";
  RAFT_TRY(files::make_private_folder(os::text_of(folder)));
  std::error_code ignored;
  std::size_t number = 1;
  const auto path = [&] {
    return os::text_of(folder / (fs::path(playlist()->file).stem().string() + "-" +
                                 std::to_string(number) + ".raftrec"));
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
