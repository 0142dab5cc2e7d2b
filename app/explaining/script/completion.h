// Completion for the console, the editor and the fields that take a predicate.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "app/support/words/phrase.h"

namespace sim {
struct ClusterView;
}

namespace script {

struct Played;

struct Surroundings {
  std::size_t nodes = 5;  // counts only without a view
  // The cluster just before the line (see cluster_before()). It gives keys, values and requests.
  const sim::ClusterView* view = nullptr;
  const Played* played = nullptr;  // tells which line has sent a request
  bool in_file = false;            // leaves out the commands that only the console has
  // Some lines above, the nearest first. Without a view, their requests give the keys and values.
  std::vector<std::string_view> above{};
};

struct Completion {
  std::string usage;      // the syntax of the command or predicate at the caret; empty if unknown
  std::string what;       // the typed command's description; zh.po has the translation
  std::size_t start = 0;  // a candidate replaces the bytes from here to the caret
  std::vector<std::string> candidates;  // one may have several words: "refused stale-command"
  // So many candidates, the first ones, finish a condition that is true in the view.
  std::size_t true_ones = 0;
  words::Phrase note;                // "r2 is the write of line 8."; often empty
  std::vector<words::Phrase> notes;  // after `set` in a file: one for each candidate

  // Returns what Tab adds in a field without a list. `text` is the line up to the caret.
  std::string rest_of(std::string_view text) const;
};

// `text` is the line up to the caret.
Completion complete(std::string_view text, const Surroundings& around);
// The same for a predicate alone.
Completion complete_predicate(std::string_view text, const Surroundings& around);
// The longest text that all candidates begin with.
std::string common_prefix(const std::vector<std::string>& candidates);

}  // namespace script
