// Parses text into statements. Errors are kInvalidArgument, with a message of the form
// "FILE:LINE:COL: expected …". words::sentence_of() returns the rest as a phrase.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "app/simulation/scenario/lexer.h"
#include "app/simulation/scenario/statement.h"
#include "raft/result.h"

namespace scenario {

// The result for one line. Both fields are empty for a blank line or a comment.
struct ParsedLine {
  std::optional<Statement> statement;
  std::optional<SyntaxError> error;  // if set, there is no statement
};
// Takes only the usual spelling.
ParsedLine parse_as_written(std::string_view line);
// Also takes people's words (spelling.h), if they make one statement that is the same in every run.
ParsedLine parse_line(std::string_view line, std::string_view file = "console",
                      std::uint64_t line_number = 1);

// Takes all of people's words. `crash n1 n2` gives two statements. `leader` and `all` are looked up
// in `view`; if that is null, such a line gives one statement that is still unresolved.
struct ParsedWords {
  std::vector<Statement> statements{};
  std::optional<SyntaxError> error{};  // if set, there is no statement
};
ParsedWords parse_words(std::string_view line, const sim::ClusterView* view,
                        std::string_view file = "console", std::uint64_t line_number = 1);
// Returns what the statement means now, resolved or not. Errors: kUnavailable, with its place.
Result<std::vector<Statement>> resolve(const Statement& statement, const sim::ClusterView& view);

// Like parse_line(), but a line without a statement is an error.
Result<Statement> parse_statement(std::string_view line, std::string_view file = "console",
                                  std::uint64_t line_number = 1);
// Parses the line of a recorded command.
Result<sim::Command> parse_command(std::string_view line);
Result<Predicate> parse_predicate(std::string_view text);

// A whole file: the header lines as a configuration, the rest as statements.
struct Script {
  sim::ClusterConfig config;
  bool nodes_given = false;                // the header has a `nodes` line
  std::optional<std::string> disk_images;  // the folder from the `disk-images` line, as written
  Place disk_images_place;
  std::vector<Statement> statements;
};
// Parses a whole file. `nodes` is the size of the cluster if the header does not set it.
Result<Script> parse_script(std::string_view text, std::string_view file, std::uint64_t nodes = 5);

// The help for one command. command_help() lists the commands in the order of their table.
struct CommandHelp {
  std::string_view word;   // the command's name, such as "crash"
  std::string_view usage;  // its syntax, such as "crash nX [lose=unsynced|nothing]"
  std::string_view what;   // what it does, in one sentence; zh.po has the translation
  bool in_files = true;    // false if only the console accepts it
};
std::span<const CommandHelp> command_help();

}  // namespace scenario
