// Which entries matter most when the logs are too long for the picture, and how a slide splits if
// even those do not fit.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "app/pictures/signs/content.h"

namespace picture {

// Returns the last index that a log holds, has just lost or is about to get, or a highlight marks.
std::uint64_t last_index_of(const Content& content);
// Returns the lowest index that some log still has, or the one after the last if there is none.
std::uint64_t oldest_held(const Content& content);
// Returns the highest index up to this one that a log holds or that lies beyond all logs, or 0.
std::uint64_t newest_held(const Content& content, std::uint64_t up_to);
// Adds all entries of a short range, and both ends of a long one.
void add_range(std::uint64_t first, std::uint64_t last, std::vector<std::uint64_t>& entries);
// Returns the entries that are named or highlighted, ascending.
std::vector<std::uint64_t> spoken_entries(const Content& content);
// Returns the first index at which both logs have entries of different terms, or `none`.
std::uint64_t first_conflict(const Log& one, const Log& other, std::uint64_t none);
// Returns the first index at which two logs have entries of different terms, or 0.
std::uint64_t first_conflict_of(const Content& content);
// Returns the entries that get a column next, in this order: the first at which the logs differ,
// the newest, and the neighbours of the spoken ones.
std::vector<std::uint64_t> helpful_entries(const Content& content);

// Returns how many slides it takes to show each spoken entry with its command. It is nearly always
// 1, and does not depend on the screen.
std::size_t slides_needed(const Content& content);
// Leaves only those names and highlights that belong on this one of the slides, counted from 0.
void keep_for_slide(Content& content, std::size_t slide);

}  // namespace picture
