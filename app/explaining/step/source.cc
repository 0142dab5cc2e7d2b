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

std::size_t line_breaks(std::string_view text) {
  return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
}

// Returns the name that ends at `end`.
std::string_view name_before(std::string_view text, std::size_t end) {
  std::size_t begin = end;
  while (begin > 0 && is_name_letter(text[begin - 1])) --begin;
  return text.substr(begin, end - begin);
}

// The formatter begins a function, and its comment, in the first column. It indents all the rest
// but the closing brace. Functions of one line are left out.
void add_functions(const files::Embedded& file, std::vector<Source>& all) {
  const std::vector<std::string_view> lines = characters::lines_of(file.text);
  std::size_t head = 0;
  for (std::size_t at = 0; at < lines.size(); ++at) {
    if (lines[at] != "}") {
      if (!lines[at].empty() && lines[at].front() != ' ') head = at;
      continue;
    }
    std::size_t first = head;
    while (lines[first - 1].starts_with("//")) --first;
    const auto begin = static_cast<std::size_t>(lines[first].data() - file.text.data());
    const auto size = static_cast<std::size_t>(lines[at].data() + 1 - lines[first].data());
    all.push_back({file.name, head + 1, name_before(lines[head], lines[head].find('(')), first + 1,
                   file.text.substr(begin, size)});
  }
}

const std::vector<Source>& functions() {
  static const std::vector<Source> kAll = [] {
    std::vector<Source> all;
    for (const files::Embedded& file : source_files()) {
      if (file.name.ends_with(".cc")) add_functions(file, all);
    }
    return all;
  }();
  return kAll;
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

// Folds the statement that begins at lines[first], and the comment above it from its first line
// that begins with `comment`.
void fold_statement(std::vector<SourceLine>& lines, std::size_t first, std::string_view comment) {
  std::size_t begin = first;
  for (std::size_t at = first; without_indent(lines[at - 1].text).starts_with("//"); --at) {
    if (without_indent(lines[at - 1].text).starts_with(comment)) begin = at - 1;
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
    if (one.starts_with("if (wrong(") && !mistakes.has(mistake_in(one)))
      fold_statement(out, at, "// Mistake");
    if (one.starts_with(dialect == raft::Dialect::kEtcd ? "if (figure_2()" : "if (etcd()"))
      fold_statement(out, at, "//");
  }
  return out;
}

std::vector<Source> Source::called_in(std::string_view statement) const {
  const std::string_view owner = function.substr(0, function.rfind(':') + 1);
  std::vector<Source> called;
  for (std::size_t open = 0; (open = statement.find('(', open + 1)) != kNowhere;) {
    const std::string_view name = name_before(statement, open);
    const std::string_view before = statement.substr(0, open - name.size());
    if (before.ends_with('.') || before.ends_with("->")) continue;  // another object's function
    const std::string member = std::string(owner) + std::string(name);
    const auto is_it = [&](const Source& one) {
      return one.function == member || (one.function == name && one.file == file);
    };
    if (std::count_if(functions().begin(), functions().end(), is_it) != 1) continue;
    called.push_back(*std::find_if(functions().begin(), functions().end(), is_it));
    called.back().mistakes = mistakes;
    called.back().dialect = dialect;
  }
  return called;
}

Source source_of(std::string_view folder, std::string_view name) {
  const std::string check = "Rule::" + std::string(name);
  for (Source source : functions()) {
    const std::size_t at =
        source.file.starts_with(folder) ? find_name(source.code, check) : kNowhere;
    if (at == kNowhere) continue;
    source.line = source.first_line + line_breaks(source.code.substr(0, at));
    return source;
  }
  return {};
}

}  // namespace step
