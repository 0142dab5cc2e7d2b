// The words that can fill a place in a command or a predicate.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/explaining/script/completion.h"
#include "app/simulation/cluster/command.h"

namespace script {

using Candidates = std::vector<std::string>;

// Returns the requests that Surroundings::above sends.
std::vector<sim::Request> requests_above(const Surroundings& around);

void add_node_names(const Surroundings& around, Candidates& out, const std::string& before = "");
void add_link_names(const Surroundings& around, Candidates& out);
// Adds some keys of the stores and of the latest requests that begin with `typed`.
void add_known_keys(const Surroundings& around, std::string_view typed, Candidates& out);
// Adds the values that the stores have or the latest requests write, and `absent`. `key` is as it
// is written in the line.
void add_known_values(const Surroundings& around, std::string_view key, Candidates& out);

// Keeps each candidate once, and only if it is `typed` with more after it.
void keep_continuations(std::string_view typed, Candidates& candidates);

// A line up to the caret.
struct TypedSoFar {
  explicit TypedSoFar(std::string_view text);

  std::vector<std::string_view> words;  // the finished ones
  std::string_view last;                // the word that is being typed; may be empty
  bool in_comment = false;
};

}  // namespace script
