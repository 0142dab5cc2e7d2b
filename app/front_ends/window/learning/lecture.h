// Leads through a lecture: its scenes, its clock, and back to a state from which one can go on.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "app/teaching/lesson/playlist.h"

namespace ui {

class Files;
class Guide;
class Playback;
struct UiState;

class Lecture {
 public:
  // All must outlive it.
  Lecture(UiState& state, Playback& playback, Files& files, Guide& guide);

  // Shows its first scene. Errors: why not; then nothing has changed.
  Status open(const std::string& path);
  void close() { playlist_.reset(); }
  const lesson::Playlist* playlist() const { return playlist_ ? &*playlist_ : nullptr; }
  std::size_t scene() const { return scene_; }
  bool at_last_scene() const { return !playlist_ || scene_ + 1 == playlist_->scenes.size(); }
  // What was done in the scene before is kept as a file, without a question. REQUIRES: it is there.
  Status go_to(std::size_t scene);

  // Time of the lecture hall, from the first scene on.
  std::uint64_t seconds() const;
  void start_clock() { begun_ = std::chrono::steady_clock::now(); }
  // By how many seconds the scene has had more than its time; below 0: so much is left.
  std::int64_t seconds_late() const;
  // One that lies ahead and may be left out; null: none.
  const lesson::Scene* to_leave_out() const;

  // --- Back to a safe state. What was left stays, as a branch.
  void scene_from_start();
  void lesson_from_start();
  // The first leader of the run, before anything was written.
  void healthy_cluster();

 private:
  Status show(const lesson::Playlist& playlist, std::size_t scene);
  Status keep_run();

  UiState& state_;
  Playback& playback_;
  Files& files_;
  Guide& guide_;
  std::optional<lesson::Playlist> playlist_;
  std::size_t scene_ = 0;
  std::optional<std::chrono::steady_clock::time_point> begun_;
};

}  // namespace ui
