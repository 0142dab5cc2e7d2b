// The table of the scenario language, with one row for each command. The parser, the printer, the
// help and the console's completion all use it. The rows are in commands.cc.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/statement.h"

namespace scenario {

using What = Statement::What;

// How to read and print the arguments of a command, which is everything after its word.
struct Syntax {
  // Reports errors through the cursor. The parser rejects any tokens that the reader leaves.
  What (*read)(Cursor& cursor, std::string_view expected) = nullptr;
  // Returns nullopt if the statement belongs to another row.
  std::optional<std::string> (*print)(const What& what) = nullptr;
  std::uint64_t types = 0;      // one bit for each type of statement that `read` returns
  std::string_view expected{};  // passed to `read`, for its error message: "the node to pause"
};

struct CommandRow {
  CommandHelp help;
  Syntax syntax;  // empty if the window's console handles the command itself
};

std::span<const CommandRow> command_table();

}  // namespace scenario
