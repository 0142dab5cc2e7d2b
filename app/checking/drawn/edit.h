// Changes to a drawing, as an editor makes them. Each keeps it within the limits of a `boot` line.
#pragma once

#include "app/checking/drawn/occurrence.h"

namespace drawn {

// Gives a cell a value. For an entry, 0 removes it and all after it, and an index after the log's
// end adds entries up to there. For a vote, the value is a node's id, or one of the first two
// below.
struct Edit {
  static constexpr std::uint64_t kNoVote = 0, kVoteNotDrawn = UINT64_MAX, kTermOpen = UINT64_MAX;
  Cell cell;
  std::uint64_t value = 0;
  bool operator==(const Edit&) const = default;
};

// Open terms follow the logs, and a drawn vote fixes its term. A given term only rises if its node
// gets an entry of a higher one; if all nodes were given that term, all rise. An edit beyond a
// limit changes nothing.
Drawing edited(Drawing drawing, const Edit& edit);
// Shortens or extends a log. A new entry is that of another log, if one goes on from there.
Drawing with_length(Drawing drawing, std::size_t place, std::size_t length);
// New nodes have empty logs.
Drawing with_nodes(Drawing drawing, std::size_t count);

// Returns 0 for an entry after the log's end.
std::uint64_t value_of(const Drawing& drawing, const Cell& cell);
// A few values around the current one, in order.
std::vector<std::uint64_t> values_for(const Drawing& drawing, const Cell& cell);

// "If n2 has entry 10:6"
words::Phrase edit_words(const Edit& edit);

}  // namespace drawn
