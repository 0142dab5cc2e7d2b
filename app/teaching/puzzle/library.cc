#include "app/teaching/puzzle/library.h"

#include <filesystem>

#include "app/support/files/program_files.h"
#include "app/teaching/lesson/library.h"

namespace puzzle {

std::string puzzles_folder() { return files::program_file("assets/puzzles", "puzzles"); }

std::string path_after_move(const std::string& path) {
  const std::size_t folder = path.rfind("puzzles");
  std::error_code ignored;
  if (folder == std::string::npos || std::filesystem::exists(path, ignored)) return path;
  const std::string moved = path.substr(0, folder) + "assets/" + path.substr(folder);
  return std::filesystem::exists(moved, ignored) ? moved : path;
}

Loaded load_puzzle(const std::string& path) {
  const auto text = lesson::read_lesson_file(path);
  if (!text) return {{}, text.error()};
  return {parse_puzzle(*text, path), std::nullopt};
}

}  // namespace puzzle
