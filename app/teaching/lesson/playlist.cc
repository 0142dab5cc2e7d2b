#include "app/teaching/lesson/playlist.h"

#include <algorithm>
#include <utility>

#include "app/simulation/session/line.h"
#include "app/simulation/session/scenario_run.h"
#include "app/support/characters/meant.h"
#include "app/support/files/file_stamp.h"
#include "app/support/files/image.h"
#include "app/support/files/text_file.h"
#include "app/support/os/paths.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/picture_advice.h"
#include "app/teaching/lesson/playlist_lines.h"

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
                 "the lecture has no scene: add a line such as 8 01-first-election.md");
  if (out.title.empty()) out.title = name_of(file);
  return out;
}

std::string missing_moment_words(const Scene& scene) {
  return words::tr("{1} has no moment {2}", scene.file, scene.at);
}

std::string recording_problem(const std::string& path, const Scene& scene,
                              const session::Target& start) {
  const Result<session::LoadedRecording> read = session::read_recording(path);
  if (!read) return read.error().message;
  const session::Line line(read->recording, read->recording.active);
  bool there = true;
  if (const auto* tick = std::get_if<session::AtTick>(&start)) there = tick->at <= line.end().at;
  if (const auto* event = std::get_if<session::AtEvent>(&start))
    there = event->event <= line.end().events;
  if (const auto* bookmark = std::get_if<session::AtBookmark>(&start)) {
    const std::vector<session::Mark> marks = line.marks();
    there = std::any_of(marks.begin(), marks.end(), [&](const session::Mark& mark) {
      return mark.kind == session::MarkKind::kBookmark && mark.text == bookmark->text;
    });
  }
  return there ? "" : missing_moment_words(scene);
}

std::string scenario_problem(const std::string& path, const Scene& scene,
                             const session::Target& start) {
  const Result<std::string> text = files::read_text_file(path, session::kMaxFileBytes);
  if (!text) return text.error().message;
  session::ScenarioRun run(*text, path, {});
  run.read([] { return true; });
  const auto* wanted = std::get_if<session::AtBookmark>(&start);
  if (run.is_refused() || wanted == nullptr) return run.outcome().message;
  for (const scenario::Statement& statement : run.script().statements) {
    const auto* bookmark = std::get_if<scenario::Bookmark>(&statement.what);
    if (bookmark != nullptr && bookmark->text == wanted->text) return "";
  }
  return missing_moment_words(scene);
}

// Reads a run without playing it. Returns why the scene cannot begin, or "".
std::string first_run_problem(const std::string& path, const Scene& scene) {
  const Result<session::Target> start = session::parse_target(scene.at.empty() ? "end" : scene.at);
  if (!start) return start.error().message;
  if (files::ending_of(path) == ".raftrec") return recording_problem(path, scene, *start);
  return files::ending_of(path) == ".scenario" ? scenario_problem(path, scene, *start) : "";
}

std::string problem_with_steps(const std::string& path, const Scene& scene) {
  std::size_t last = scene.step;
  for (const std::size_t step : scene.omitted) last = std::max(last, step);
  for (const std::size_t step : scene.unasked) last = std::max(last, step);
  const Loaded loaded = last == 0 ? Loaded{} : load_lesson(path);
  if (!loaded.parsed.lesson) return "";
  const std::size_t steps = loaded.parsed.lesson->steps.size();
  if (last > steps)
    return words::tr("{1} has no step {2}; its last step is {3}", scene.file, last, steps);
  for (std::size_t step = std::max<std::size_t>(scene.step, 1); step <= steps; ++step) {
    if (std::count(scene.omitted.begin(), scene.omitted.end(), step) == 0) return "";
  }
  return words::tr("{1}: no step is left to show. Check step and omit in the lecture", scene.file);
}

std::string first_advice_to_convert(const std::string& file) {
  const Loaded loaded = load_lesson(file);
  if (!loaded.parsed.lesson) return "";
  for (const Block* block : pictures_of(*loaded.parsed.lesson)) {
    if (std::string advice = advice_to_convert(*block, file); !advice.empty()) return advice;
  }
  return "";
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
  const bool trusted =
      (comes_along(file) || comes_along(playlist)) && files::stamp_of_file(file).exists;
  if (const Status usable = trusted ? ok() : check_scene_file(file); !usable) {
    if (scene.is_picture() && usable.error().code == files::kOtherPictureFormat) {
      if (scene.title.empty()) scene.title = name_of(file);
      return usable.error().message;
    }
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
  if (trusted && comes_along(playlist)) return std::string();
  if (!is_lesson) return first_run_problem(file, scene);
  std::string problem = trusted ? "" : first_lesson_problem(file);
  if (problem.empty()) problem = problem_with_steps(file, scene);
  return problem.empty() && !trusted ? first_advice_to_convert(file) : problem;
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
