// Remembers where each lecture has stopped, as lines of UiState::lecture_stops.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/presenting/lecture.h"

namespace ui {

struct StoppedAt {
  presenting::Lecture::Place place;
  std::uint64_t minutes = 0;  // on the lecturer's clock
  bool operator==(const StoppedAt&) const = default;
};

// Returns nullopt if no line is about the lecture in `file`, or if it no longer has that scene.
std::optional<StoppedAt> find_stop(const std::vector<std::string>& lines, const std::string& file,
                                   std::size_t scenes);
// Without `stop`, it forgets the lecture.
void note_stop(std::vector<std::string>& lines, const std::string& file,
               const std::optional<StoppedAt>& stop);

}  // namespace ui
