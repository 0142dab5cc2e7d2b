// The errors of a file that no line shows by itself, such as a second `seed`. parse_script() stops
// at the first one, but an editor marks them all.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "app/simulation/scenario/statement.h"
#include "app/support/words/phrase.h"

namespace scenario {

// Limits memory: each statement takes a few hundred bytes, however short its line is.
inline constexpr std::uint64_t kMostScriptLines = 1'000'000;
// The longest allowed line. It fits a `cas` with two values of 1 MiB, even if each byte is written
// as \xHH.
inline constexpr std::size_t kMostScriptLineBytes = 16u << 20;

bool is_only_for_header(const Statement& statement);
// True for the header's lines, `set` and `change`. Any other statement only ends the header.
bool bears_on_other_lines(const Statement& statement);

struct ScriptError {
  std::uint64_t line = 0;  // from the statement's place
  words::Phrase message;
};
std::vector<ScriptError> errors_between_lines(std::vector<Statement> statements);

}  // namespace scenario
