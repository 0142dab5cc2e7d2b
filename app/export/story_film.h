// Draws the frames of a story's film. The exported file and the preview of Share both show them.
#pragma once

#include <cstdint>
#include <vector>

#include "app/export/shots.h"
#include "app/export/slides.h"

namespace exporter {

class StoryFilm {
 public:
  // The session must hold the story's run. REQUIRES: options.story. Errors: those of approach().
  static Result<StoryFilm> of(session::Session& session, const Options& options,
                              scene::Point size = kSlide);

  Slides& slides() { return slides_; }
  const std::vector<Shot>& shots() const { return shots_; }
  std::uint64_t frames() const { return shots_.back().end(); }
  // Moves the session to a frame. REQUIRES: frame < frames(), and no later frame was visited.
  // Errors: those of approach().
  Status go_to(session::Session& session, std::uint64_t frame);
  std::size_t page() const { return shots_[shot_].page; }
  // True if this frame is sure to look like the last one that was drawn.
  bool rests() const;
  // Replaces the list's content.
  void draw(scene::DisplayList& list, session::Session& session);

 private:
  StoryFilm(Slides slides, std::vector<Shot> shots, std::uint64_t fps);

  Slides slides_;
  std::vector<Shot> shots_;
  std::uint64_t fps_;
  std::size_t shot_ = 0;
  std::uint64_t frame_ = 0;
  std::optional<std::uint64_t> drawn_;
  picture::Glide glide_;
};

}  // namespace exporter
