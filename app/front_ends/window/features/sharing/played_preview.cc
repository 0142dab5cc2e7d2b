#include "app/front_ends/window/features/sharing/played_preview.h"

#include <utility>

namespace ui {

PlayedPreview::PlayedPreview(session::Session run, exporter::StoryFilm film, std::uint64_t fps,
                             std::size_t page)
    : run_(std::move(run)), film_(std::move(film)), frames_in_second_(static_cast<double>(fps)) {
  for (const exporter::Shot& shot : film_.shots()) {
    if (shot.page < page) frame_ = static_cast<double>(shot.end());
  }
}

bool PlayedPreview::pass(double seconds) {
  frame_ += seconds * frames_in_second_;
  const auto frame = static_cast<std::uint64_t>(frame_);
  return frame < film_.frames() && film_.go_to(run_, frame).has_value();
}

}  // namespace ui
