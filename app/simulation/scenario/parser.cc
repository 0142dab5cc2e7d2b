#include "app/simulation/scenario/parser.h"

#include <algorithm>

#include "app/simulation/scenario/commands.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/print.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/shortened.h"
#include "app/support/characters/unicode.h"

namespace scenario {
namespace {

std::string unknown_command(std::string_view word) {
  std::vector<std::string_view> words;
  for (const CommandRow& row : command_table()) words.push_back(row.help.word);
  const std::string_view near = nearest_word(characters::as_meant(word), words);
  if (near.empty()) return "expected a command, such as tick, put, crash or expect";
  return "expected a command; did you mean " + std::string(near) + "?";
}

What parse_what(Cursor& cursor) {
  const Token& first = *cursor.peek();
  if (first.kind != TokenKind::kWord) {
    cursor.fail_here("a command, such as tick, put, crash or expect,");
    return Tick{};
  }
  for (const CommandRow& row : command_table()) {
    if (row.help.word != first.text) continue;
    cursor.take_any();
    if (row.syntax.read != nullptr) {
      What what = row.syntax.read(cursor, row.syntax.expected);
      cursor.finish();
      return what;
    }
    cursor.fail_at(first.column, first.text + " is for the window's console only");
    return Tick{};
  }
  cursor.fail_at(first.column, unknown_command(first.text) + " (found '" +
                                   characters::shortened(first.text, 40) + "')");
  return Tick{};
}

// Returns a hint such as "; did you mean n1?" if writing the word in lower-case ASCII fixes it.
std::string did_you_mean(std::string_view line, const LexedLine& lexed, const SyntaxError& error) {
  constexpr std::string_view kWords = "; did you mean ";
  const auto token =
      std::find_if(lexed.tokens.rbegin(), lexed.tokens.rend(),
                   [&error](const Token& one) { return one.column <= error.column; });
  if (token == lexed.tokens.rend() || token->kind != TokenKind::kWord) return {};
  if (error.message.find(kWords.substr(1)) != std::string::npos) return {};
  const std::string meant = characters::as_meant(token->text);
  if (meant == token->text) return {};
  std::size_t at = 0;
  for (std::uint64_t column = 1; column < token->column; ++column) {
    at += characters::bytes_at(line, at).size();
  }
  const std::string other =
      std::string(line.substr(0, at)) + meant + std::string(line.substr(at + token->text.size()));
  // This counts bytes as columns. That is safe: if `meant` is not ASCII, it fails to parse anyway.
  const std::uint64_t end = token->column + meant.size();
  const LexedLine again = lex(other);
  if (again.error && again.error->column < end) return {};
  Cursor cursor(again);
  (void)parse_what(cursor);
  if (cursor.error() && cursor.error()->column < end) return {};
  return std::string(kWords) + meant + "?";
}

ParsedLine parse_lexed(const LexedLine& lexed, std::string_view file, std::uint64_t line_number) {
  if (lexed.error) return {std::nullopt, lexed.error};
  if (lexed.tokens.empty()) return {};
  Cursor cursor(lexed);
  Statement statement{parse_what(cursor),
                      {std::string(file), line_number, lexed.tokens.front().column}};
  if (cursor.error()) return {std::nullopt, cursor.error()};
  return {std::move(statement), std::nullopt};
}

Result<Statement> as_result(ParsedLine parsed, std::string_view file, std::uint64_t line_number) {
  if (!parsed.statement && !parsed.error) parsed.error = SyntaxError{1, "expected a command"};
  if (parsed.error) {
    const Place place{std::string(file), line_number, parsed.error->column};
    return Error{Code::kInvalidArgument, place.text() + ": " + parsed.error->message};
  }
  return std::move(*parsed.statement);
}

}  // namespace

std::string Place::text() const {
  return file + ":" + std::to_string(line) + ":" + std::to_string(column);
}

ParsedLine parse_line(std::string_view line, std::string_view file, std::uint64_t line_number) {
  const LexedLine lexed = lex(line);
  ParsedLine parsed = parse_lexed(lexed, file, line_number);
  if (parsed.error && !lexed.error) {
    parsed.error->message += did_you_mean(line, lexed, *parsed.error);
  }
  return parsed;
}

Result<Statement> parse_statement(std::string_view line, std::string_view file,
                                  std::uint64_t line_number) {
  return as_result(parse_line(line, file, line_number), file, line_number);
}

Result<sim::Command> parse_command(std::string_view line) {
  constexpr std::string_view kFile = "command";
  RAFT_TRY_ASSIGN(Statement statement,
                  as_result(parse_lexed(lex(line, Written::kByUs), kFile, 1), kFile, 1));
  if (auto* command = std::get_if<sim::Command>(&statement.what)) return std::move(*command);
  return Error{Code::kInvalidArgument,
               "command:1:1: expected a command of the cluster, found '" + print(statement) + "'"};
}

}  // namespace scenario
