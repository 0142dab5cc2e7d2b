// The sentence that goes with a picture. It never gives away what a lesson hides.
#pragma once

#include "app/pictures/scene/target.h"
#include "app/simulation/session/session.h"
#include "app/simulation/teller/narrate.h"
#include "app/teaching/lesson/cover.h"

namespace presenting {

struct Secrets {
  lesson::Covers covers{};
  // The lesson whose hidden blocks are not revealed yet, or null.
  const lesson::Walkthrough* unfinished = nullptr;
};

bool in_hidden_block(std::uint64_t event, const Secrets& secrets);

// Describes the fact, or says that it is hidden.
words::Narration fact_words(const sim::Fact& fact, const sim::Requests& requests,
                            const Secrets& secrets);

// The same for a headline, which has no numbers of clients, requests or messages.
words::Narration headline_of(const sim::Fact& fact, const sim::Requests& requests,
                             const Secrets& secrets);

// If the fact ends a read that has got a stale value, this adds that to its words.
void add_verdict_on_read(session::Session& session, const sim::Fact& ending, scene::Told& told);

// Describes the latest notable event.
scene::Told caption_of(session::Session& session, const Secrets& secrets = {});

}  // namespace presenting
