#include "app/explaining/script/text_check.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "app/explaining/script/line_error.h"
#include "app/explaining/script/written_line.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/script_errors.h"
#include "app/support/characters/lines.h"

namespace script {

using SharedStatements = std::shared_ptr<const std::vector<scenario::Statement>>;

struct CheckedLine {
  enum class Kind : std::uint8_t { kUnchecked, kBlank, kStatement, kWrong };
  Kind kind = Kind::kUnchecked;
  SharedStatements kept{};  // null unless they bear on other lines
};

namespace {

scenario::ParsedWords parse_edited_line(std::string_view line) {
  if (line.size() <= scenario::kMostScriptLineBytes) return scenario::parse_words(line, nullptr);
  return {.error = scenario::SyntaxError{0, words::phrase("the line is longer than 16 MiB")}};
}

CheckedLine checked_line(std::string_view line) {
  scenario::ParsedWords parsed = parse_edited_line(line);
  if (parsed.error) return {CheckedLine::Kind::kWrong};
  if (parsed.statements.empty()) return {CheckedLine::Kind::kBlank};
  if (!scenario::bears_on_other_lines(parsed.statements.front()))
    return {CheckedLine::Kind::kStatement};
  return {CheckedLine::Kind::kStatement,
          std::make_shared<const std::vector<scenario::Statement>>(std::move(parsed.statements))};
}

}  // namespace

struct TextCheck::State {
  std::unique_ptr<const std::string> text = std::make_unique<const std::string>();
  std::vector<std::string_view> lines;  // these point into `text`
  std::vector<CheckedLine> checked;
  std::size_t next = 0;  // all lines before this index are checked
  bool done = true;
  std::vector<std::size_t> wrong;
  // The lines that bear on others, with null for the line that ends the header. Their errors have
  // an index into this list for a line, so they stay valid while other lines come and go.
  std::vector<SharedStatements> related;
  std::vector<scenario::ScriptError> related_errors;
  std::map<std::size_t, words::Phrase> between;  // the same errors, by line
  std::map<std::size_t, LineError> explained;

  void check_related(std::vector<SharedStatements> now) {
    if (now == related) return;
    related = std::move(now);
    const std::vector<scenario::Statement> any_other{{scenario::Tick{}, {}}};
    std::vector<scenario::Statement> statements;
    for (std::size_t i = 0; i < related.size(); ++i) {
      for (const scenario::Statement& statement : related[i] ? *related[i] : any_other)
        statements.emplace_back(statement).place.line = i;
    }
    related_errors = scenario::errors_between_lines(std::move(statements));
  }

  void finish() {
    std::vector<SharedStatements> now;
    std::vector<std::size_t> numbers;
    bool in_header = true;
    for (std::size_t i = 0; i < checked.size(); ++i) {
      if (checked[i].kind != CheckedLine::Kind::kStatement) continue;
      if (!checked[i].kept && !std::exchange(in_header, false)) continue;
      now.push_back(checked[i].kept);
      numbers.push_back(i + 1);
    }
    check_related(std::move(now));
    for (const scenario::ScriptError& error : related_errors)
      between.emplace(numbers[static_cast<std::size_t>(error.line)], error.message);
    constexpr auto kMost = static_cast<std::size_t>(scenario::kMostScriptLines);
    if (lines.size() > kMost + (text->ends_with('\n') ? 0 : 1))
      between[kMost + 1] = words::phrase("a scenario has at most {1} lines", kMost);
    for (const auto& [line, message] : between) {
      if (checked[line - 1].kind != CheckedLine::Kind::kWrong) wrong.push_back(line);
    }
    if (!between.empty()) std::sort(wrong.begin(), wrong.end());
    done = true;
  }
};

TextCheck::TextCheck() : state_(std::make_unique<State>()) {}
TextCheck::TextCheck(TextCheck&&) noexcept = default;
TextCheck& TextCheck::operator=(TextCheck&&) noexcept = default;
TextCheck::~TextCheck() = default;

void TextCheck::set_text(std::string_view text) {
  State& s = *state_;
  auto copy = std::make_unique<const std::string>(without_order_mark(text));
  std::vector<std::string_view> lines = characters::lines_of(*copy);
  const std::ptrdiff_t head =
      std::mismatch(lines.begin(), lines.end(), s.lines.begin(), s.lines.end()).first -
      lines.begin();
  const std::ptrdiff_t tail =
      std::mismatch(lines.rbegin(), lines.rend() - head, s.lines.rbegin(), s.lines.rend() - head)
          .first -
      lines.rbegin();
  const auto gap = s.checked.erase(s.checked.begin() + head, s.checked.end() - tail);
  s.checked.insert(gap, lines.size() - s.checked.size(), CheckedLine{});
  s.text = std::move(copy);
  s.lines = std::move(lines);
  s.next = 0;
  s.done = false;
  s.wrong.clear();
  s.between.clear();
  s.explained.clear();
  constexpr int kSlicesAtOnce = 32;
  go_on([slices = 0]() mutable { return ++slices < kSlicesAtOnce; });
}

bool TextCheck::go_on(const std::function<bool()>& more) {
  constexpr std::size_t kLinesInSlice = 32;
  State& s = *state_;
  if (s.done) return true;
  for (std::size_t parsed = 0; s.next < s.lines.size();) {
    CheckedLine& line = s.checked[s.next++];
    const bool is_new = line.kind == CheckedLine::Kind::kUnchecked;
    if (is_new) line = checked_line(s.lines[s.next - 1]);
    const bool is_wrong = line.kind == CheckedLine::Kind::kWrong;
    if (is_wrong) s.wrong.push_back(s.next);
    // A wrong line takes as long as a whole slice, because the parser tries other spellings.
    if (is_new && (is_wrong || ++parsed % kLinesInSlice == 0) && more && !more()) return false;
  }
  s.finish();
  return true;
}

bool TextCheck::done() const { return state_->done; }

const std::vector<std::size_t>& TextCheck::wrong_lines() const { return state_->wrong; }

const LineError* TextCheck::error_of(std::size_t line) const {
  State& s = *state_;
  if (!std::binary_search(s.wrong.begin(), s.wrong.end(), line)) return nullptr;
  const auto [known, is_new] = s.explained.try_emplace(line);
  if (is_new) {
    const std::optional<scenario::SyntaxError> own = parse_edited_line(s.lines[line - 1]).error;
    known->second =
        line_error(s.lines[line - 1], own ? *own : scenario::SyntaxError{0, s.between[line]});
    known->second.line = line;
  }
  return &known->second;
}

}  // namespace script
