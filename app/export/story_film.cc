#include "app/export/story_film.h"

#include <utility>

namespace exporter {

StoryFilm::StoryFilm(Slides slides, std::vector<Shot> shots, std::uint64_t fps)
    : slides_(std::move(slides)), shots_(std::move(shots)), fps_(fps) {}

Result<StoryFilm> StoryFilm::of(session::Session& session, const Options& options,
                                scene::Point size) {
  Slides pages(options, size);
  RAFT_TRY(pages.prepare(session));
  RAFT_TRY_ASSIGN(std::vector<Shot> plan, shots_of(session, options, pages));
  return StoryFilm(std::move(pages), std::move(plan), options.fps);
}

Status StoryFilm::go_to(session::Session& session, std::uint64_t frame) {
  while (frame >= shots_[shot_].end()) ++shot_;
  frame_ = frame;
  return rests() ? ok() : go_to_frame(session, shots_[shot_], frame);
}

bool StoryFilm::rests() const {
  const Shot& shot = shots_[shot_];
  return drawn_ && *drawn_ >= shot.first && shot.stands(*drawn_) && !glide_.moving();
}

void StoryFilm::draw(scene::DisplayList& list, session::Session& session) {
  const Shot& shot = shots_[shot_];
  glide_.pass(static_cast<double>(frame_ - drawn_.value_or(frame_)) / static_cast<double>(fps_));
  slides_.draw(list, session, shot.page,
               {.arrived = shot.has_arrived(frame_) && shot.onward.empty(),
                .leads_in = shot.leads_in,
                .glide = &glide_});
  drawn_ = frame_;
}

}  // namespace exporter
