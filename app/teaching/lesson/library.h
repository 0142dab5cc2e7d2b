// Finds and loads lesson files.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/teaching/lesson/lesson.h"

namespace lesson {

// Returns the folder of the bundled lessons, in the source tree or in share/raftarium/lessons.
// Returns an empty string if there is none.
std::string lessons_folder();
// True if the lesson comes with the program.
bool comes_along(const std::string& path);
// Returns the path of a bundled file such as "01-first-election.md", in the current language.
// Returns an empty string if there is no such file.
std::string shipped_file(const std::string& name);

// These return a lesson's name and its number. For lessons/01-first-election.md, they are
// "01-first-election" and 1.
std::string name_of(const std::string& path);
std::optional<std::uint64_t> number_of(const std::string& path);

// Lists the lessons in a folder and its subfolders, sorted, without README.md. Errors: kNotFound.
Result<std::vector<std::string>> lessons_in(const std::string& folder);
// Like the function above, but lists each lesson in one language only. If `chinese` is true, it
// lists the Chinese translation where there is one.
Result<std::vector<std::string>> lessons_in(const std::string& folder, bool chinese);

// Returns the next lesson by name in the same folder, or an empty string.
std::string next_beside(const std::string& path);

// These convert between lessons/NN-name.md and lessons/zh/NN-name.md. The file need not exist.
std::string translation_path(const std::string& path);
std::string original_path(const std::string& path);
bool is_translation(const std::string& path);
// Finds a picture beside the lesson, or else beside its original. Fails if the picture is missing,
// or if its path leaves the lesson's folder.
Result<std::string> picture_path(const std::string& lesson, const std::string& picture);
// Returns all blocks of the lesson that show a picture.
std::vector<const Block*> pictures_of(const Lesson& lesson);

// Returns the path of a lesson. `name` is a path, or the number or name of a lesson in `folder`.
// Errors: kNotFound, or kIo for a path that does not exist.
Result<std::string> find_lesson(const std::string& name, const std::string& folder);

// Reads the text of a lesson or puzzle.
Result<std::string> read_lesson_file(const std::string& path);
// Reads only the front matter. It ignores mistakes, which are reported when the lesson is opened.
FrontMatter front_matter_of(const std::string& path);

// The result of reading and parsing a lesson file. `error` is set if the file cannot be read.
struct Loaded {
  Parsed parsed;
  std::optional<Error> error;
};
Loaded load_lesson(const std::string& path);

}  // namespace lesson
