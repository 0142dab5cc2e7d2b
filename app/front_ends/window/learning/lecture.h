// Runs a lecture in the window: opens its scenes, keeps its clock, and can return to a known state.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "app/presenting/lecture.h"

namespace ui {

class Files;
class Guide;
class Playback;
struct UiState;

class Lecture {
 public:
  // The arguments must outlive this object.
  Lecture(UiState& state, Playback& playback, Files& files, Guide& guide);

  // Opens a playlist and shows its first scene. On an error nothing changes.
  Status open(const std::string& path);
  // Closes the playlist, the notes and what the class sees. The run and an open room stay.
  void end();
  const lesson::Playlist* playlist() const { return plan_ ? &plan_->playlist() : nullptr; }
  std::size_t scene() const { return plan_ ? plan_->number() : 0; }
  // True while the scene in which the lecturer only talks is shown, with its own run.
  bool is_spoken() const;
  presenting::Board board() const;
  // The kind of moment that Page Up and Page Down jump to.
  session::Landmark landmark() const;
  // For Page Down, or else Page Up. Returns false if the key stays within the scene.
  bool turn_scene(bool ahead);
  // Shows a scene, if it exists. Unsaved changes are first saved to a file, without asking.
  Status go_to(std::size_t scene);
  // Call once per frame. Clears the hands when another question comes.
  void follow();

  // Returns the wall-clock time since the lecture started.
  std::uint64_t seconds() const;
  void start_clock() { begun_ = std::chrono::steady_clock::now(); }
  // Returns the seconds since the planned end of this scene. A negative value is the time left.
  std::int64_t seconds_late() const;
  // Returns the next optional scene, or null if there is none.
  const lesson::Scene* to_leave_out() const { return plan_ ? plan_->to_leave_out() : nullptr; }

  // --- Return to a known state. The abandoned part of the run is kept as a branch.
  void scene_from_start();
  void lesson_from_start();
  // Goes to the moment at which the run's first leader was elected.
  void healthy_cluster();

 private:
  Status show(const presenting::SceneStart& start);
  Status keep_run();

  UiState& state_;
  Playback& playback_;
  Files& files_;
  Guide& guide_;
  std::optional<presenting::Lecture> plan_;
  std::uint64_t run_ = 0;  // Playback::runs() when the scene began
  // The file and number of the question that the hands were counted for.
  std::pair<std::string, std::size_t> voted_on_;
  std::optional<std::chrono::steady_clock::time_point> begun_;
};

}  // namespace ui
