// Plays a story's film in the preview of Share.
#pragma once

#include <cstddef>
#include <cstdint>

#include "app/export/story_film.h"

namespace ui {

class PlayedPreview {
 public:
  // Starts with the first frame of `page`. It has a run of its own, because the window behind the
  // dialog shows another moment. `fps` is that of the film.
  PlayedPreview(session::Session run, exporter::StoryFilm film, std::uint64_t fps,
                std::size_t page);

  // Returns false when the film is over, or cannot go on.
  bool pass(double seconds);
  std::size_t page() const { return film_.page(); }
  void draw(scene::DisplayList& list) { film_.draw(list, run_); }

 private:
  session::Session run_;
  exporter::StoryFilm film_;
  double frames_in_second_, frame_ = 0;
};

}  // namespace ui
