#include "app/explaining/script/written_line.h"

#include <algorithm>
#include <utility>

#include "app/simulation/scenario/parser.h"
#include "app/support/characters/lines.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"
#include "app/support/files/utf16.h"

namespace script {
namespace {

bool is_blank_at(std::string_view line, std::size_t at) {
  if (static_cast<unsigned char>(line[at]) < 0x80)
    return line[at] == ' ' || line[at] == '\t' || line.substr(at) == "\r";
  return characters::meant_by(characters::character_at(line, at).code).ascii == " ";
}

bool is_bracket_sign(char c) { return c == '{' || c == '}' || c == '(' || c == ')'; }

std::size_t end_of_written_word(std::string_view line, std::size_t at) {
  if (is_bracket_sign(line[at])) return at + 1;
  for (bool quoted = false; at < line.size(); ++at) {
    if (!quoted && (is_blank_at(line, at) || is_bracket_sign(line[at]))) break;
    if (line[at] == '"') quoted = !quoted;
    if (quoted && line[at] == '\\') ++at;
  }
  return std::min(at, line.size());
}

}  // namespace

WrittenWords::WrittenWords(std::string_view whole) : line(whole), code(whole.substr(0, 0)) {
  std::size_t at = 0;
  while (at < line.size() && (line[at] != '#' || (at > 0 && is_bracket_sign(line[at - 1])))) {
    if (is_blank_at(line, at)) {
      at += characters::bytes_at(line, at).size();
      continue;
    }
    words.push_back(line.substr(at, end_of_written_word(line, at) - at));
    at += words.back().size();
    code = line.substr(0, at).substr(offset_of(words.front()));
  }
  comment = at;
}

std::size_t WrittenWords::offset_of(std::string_view part) const {
  return static_cast<std::size_t>(part.data() - line.data());
}

std::string WrittenWords::with(std::string_view part, std::string_view replacement) const {
  return std::string(line).replace(offset_of(part), part.size(), replacement);
}

std::optional<scenario::Statement> first_statement(std::string_view line) {
  scenario::ParsedWords parsed = scenario::parse_words(line, nullptr);
  if (parsed.statements.empty()) return std::nullopt;
  return std::move(parsed.statements.front());
}

bool needs_end_of_header(std::string_view line) {
  const auto statement = first_statement(line);
  return statement &&
         std::get_if<sim::SetOption>(std::get_if<sim::Command>(&statement->what)) != nullptr;
}

WrittenLines written_lines(std::string_view text) {
  WrittenLines lines;
  for (std::string_view line : characters::lines_of(without_order_mark(text))) {
    std::string_view end = line.data() + line.size() == text.data() + text.size() ? "" : "\n";
    if (!end.empty() && line.ends_with('\r')) {
      line.remove_suffix(1);
      end = "\r\n";
    }
    lines.push_back({std::string(line), end, lines.size() + 1});
  }
  return lines;
}

std::string joined_like(std::string_view original, const WrittenLines& lines) {
  const std::string_view plain = without_order_mark(original);
  const std::string_view usual =
      plain.substr(0, plain.find('\n') + 1).ends_with("\r\n") ? "\r\n" : "\n";
  std::string text(original.substr(0, original.size() - plain.size()));
  for (const WrittenLine& line : lines) {
    text += line.text;
    if (&line != &lines.back() || plain.empty() || plain.ends_with('\n'))
      text += line.end.empty() ? usual : line.end;
  }
  return text;
}

std::string_view without_order_mark(std::string_view text) {
  return text.substr(text.starts_with(files::kByteOrderMark) ? files::kByteOrderMark.size() : 0);
}

}  // namespace script
