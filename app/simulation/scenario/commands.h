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

// The functions that read and print a command's arguments (everything after its first word).
struct Syntax {
  // Reads the arguments, and reports errors through the cursor. Any unread tokens are an error.
  What (*read)(Cursor& cursor, std::string_view expected) = nullptr;
  // Prints the arguments. Returns nullopt if the statement belongs to another row.
  std::optional<std::string> (*print)(const What& what) = nullptr;
  std::uint64_t types = 0;      // one bit for each type of statement that `read` returns
  std::string_view expected{};  // for the error of `read`, such as "the node to pause"; in zh.po
};

struct CommandRow {
  CommandHelp help;
  Syntax syntax;  // empty if the window's console handles the command itself
};

std::span<const CommandRow> command_table();

}  // namespace scenario
