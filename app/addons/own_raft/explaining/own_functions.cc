#include "app/addons/own_raft/explaining/own_functions.h"

#include <algorithm>
#include <string_view>

namespace step {
namespace {

using SourceLines = std::vector<std::string>;

std::size_t indent_of(std::string_view line) {
  return std::min(line.find_first_not_of(' '), line.size());
}
std::string_view unindented(std::string_view line) { return line.substr(indent_of(line)); }

bool is_comment_or_blank(std::string_view line) {
  line = unindented(line);
  return line.empty() || line.starts_with('#') || line.starts_with("//");
}

bool is_closing(std::string_view line) { return unindented(line).find_first_of(")]}") == 0; }

// Returns the index of the line that begins the function around the line at `at`.
std::size_t head_above(const SourceLines& lines, std::size_t at) {
  std::size_t indent = indent_of(lines[at]) + 1;
  for (std::size_t i = at + 1; i-- > 0;) {
    const std::string_view text = unindented(lines[i]);
    const bool label = text.ends_with(':') && text.find(' ') == std::string_view::npos;
    if (is_comment_or_blank(text) || is_closing(text) || label || text == "{") continue;
    if (indent_of(lines[i]) >= indent) continue;
    indent = indent_of(lines[i]);
    const auto begins = [text](std::string_view word) { return text.starts_with(word); };
    if (indent == 0 || begins("def ") || begins("async def ") || begins("fn ") || begins("pub fn "))
      return i;
  }
  return at;
}

// Returns the index after the function's last line. It reaches at least to the line at `least`.
std::size_t end_of_function(const SourceLines& lines, std::size_t head, std::size_t least) {
  std::size_t end = head + 1;
  for (std::size_t i = end; i < lines.size(); ++i) {
    const bool deeper = indent_of(lines[i]) > indent_of(lines[head]);
    if (!deeper && is_comment_or_blank(lines[i])) continue;
    const bool own_bracket = indent_of(lines[i]) == indent_of(lines[head]) &&
                             (is_closing(lines[i]) || unindented(lines[i]) == "{");
    if (!deeper && !own_bracket && i > least) break;
    end = i + 1;
  }
  return end;
}

// Returns "Step" for "func (r *Raft) Step(m pb.Message) error {".
std::string name_in_head(std::string_view head) {
  if (head.starts_with("func (")) head.remove_prefix(head.find(')') + 1);
  head = head.substr(0, head.find('('));
  return std::string(head.substr(head.find_last_of(" *&") + 1));
}

// Marks the lines that cannot run by themselves.
void mark_what_is_no_code(std::vector<FunctionLine>& lines) {
  constexpr std::string_view kQuotes = R"(""")";
  bool in_text = false;
  for (std::size_t i = 1; i < lines.size(); ++i) {
    const std::string_view text = unindented(lines[i].text);
    const bool prose = in_text || text.starts_with(kQuotes) || is_comment_or_blank(text);
    for (std::size_t at = text.find(kQuotes); at != std::string_view::npos;
         at = text.find(kQuotes, at + kQuotes.size()))
      in_text = !in_text;
    const bool continues = lines[i - 1].code && lines[i - 1].text.ends_with(',');
    lines[i].code = lines[i].ran || !(prose || continues || is_closing(text));
  }
}

// Python reports no line for `else:`.
void light_else(std::vector<FunctionLine>& lines) {
  bool next_ran = false;
  for (auto line = lines.rbegin(); line != lines.rend(); ++line) {
    if (unindented(line->text) == "else:") line->ran = next_ran;
    if (line->code) next_ran = line->ran;
  }
}

}  // namespace

FunctionLine* SourceFunction::line(std::size_t number) {
  const auto found = std::find_if(lines.begin(), lines.end(), [number](const FunctionLine& one) {
    return one.number == number;
  });
  return found == lines.end() ? nullptr : &*found;
}

bool SourceFunction::is_tiny() const {
  const auto counts = [](const FunctionLine& one) {
    return one.code || is_comment_or_blank(one.text);
  };
  return std::count_if(lines.begin() + 1, lines.end(), counts) <= 1;
}

std::optional<SourceFunction> function_in(const SourceFile& file,
                                          const own::ReportedFunction& reported) {
  const SourceLines& lines = file.lines;
  const std::vector<std::size_t>& ran = reported.ran;
  const std::size_t last = *std::max_element(ran.begin(), ran.end());
  if (std::max(last, reported.line) > lines.size()) return std::nullopt;
  std::size_t head = reported.line == 0 ? head_above(lines, ran.back() - 1) : reported.line - 1;
  const auto has_name = [&](std::size_t at) {
    return lines[at].find(reported.name) != std::string::npos;
  };
  // In Python, a function begins with its decorators.
  if (unindented(lines[head]).starts_with('@')) {
    while (head + 1 < last && (unindented(lines[head]).starts_with('@') || !has_name(head))) ++head;
  }
  if (!has_name(head) || last <= head || is_comment_or_blank(lines[last - 1])) return std::nullopt;

  SourceFunction function{reported, {}};
  function.reported.file = file.name;
  if (reported.name.empty()) function.reported.name = name_in_head(unindented(lines[head]));
  const std::size_t end = end_of_function(lines, head, last - 1);
  for (std::size_t i = head; i < end; ++i) {
    if (lines[i].empty()) continue;
    function.lines.push_back(
        {i + 1, lines[i].substr(std::min(indent_of(lines[i]), indent_of(lines[head]))),
         std::find(ran.begin(), ran.end(), i + 1) != ran.end()});
  }
  if (function.lines.empty()) return std::nullopt;
  mark_what_is_no_code(function.lines);
  if (reported.line != 0) light_else(function.lines);
  return function;
}

}  // namespace step
