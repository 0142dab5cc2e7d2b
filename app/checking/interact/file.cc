#include "app/checking/interact/file.h"

#include <algorithm>
#include <utility>

#include "app/support/characters/lines.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/shortened.h"
#include "app/support/characters/unicode.h"

namespace interact {
namespace {

constexpr std::string_view kSeparator = "----";
constexpr std::size_t kMostLines = 10'000'000;
constexpr std::size_t kMostLineBytes = 16u << 20;

bool is_blank(char c) { return c == ' ' || (c >= '\t' && c <= '\r' && c != '\n'); }

std::string_view trimmed(std::string_view text) {
  while (!text.empty() && is_blank(text.front())) text.remove_prefix(1);
  while (!text.empty() && is_blank(text.back())) text.remove_suffix(1);
  return text;
}

// True if the line is `----`. Ignores trailing blanks and invisible characters, which come with
// text copied from web pages.
bool is_separator(std::string_view line) { return characters::shown_part(line) == kSeparator; }
bool is_empty(std::string_view line) { return characters::shown_part(line).empty(); }

Error bad(std::size_t line, const std::string& what) {
  return Error{Code::kInvalidArgument, "line " + std::to_string(line) + ": " + what};
}

// These commands take the rest of their line as data, verbatim.
bool takes_data(std::string_view command) {
  return command == "propose" || command == "read-index" || command == "step";
}

// Rejects a line of dashes that is not exactly a separator. Otherwise that line and the lines after
// it would be read as the command's input.
Status check_input(std::string_view line, std::size_t number) {
  const std::string_view text = trimmed(line);
  std::size_t dashes = 0;
  for (std::size_t at = 0; at < text.size(); ++dashes) {
    const characters::Character character = characters::character_at(text, at);
    if (text[at] != '-' && characters::meant_by(character.code).ascii != "-") return ok();
    at += character.bytes;
  }
  if (dashes == 0) return ok();
  return bad(number, "'" + characters::shortened(text, 40) +
                         "' is no separator; write ----, four of the key -");
}

// Splits a list at its commas, except those within inner parentheses.
std::vector<std::string> split_list(std::string_view text) {
  std::vector<std::string> items;
  std::string item;
  int depth = 0;
  const auto finish = [&] { items.emplace_back(trimmed(std::exchange(item, {}))); };
  for (const char c : text) {
    if (c == '(') ++depth;
    if (c == ')') --depth;
    if (c == ',' && depth == 0) {
      finish();
    } else {
      item += c;
    }
  }
  if (!items.empty() || !trimmed(item).empty()) finish();
  return items;
}

// Parses `name arg key=value key=(v1, v2)`.
Status parse_command(std::string_view text, Directive& out) {
  text = trimmed(text);
  std::size_t at = 0;
  while (at < text.size()) {
    if (is_blank(text[at])) {
      ++at;
      continue;
    }
    const std::size_t begin = at;
    int depth = 0;
    while (at < text.size() && (depth > 0 || !is_blank(text[at]))) {
      // A parenthesis starts a list only after `key=`.
      if (text[at] == '(' && (depth > 0 || (at > begin && text[at - 1] == '='))) ++depth;
      if (text[at] == ')' && depth > 0) --depth;
      ++at;
    }
    if (depth > 0) return bad(out.line, "a list is not closed by ')'");
    const std::string_view token = text.substr(begin, at - begin);
    if (out.command.empty()) {
      out.command = characters::in_small_letters(token);
      continue;
    }
    if (out.arguments.empty()) out.rest = trimmed(text.substr(at));
    const std::size_t equals = token.find('=');
    Argument argument{std::string(token.substr(0, equals)), {}};
    if (equals != std::string_view::npos) {
      argument.key = characters::in_small_letters(argument.key);
      const std::string_view value = token.substr(equals + 1);
      if (value.size() >= 2 && value.front() == '(' && value.back() == ')') {
        argument.values = split_list(value.substr(1, value.size() - 2));
      } else {
        argument.values.emplace_back(value);
      }
    }
    out.arguments.push_back(std::move(argument));
  }
  return ok();
}

// Checks that a command's lines up to `end` are plain ASCII, except for its data.
Status check_command(const std::vector<std::string_view>& lines, const Directive& directive,
                     std::size_t end, std::vector<std::string>& remarks) {
  const bool has_data = takes_data(directive.command) && !directive.rest.empty();
  std::string_view rest = has_data ? directive.rest : std::string_view();
  const bool straight = rest.starts_with('"') || rest.starts_with('\'');
  if (!straight && !characters::take_quoted(rest).empty()) {
    remarks.push_back("line " + std::to_string(directive.line) + ": " + directive.rest +
                      ": curly quotes are part of the data, as all that stands there");
  }
  for (std::size_t i = directive.line - 1; i < end; ++i) {
    const std::size_t data = has_data ? lines[i].rfind(directive.rest) : std::string_view::npos;
    const std::string other = characters::first_meant_otherwise(lines[i].substr(0, data));
    if (other.empty()) continue;
    return bad(i + 1, other + ", where the language has characters of ASCII");
  }
  return ok();
}

// Skips a command's expected output. `at` is the line after the separator.
Status skip_output(const std::vector<std::string_view>& lines, std::size_t& at) {
  if (at < lines.size() && is_separator(lines[at])) {
    for (++at; at < lines.size(); ++at) {
      if (is_separator(lines[at]) && at + 1 < lines.size() && is_separator(lines[at + 1])) {
        at += 2;
        break;
      }
    }
  } else {
    for (; at < lines.size() && !is_empty(lines[at]); ++at) {
      if (!is_separator(lines[at])) continue;
      return bad(at + 1,
                 "'----' stands within the output of the command before; an empty line parts it "
                 "from the next command");
    }
  }
  if (at < lines.size() && is_empty(lines[at])) ++at;
  return ok();
}

}  // namespace

Result<File> parse_file(std::string_view text) {
  const auto ends = static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
  if (ends > kMostLines) {
    return bad(kMostLines + 1, "a file has at most " + std::to_string(kMostLines) +
                                   " lines, and this " + std::to_string(ends));
  }
  const std::vector<std::string_view> lines = characters::lines_of(text);
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (lines[i].size() <= kMostLineBytes) continue;
    return bad(i + 1, "is longer than 16 MiB");
  }
  File file;
  std::string lead;
  std::size_t at = 0;
  const auto keep = [&](std::string& out) { out.append(lines[at++]).push_back('\n'); };
  while (at < lines.size()) {
    const std::string_view line = trimmed(lines[at]);
    if (is_empty(line) || line.front() == '#') {
      keep(lead);
      continue;
    }
    Directive directive;
    directive.line = at + 1;
    directive.lead = std::exchange(lead, {});
    std::string command(line);
    keep(directive.head);
    while (command.back() == '\\') {
      command.pop_back();
      if (at >= lines.size()) break;
      command += " " + std::string(trimmed(lines[at]));
      keep(directive.head);
      if (command.empty()) break;
    }
    RAFT_TRY(parse_command(command, directive));
    if (directive.command == "subtest") {
      file.directives.push_back(std::move(directive));
      continue;
    }
    RAFT_TRY(check_command(lines, directive, at, file.remarks));
    bool blank = false;  // the previous line was blank; a blank line ends the input
    while (at < lines.size() && !is_separator(lines[at])) {
      const bool words = !is_empty(lines[at]);
      if (words && blank) break;
      RAFT_TRY(check_input(lines[at], at + 1));
      blank = !words;
      directive.input.append(lines[at]).push_back('\n');
      keep(directive.head);
    }
    if (at >= lines.size() || !is_separator(lines[at])) {
      const std::string_view word = line.substr(0, line.find_first_of(" \t"));
      return bad(directive.line, "no line '----' behind the command '" +
                                     std::string(characters::beginning(word, 40)) +
                                     "'; what is no command begins with #");
    }
    ++at;
    RAFT_TRY(skip_output(lines, at));
    file.directives.push_back(std::move(directive));
  }
  file.tail = std::move(lead);
  return file;
}

std::string fill_in(const Directive& directive, std::string_view output, bool last) {
  std::string out = directive.lead + directive.head;
  if (directive.command == "subtest") return out;
  std::string body(output);
  if (body.empty() || body.back() != '\n') body.push_back('\n');
  const bool doubled = body.front() == '\n' || body.find("\n\n") != std::string::npos;
  const std::string separator = doubled ? "----\n----\n" : "----\n";
  out += separator + body;
  if (doubled) out += separator;
  if (!last) out += "\n";
  return out;
}

}  // namespace interact
