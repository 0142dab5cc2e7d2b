// Reads a playlist line by line, and goes on after a mistake. parse_playlist() refuses a text with
// a mistake, and the lecture editor keeps such a line as it is.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "app/teaching/lesson/playlist.h"

namespace lesson {

inline constexpr std::uint64_t kMostSceneMinutes = 600;
inline constexpr std::uint64_t kMostLectureMinutes = kMostScenes * kMostSceneMinutes;

struct PlaylistLine {
  enum class Kind : std::uint8_t { kComment, kTitle, kMinutes, kScene, kUnknown };
  Kind kind = Kind::kComment;  // an empty line counts as a comment
  std::string written{};       // with its line end; lines such as `heading:` belong to their scene
  // Each kind sets `line`. kTitle and kMinutes have their values in `title` and `minutes`.
  Scene scene{};
  std::string after_minutes{};  // the rest of a scene's own line
  std::string error{};          // for kUnknown
};

// `file` is the playlist's path, or empty if it has none yet. Errors: the text is too large, or has
// too many scenes.
Result<std::vector<PlaylistLine>> read_playlist_lines(std::string_view text,
                                                      const std::string& file);

// True if a scene can show a file with this ending.
bool names_scene_file(std::string_view name);
bool names_picture(std::string_view name);
// True if the title begins like the name of a file or of a lesson, as "fig.svg" and "01-first" do.
bool looks_like_file(std::string_view title);
// Returns the path of the scene's file, which need not exist. It sets Scene::shipped.
// Errors: those of files::named_by().
Result<std::string> locate_scene(const std::string& playlist, Scene& scene);
// Checks a scene's file without playing it. Errors: it is missing or too large, or it is not the
// picture that its name promises.
Status check_scene_file(const std::string& path);
// Returns the first mistake in a lesson's text or pictures, or an empty string.
std::string first_lesson_problem(const std::string& path);

}  // namespace lesson
