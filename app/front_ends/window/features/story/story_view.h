// The moment of a story's run that the mode Story shows, and playing from it.
#pragma once

#include <optional>

#include "app/explaining/explain/run_words.h"
#include "app/presenting/for_class/deck.h"
#include "app/presenting/stage.h"
#include "app/teaching/lesson/outline/played.h"

namespace ui {

class StoryView {
 public:
  // Call it whenever the story was played again. `played` may be null.
  void show(story::Played* played);
  const sim::Position& at() const { return at_; }
  void go_to(const sim::Position& at);
  // Plays on until `to`, and skips what is trimmed.
  void play_to(const sim::Position& to) { goal_ = to; }
  bool plays() const { return goal_.has_value(); }
  // Returns false if it did not play.
  bool pause() { return std::exchange(goal_, std::nullopt).has_value(); }
  void pass(double seconds);

  // All that follow REQUIRE: there is a run.
  // The position after the next or the previous event.
  sim::Position event_beside(int by);
  // The position after the last event before the instant.
  sim::Position event_at(sim::Instant at);
  // The session, at the shown moment.
  session::Session& session();
  // The story as its slides show it. Null if its run cannot be played again.
  const presenting::Deck* deck();
  // Both REQUIRE: deck() is not null. Returns the press that tells the step at this position.
  std::size_t press_of(std::size_t step, const sim::Position& position) const;
  // What the class picture of this press shows at the shown moment.
  picture::Content content(std::size_t press);
  scene::TapeInput& tape();

 private:
  story::Played* played_ = nullptr;
  sim::Position at_;
  std::optional<sim::Position> goal_;
  presenting::Stage stage_;
  std::optional<Result<presenting::Deck>> deck_;  // made when it is first needed
  explain::TapeBuilder tape_;
};

}  // namespace ui
