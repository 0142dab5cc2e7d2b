// Makes problems about logs that a teacher has drawn.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "app/teaching/exercises/problem.h"
#include "raft/result.h"

namespace exercises {

// A longer log does not fit the width of a sheet.
inline constexpr std::size_t kMostEntriesOnSheet = 20;

// Returns all problems of these kinds, the most telling first. It asks nothing whose answer has no
// proof, and only one thing about logs that cannot occur. The seed mixes the options. Errors:
// kInvalidArgument in the current language, if a log is too long or there is no problem.
Result<std::vector<Problem>> problems_about(const drawn::Drawing& drawing,
                                            const std::vector<Kind>& kinds, std::uint64_t seed);
// What the key says about where these problems come from.
std::string own_origin(std::uint64_t seed);

}  // namespace exercises
