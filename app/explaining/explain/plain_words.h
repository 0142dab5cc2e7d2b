// Sentences for two things that words::narrate() does not explain: how a request ended, and the
// user's changes to the network.
#pragma once

#include <optional>
#include <vector>

#include "app/pictures/scene/target.h"
#include "app/simulation/cluster/fact.h"
#include "app/simulation/fact_words/narrate.h"
#include "app/simulation/session/session.h"

namespace explain {

// Like words::narrate(), but also describes the end of a request in a sentence.
words::Narration plain_words(const sim::Fact& fact);

// Describes the last command up to `now` that cut or restored links. Returns nullopt if there is no
// such command from event `since` on.
std::optional<scene::Told> network_told(const std::vector<session::Milestone>& milestones,
                                        const sim::Position& now, std::uint64_t since);

}  // namespace explain
