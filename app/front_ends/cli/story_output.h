// Prints the cards that Story offers for a run, as text or as JSON (docs/formats.md).
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "app/support/characters/json_writer.h"
#include "app/teaching/story_cards/story_offer.h"

namespace cli {

// `with_strip` lists all commands of the run with their numbers, and not only those that are kept.
void print_chosen_card(const story_cards::StoryOffer& offer, bool with_strip);
// Prints the titles of the points that have no card yet.
void print_further_points(const story_cards::StoryOffer& offer);
json::Object story_json(const story_cards::StoryOffer& offer, const std::vector<std::size_t>& cards,
                        std::size_t preselected);
// Prints a note if the draft, which was written to `path`, has fewer questions than `wanted`.
void tell_missing_questions(const story::Draft& draft, std::uint64_t wanted,
                            const std::string& path);

}  // namespace cli
