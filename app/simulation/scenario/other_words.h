// The other words that people use for commands and nodes. spelling.h applies them to whole lines.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/view.h"

namespace scenario {

// The tokens of a line, as they are written. A quoted one has its quotes.
using LineWords = std::vector<std::string>;
// Also takes a text in single quotes, and x="a b". Returns no words for a line that the lexer
// refuses, or that is longer than any that people type.
LineWords words_of_line(std::string_view line);
std::string line_of_words(const LineWords& words, std::size_t first = 0);
// True if `list` has the word. Spaces separate the words of the list.
bool is_listed(std::string_view word, std::string_view list);

struct UsualWords {
  std::string text;
  std::string_view doubt{};  // if not empty, `text` is only a likely meaning; zh.po has this reason
};
// Returns "crash" for "kill", and the word itself if it has no other. Pass it in lower case.
UsualWords usual_verb(const std::string& word);
// Translates a whole line in lower case, such as the menu's "hand leadership to n2".
std::optional<UsualWords> usual_phrase(const std::string& line);
// Returns the command for which the word looks like a slip of the fingers, or "".
std::string mistyped_verb(const std::string& word);

// Reads "n1", "1", "s1", "node1" and "server1".
std::optional<raft::NodeId> to_node_loosely(std::string_view word);
// True if the node's state allows the command: only a node that has stopped can restart.
bool applies_to(std::string_view verb, const sim::NodeView& node);

}  // namespace scenario
