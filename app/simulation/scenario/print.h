// Prints statements as recordings and the window's log of actions show them.
#pragma once

#include <string>

#include "app/simulation/scenario/statement.h"

namespace scenario {

// Returns one line of UTF-8 without a line end. It parses back to an equal command.
std::string print(const sim::Command& command);
std::string print(const Statement& statement);

// Returns a text such as "n3", "c1" or "*".
std::string print(const sim::Endpoint& endpoint);

}  // namespace scenario
