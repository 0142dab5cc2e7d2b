// Plays a lesson in the terminal.
#pragma once

#include <functional>
#include <istream>
#include <string>
#include <string_view>

#include "app/teaching/lesson/lesson.h"

namespace lesson {

struct TextOptions {
  std::string language = "en";  // language of the prompts: "en" or "zh"
  std::size_t width = 78;
  std::string name{};  // the lesson in commands that the user may paste; if empty, its path
};

// `out` is called with one whole line at a time, even for a prompt. After `in` ends, questions are
// skipped and the model answers are played. Fails if a line of `in` is too long, or if a block
// fails even with the model answers. That error begins with the file and line.
Status play_as_text(const Lesson& lesson, std::istream& in,
                    const std::function<void(std::string_view line)>& out,
                    const TextOptions& options);

}  // namespace lesson
