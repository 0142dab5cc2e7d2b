#include "app/explaining/step/rule_listing.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

namespace step {
namespace {

using Kind = ListedLine::Kind;
using Lines = std::vector<ListedLine>;

std::size_t indent_of(const ListedLine& line) { return line.text.find_first_not_of(' '); }

bool is_comment(const ListedLine& line) {
  return !line.text.empty() && line.text.compare(indent_of(line), 2, "//") == 0;
}

// Returns the place after the parenthesis that closes the next one from `open` on, or npos.
std::size_t after_closing(const std::string& text, std::size_t open) {
  int depth = 0;
  for (std::size_t at = open; at < text.size(); ++at) {
    if (text[at] == '(') ++depth;
    if (text[at] == ')' && --depth == 0) return at + 1;
  }
  return std::string::npos;
}

// An `if` whose condition ends with a rule's check. The rule's answer then selects the branch.
struct Branch {
  bool taken_on;     // the answer with which its body runs
  std::size_t body;  // the place after the condition
};

std::optional<Branch> branch_in(const std::string& text) {
  const std::size_t start = text.find("if ("), check = text.find("asks(");
  if (start == std::string::npos || check == std::string::npos || check < start)
    return std::nullopt;
  const std::size_t end = after_closing(text, start);
  if (end == std::string::npos || after_closing(text, check) != end - 1) return std::nullopt;
  // The check has run, so any operands of && before it were true.
  return Branch{text[check - 1] != '!', end};
}

// Marks the rule's line, lines[at], and the first statement of the branch that was taken.
void mark(Lines& lines, std::size_t at, const CheckedRule& rule) {
  if (!rule.answer) return;
  lines[at].kind = rule.is_question() ? Kind::kChecked : Kind::kRan;
  if (!rule.is_question()) return;
  lines[at].answer = rule.answer;
  lines[at].remark = rule.values.comparison;
  const std::optional<Branch> branch = branch_in(lines[at].text);
  if (!branch) return;
  // A body on the same line gets a row of its own.
  if (const std::string body = lines[at].text.substr(branch->body); body.size() > 2) {
    ListedLine row{.text = std::string(indent_of(lines[at]) + 1, ' ') + body};
    lines[at].text.resize(branch->body);
    lines.insert(lines.begin() + static_cast<std::ptrdiff_t>(at) + 1, std::move(row));
  }
  if (branch->taken_on != *rule.answer) return;
  std::size_t first = at + 1;
  while (is_comment(lines[first]) || lines[first].kind == Kind::kFold) ++first;
  if (lines[first].kind != Kind::kIdle) return;
  lines[first].kind = Kind::kRan;
  lines[first].remark = words::phrase("taken");
}

// Returns the lines from the function's head on. A mistake that is off becomes a fold.
Lines lines_of(const Source& source) {
  Lines lines;
  for (const SourceLine& line : source.lines()) {
    if (lines.empty() && line.text.starts_with("//")) continue;
    ListedLine listed{.number = line.number, .text = std::string(line.text)};
    if (listed.text.starts_with("  ")) listed.text.erase(0, 2);
    if (line.folded && lines.back().kind != Kind::kFold) {
      lines.push_back({.kind = Kind::kFold,
                       .number = line.number,
                       .remark = words::phrase("a mistake that is off")});
    }
    (line.folded ? lines.back().folded : lines).push_back(std::move(listed));
  }
  return lines;
}

// Replaces the lines [first, end) by a fold, unless they are only one.
void fold(Lines& lines, std::size_t first, std::size_t end) {
  if (end < first + 2) return;
  const auto from = lines.begin() + static_cast<std::ptrdiff_t>(first);
  const auto to = lines.begin() + static_cast<std::ptrdiff_t>(end);
  ListedLine all{.kind = Kind::kFold,
                 .number = from->number,
                 .remark = words::phrase("{1} more lines", end - first),
                 .folded = Lines(std::make_move_iterator(from), std::make_move_iterator(to))};
  lines.insert(lines.erase(from, to), std::move(all));
}

// Keeps the statement before lines[at], that line with its body, and the next statement.
void fold_around(Lines& lines, std::size_t at) {
  constexpr std::size_t kMostAfter = 6;
  const std::size_t indent = indent_of(lines[at]);
  std::size_t first = at - 1, end = at + 1;
  while (first > 1 && lines[first].kind != Kind::kFold && indent_of(lines[first]) > indent) --first;
  while (end < at + kMostAfter && end + 1 < lines.size() && indent_of(lines[end]) > indent) ++end;
  fold(lines, is_comment(lines[end]) ? end : end + 1, lines.size());
  fold(lines, 0, first);
}

class Lister {
 public:
  Lister(const std::vector<CheckedRule>& rules, const std::set<std::string>& opened)
      : rules_(rules), opened_(opened) {}

  // `own` is the rule that the listing is about, or null for a called function.
  void add(const Source& source, const CheckedRule* own) {
    if (!listed_.insert(source.function).second) return;
    Lines lines = lines_of(source);
    std::vector<Source> called;
    std::size_t centre = 0;
    // Backwards, because a mark may add a row.
    for (std::size_t at = lines.size(); at-- > 1;) {
      const bool is_own = own != nullptr && lines[at].number == source.line;
      if (const CheckedRule* rule = is_own ? own : only_check_in(source, lines[at].text))
        mark(lines, at, *rule);
    }
    for (std::size_t at = 1; at < lines.size(); ++at) {
      if (own != nullptr && lines[at].number == source.line) centre = at;
      if (is_comment(lines[at])) continue;
      for (const Source& callee : source.called_in(lines[at].text)) {
        lines[at].calls.emplace_back(callee.function);
        if (opened_.contains(lines[at].calls.back())) called.push_back(callee);
      }
    }
    all_.push_back({.kind = Kind::kHead,
                    .text = std::string(source.function),
                    .file = std::string(source.file)});
    if (own == nullptr) all_.back().calls = {all_.back().text};
    if (centre > 0) fold_around(lines, centre);
    all_.insert(all_.end(), lines.begin(), lines.end());
    for (const Source& callee : called) add(callee, nullptr);
  }

  Lines take() { return std::move(all_); }

 private:
  // A rule that was checked several times has no single answer, so this returns null for it.
  const CheckedRule* only_check_in(const Source& source, const std::string& text) const {
    constexpr std::string_view kPrefix = "Rule::";
    const std::size_t prefix = text.find(kPrefix);
    if (prefix == std::string::npos) return nullptr;
    const std::size_t begin = prefix + kPrefix.size();
    const std::string name = text.substr(begin, text.find_first_of(",)", begin) - begin);
    const auto is_it = [&](const CheckedRule& rule) {
      return rule.info->name == name && source.file.starts_with(rule.folder());
    };
    if (std::count_if(rules_.begin(), rules_.end(), is_it) != 1) return nullptr;
    return &*std::find_if(rules_.begin(), rules_.end(), is_it);
  }

  const std::vector<CheckedRule>& rules_;
  const std::set<std::string>& opened_;
  std::set<std::string_view> listed_;
  Lines all_;
};

}  // namespace

std::vector<ListedLine> listing_of(const CheckedRule& rule, const std::vector<CheckedRule>& rules,
                                   const std::set<std::string>& opened) {
  Lister lister(rules, opened);
  lister.add(rule.source(), &rule);
  return lister.take();
}

}  // namespace step
