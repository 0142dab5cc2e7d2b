#include "app/teaching/lesson/library.h"

#include <algorithm>
#include <filesystem>

#include "app/simulation/scenario/cursor.h"
#include "app/support/files/program_files.h"
#include "app/support/files/text_file.h"
#include "app/support/os/paths.h"
#include "app/support/os/system.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/contents.h"

namespace lesson {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kTranslations = "zh";

}  // namespace

std::string lessons_folder() { return files::program_file("lessons", "lessons"); }

std::string name_of(const std::string& path) { return fs::path(path).stem().string(); }

std::optional<std::uint64_t> number_of(const std::string& path) {
  const std::string name = name_of(path);
  return scenario::to_number(name.substr(0, name.find('-')));
}

Result<std::vector<std::string>> lessons_in(const std::string& folder) {
  std::vector<std::string> out;
  std::error_code error;
  fs::recursive_directory_iterator entry(folder, error);
  for (; !error && entry != fs::recursive_directory_iterator(); entry.increment(error)) {
    const std::string path = os::text_of(entry->path());
    if (entry->is_regular_file(error) && files::names_lesson(path) && name_of(path) != "README")
      out.push_back(path);
  }
  if (error) return Error{Code::kNotFound, folder + ": cannot be read: " + error.message()};
  if (out.empty()) {
    return Error{Code::kNotFound, folder + ": there is no lesson in it, no NN-name.md"};
  }
  std::sort(out.begin(), out.end(),
            [](const std::string& a, const std::string& b) { return listed_as(a) < listed_as(b); });
  return out;
}

Result<std::vector<std::string>> lessons_in(const std::string& folder, bool chinese) {
  RAFT_TRY_ASSIGN(std::vector<std::string> out, lessons_in(folder));
  std::erase_if(out, is_translation);
  std::error_code ignored;
  for (std::string& path : out) {
    if (chinese && fs::exists(translation_path(path), ignored)) path = translation_path(path);
  }
  return out;
}

bool comes_along(const std::string& path) {
  const std::string lessons = lessons_folder();
  const fs::path parent = fs::path(os::resolved(path)).parent_path();
  const fs::path folder = lessons.empty() ? "" : os::resolved(lessons);
  return !folder.empty() && (parent == folder || parent.parent_path() == folder);
}

std::string shipped_file(const std::string& name) {
  const std::string folder = lessons_folder();
  const fs::path file = os::normal(name);
  if (folder.empty() || name.empty() || file.has_root_path() || *file.begin() == "..") return "";
  const std::string path = os::text_of(folder / file);
  const std::string translated = os::text_of(fs::path(folder) / kTranslations / file);
  std::error_code ignored;
  if (words::language() == words::Language::kChinese && fs::is_regular_file(translated, ignored))
    return translated;
  return fs::is_regular_file(path, ignored) ? path : "";
}

std::string next_beside(const std::string& path) {
  const fs::path folder = fs::path(path).parent_path();
  const auto all = lessons_in(folder.empty() ? "." : os::text_of(folder));
  if (!all) return "";
  const std::string name = listed_as(fs::path(path).filename().string());
  for (const std::string& other : *all) {
    const fs::path file(other);
    if (!folder.empty() && file.parent_path().filename() != folder.filename()) continue;
    if (listed_as(file.filename().string()) > name) return other;
  }
  return "";
}

std::string translation_path(const std::string& path) {
  const fs::path file(path);
  return os::text_of(file.parent_path() / kTranslations / file.filename());
}

std::string original_path(const std::string& path) {
  const fs::path file(path);
  return os::text_of(file.parent_path().parent_path() / file.filename());
}

bool is_translation(const std::string& path) {
  return fs::path(path).parent_path().filename() == kTranslations;
}

std::vector<const Block*> pictures_of(const Lesson& lesson) {
  std::vector<const Block*> pictures;
  const auto look = [&](const std::vector<Block>& blocks) {
    for (const Block& block : blocks) {
      if (block.kind == BlockKind::kPicture) pictures.push_back(&block);
    }
  };
  for (const Step& step : lesson.steps) {
    for (const Part& part : step.parts) {
      if (const auto* prose = std::get_if<Prose>(&part)) look(prose->blocks);
      if (const auto* hint = std::get_if<Hint>(&part)) look(hint->blocks);
    }
    look(step.notes);
    look(step.wall);
  }
  return pictures;
}

Result<std::string> picture_path(const std::string& lesson, const std::string& picture) {
  const fs::path file = os::normal(picture);
  if (picture.empty() || file.has_root_path() || *file.begin() == "..") {
    return Error{Code::kInvalidArgument,
                 "a picture must be in the lesson's folder, not at '" + picture + "'"};
  }
  const fs::path beside = fs::path(lesson).parent_path() / file;
  std::error_code ignored;
  if (fs::is_regular_file(beside, ignored)) return os::text_of(beside);
  if (is_translation(lesson)) {
    const fs::path original = fs::path(original_path(lesson)).parent_path() / file;
    if (fs::is_regular_file(original, ignored)) return os::text_of(original);
  }
  return Error{Code::kNotFound, "there is no picture " + os::text_of(beside)};
}

Result<std::string> find_lesson(const std::string& name, const std::string& folder) {
  std::error_code ignored;
  if (fs::exists(name, ignored)) return name;
  if (name.find_first_of(os::kSeparators) != std::string::npos || files::names_lesson(name)) {
    return Error{Code::kIo, name + ": there is no such file"};
  }
  if (folder.empty()) {
    return Error{Code::kNotFound, "the program's lessons are not found; name a lesson by its path"};
  }
  RAFT_TRY_ASSIGN(const std::vector<std::string> all, lessons_in(folder, false));
  const auto number = scenario::to_number(name);
  std::vector<std::string> names;
  for (const std::string& path : all) {
    if (name_of(path) == name || (number && number_of(path) == number)) return path;
    names.push_back(name_of(path));
  }
  std::string what = "there is no lesson '" + name + "'";
  const std::string_view near = scenario::nearest_word(name, {names.begin(), names.end()});
  what += near.empty() ? "; raftarium lesson list shows them"
                       : "; did you mean " + std::string(near) + "?";
  return Error{Code::kNotFound, what};
}

Result<std::string> read_lesson_file(const std::string& path) {
  // The file may be larger than the text in it, for example in UTF-16.
  return files::read_text_file(path, 16 * kMaxLessonBytes, kMaxLessonBytes);
}

FrontMatter front_matter_of(const std::string& path) {
  const auto text = read_lesson_file(path);
  std::vector<Complaint> ignored;
  return read_front_matter(text ? *text : "", ignored);
}

Loaded load_lesson(const std::string& path) {
  const auto text = read_lesson_file(path);
  if (!text) return {{}, text.error()};
  return {parse_lesson(*text, path), std::nullopt};
}

}  // namespace lesson
