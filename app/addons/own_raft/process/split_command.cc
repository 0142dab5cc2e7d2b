#include <algorithm>

#include "app/simulation/own_core/process.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"

namespace own {
namespace {

// Rejects the typographic quotes and dashes that word processors put in place of " and --.
Status check_plain(std::string_view rest, bool begins_word) {
  const characters::Meant meant = characters::meant_by(characters::character_at(rest, 0).code);
  const bool quote = meant.ascii == "\"" || meant.ascii == "'";
  if (!quote && !(begins_word && meant.ascii == "-")) return ok();
  return Error{Code::kInvalidArgument, "the command has " + characters::named(meant) + " where " +
                                           (quote ? std::string(meant.ascii) : "- or --") +
                                           " was meant"};
}

}  // namespace

Result<std::vector<std::string>> split_command(std::string_view command) {
  std::vector<std::string> words;
  bool in_word = false;
  char quote = 0;
  for (std::size_t i = 0; i < command.size(); ++i) {
    const char c = command[i];
    const characters::Character character = characters::character_at(command, i);
    const bool other_blank = characters::meant_by(character.code).ascii == " ";
    const bool blank = c == ' ' || c == '\t' || c == '\n' || other_blank;
    if (quote == 0 && blank) {
      if (other_blank) i += character.bytes - 1;
      in_word = false;
      continue;
    }
    if (quote == 0) RAFT_TRY(check_plain(command.substr(i), !in_word));
    if (!in_word) words.emplace_back();
    in_word = true;
    const bool escapes =
        c == '\\' && quote != '\'' && i + 1 < command.size() && backslash_escapes();
    if (escapes) {
      const char next = command[i + 1];
      // As in a shell, a backslash in double quotes escapes only a quote or a backslash.
      if (quote == '"' && next != '"' && next != '\\') words.back() += c;
      words.back() += next;
      ++i;
    } else if (quote != 0 && c == quote) {
      quote = 0;
    } else if (quote == 0 && (c == '"' || c == '\'')) {
      quote = c;
    } else {
      words.back() += c;
    }
  }
  if (quote != 0) {
    return Error{Code::kInvalidArgument,
                 std::string("the command has a ") + quote + " that is not closed"};
  }
  if (words.empty() || words.front().empty()) {
    return Error{Code::kInvalidArgument, "the command names no program"};
  }
  return words;
}

}  // namespace own
