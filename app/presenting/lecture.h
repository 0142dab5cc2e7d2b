// The way through a playlist, and the words that the class sees. The window and `raftarium room`
// both use it. Each opens the scenes' files itself.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/simulation/session/session.h"
#include "app/teaching/lesson/playlist.h"
#include "app/teaching/lesson/walkthrough.h"
#include "app/teaching/lesson/wall.h"

namespace presenting {

// What to open for a scene.
struct SceneStart {
  // A spoken scene has no file, and shows a new cluster.
  enum class Kind : std::uint8_t { kSpoken, kLesson, kScenario, kRecording, kTrace };
  Kind kind = Kind::kSpoken;
  std::string path{};
  std::size_t step = 0;                    // of a lesson, from 0
  session::Target at = session::AtTick{};  // in any other file
};

class Lecture {
 public:
  explicit Lecture(lesson::Playlist playlist) : playlist_(std::move(playlist)) {}

  const lesson::Playlist& playlist() const { return playlist_; }
  std::size_t number() const { return number_; }
  const lesson::Scene& scene() const { return playlist_.scenes[number_]; }
  bool is_spoken() const { return scene().file.empty(); }
  // REQUIRES: the playlist has this scene.
  Result<SceneStart> start_of(std::size_t number) const;
  // Stays where it is if there is no such scene, or if `open` fails.
  Status go_to(std::size_t number, const std::function<Status(const SceneStart&)>& open);

  // These return the scene that Page Down or Page Up opens, or nullopt if the key stays in this
  // one. `walk` is the open lesson, or null. `more` is true if the run has a landmark in that
  // direction.
  std::optional<std::size_t> next(const lesson::Walkthrough* walk, bool more) const;
  std::optional<std::size_t> previous(const lesson::Walkthrough* walk, bool more) const;

  // The planned end of this scene, from the lecture's start.
  std::uint64_t planned_seconds() const;
  // Returns the next optional scene, or null if there is none.
  const lesson::Scene* to_leave_out() const;

 private:
  lesson::Playlist playlist_;
  std::size_t number_ = 0;
};

// Before a class, Page Down goes from bookmark to bookmark, or else through the turning points.
session::Landmark landmark_of(const session::Session& session);

// The words for the wall and the phones.
struct Board {
  std::string title{}, heading{};
  const lesson::Walkthrough* walk = nullptr;  // null: no lesson is open
  std::size_t parts = 0;                      // how many parts of its step are visible
  lesson::ClassQuestion question{};
  std::vector<lesson::Block> prose() const;
};
// Both may be null.
Board board_of(const Lecture* lecture, const lesson::Walkthrough* walk);

}  // namespace presenting
