// Reads a whole draft, and checks each of its sentences against the record of its run.
#pragma once

#include <string>
#include <vector>

#include "app/teaching/story/drafting/draft.h"
#include "tests/claims/story/reading.h"

namespace claims {

StoryBook story_book();

// Words without a template must be a mark, a command, or the report of a violation.
void check_words(StoryBook& book, const words::Phrase& words, const Reading& reading,
                 const std::vector<session::Mark>& marks);

// True if the command leaves the nodes and links as they are, and the run is the same without it.
bool changes_nothing(const KnownRun& run, Event command);

// Returns a line for each false claim. `asks_all` says that the draft has every question that its
// run offers. RAFTARIUM_PRINT prints the draft.
std::string false_claims_of(StoryBook& book, const story::Draft& draft, const KnownRun& known,
                            bool asks_all);

}  // namespace claims
