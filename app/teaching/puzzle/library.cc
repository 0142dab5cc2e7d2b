#include "app/teaching/puzzle/library.h"

#include "app/support/files/program_files.h"
#include "app/teaching/lesson/library.h"

namespace puzzle {

std::string puzzles_folder() { return files::program_file("assets/puzzles", "puzzles"); }

Loaded load_puzzle(const std::string& path) {
  const auto text = lesson::read_lesson_file(path);
  if (!text) return {{}, text.error()};
  return {parse_puzzle(*text, path), std::nullopt};
}

}  // namespace puzzle
