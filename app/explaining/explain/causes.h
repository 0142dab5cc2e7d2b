// Follows the links between facts: back to their causes, and forward to their effects.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <vector>

#include "app/pictures/scene/target.h"
#include "app/simulation/cluster/fact.h"

namespace explain {

// Returns the fact and its chain of causes, newest first. If the chain has the fact that a message
// was received or dropped, it omits the fact that the message was sent.
std::vector<const sim::Fact*> causes_of(const std::deque<sim::Fact>& facts, std::uint64_t id,
                                        std::size_t most);
// The same, with a function that returns the fact with an id, or null.
using FindFact = std::function<const sim::Fact*(std::uint64_t id)>;
std::vector<const sim::Fact*> causes_of(const FindFact& find, std::uint64_t id, std::size_t most);
// Returns the direct effects of the fact, oldest first.
std::vector<const sim::Fact*> effects_of(const std::deque<sim::Fact>& facts, std::uint64_t id,
                                         std::size_t most);

// Returns the sorted ids of the fact and of everything that led to it. For an election, this
// includes each counted vote. For a commit, it includes each reply that formed the majority.
std::vector<std::uint64_t> causal_past(const std::deque<sim::Fact>& facts, std::uint64_t id);

// True if the fact sends, receives, drops or duplicates a message.
bool is_about_message(sim::FactKind kind);

scene::Target target_of(const sim::Fact& fact);

}  // namespace explain
