// Runs a lecture in the window. That is a playlist, or else the open lesson while a class sees it.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "app/front_ends/window/features/lectures/stopped_at.h"
#include "app/presenting/lecture.h"

namespace ui {

class Files;
class Guide;
class Look;
class Playback;
struct UiState;

class Lecture final : private presenting::Venue {
 public:
  // The arguments must outlive this object.
  Lecture(UiState& state, Playback& playback, Files& files, Guide& guide, Look& look);

  // Opens a playlist, or a lesson as one, and shows its first scene. On an error nothing changes.
  // If the playlist is a temporary copy, `original` is the file for which its place is remembered.
  Status open(const std::string& path, const std::string& original = "");
  // Closes the playlist, the notes and what the class sees. The run and an open room stay.
  void end();
  const lesson::Playlist* playlist() const { return plan_ ? &plan_->playlist() : nullptr; }
  // Returns null if nothing has a script. A detour or an opened lesson comes before the playlist.
  presenting::Lecture* now();
  // Returns the playlist's lecture while one of those stands in for it, or else null.
  const presenting::Lecture* waiting();
  // Like now()->upcoming(), but the waiting playlist follows the last press. REQUIRES: now().
  presenting::Lecture::Upcoming upcoming(bool covered = false);
  // The shown run, also without a lecture.
  presenting::Venue& venue() { return *this; }
  // The kind of moment that Page Up and Page Down jump to without a script.
  session::Landmark landmark() const;

  // Call before anything reads now(). It makes a lecture of the open lesson, or gives that back.
  void follow();
  // Call once per frame, before the run's own time passes.
  void pass(double seconds);
  bool moving() { return now() != nullptr && now()->moving(); }
  // Switches a playlist to the selected language, if it has a translation.
  void speak();

  // For Page Down, or else Page Up. Returns false if there is no script.
  bool turn(bool ahead);
  // Unsaved changes of another scene are first saved to a file, without asking.
  Status go_to(std::size_t scene, std::size_t press = 0);
  // Call before a command of the lecturer.
  void before_action();
  // Ends the motion to a press at once.
  void arrive();

  // --- A detour shows a lesson, while the playlist keeps its place and its clock. An error becomes
  // the notice.
  // `step` counts from 0. A presented lesson first becomes a playlist of one scene, to return to.
  void take_detour(const std::string& path, std::size_t step);
  void end_detour();

  // Where this playlist was closed last time. The offer stands during the first scene.
  const std::optional<StoppedAt>& offered_stop() const { return offered_stop_; }
  void resume();

  // Returns the wall-clock time since the lecture started.
  std::uint64_t seconds() const;
  void start_clock(std::chrono::seconds passed = {}) {
    begun_ = std::chrono::steady_clock::now() - passed;
  }

  // --- Return to a known state. The abandoned part of the run is kept as a branch.
  void scene_from_start();
  void lesson_from_start();
  // Goes to the moment at which the run's first leader was elected.
  void healthy_cluster();

 private:
  session::Session* session() override;
  explain::Trace* trace() override;
  std::uint64_t runs() override;
  Status take(presenting::SceneRun run) override;

  void borrow_lesson();
  void give_lesson_back();
  void expect_texts(const lesson::Playlist& list);
  void prepare_jump();
  void report_jump(const Status& done);
  Status keep_run(const std::string& playlist);
  Status plan_lesson();
  void remember_place();

  UiState& state_;
  Playback& playback_;
  Files& files_;
  Guide& guide_;
  Look& look_;
  std::optional<presenting::Lecture> plan_, detour_, lesson_;
  std::optional<StoppedAt> offered_stop_, noted_stop_;
  std::string file_in_stops_;
  // The lesson of `lesson_`, or the one that could not become a lecture.
  struct Borrowed {
    std::uint64_t run = 0;
    std::string path{};
    std::size_t first_press = 0;
  };
  Borrowed borrowed_;
  bool was_playing_ = false;
  std::optional<std::chrono::steady_clock::time_point> begun_;
};

}  // namespace ui
