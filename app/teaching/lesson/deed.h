// A goal such as `did put x 5` asks for a deed: the learner must give that command, so waiting
// never reaches it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "app/simulation/cluster/command.h"

namespace lesson {

struct Goal;

// Returns what follows the word `did`, or nullopt if the line begins with another word.
std::optional<std::string_view> after_did(std::string_view line);
// Returns the command that the goal asks for, or nullopt if the goal is a predicate. The predicate
// of a goal with a deed is never true.
std::optional<sim::Command> deed_of(const Goal& goal);

// Returns the line of a `goal` block that has its deed or its predicate.
std::string_view condition_of(std::string_view goal);

// True if `given` is the wanted command. It may add details, such as the node that a client asks.
bool counts_as(const sim::Command& given, const sim::Command& wanted);

}  // namespace lesson
