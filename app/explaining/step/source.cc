#include "app/explaining/step/source.h"

#include <algorithm>
#include <cctype>

#include "app/support/characters/lines.h"

namespace step {
namespace {

constexpr std::size_t kNowhere = std::string_view::npos;

bool is_name_letter(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == ':';
}

std::size_t find_name(std::string_view text, const std::string& name) {
  std::size_t at = text.find(name);
  while (at != kNowhere && is_name_letter(text[at + name.size()])) at = text.find(name, at + 1);
  return at;
}

std::size_t line_number(std::string_view text, std::size_t at) {
  const std::string_view before = text.substr(0, at);
  return 1 + static_cast<std::size_t>(std::count(before.begin(), before.end(), '\n'));
}

// The formatter begins a function, and its comment, in the first column. It indents all the rest
// but the closing brace.
Source function_around(const files::Embedded& file, std::size_t at) {
  const std::string_view text = file.text;
  const auto line_start = [&](std::size_t in) { return text.rfind('\n', in - 1) + 1; };
  std::size_t head = line_start(at);
  while (text[head] == ' ' || text[head] == '\n') head = line_start(head - 1);
  std::size_t begin = head;
  while (text.substr(line_start(begin - 1)).starts_with("//")) begin = line_start(begin - 1);
  const std::size_t end = text.find("\n}\n", at) + 2;

  const std::size_t name_end = text.find('(', head);
  std::size_t name = name_end;
  while (is_name_letter(text[name - 1])) --name;
  return {file.name, line_number(text, at), text.substr(name, name_end - name),
          line_number(text, begin), text.substr(begin, end - begin)};
}

// Finds the function in which `name` first occurs. `folder` may be empty.
Source function_with(std::string_view folder, const std::string& name) {
  for (const files::Embedded& file : source_files()) {
    if (!file.name.starts_with(folder)) continue;
    if (const std::size_t at = find_name(file.text, name); at != kNowhere)
      return function_around(file, at);
  }
  return {};
}

std::string_view without_indent(std::string_view line) {
  return line.substr(std::min(line.size(), line.find_first_not_of(' ')));
}

// Returns the first mistake that the line names. raft/mistakes.h lists them one in a line.
raft::Mistake mistake_in(std::string_view line) {
  constexpr std::string_view kPrefix = "Mistake::";
  const std::string_view rest = line.substr(line.find(kPrefix) + kPrefix.size());
  const std::string listed = "\n  " + std::string(rest.substr(0, rest.find(')'))) + ",";
  const auto is_list = [](const files::Embedded& file) { return file.name == "raft/mistakes.h"; };
  const std::string_view header =
      std::find_if(source_files().begin(), source_files().end(), is_list)->text;
  const auto earlier = characters::lines_of(header.substr(0, header.find(listed)));
  return static_cast<raft::Mistake>(std::count_if(
      earlier.begin(), earlier.end(), [](std::string_view one) { return one.starts_with("  k"); }));
}

// Folds the statement that begins at lines[first], and a comment "// Mistake…" above it.
void fold_statement(std::vector<SourceLine>& lines, std::size_t first) {
  std::size_t begin = first;
  for (std::size_t at = first; without_indent(lines[at - 1].text).starts_with("//"); --at) {
    if (without_indent(lines[at - 1].text).starts_with("// Mistake")) begin = at - 1;
  }
  // The formatter indents the rest of a statement further, except for its closing brace.
  const std::size_t indent = lines[first].text.find_first_not_of(' ');
  const auto goes_on = [indent](std::string_view line) {
    return line.find_first_not_of(' ') > indent ? !line.empty() : line.find('}') == indent;
  };
  std::size_t end = first + 1;
  while (goes_on(lines[end].text)) ++end;
  for (std::size_t at = begin; at < end; ++at) lines[at].folded = true;
}

}  // namespace

std::string Source::text() const { return std::string(file) + ":" + std::to_string(line); }

std::vector<SourceLine> Source::lines() const {
  std::vector<SourceLine> out;
  for (const std::string_view one : characters::lines_of(code))
    out.push_back({first_line + out.size(), one});
  for (std::size_t at = 0; at < out.size(); ++at) {
    const std::string_view one = without_indent(out[at].text);
    if (one.starts_with("if (wrong(") && !mistakes.has(mistake_in(one))) fold_statement(out, at);
  }
  return out;
}

std::optional<Source> Source::answering() const {
  const std::string_view rule = characters::lines_of(code).at(line - first_line);
  const std::size_t answer = rule.find(", ", rule.find("Rule::"));
  const std::size_t begin = rule.find_first_not_of(", !", answer);
  if (begin == kNowhere) return std::nullopt;
  const std::string_view name = rule.substr(begin, rule.find("()", begin) - begin);
  const std::string_view owner = function.substr(0, function.rfind(':') + 1);
  Source found = function_with("", "bool " + std::string(owner) + std::string(name));
  found.mistakes = mistakes;
  return found.line == 0 ? std::nullopt : std::optional(found);
}

Source source_of(std::string_view folder, std::string_view name) {
  return function_with(folder, "Rule::" + std::string(name));
}

}  // namespace step
