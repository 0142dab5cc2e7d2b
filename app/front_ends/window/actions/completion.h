// Completion for the console: the usage of the typed command, and words that fit at the caret.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace ui {

struct Completion {
  std::string usage;                    // the typed command's syntax; empty if unknown
  std::string what;                     // the typed command's description
  std::size_t start = 0;                // offset of the word being typed
  std::vector<std::string> candidates;  // matching words, in the order of the help table

  // Returns what Tab adds to `text`, the line up to the caret.
  std::string rest_of(std::string_view text) const;
};

// `text` is the line up to the caret. `nodes` is the number of nodes in the cluster.
Completion complete(std::string_view text, std::size_t nodes);
// The same for a predicate alone.
Completion complete_predicate(std::string_view text, std::size_t nodes);
// The longest text that all candidates begin with.
std::string common_prefix(const std::vector<std::string>& candidates);

}  // namespace ui
