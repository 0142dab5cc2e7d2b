// Checks what Story's start says about a card: against the original run, against the lesson that
// the card's button makes, and by replays without some commands.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "app/teaching/story_cards/story_offer.h"
#include "tests/claims/story/reading.h"

namespace claims {

struct CardReading {
  const story_cards::StoryOffer* offer = nullptr;
  const story_cards::StoryCard* card = nullptr;
  const KnownRun *original = nullptr, *drafted = nullptr;
  const story_cards::CommandBox* box = nullptr;    // that has the label, or that was clicked
  const story_cards::StoryCard* before = nullptr;  // the card before that click
  bool stopped = false;                            // the user has stopped the search
};
using CardBook = Book<CardReading>;
CardBook card_book();

// True if the run has the point with its nodes, values and sequels. With `clearly`, a doubtful case
// does not count.
bool shows_point(const KnownRun& run, const story::Point& point, bool clearly = false);
// After Put back, other nodes may win the elections.
bool shows_cards_point(const KnownRun& run, const story_cards::StoryCard& card);
// True if a replay of the card's run clearly has its point without these of the card's commands.
bool shows_point_without(const story_cards::StoryCard& card,
                         const std::vector<std::size_t>& places);

// Each function returns a line for each false claim.
class CardJudge {
 public:
  CardJudge();

  // Checks the heading, and all cards that are still waiting.
  std::string of_titles(const story_cards::StoryOffer& offer, const KnownRun& original);
  // Checks the chosen card, its strip and its draft.
  std::string of_chosen(const story_cards::StoryOffer& offer, const KnownRun& original,
                        bool stopped = false);
  // Clicks Put back in this box of the chosen card, and checks the result.
  std::string of_click(story_cards::StoryOffer& offer, const KnownRun& original, std::size_t box);

  StoryBook drafts;
  CardBook cards;

 private:
  void check_point(const story_cards::StoryCard& card, const KnownRun& run);
  void check_lesson(const CardReading& reading);
  std::string verdict();
};

}  // namespace claims
