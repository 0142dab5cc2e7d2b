// The state of Story's start screen: what a run offers, its tape, and what is in sight.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/explain/run_words.h"
#include "app/simulation/session/session.h"
#include "app/support/words/tr.h"
#include "app/teaching/story_cards/story_offer.h"

namespace ui {

class StoryStart {
 public:
  // `number` tells the run from the others that the window has shown.
  StoryStart(std::unique_ptr<story_cards::StoryOffer> offer, const session::Session& run,
             std::uint64_t number);

  // False once the run or the language has changed.
  bool is_about(const session::Session& run, std::uint64_t number) const;
  // Works for a share of a frame.
  void work_a_while();
  void work(const std::function<bool()>& more);
  bool busy() const;
  void stop();
  bool is_stopped() const { return stopped_; }

  const story_cards::StoryOffer& offer() const { return *offer_; }
  const story_cards::StoryCard& chosen() const { return offer_->chosen_card(); }
  // True if the search has ended, and has found no point.
  bool has_no_choice() const;
  // `card` may be StoryOffer::kEverything.
  void choose(std::size_t card);
  void choose_neighbour(bool next);
  // Adds the card's point to the chosen one, or takes it away again.
  void add(std::size_t card, bool added);
  bool is_added(std::size_t card) const;
  // The label of the card's button that does so. Empty if it has none.
  std::string add_label(std::size_t card) const;
  // Shows all points, or only the first ones again. The chosen one stays among those.
  void toggle_all_points();
  // The points whose cards are in sight.
  std::vector<std::size_t> cards() const;
  // The label of the button that toggles them. Empty if there is no such button.
  std::string more_label() const;
  // `box` is a place in the chosen card's strip.
  void put_back(std::size_t box, bool back);
  // The terms of the whole run, without marks.
  scene::TapeInput tape() const;

  bool wants_draft = false;  // the user waits for the chosen card, to draft it
  bool turned = false;       // the chosen card must be scrolled into sight
  // A strip that does not fit folds the commands that are left out, and has pages.
  bool unfolded = false;
  std::size_t first_box = 0;

 private:
  std::unique_ptr<story_cards::StoryOffer> offer_;
  std::uint64_t number_, work_;
  std::size_t branch_;
  sim::Position tip_;
  words::Language language_ = words::language();
  bool stopped_ = false;
  bool shows_all_ = false;
  std::vector<std::size_t> front_;  // empty until all points have been shown
  std::chrono::steady_clock::time_point paused_ = std::chrono::steady_clock::now();
  explain::TapeBuilder tape_;
  // A recording that was opened at an early moment is played here, for its later terms.
  std::optional<session::Session> for_tape_;
};

// Returns the commands of a box with their ticks.
std::string box_in_words(const story_cards::CommandBox& box);
// The names of the widgets for a card, for its button, and for a box of the strip.
std::string card_widget(std::size_t card);
std::string add_point_widget(std::size_t card);
std::string put_back_widget(std::size_t box);

}  // namespace ui
