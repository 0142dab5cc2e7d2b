// Writes the slides of a whole lecture. `raftarium export` does the work, beside the window.
#pragma once

#include <string>

#include "app/front_ends/window/state/outside.h"

namespace ui {

struct UiState;

class LectureSlides {
 public:
  // `state` must outlive this object.
  explicit LectureSlides(UiState& state) : state_(state) {}

  // Asks where the slides of this playlist go.
  void ask(const std::string& playlist);
  // Errors: the file cannot be written, or the command cannot start.
  Status begin(const std::string& path);
  // Call once per frame. The outcome becomes a notice.
  void follow();
  bool busy() const { return outcome_ != nullptr; }

 private:
  UiState& state_;
  std::string playlist_, path_;
  CommandOutcome outcome_;
};

}  // namespace ui
