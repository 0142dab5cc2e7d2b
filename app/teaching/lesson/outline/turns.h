// What is worth telling of a played lesson. It all comes from the record of decisions.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "app/simulation/decisions/record.h"
#include "app/simulation/decisions/sorts.h"
#include "app/teaching/lesson/outline/played.h"

namespace story {

using Decided = decisions::Decision;
using Fits = std::function<bool(const Decided&)>;

// Returns the span's decisions that fit, oldest first.
std::vector<Decided> decided_in(const Played& played, const Span& span, const Fits& fits);
// Returns the last decision up to that moment that fits.
std::optional<Decided> last_decided(const Played& played, const sim::Position& by,
                                    const Fits& fits);

// True for a command that has changed something. A timer that is set only stands in for chance.
bool is_deed(const Played& played, const Decided& decided);
// True for what a story of the run may not pass over: a deed, a new leader, a user's answer, a
// follower that catches up, or any other stop for a class that a healthy cluster does not have.
bool is_turn(const Played& played, const Decided& decided);
std::vector<Decided> turns_in(const Played& played, const Span& span);
// Returns the moments at which a command is given, or a role, a log or a store changes.
std::vector<sim::Position> stirs_in(const Played& played, const Span& span);

}  // namespace story
