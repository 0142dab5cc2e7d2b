// Answers the questions about where a value comes from, and gives every answer its chain.
#pragma once

#include "app/explaining/why/moment.h"
#include "app/explaining/why/walk.h"

namespace why {

// Says what the value is. REQUIRES: the question is about a value, and its names exist.
Answer state_of_value(const Moment& moment, const Question& question);
// Starts the walk for an answer's question, also if its premise is false.
void start_walk(const Answer& answer, Walk& walk);
// Starts the walk for a client's answer. If it is a read, `expected` is what it should have found.
void start_at_answer(const sim::RequestView& request,
                     const std::optional<std::optional<std::string>>& expected, Walk& walk);

}  // namespace why
