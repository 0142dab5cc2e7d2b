// How a story relates to the user's run, which may go on after the draft.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "app/teaching/story/document/continuation.h"

namespace ui {

struct StorySource {
  // The story has so many events for the part of the user's run up to a seam.
  struct Part {
    std::uint64_t events = 0;
    story::Seam seam{};
    sim::Digest digest{};  // of the user's run at Seam::drafted
  };
  // The draft of a point, and each part that was added. Empty if the story plays the user's run.
  std::vector<Part> parts{};

  struct NewPart {
    sim::Position story_end{};  // the offer is out of sight while the story is longer
    std::size_t commands = 0;
    sim::Instant until{};
  };
  std::optional<NewPart> offered{};
  bool other_run = false;  // the user's run has changed, and does not continue the story
};

}  // namespace ui
