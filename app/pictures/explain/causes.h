// Follows the links between facts: back to their causes, and forward to their effects.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "app/pictures/scene/ring.h"
#include "app/simulation/cluster/fact.h"

namespace explain {

// Returns the fact and its chain of causes, newest first. A message that was received appears only
// as its receipt, not as its send.
std::vector<const sim::Fact*> causes_of(const std::deque<sim::Fact>& facts, std::uint64_t id,
                                        std::size_t most);
// Returns the direct effects of the fact, oldest first.
std::vector<const sim::Fact*> effects_of(const std::deque<sim::Fact>& facts, std::uint64_t id,
                                         std::size_t most);

// Returns the sorted ids of the fact and of everything that led to it. This includes each counted
// vote of an election, and each reply of the majority for a commit.
std::vector<std::uint64_t> causal_past(const std::deque<sim::Fact>& facts, std::uint64_t id);

// True if the fact sends, receives, drops or duplicates a message.
bool is_about_message(sim::FactKind kind);

scene::Target target_of(const sim::Fact& fact);

}  // namespace explain
