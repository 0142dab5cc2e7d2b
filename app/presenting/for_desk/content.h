// Finds what the ring of a desk shows: the class picture's content, with the words and the clients
// for which only a desk has room.
#pragma once

#include <cstddef>

#include "app/presenting/for_desk/ring.h"

namespace presenting {

// REQUIRES: the run has not moved since Stage::show().
picture::Content desk_content(const Stage& stage, const RingLook& look, std::size_t most_clients);

// The answers that a candidate has got. In a joint configuration, only the new voters count.
picture::Count votes_of(const sim::NodeView& candidate);

bool are_all_links_held(const sim::ClusterView& view);

// These are parts of desk_content().
void add_node_remarks(const Stage& stage, const RingLook& look, picture::Content& content);
void add_island_remarks(const sim::ClusterView& view, picture::Content& content);
// Prefers the client of `look.request`, then those that have waited longest, then the newest
// answers.
void add_desk_clients(const Stage& stage, const RingLook& look, std::size_t most,
                      picture::Content& content);

}  // namespace presenting
