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

}  // namespace

std::string Source::text() const { return std::string(file) + ":" + std::to_string(line); }

std::vector<std::string_view> Source::lines() const { return characters::lines_of(code); }

Source source_of(std::string_view folder, std::string_view name) {
  const std::string wanted = "Rule::" + std::string(name);
  for (const files::Embedded& file : source_files()) {
    if (!file.name.starts_with(folder)) continue;
    if (const std::size_t at = find_name(file.text, wanted); at != kNowhere)
      return function_around(file, at);
  }
  return {};
}

}  // namespace step
