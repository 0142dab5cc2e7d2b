#include "app/checking/drawn/row.h"

#include <algorithm>
#include <array>

#include "app/simulation/scenario/cursor.h"
#include "app/support/characters/unicode.h"

namespace drawn {
namespace {

enum class Sign : std::uint8_t { kWord, kBlank, kComma, kCellEnd, kColon, kOpen, kClose };

struct RowToken {
  Sign sign = Sign::kWord;
  std::string text;
  std::uint64_t column = 1;
};

// Chinese keyboards and word processors put in the second kind of each.
Sign sign_of(char32_t code) {
  constexpr std::array<std::pair<std::u32string_view, Sign>, 6> kSigns = {
      {{U" \"\r\u00A0\u3000\u201C\u201D", Sign::kBlank},
       {U",\uFF0C\u3001", Sign::kComma},
       {U"\t;\uFF1B", Sign::kCellEnd},
       {U":=\uFF1A", Sign::kColon},
       {U"[\u3010", Sign::kOpen},
       {U"]\u3011", Sign::kClose}}};
  for (const auto& [codes, sign] : kSigns) {
    if (codes.find(code) != std::u32string_view::npos) return sign;
  }
  return Sign::kWord;
}

std::vector<RowToken> row_tokens(std::string_view line) {
  std::vector<RowToken> tokens;
  bool in_word = false;
  for (std::size_t at = 0, column = 1; at < line.size(); ++column) {
    const std::string_view bytes = characters::bytes_at(line, at);
    const Sign sign = sign_of(characters::character_at(line, at).code);
    at += bytes.size();
    if (!in_word && bytes == "#" && at < line.size() && line[at] == ' ') break;
    if (sign == Sign::kWord && in_word) {
      tokens.back().text += bytes;
    } else if (sign != Sign::kBlank) {
      tokens.push_back({sign, std::string(bytes), column});
    }
    in_word = sign == Sign::kWord;
  }
  return tokens;
}

bool is_digit(char c) { return c >= '0' && c <= '9'; }
bool is_dash(std::string_view word) { return word == "-" || word == "–" || word == "—"; }
bool separates(const RowToken& token) {
  return token.sign == Sign::kComma || token.sign == Sign::kCellEnd;
}

// A word that cannot be meant as a term, such as "n1", "(a)" or "2)".
bool is_name(const RowToken& token) {
  if (token.sign != Sign::kWord || is_dash(token.text)) return false;
  const char first = token.text.front();
  return is_digit(first) ? token.text.back() == ')' : first != '-' && first != '+';
}

class RowReader {
 public:
  RowReader(std::vector<RowToken> tokens, const scenario::Place& place)
      : tokens_(std::move(tokens)), row_{place} {}

  Result<Row> run() {
    row_.place.column = tokens_.front().column;
    take_label(label_end());
    if (next_is(Sign::kColon)) ++at_;
    // The first cell holds the label, or is empty above the labels.
    if (at_ < tokens_.size() && separates(tokens_[at_])) {
      row_.first_cell_empty = at_ == 0;
      row_.spreadsheet = row_.first_cell_empty;
      take_separator();
    }
    const bool brackets = next_is(Sign::kOpen);
    if (brackets) ++at_;
    RAFT_TRY(take_numbers());
    if (brackets) {
      if (!next_is(Sign::kClose)) return expected("a term or ]");
      ++at_;
      while (at_ < tokens_.size() && separates(tokens_[at_])) ++at_;
      row_.dash = row_.numbers.empty();
      row_.separated = row_.spreadsheet = false;
    }
    if (at_ < tokens_.size()) return expected(brackets ? "the end of the line" : "a term");
    return std::move(row_);
  }

 private:
  bool next_is(Sign sign) const { return at_ < tokens_.size() && tokens_[at_].sign == sign; }

  std::size_t label_end() const {
    std::size_t words = 0, names = 0;
    while (words < tokens_.size() && tokens_[words].sign == Sign::kWord) ++words;
    while (names < words && is_name(tokens_[names])) ++names;
    const Sign after = words < tokens_.size() ? tokens_[words].sign : Sign::kBlank;
    if (after == Sign::kColon || after == Sign::kOpen) return words;
    if (names == 0) return 0;
    // In "Server 1 1 1 4" the first number belongs to the name.
    constexpr std::array kNouns = {"server", "node", "replica", "peer", "节点", "服务器"};
    const std::string first = characters::in_small_letters(tokens_.front().text);
    if (words > 1 && std::find(kNouns.begin(), kNouns.end(), first) != kNouns.end()) return 2;
    const bool whole_cell = after == Sign::kCellEnd || after == Sign::kComma;
    return whole_cell && names == words ? words : 1;
  }

  void take_label(std::size_t end) {
    for (; at_ < end; ++at_) row_.label += characters::in_small_letters(tokens_[at_].text);
    std::erase_if(row_.label, [](char c) { return c == '(' || c == ')'; });
  }

  void take_separator() {
    row_.separated = true;
    if (tokens_[at_++].sign == Sign::kCellEnd) row_.spreadsheet = true;
  }

  Status take_numbers() {
    bool cell_begins = true, gap = false;
    while (at_ < tokens_.size()) {
      if (separates(tokens_[at_])) {
        gap = gap || cell_begins;
        cell_begins = true;
        take_separator();
        row_.spreadsheet = row_.spreadsheet || gap || at_ == tokens_.size();
      } else if (!next_is(Sign::kWord)) {
        break;
      } else if (is_dash(tokens_[at_].text)) {
        // A dash is an empty log, or an empty cell after the log's end.
        row_.dash = row_.numbers.empty();
        gap = true;
        ++at_;
      } else if (gap) {
        return error_here("a log has no gaps, but there is an empty cell before this one");
      } else {
        RAFT_TRY(take_number());
        cell_begins = false;
      }
    }
    return ok();
  }

  Status take_number() {
    std::string_view text = tokens_[at_].text;
    // Programs write a column with empty cells as fractions.
    if (text.ends_with(".0")) text.remove_suffix(2);
    const auto number = scenario::to_positive(text);
    if (!number || *number > sim::kHighestBootTerm)
      return expected("a term from 1 to " + std::to_string(sim::kHighestBootTerm));
    // One more is allowed here, because the first may turn out to be a node's number.
    if (row_.numbers.size() > sim::kMostBootEntries)
      return error_here("a log has at most " + std::to_string(sim::kMostBootEntries) + " entries");
    row_.numbers.push_back({*number});
    ++at_;
    return ok();
  }

  Error error_here(const std::string& message) const {
    scenario::Place place = row_.place;
    place.column = at_ < tokens_.size() ? tokens_[at_].column : tokens_.back().column + 1;
    return error_at(place, message);
  }

  Error expected(const std::string& what) const {
    constexpr std::size_t kMostQuoted = 30;
    const std::string found =
        at_ < tokens_.size()
            ? "'" + std::string(characters::beginning(tokens_[at_].text, kMostQuoted)) + "'"
            : "the end of the line";
    return error_here("expected " + what + ", found " + found +
                      "; write one log on each line, such as n1: 1 1 4");
  }

  std::vector<RowToken> tokens_;
  std::size_t at_ = 0;
  Row row_;
};

}  // namespace

Error error_at(const scenario::Place& place, const std::string& message) {
  return {Code::kInvalidArgument, place.text() + ": " + message};
}

Result<std::optional<Row>> read_row(std::string_view line, const scenario::Place& place) {
  std::vector<RowToken> tokens = row_tokens(line);
  // Excel may name its separator in a first line. A lone # in a cell stands for "index".
  const bool comment = !tokens.empty() && tokens.front().text.starts_with('#') &&
                       !(tokens.front().text == "#" && tokens.size() > 1 && separates(tokens[1]));
  if (tokens.empty() || comment || line.starts_with("sep=")) return std::optional<Row>();
  RAFT_TRY_ASSIGN(Row row, RowReader(std::move(tokens), place).run());
  return std::optional(std::move(row));
}

}  // namespace drawn
