#include "app/teaching/puzzle/library.h"

#include "app/support/files/program_files.h"
#include "app/support/files/text_file.h"

namespace puzzle {

std::string puzzles_folder() { return files::program_file("puzzles", "puzzles"); }

Loaded load_puzzle(const std::string& path) {
  const auto text =
      files::read_text_file(path, 16 * lesson::kMaxLessonBytes, lesson::kMaxLessonBytes);
  if (!text) return {{}, text.error()};
  return {parse_puzzle(*text, path), std::nullopt};
}

}  // namespace puzzle
