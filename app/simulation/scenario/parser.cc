#include "app/simulation/scenario/parser.h"

#include <algorithm>

#include "app/simulation/scenario/advice.h"
#include "app/simulation/scenario/commands.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/other_words.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/spelling.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/error.h"

namespace scenario {
namespace {

Phrase unknown_command(std::string_view word) {
  const std::string near = mistyped_verb(characters::as_meant(word));
  if (near.empty()) return phrase("expected a command, such as tick, put, crash or expect");
  return phrase("expected a command; did you mean {1}?", near);
}

What parse_what(Cursor& cursor) {
  const Token& first = *cursor.peek();
  if (first.kind != TokenKind::kWord) {
    cursor.fail_here(with_comma(phrase("a command, such as tick, put, crash or expect")));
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
    cursor.fail_at(first.column, phrase("{1} is for the window's console only", first.text));
    return Tick{};
  }
  cursor.fail_at(first.column, phrase("{1} (found '{2}')", unknown_command(first.text),
                                      characters::shortened(first.text, 40)));
  return Tick{};
}

// Moves an error of the respelled line to the same word of the line as it was written.
SyntaxError at_written_word(SyntaxError error, const LexedLine& usual, const LexedLine& written) {
  const Token* wrong = nullptr;
  for (const Token& token : usual.tokens) {
    if (token.column <= error.column && error.column < usual.end_column) wrong = &token;
  }
  const std::uint64_t inside = wrong == nullptr ? 0 : error.column - wrong->column;
  error.column = wrong == nullptr ? written.end_column : 1;
  for (const Token& token : written.tokens) {
    if (wrong != nullptr && characters::as_meant(token.text) == characters::as_meant(wrong->text))
      error.column = token.column + inside;
  }
  return error;
}

bool have_same_words(const LexedLine& one, const LexedLine& other) {
  return std::equal(one.tokens.begin(), one.tokens.end(), other.tokens.begin(), other.tokens.end(),
                    [](const Token& a, const Token& b) { return a.text == b.text; });
}

// Any two words parse after `set`, but `set pre-vote true` would fail when it runs.
bool sets_no_option(const Statement& statement) {
  const auto* const set = std::get_if<sim::SetOption>(std::get_if<sim::Command>(&statement.what));
  if (set == nullptr) return false;
  sim::ClusterConfig config;
  return !sim::set_option(config, raft::kNoNode, set->key, set->value);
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
  if (!parsed.statement && !parsed.error)
    parsed.error = SyntaxError{1, phrase("expected a command")};
  if (parsed.error) {
    const Place place{std::string(file), line_number, parsed.error->column};
    return words::at_place(place.text(), words::invalid(parsed.error->message));
  }
  return std::move(*parsed.statement);
}

}  // namespace

std::string Place::text() const {
  return file + ":" + std::to_string(line) + ":" + std::to_string(column);
}

ParsedLine parse_as_written(std::string_view line) { return parse_lexed(lex(line), "console", 1); }

ParsedWords parse_words(std::string_view line, const sim::ClusterView* view, std::string_view file,
                        std::uint64_t line_number) {
  const LexedLine lexed = lex(line);
  ParsedLine exact = parse_lexed(lexed, file, line_number);
  ParsedWords written{.error = exact.error};
  if (exact.statement) written.statements.push_back(*std::move(exact.statement));
  if (!written.error && (written.statements.empty() || !sets_no_option(written.statements.front())))
    return written;
  const Spelling spelling = usual_spelling(line, view);
  if (spelling.lines.empty() || lexed.tokens.empty()) return written;
  const std::uint64_t column = lexed.tokens.front().column;
  if (!spelling.doubt.empty())
    return {.error = SyntaxError{written.error ? written.error->column : column, spelling.doubt}};
  ParsedWords out;
  for (const std::string& one : spelling.lines) {
    const LexedLine usual = lex(one);
    ParsedLine parsed = parse_lexed(usual, file, line_number);
    if (!parsed.statement) {
      if (!parsed.error || parsed.error->column == 1 || lexed.error ||
          have_same_words(usual, lexed))
        return written;
      return {.error = at_written_word(*parsed.error, usual, lexed)};
    }
    parsed.statement->place.column = column;
    out.statements.push_back(*std::move(parsed.statement));
  }
  if (spelling.needs_cluster) {
    out.statements.resize(1);
    out.statements.front().unresolved = characters::shown_part(line);
  }
  return out;
}

Result<std::vector<Statement>> resolve(const Statement& statement, const sim::ClusterView& view) {
  if (statement.unresolved.empty()) return std::vector{statement};
  ParsedWords parsed = parse_words(statement.unresolved, &view);
  if (parsed.error) {
    const Phrase why = with_offer(parsed.error->message, statement.unresolved, &view);
    return words::at_place(statement.place.text(), words::error_of(Code::kUnavailable, why));
  }
  for (Statement& one : parsed.statements) one.place = statement.place;
  return std::move(parsed.statements);
}

ParsedLine parse_line(std::string_view line, std::string_view file, std::uint64_t line_number) {
  ParsedWords parsed = parse_words(line, nullptr, file, line_number);
  if (parsed.statements.empty()) return {std::nullopt, std::move(parsed.error)};
  Statement& first = parsed.statements.front();
  if (parsed.statements.size() == 1 && first.unresolved.empty())
    return {std::move(first), std::nullopt};
  return {std::nullopt,
          SyntaxError{first.place.column, phrase("expected one node by its name here, as in: {1}",
                                                 print(Statement{first.what, {}}))}};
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
  return words::at_place(
      "command:1:1",
      words::invalid(phrase("expected a command of the cluster, found '{1}'", print(statement))));
}

}  // namespace scenario
