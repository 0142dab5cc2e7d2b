// The sentences of a StoryOffer's cards.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "app/teaching/story/choosing/moved_marks.h"
#include "app/teaching/story_cards/story_offer.h"

namespace story_cards {

// Gives a new card its title and its sentence.
void name_card(StoryCard& card);
words::Phrase sentences_of(const std::vector<story::Point>& points);
// Says how much of the run the slides of the card for everything show. REQUIRES: it has its draft.
// `all` is the number of commands in the original run.
void word_everything(StoryCard& card, std::size_t all);
// These two write the strip's title and text, and the notes. The first is for a card that keeps the
// original run. `stopped` says that its search was stopped.
void word_whole_strip(StoryCard& card, bool stopped);
void word_short_strip(StoryCard& card, const session::Recording& original,
                      const std::vector<story::LostMark>& lost);

words::Phrase listed_commands(const std::vector<OfferedCommand>& commands);
// These two are about commands that were put `back`, or else left out again.
words::Phrase change_words(const words::Phrase& commands, bool back, const StoryCard& before,
                           const StoryCard& after);
// `impossible` is the command that failed. If it is empty, the replay lacked the point.
words::Phrase refusal_words(const words::Phrase& commands, bool back,
                            const std::string& impossible);
words::Phrase own_core_words();
words::Phrase no_draft_words(const Error& error);
// `crash` has lost a disk only in the original run.
words::Phrase kept_disk_words(const OfferedCommand& crash);
// Warns of the marks that follow a command which the teacher has dropped. Empty if there are none.
words::Phrase outdated_marks_words(const session::Recording& run, sim::Instant dropped);

}  // namespace story_cards
