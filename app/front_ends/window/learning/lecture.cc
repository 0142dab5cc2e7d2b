#include "app/front_ends/window/learning/lecture.h"

#include <filesystem>
#include <utility>

#include "app/front_ends/window/learning/guide.h"
#include "app/front_ends/window/learning/lesson_run.h"
#include "app/front_ends/window/platform/outside.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/simulation/session/journal.h"
#include "app/support/files/new_file.h"
#include "app/support/files/text_file.h"

namespace ui {

using words::tr;
using words::tr_later;

namespace fs = std::filesystem;

Lecture::Lecture(UiState& state, Playback& playback, Files& files, Guide& guide)
    : state_(state), playback_(playback), files_(files), guide_(guide) {}

Status Lecture::open(const std::string& path) {
  RAFT_TRY_ASSIGN(lesson::Playlist playlist, lesson::load_playlist(path));
  RAFT_TRY(show(playlist, 0));
  playlist_ = std::move(playlist);
  start_clock();
  state_.presenter.notes = true;
  state_.notice = tr("{1}: {2} scenes, {3} minutes; Page Down goes on", playlist_->title,
                     playlist_->scenes.size(), playlist_->minutes());
  return ok();
}

Status Lecture::go_to(std::size_t scene) {
  if (!playlist_ || scene >= playlist_->scenes.size()) return ok();
  RAFT_TRY(keep_run());
  return show(*playlist_, scene);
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

Status Lecture::show(const lesson::Playlist& playlist, std::size_t number) {
  const lesson::Scene& scene = playlist.scenes[number];
  state_.presenter.hands.clear();
  state_.presenter.bars = false;
  if (scene.file.empty()) {
    // Whatever was tried before the lecture, or broken in its last lesson, is not this scene's.
    guide_.close();
    const sim::ClusterConfig fresh;
    RAFT_TRY(files_.start(fresh.seed, fresh.nodes));
  } else {
    const std::string path = lesson::path_of(playlist, scene);
    const std::string ending = files::ending_of(path);
    session::Target at = session::AtTick{};
    if (!scene.at.empty()) {
      RAFT_TRY_ASSIGN(at, session::parse_target(scene.at));
    }
    if (files::names_lesson(path)) {
      RAFT_TRY(guide_.open(path));
      guide_.set_lecture(true);
      if (scene.step > 1) guide_.pass_to(scene.step - 1);
    } else if (ending == ".jsonl") {
      RAFT_TRY(files_.open_trace(path, at));
    } else if (ending == ".scenario") {
      RAFT_TRY(files_.open_scenario(path, at));
    } else {
      RAFT_TRY(files_.open_recording(path, at));
    }
  }
  scene_ = number;
  run_ = playback_.runs();
  return ok();
}

bool Lecture::is_spoken() const {
  return playlist_ && playlist_->scenes[scene_].file.empty() && run_ == playback_.runs();
}

// Saves the run automatically, because a lecturer should not face a dialog in front of the class.
Status Lecture::keep_run() {
  const std::string sessions = session::journal_folder();
  if (!files_.unsaved() || kInBrowser || sessions.empty()) return ok();
  const fs::path folder = fs::path(sessions).parent_path() / "lectures";
  RAFT_TRY(files::make_private_folder(folder.string()));
  std::error_code ignored;
  std::size_t number = 1;
  const auto path = [&] {
    return (folder /
            (fs::path(playlist_->file).stem().string() + "-" + std::to_string(number) + ".raftrec"))
        .string();
  };
  while (fs::exists(path(), ignored)) ++number;
  RAFT_TRY(files_.save(path()));
  fs::permissions(path(), fs::perms::owner_read | fs::perms::owner_write, ignored);
  state_.notice = tr("What you did is kept in {1}", path());
  return ok();
}

std::uint64_t Lecture::seconds() const {
  if (!begun_) return 0;
  const auto passed = std::chrono::steady_clock::now() - *begun_;
  return static_cast<std::uint64_t>(
      std::chrono::duration_cast<std::chrono::seconds>(passed).count());
}

std::int64_t Lecture::seconds_late() const {
  if (!playlist_) return 0;
  std::uint64_t planned = 0;
  for (std::size_t i = 0; i <= scene_; ++i) planned += 60 * playlist_->scenes[i].minutes;
  return static_cast<std::int64_t>(seconds()) - static_cast<std::int64_t>(planned);
}

const lesson::Scene* Lecture::to_leave_out() const {
  if (!playlist_) return nullptr;
  for (std::size_t i = scene_ + 1; i < playlist_->scenes.size(); ++i) {
    if (playlist_->scenes[i].optional) return &playlist_->scenes[i];
  }
  return nullptr;
}

void Lecture::scene_from_start() {
  if (guide_.lesson() != nullptr) return guide_.go_to_step(guide_.lesson()->walk().step());
  const bool placed = playlist_ && !playlist_->scenes[scene_].at.empty();
  const auto at = placed ? session::parse_target(playlist_->scenes[scene_].at)
                         : Result<session::Target>(session::AtTick{});
  if (at) playback_.go_to(*at);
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
  state_.notice = tr("Nobody has led in this run so far");
}

}  // namespace ui
