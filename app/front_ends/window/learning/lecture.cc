#include "app/front_ends/window/learning/lecture.h"

#include <filesystem>
#include <utility>

#include "app/front_ends/window/learning/guide.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/simulation/session/journal.h"
#include "app/support/files/new_file.h"

namespace ui {

using words::tr;
using words::tr_later;

namespace fs = std::filesystem;

Lecture::Lecture(UiState& state, Playback& playback, Files& files, Guide& guide)
    : state_(state), playback_(playback), files_(files), guide_(guide) {}

Status Lecture::open(const std::string& path) {
  RAFT_TRY_ASSIGN(lesson::Playlist list, lesson::load_playlist(path));
  presenting::Lecture plan(std::move(list));
  RAFT_TRY(plan.go_to(0, [this](const presenting::SceneStart& start) { return show(start); }));
  plan_ = std::move(plan);
  start_clock();
  // The notes would close demo mode, so they open before it.
  const bool demo = state_.shown.has(Show::kDemo);
  state_.shown.open(Show::kLecture);
  state_.shown.open(Show::kNotes);
  if (demo) state_.shown.open(Show::kDemo);
  state_.notice = tr("{1}: {2} scenes, {3} minutes. Press Page Down to continue", playlist()->title,
                     playlist()->scenes.size(), playlist()->minutes());
  return ok();
}

void Lecture::end() {
  plan_.reset();
  begun_.reset();
  guide_.set_lecture(false);
  for (const Show show : {Show::kLecture, Show::kNotes, Show::kDemo}) state_.shown.close(show);
  state_.presenter.wall = false;
  state_.notice = tr("The lecture has ended. Its last run stays open");
}

Status Lecture::go_to(std::size_t scene) {
  if (!plan_) return ok();
  return plan_->go_to(scene, [this](const presenting::SceneStart& start) -> Status {
    RAFT_TRY(keep_run());
    return show(start);
  });
}

presenting::Board Lecture::board() const {
  const LessonRun* run = guide_.lesson();
  presenting::Board board =
      presenting::board_of(plan_ ? &*plan_ : nullptr, run == nullptr ? nullptr : &run->walk());
  if (run == nullptr) return board;
  // While the run moves, the words must not be ahead of the picture.
  board.parts = run->parts_in_sight();
  board.question = run->class_question();
  return board;
}

session::Landmark Lecture::landmark() const {
  const session::Session* session = playback_.run().session();
  return session != nullptr && (plan_ || state_.shown.has(Show::kDemo))
             ? presenting::landmark_of(*session)
             : session::Landmark::kMoment;
}

bool Lecture::turn_scene(bool ahead) {
  if (!plan_) return false;
  const lesson::Walkthrough* walk = board().walk;
  const bool more = playback_.run().landmark(landmark(), ahead).has_value();
  const auto scene = ahead ? plan_->next(walk, more) : plan_->previous(walk, more);
  if (scene) show_error(state_, go_to(*scene));
  return scene.has_value();
}

void Lecture::follow() {
  const LessonRun* run = guide_.lesson();
  const lesson::Predict* asked = run == nullptr ? nullptr : run->question();
  if (asked == nullptr) return;
  const std::pair question{run->path(), asked->index};
  if (std::exchange(voted_on_, question) == question) return;
  state_.presenter.hands.clear();
  state_.presenter.bars = false;
}

Status Lecture::show(const presenting::SceneStart& start) {
  using Kind = presenting::SceneStart::Kind;
  state_.presenter.hands.clear();
  state_.presenter.bars = false;
  switch (start.kind) {
    case Kind::kSpoken: {
      guide_.close();
      const sim::ClusterConfig fresh;
      RAFT_TRY(files_.start(fresh.seed, fresh.nodes));
      break;
    }
    case Kind::kLesson:
      RAFT_TRY(guide_.open(start.path));
      guide_.set_lecture(true);
      guide_.pass_to(start.step);
      break;
    case Kind::kScenario:
      RAFT_TRY(files_.open_scenario(start.path, start.at));
      break;
    case Kind::kRecording:
      RAFT_TRY(files_.open_recording(start.path, start.at));
      break;
    case Kind::kTrace:
      RAFT_TRY(files_.open_trace(start.path, start.at));
      break;
  }
  run_ = playback_.runs();
  return ok();
}

bool Lecture::is_spoken() const { return plan_ && plan_->is_spoken() && run_ == playback_.runs(); }

// Saves the run automatically, because a lecturer should not face a dialog in front of the class.
Status Lecture::keep_run() {
  files_.come_back();
  const std::string sessions = session::journal_folder();
  if (!files_.unsaved() || kInBrowser || sessions.empty()) return ok();
  const fs::path folder = fs::path(sessions).parent_path() / "lectures";
  RAFT_TRY(files::make_private_folder(folder.generic_string()));
  std::error_code ignored;
  std::size_t number = 1;
  const auto path = [&] {
    return (folder / (fs::path(playlist()->file).stem().string() + "-" + std::to_string(number) +
                      ".raftrec"))
        .generic_string();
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

std::int64_t Lecture::seconds_late() const {
  if (!plan_) return 0;
  return static_cast<std::int64_t>(seconds()) - static_cast<std::int64_t>(plan_->planned_seconds());
}

void Lecture::scene_from_start() {
  if (guide_.lesson() != nullptr) return guide_.go_to_step(guide_.lesson()->walk().step());
  if (!plan_) return playback_.go_to(session::AtTick{});
  if (const auto start = plan_->start_of(scene())) playback_.go_to(start->at);
}

void Lecture::lesson_from_start() {
  if (guide_.lesson() != nullptr) return guide_.go_to_step(0);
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
