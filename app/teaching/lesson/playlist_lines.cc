#include "app/teaching/lesson/playlist_lines.h"

#include <algorithm>
#include <utility>

#include "app/simulation/scenario/cursor.h"
#include "app/simulation/session/recording.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"
#include "app/support/files/file_stamp.h"
#include "app/support/files/image.h"
#include "app/support/files/named_file.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/lines.h"

namespace lesson {
namespace {

// True for "01-first-election", but not for "2-phase" or "10-15".
bool has_lesson_number(std::string_view word) {
  return word.size() > 3 && word.find_first_not_of("0123456789") == 2 && word[2] == '-' &&
         word[3] > '9';
}

// Takes a file's name from the start of the line. Returns "" if the line begins with a title.
std::string take_scene_file(std::string_view& line, const std::string& playlist) {
  std::string_view rest = line;
  std::string_view word = characters::take_quoted(rest);
  if (!names_scene_file(word) && !has_lesson_number(word)) {
    rest = line;
    word = take_word(rest);
  }
  Scene named;
  named.file = word;
  if (!names_scene_file(word)) {
    if (!has_lesson_number(word)) return "";
    named.file += ".md";
    const Result<std::string> path = locate_scene(playlist, named);
    if (!path || !files::stamp_of_file(*path).exists) return "";
  }
  line = rest;
  return named.file;
}

// Takes "omit 3,5?" from the start of the line. Anything else is the scene's title, and stays.
void take_omitted(std::string_view& line, Scene& scene) {
  std::string_view rest = line;
  if (take_word(rest) != "omit") return;
  std::string list = characters::as_meant(take_word(rest));
  while (list.ends_with(',') && !rest.empty()) list += characters::as_meant(take_word(rest));
  std::vector<std::size_t> steps, questions;
  for (std::string_view item : split_at_commas(list)) {
    const bool question = item.ends_with('?');
    if (question) item.remove_suffix(1);
    const auto step = scenario::to_number(item);
    if (!step || *step == 0) return;
    (question ? questions : steps).push_back(static_cast<std::size_t>(*step));
  }
  if (!list.empty()) line = rest;
  scene.omitted = std::move(steps);
  scene.unasked = std::move(questions);
}

Result<Scene> parse_scene(std::string_view line, const std::string& playlist) {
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
  scene.file = take_scene_file(line, playlist);
  if (!scene.file.empty() && !scene.is_picture()) {
    std::string_view rest = line;
    const std::string_view how = take_word(rest);
    const bool lesson = files::names_lesson(scene.file);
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
    if (lesson) take_omitted(line, scene);
  }
  scene.title = trimmed(line);
  return scene;
}

// Reads a line that goes on with the scene above it. Returns false for any other line.
bool continue_scene(std::string_view line, Scene& scene) {
  if (characters::take_label(line, "heading")) {
    scene.title = trimmed(characters::with_plain_blanks(line));
    return true;
  }
  const bool is_text = characters::take_label(line, "text");
  if (!scene.is_slide() || (!is_text && !characters::take_label(line, "notes"))) return false;
  // Further blanks indent a list or code.
  if (line.starts_with(' ')) line.remove_prefix(1);
  (is_text ? scene.text : scene.notes) += std::string(line) + "\n";
  return true;
}

PlaylistLine read_playlist_line(std::string_view line, const std::string& playlist) {
  using Kind = PlaylistLine::Kind;
  PlaylistLine out;
  if (line.empty() || line.front() == '#') return out;
  if (characters::take_label(line, "title")) {
    out.kind = Kind::kTitle;
    out.scene.title = trimmed(line);
    return out;
  }
  if (characters::take_label(line, "minutes")) {
    out.kind = Kind::kMinutes;
    out.scene.minutes = scenario::to_number(trimmed(line)).value_or(0);
    if (out.scene.minutes > 0 && out.scene.minutes <= kMostLectureMinutes) return out;
    return {.kind = Kind::kUnknown,
            .error = "expected the length of the class, such as 50, found '" +
                     std::string(characters::beginning(trimmed(line), 40)) + "'"};
  }
  if (characters::take_label(line, "text") || characters::take_label(line, "notes")) {
    return {.kind = Kind::kUnknown,
            .error = "text: and notes: must stand right below the line of a title or a picture"};
  }
  Result<Scene> scene = parse_scene(line, playlist);
  if (!scene) return {.kind = Kind::kUnknown, .error = scene.error().message};
  take_word(line);
  return {.kind = Kind::kScene, .scene = *std::move(scene), .after_minutes = std::string(line)};
}

}  // namespace

Result<std::vector<PlaylistLine>> read_playlist_lines(std::string_view text,
                                                      const std::string& file) {
  using Kind = PlaylistLine::Kind;
  if (text.size() > kMaxPlaylistBytes) {
    return Error{Code::kInvalidArgument,
                 at_line(file, 1,
                         "is larger than " + files::size_text(kMaxPlaylistBytes) +
                             ", the limit for a lecture")};
  }
  std::vector<PlaylistLine> all;
  const std::string clean = normalised(text);
  std::size_t number = 0, scenes = 0;
  for (const std::string_view whole : lines_of(clean)) {
    ++number;
    const std::size_t indent = std::min(whole.find_first_not_of(" \t"), whole.size());
    if (all.empty() || all.back().kind != Kind::kScene ||
        !continue_scene(whole.substr(indent), all.back().scene)) {
      all.push_back(read_playlist_line(trimmed(characters::with_plain_blanks(whole)), file));
      all.back().scene.line = number;
      if (all.back().kind == Kind::kScene && ++scenes > kMostScenes) {
        return Error{Code::kInvalidArgument,
                     at_line(file, number,
                             "a lecture has at most " + std::to_string(kMostScenes) + " scenes")};
      }
    }
    all.back().written += std::string(whole) + "\n";
  }
  for (PlaylistLine& line : all) {
    for (std::string* lines : {&line.scene.text, &line.scene.notes}) {
      if (!lines->empty()) lines->pop_back();
    }
    if (line.kind != Kind::kScene || !line.scene.file.empty() || !line.scene.title.empty())
      continue;
    line.kind = Kind::kUnknown;
    line.error = "expected a lesson, a run or a title after the minutes";
  }
  return all;
}

bool names_picture(std::string_view name) {
  const std::string ending = files::ending_of(name);
  return ending == ".png" || ending == ".jpg" || ending == ".jpeg";
}

bool names_scene_file(std::string_view name) {
  const std::string ending = files::ending_of(name);
  return files::names_lesson(name) || names_picture(name) || ending == ".scenario" ||
         ending == ".raftrec" || ending == ".jsonl";
}

bool looks_like_file(std::string_view title) {
  // A name with blanks may lack its quotes.
  if (names_scene_file(title)) return true;
  const std::string_view word = take_word(title);
  // "50-minute lectures" is a title, and so is "Node.js and Raft".
  const bool alone = title.empty() || title.starts_with("omit ") || title.starts_with("step ");
  if (has_lesson_number(word)) return alone || word.front() == '0' || word.rfind('-') > 2;
  const std::string ending = files::ending_of(word);
  if (ending.size() < 3 ||
      ending.find_first_not_of(".abcdefghijklmnopqrstuvwxyz") != std::string::npos)
    return false;
  return word.find("..") == std::string_view::npos && (alone || ending.size() > 3);
}

Result<std::string> locate_scene(const std::string& playlist, Scene& scene) {
  scene.shipped.clear();
  RAFT_TRY_ASSIGN(std::string beside, files::named_by(playlist, scene.file));
  if (!playlist.empty() && files::stamp_of_file(beside).exists) return beside;
  const words::LanguageScope language(is_translation(playlist) ? words::Language::kChinese
                                                               : words::language());
  scene.shipped = shipped_file(scene.file);
  return scene.shipped.empty() ? beside : scene.shipped;
}

Status check_scene_file(const std::string& path) {
  const files::FileStamp stamp = files::stamp_of_file(path);
  if (!stamp.exists) return Error{Code::kNotFound, words::tr("there is no file {1}", path)};
  if (names_picture(path)) {
    RAFT_TRY(files::read_image(path));
    return ok();
  }
  std::uint64_t size = stamp.size, limit = session::kMaxFileBytes;
  if (files::names_lesson(path) && size > kMaxLessonBytes) {
    // The limit applies to the decoded text.
    RAFT_TRY_ASSIGN(const std::string text, read_lesson_file(path));
    size = text.size();
    limit = kMaxLessonBytes;
  }
  if (size <= limit) return ok();
  return Error{Code::kIo, words::tr("{1} is larger than {2}, the limit for such a file", path,
                                    files::size_text(limit))};
}

std::string first_lesson_problem(const std::string& path) {
  const Loaded loaded = load_lesson(path);
  if (loaded.error) return loaded.error->message;
  if (!loaded.parsed.lesson) return loaded.parsed.errors.front();
  for (const Block* block : pictures_of(*loaded.parsed.lesson)) {
    const Result<std::string> picture = picture_path(path, block->code);
    if (!picture) return picture.error().message;
    // A picture in another format does not keep the lesson out of a lecture.
    const Status fits = check_scene_file(*picture);
    if (!fits && fits.error().code != files::kOtherPictureFormat) return fits.error().message;
  }
  if (const auto& disks = loaded.parsed.lesson->disk_images) {
    const Result<std::string> first = files::named_by(path, *disks + "/n1.sqlite");
    if (!first) return first.error().message;
    if (!files::stamp_of_file(*first).exists) return words::tr("there is no file {1}", *first);
  }
  return "";
}

}  // namespace lesson
