#include "app/front_ends/window/features/story/story_view.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <vector>

namespace ui {

void StoryView::show(story::Played* played) {
  played_ = played;
  tape_ = {};
  deck_.reset();
  if (played == nullptr) return void(pause());
  const sim::Position end = played->parts.back().back();
  tape_.update(played->session.milestones(), end.at, end.at);
  tape_.input.least_span = {end.at.millis * 21 / 20 + 1000};
  tape_.input.known = end.at;
  // In another run, the same number of events may lead to a much later tick.
  const bool exists =
      played->session.seek(session::AtPosition{at_}) && played->session.position() == at_;
  go_to(exists ? at_ : event_at(at_.at));
}

void StoryView::go_to(const sim::Position& at) {
  pause();
  at_ = at;
  stage_.arrive();
}

session::Session& StoryView::session() {
  session::Session& session = played_->session;
  // An edit may have changed the run, so that the position is no longer in it.
  if (session.position() != at_ && !session.seek(session::AtPosition{at_}))
    at_ = session.position();
  return session;
}

void StoryView::pass(double seconds) {
  constexpr double kMillisInSecond = 1500;
  if (!goal_ || played_ == nullptr) return;
  const sim::Position goal = *goal_;
  for (const story::Span& trim : played_->trimmed) {
    if (trim.from != at_ && !trim.surrounds(at_)) continue;
    go_to(trim.to);
    goal_ = goal;
  }
  const sim::Instant next =
      at_.at + sim::Duration{static_cast<std::uint64_t>(std::ceil(seconds * kMillisInSecond))};
  if (next >= goal.at) {
    at_ = goal;
    goal_.reset();
    return;
  }
  session().run_until(next);
  at_ = played_->session.position();
}

sim::Position StoryView::event_beside(int by) {
  const std::uint64_t event = by > 0 ? at_.events + 1 : std::max<std::uint64_t>(at_.events, 1) - 1;
  if (event > played_->parts.back().back().events) return played_->parts.back().back();
  return played_->session.seek(session::AtEvent{event}) ? played_->session.position() : at_;
}

sim::Position StoryView::event_at(sim::Instant at) {
  session::Session& session = played_->session;
  const sim::Position end = played_->parts.back().back();
  if (at >= end.at || !session.seek(session::AtTick{at})) return end;
  return session.seek(session::AtEvent{session.position().events}) ? session.position() : at_;
}

const presenting::Deck* StoryView::deck() {
  if (!deck_) {
    deck_ = presenting::Deck::of(
        std::make_shared<story::Outline>(story::outline_for_editing(*played_)), played_->session);
  }
  return *deck_ ? &**deck_ : nullptr;
}

std::size_t StoryView::press_of(std::size_t step, const sim::Position& position) const {
  const std::vector<story::Scene>& scenes = (*deck_)->outline().scenes;
  std::size_t found = 0;
  for (std::size_t press = 0; press < scenes.size(); ++press) {
    if (scenes[press].step != step) continue;
    // The answer to the step's last question may come in a later step.
    const bool later = story::is_before(played_->span_of(step).to, scenes[press].at);
    if (later && scenes[press].kind == story::SceneKind::kAnswer) break;
    found = press;
    if (!story::is_before(scenes[press].at, position)) break;
  }
  return found;
}

picture::Content StoryView::content(std::size_t press) {
  const presenting::ClassScene& moments = (*deck_)->scene();
  if (moments.cue(press).at == at_) return moments.content(press);
  return moments.on_the_way(press, session(), stage_);
}

scene::TapeInput& StoryView::tape() {
  tape_.input.now = at_.at;
  return tape_.input;
}

}  // namespace ui
