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

// Returns nullopt if no line is about this playlist, or if it no longer has that scene.
std::optional<StoppedAt> find_stop(const std::vector<std::string>& lines,
                                   const lesson::Playlist& playlist);
// Without `stop`, it forgets the playlist.
void note_stop(std::vector<std::string>& lines, const lesson::Playlist& playlist,
               const std::optional<StoppedAt>& stop);

}  // namespace ui
