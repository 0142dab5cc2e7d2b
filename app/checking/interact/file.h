// Reads and writes interaction files. A directive is a command, its input, `----`, and its output.
// Comments and blank lines are kept unchanged.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "raft/result.h"

namespace interact {

struct Argument {
  std::string key;
  std::vector<std::string> values;  // empty if the argument has no `=value`
};

struct Directive {
  std::size_t line = 0;  // the command's line number, from 1
  std::string lead;      // the comments and blank lines before it, verbatim
  std::string head;      // the command line and its input, verbatim
  std::string command;
  std::vector<Argument> arguments;
  std::string rest;   // the command line after the first argument, verbatim
  std::string input;  // lines up to the separator
};

struct File {
  std::vector<Directive> directives;
  std::string tail;  // the text after the last directive
  // Warnings ("line N: …") about commands whose data is in curly quotes. The author probably meant
  // straight quotes.
  std::vector<std::string> remarks;
};

// Parses an interaction file, ignoring the expected outputs in it.
// Errors: kInvalidArgument, "line N: …".
Result<File> parse_file(std::string_view text);

// Returns the text of a directive: `lead`, `head`, the separator `----`, and the output. If the
// output has a blank line, the separators are doubled. A blank line follows unless `last` is set.
std::string fill_in(const Directive& directive, std::string_view output, bool last);

}  // namespace interact
