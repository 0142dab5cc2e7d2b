#include "app/teaching/lesson/playlist.h"

#include <algorithm>
#include <utility>

#include "app/simulation/session/scenario_run.h"
#include "app/support/characters/meant.h"
#include "app/support/files/file_stamp.h"
#include "app/support/files/text_file.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/playlist_lines.h"
#include "os/paths.h"

namespace lesson {
namespace {

Result<Playlist> playlist_of(const std::vector<PlaylistLine>& lines, const std::string& file) {
  using Kind = PlaylistLine::Kind;
  const auto wrong = [&](std::size_t line, const std::string& what) {
    return Error{Code::kInvalidArgument, at_line(file, line, characters::explained(what))};
  };
  Playlist out;
  out.file = file;
  for (const PlaylistLine& line : lines) {
    if (line.kind == Kind::kUnknown) return wrong(line.scene.line, line.error);
    if (line.kind == Kind::kTitle) out.title = line.scene.title;
    if (line.kind == Kind::kScene) out.scenes.push_back(line.scene);
  }
  if (out.scenes.empty())
    return wrong(std::max<std::size_t>(1, lines.size()),
                 "the playlist has no scene: add a line such as 8 01-first-election.md");
  if (out.title.empty()) out.title = name_of(file);
  return out;
}

// Reads a recording or a scenario without playing it. Returns why that fails, or "".
std::string first_run_problem(const std::string& path) {
  if (files::ending_of(path) == ".raftrec") {
    const Result<session::LoadedRecording> read = session::read_recording(path);
    return read ? "" : read.error().message;
  }
  if (files::ending_of(path) != ".scenario") return "";
  const Result<std::string> text = files::read_text_file(path, session::kMaxFileBytes);
  if (!text) return text.error().message;
  session::ScenarioRun run(*text, path, {});
  run.read([] { return true; });
  return run.outcome().message;
}

// Finds and checks the scene's file, and gives the scene a title. Returns a warning, or "".
Result<std::string> complete_scene(const std::string& playlist, const PlaylistLine& line,
                                   Scene& scene) {
  if (scene.file.empty()) {
    if (!looks_like_file(line.after_minutes)) return std::string();
    return words::tr(
        "“{1}” is shown as a title, because no lesson, run, PNG or JPEG file has that name",
        scene.title);
  }
  RAFT_TRY_ASSIGN(const std::string file, locate_scene(playlist, scene));
  // The lists of lectures load the shipped playlists, and must not wait for their pictures.
  const bool trusted = comes_along(file) && files::stamp_of_file(file).exists;
  if (const Status usable = trusted ? ok() : check_scene_file(file); !usable) {
    if (!scene.is_picture() || usable.error().code != Code::kNotFound) {
      return Error{usable.error().code == Code::kNotFound ? Code::kNotFound : Code::kIo,
                   at_line(playlist, scene.line, usable.error().message)};
    }
    // In playlists that are older than pictures, such a line is a title.
    scene.file.clear();
    scene.title = line.after_minutes;
    return words::tr("there is no picture {1}, so its line is shown as a title", file);
  }
  const bool is_lesson = files::names_lesson(file);
  if (scene.title.empty() && is_lesson) scene.title = front_matter_of(file).title;
  if (scene.title.empty()) scene.title = name_of(file);
  if (trusted) return std::string();
  return is_lesson ? first_lesson_problem(file) : first_run_problem(file);
}

}  // namespace

bool Scene::is_picture() const { return names_picture(file); }

std::uint64_t Playlist::minutes() const {
  std::uint64_t sum = 0;
  for (const Scene& scene : scenes) sum += scene.minutes;
  return sum;
}

Result<Playlist> parse_playlist(std::string_view text, const std::string& file) {
  RAFT_TRY_ASSIGN(const std::vector<PlaylistLine> lines, read_playlist_lines(text, file));
  return playlist_of(lines, file);
}

std::string path_of(const Playlist& playlist, const Scene& scene) {
  return scene.shipped.empty() ? os::beside(playlist.file, scene.file) : scene.shipped;
}

Result<Playlist> load_playlist(const std::string& path) {
  RAFT_TRY_ASSIGN(const std::string text,
                  files::read_text_file(path, 16 * kMaxPlaylistBytes, kMaxPlaylistBytes));
  RAFT_TRY_ASSIGN(const std::vector<PlaylistLine> lines, read_playlist_lines(text, path));
  RAFT_TRY_ASSIGN(Playlist playlist, playlist_of(lines, path));
  auto scene = playlist.scenes.begin();
  for (const PlaylistLine& line : lines) {
    if (line.kind != PlaylistLine::Kind::kScene) continue;
    RAFT_TRY_ASSIGN(const std::string warning, complete_scene(path, line, *scene++));
    if (!warning.empty()) playlist.warnings.push_back(at_line(path, line.scene.line, warning));
  }
  return playlist;
}

}  // namespace lesson
