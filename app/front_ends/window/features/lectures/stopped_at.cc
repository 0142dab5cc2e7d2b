#include "app/front_ends/window/features/lectures/stopped_at.h"

#include "app/front_ends/window/state/recent.h"
#include "app/simulation/scenario/cursor.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/lines.h"

namespace ui {
namespace {

// A translation has the same scenes, and so shares the line of its original.
std::string path_in_stops(const std::string& file) {
  return usual_path(lesson::is_translation(file) ? lesson::original_path(file) : file);
}

// A line is "SCENE SLIDE MINUTES PATH". Scenes and slides count from 1.
std::optional<StoppedAt> stop_in_line(std::string_view line, const std::string& path) {
  constexpr std::uint64_t kMostMinutes = 100000;
  const std::uint64_t scene = scenario::to_number(lesson::take_word(line)).value_or(0);
  const std::uint64_t slide = scenario::to_number(lesson::take_word(line)).value_or(0);
  const auto minutes = scenario::to_number(lesson::take_word(line));
  if (scene == 0 || slide == 0 || !minutes || *minutes > kMostMinutes || line != path)
    return std::nullopt;
  return StoppedAt{{static_cast<std::size_t>(scene - 1), static_cast<std::size_t>(slide - 1)},
                   *minutes};
}

}  // namespace

std::optional<StoppedAt> find_stop(const std::vector<std::string>& lines, const std::string& file,
                                   std::size_t scenes) {
  const std::string path = path_in_stops(file);
  for (const std::string& line : lines) {
    const std::optional<StoppedAt> stop = stop_in_line(line, path);
    if (stop && stop->place.scene < scenes) return stop;
  }
  return std::nullopt;
}

void note_stop(std::vector<std::string>& lines, const std::string& file,
               const std::optional<StoppedAt>& stop) {
  const std::string path = path_in_stops(file);
  std::erase_if(lines,
                [&path](const std::string& line) { return stop_in_line(line, path).has_value(); });
  if (!stop) return;
  lines.insert(lines.begin(), std::to_string(stop->place.scene + 1) + " " +
                                  std::to_string(stop->place.press + 1) + " " +
                                  std::to_string(stop->minutes) + " " + path);
  if (lines.size() > kMostRecent) lines.pop_back();
}

}  // namespace ui
