#include "app/teaching/lesson/playlist.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "app/simulation/scenario/cursor.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"
#include "app/support/files/named_file.h"
#include "app/support/files/text_file.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/lines.h"
#include "os/paths.h"

namespace lesson {
namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t kMostSceneMinutes = 600;

bool is_file(std::string_view word) {
  const std::string ending = files::ending_of(word);
  return files::names_lesson(word) || ending == ".scenario" || ending == ".raftrec" ||
         ending == ".jsonl";
}

// Takes "omit 3,5" from the start of the line. Anything else is the scene's title, and stays.
std::vector<std::size_t> take_omitted(std::string_view& line) {
  std::string_view rest = line;
  if (take_word(rest) != "omit") return {};
  std::vector<std::size_t> steps;
  for (const std::string_view item : split_at_commas(take_word(rest))) {
    const auto step = scenario::to_number(item);
    if (!step || *step == 0) return {};
    steps.push_back(static_cast<std::size_t>(*step));
  }
  if (!steps.empty()) line = rest;
  return steps;
}

Result<Scene> parse_scene(std::string_view line) {
  const auto wrong = [](std::string what) {
    return Error{Code::kInvalidArgument, std::move(what)};
  };
  Scene scene;
  std::string_view minutes = take_word(line);
  scene.optional = minutes.ends_with('?');
  if (scene.optional) minutes.remove_suffix(1);
  const auto count = scenario::to_number(minutes);
  if (!count || *count == 0 || *count > kMostSceneMinutes) {
    return wrong("a scene begins with its minutes, 1 to " + std::to_string(kMostSceneMinutes) +
                 ", found '" + std::string(characters::beginning(minutes, 40)) + "'");
  }
  scene.minutes = *count;
  std::string_view rest = line;
  std::string_view file = characters::take_quoted(rest);
  if (!is_file(file)) {
    rest = line;
    file = take_word(rest);
  }
  if (is_file(file)) {
    scene.file = file;
    line = rest;
    const std::string_view how = take_word(rest);
    const bool lesson = files::names_lesson(file);
    if (lesson && how == "step") {
      const std::string_view number = take_word(rest);
      const auto step = scenario::to_number(number);
      if (!step || *step == 0) {
        const bool meant = scenario::to_number(characters::as_meant(number)).has_value();
        return wrong("expected a number of 1 or more after step" +
                     (meant ? ", found '" + std::string(number) + "'" : ""));
      }
      scene.step = static_cast<std::size_t>(*step);
      line = rest;
    } else if (!lesson && how == "at") {
      // A bookmark's name may contain blanks, so the target takes the rest of the line.
      if (rest.empty()) return wrong("expected a moment after at: tick:30, event:7, bookmark:NAME");
      scene.at = rest;
      line = {};
    }
    if (lesson) scene.omitted = take_omitted(line);
  }
  scene.title = line;
  if (scene.file.empty() && scene.title.empty())
    return wrong("expected a lesson, a run or a title after the minutes");
  return scene;
}

}  // namespace

bool Scene::is_picture() const {
  const std::string ending = files::ending_of(file);
  return ending == ".png" || ending == ".jpg" || ending == ".jpeg";
}

std::uint64_t Playlist::minutes() const {
  std::uint64_t sum = 0;
  for (const Scene& scene : scenes) sum += scene.minutes;
  return sum;
}

Result<Playlist> parse_playlist(std::string_view text, const std::string& file) {
  const auto wrong = [&](std::size_t line, const std::string& what) {
    return Error{Code::kInvalidArgument, at_line(file, line, characters::explained(what))};
  };
  if (text.size() > kMaxPlaylistBytes) {
    return wrong(1, "is larger than " + std::to_string(kMaxPlaylistBytes >> 10) +
                        " KiB, the limit for a playlist");
  }
  Playlist out;
  out.file = file;
  const std::string clean = normalised(text);
  std::size_t number = 0;
  for (const std::string_view whole : lines_of(clean)) {
    ++number;
    const std::string plain = characters::with_plain_blanks(whole);
    std::string_view line = trimmed(plain);
    if (line.empty() || line.front() == '#') continue;
    if (characters::take_label(line, "title")) {
      out.title = trimmed(line);
      continue;
    }
    auto scene = parse_scene(line);
    if (!scene) return wrong(number, scene.error().message);
    scene->line = number;
    out.scenes.push_back(*std::move(scene));
    if (out.scenes.size() > kMostScenes)
      return wrong(number, "a playlist has at most " + std::to_string(kMostScenes) + " scenes");
  }
  if (out.scenes.empty())
    return wrong(std::max<std::size_t>(1, number),
                 "the playlist has no scene: add a line such as 8 01-first-election.md");
  if (out.title.empty()) out.title = name_of(file);
  return out;
}

std::string path_of(const Playlist& playlist, const Scene& scene) {
  return os::beside(playlist.file, scene.file);
}

Result<Playlist> load_playlist(const std::string& path) {
  RAFT_TRY_ASSIGN(const std::string text,
                  files::read_text_file(path, 16 * kMaxPlaylistBytes, kMaxPlaylistBytes));
  RAFT_TRY_ASSIGN(Playlist playlist, parse_playlist(text, path));
  for (Scene& scene : playlist.scenes) {
    if (scene.file.empty()) continue;
    RAFT_TRY_ASSIGN(const std::string file, files::named_by(path, scene.file));
    std::error_code ignored;
    if (!fs::is_regular_file(file, ignored))
      return Error{Code::kNotFound, at_line(path, scene.line, "there is no file " + file)};
    if (scene.title.empty() && files::names_lesson(file)) scene.title = front_matter_of(file).title;
    if (scene.title.empty()) scene.title = name_of(file);
  }
  return playlist;
}

}  // namespace lesson
