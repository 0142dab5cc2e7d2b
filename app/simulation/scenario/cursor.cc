#include "app/simulation/scenario/cursor.h"

#include <algorithm>
#include <charconv>

#include "app/simulation/cluster/message_pattern.h"
#include "app/simulation/scenario/text.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/error.h"
#include "app/support/words/tr.h"

namespace scenario {
namespace {

constexpr std::uint64_t kMaxTicks = 1'000'000'000;

constexpr words::Template<1> kWithComma = words::tr_later("{1},");

std::string described(const Token& token) {
  if (token.kind == TokenKind::kQuoted) return in_quotes(characters::shortened(token.text, 40));
  return "'" + characters::shortened(token.text, 40) + "'";
}

}  // namespace

Phrase with_comma(const Phrase& what) { return phrase(kWithComma, what); }

std::uint64_t Cursor::column() const {
  return at_ < line_.tokens.size() ? line_.tokens[at_].column : line_.end_column;
}

const Token* Cursor::peek() const { return at_end() ? nullptr : &line_.tokens[at_]; }

const Token* Cursor::take_any() {
  const Token* token = peek();
  if (token) ++at_;
  return token;
}

std::string_view Cursor::next_word() const {
  return next_is(TokenKind::kWord) ? std::string_view(peek()->text) : std::string_view();
}

bool Cursor::next_is(std::string_view word) const { return !word.empty() && next_word() == word; }

bool Cursor::take(std::string_view word) {
  if (!next_is(word)) return false;
  ++at_;
  return true;
}

bool Cursor::take(std::string_view first, std::string_view second) {
  if (!take(first)) return false;
  if (take(second)) return true;
  --at_;
  return false;
}

bool Cursor::next_is(TokenKind kind) const {
  const Token* token = peek();
  return token && token->kind == kind;
}

bool Cursor::take(TokenKind kind) {
  if (!next_is(kind)) return false;
  ++at_;
  return true;
}

void Cursor::fail_at(std::uint64_t column, const Phrase& message) {
  if (!error_) error_ = SyntaxError{column, message};
}

void Cursor::fail_here(const Phrase& what) {
  fail_here(what, what.key() == kWithComma.english() ? what.arguments().front() : what);
}

void Cursor::fail_here(const Phrase& what, const Phrase& in_editor) {
  if (failed()) return;
  const Token* token = peek();
  const Phrase message = token ? phrase("expected {1} here, found {2}", what, described(*token))
                               : phrase("expected {1} here, the line ends", what);
  if (next_word().starts_with('\'') || next_word().ends_with('\''))
    return fail_at(column(), phrase("{1}; put a text between two \"", message));
  error_ = SyntaxError{column(), message, in_editor};
}

void Cursor::finish() {
  if (!at_end()) fail_here(phrase("the end of the line"));
}

Status Cursor::status() const {
  if (!error_) return ok();
  return words::invalid(phrase("column {1}: {2}", error_->column, error_->message));
}

std::string Cursor::text_if(bool fits, const Phrase& what) {
  if (fits) return take_any()->text;
  fail_here(what);
  return {};
}

std::string Cursor::word(const Phrase& what) { return text_if(next_is(TokenKind::kWord), what); }

std::string Cursor::value(const Phrase& what) {
  return text_if(next_is(TokenKind::kWord) || next_is(TokenKind::kQuoted), what);
}

std::string Cursor::quoted(const Phrase& what) {
  return text_if(next_is(TokenKind::kQuoted), what);
}

std::uint64_t Cursor::number(const Phrase& what, std::uint64_t low, std::uint64_t high) {
  const auto number = to_number(next_word());
  if (!number || *number < low || *number > high) {
    fail_here(what);
    return low;
  }
  ++at_;
  return *number;
}

sim::Duration Cursor::duration(const Phrase& what) {
  const auto time = to_duration(next_word());
  if (!time) fail_here(phrase("{1} in ticks with at most three decimals, such as 0.35", what));
  return accept(time, what);
}

raft::NodeId Cursor::node(const Phrase& what) {
  const auto id = to_node(next_word());
  if (!id) fail_here(with_comma(phrase("{1}, n1 to n9", what)));
  return accept(id, what);
}

sim::Endpoint Cursor::endpoint(const Phrase& what) {
  return accept(to_endpoint(next_word()), what);
}

DirectedLink Cursor::link(const Phrase& what) { return accept(to_link(next_word()), what); }

std::string Cursor::message_type(const Phrase& what) {
  for (const std::string_view type : sim::kMessageTypes) {
    if (take(type)) return std::string(type);
  }
  std::string list;
  for (const std::string_view type : sim::kMessageTypes) {
    list += (list.empty() ? "" : ", ") + std::string(type);
  }
  fail_here(phrase("{1} {2}", what, list));
  return {};
}

void Cursor::expect(TokenKind kind, const Phrase& what) {
  if (!take(kind)) fail_here(what);
}

void Cursor::expect(std::string_view keyword, const Phrase& what) {
  if (!take(keyword)) fail_here(what);
}

std::optional<Option> Cursor::option() {
  if (!next_is(TokenKind::kWord)) return std::nullopt;
  const Token& token = *peek();
  const std::size_t equals = token.text.find('=');
  if (equals == std::string::npos || equals == 0) return std::nullopt;
  ++at_;
  // Option names are ASCII, so byte offsets equal columns.
  return Option{token.text.substr(0, equals), token.text.substr(equals + 1), token.column,
                token.column + equals + 1};
}

std::optional<std::uint64_t> to_number(std::string_view text) {
  if (text.empty() || text.size() > 20) return std::nullopt;
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return number;
}

std::optional<std::uint64_t> to_positive(std::string_view text) {
  const auto number = to_number(text);
  return number == 0u ? std::nullopt : number;
}

std::optional<sim::Duration> to_duration(std::string_view text) {
  const std::size_t dot = text.find('.');
  const auto whole = to_number(text.substr(0, dot));
  if (!whole || *whole > kMaxTicks) return std::nullopt;
  if (dot == std::string_view::npos) return sim::ticks(*whole);
  std::string decimals(text.substr(dot + 1));
  if (decimals.empty() || decimals.size() > 3) return std::nullopt;
  decimals.append(3 - decimals.size(), '0');
  const auto thousandths = to_number(decimals);
  if (!thousandths) return std::nullopt;
  return sim::Duration{*whole * 1000 + *thousandths};
}

std::optional<raft::NodeId> to_node(std::string_view text) {
  if (text.size() != 2 || text[0] != 'n' || text[1] < '1' || text[1] > '9') return std::nullopt;
  return raft::NodeId{static_cast<std::uint64_t>(text[1] - '0')};
}

std::optional<std::uint64_t> to_numbered(char letter, std::string_view text) {
  if (text.size() < 2 || text[0] != letter || text[1] == '0') return std::nullopt;
  return to_number(text.substr(1));
}

std::optional<sim::Endpoint> to_endpoint(std::string_view text) {
  if (text == "*") return sim::Endpoint{};
  if (const auto node = to_node(text)) return sim::Endpoint{*node, 0};
  if (const auto client = to_numbered('c', text)) return sim::Endpoint{{}, *client};
  return std::nullopt;
}

std::optional<DirectedLink> to_link(std::string_view text) {
  const std::size_t arrow = text.find("->");
  if (arrow == std::string_view::npos) return std::nullopt;
  const auto from = to_endpoint(text.substr(0, arrow));
  const auto to = to_endpoint(text.substr(arrow + 2));
  if (!from || !to) return std::nullopt;
  return DirectedLink{*from, *to};
}

std::optional<sim::Ratio> to_ratio(std::string_view text) {
  const std::size_t slash = text.find('/');
  const auto numerator = to_number(text.substr(0, slash));
  if (!numerator || *numerator > kMaxTicks) return std::nullopt;
  if (slash == std::string_view::npos) return sim::Ratio{*numerator, 1};
  const auto denominator = to_number(text.substr(slash + 1));
  if (!denominator || *denominator == 0 || *denominator > kMaxTicks) return std::nullopt;
  return sim::Ratio{*numerator, *denominator};
}

std::optional<sim::Ratio> to_share(std::string_view text) {
  const auto ratio = to_ratio(text);
  return ratio && ratio->numerator <= ratio->denominator ? ratio : std::nullopt;
}

std::optional<sim::DelayRange> to_range(std::string_view text) {
  const std::size_t dots = text.find("..");
  const auto low = to_duration(text.substr(0, dots));
  if (!low) return std::nullopt;
  if (dots == std::string_view::npos) return sim::DelayRange{*low, *low};
  const auto high = to_duration(text.substr(dots + 2));
  if (!high || *high < *low) return std::nullopt;
  return sim::DelayRange{*low, *high};
}

std::string_view nearest_word(std::string_view word, const std::vector<std::string_view>& words) {
  constexpr std::size_t kLongest = 32;
  if (word.size() > kLongest) return {};
  std::string_view best;
  std::size_t best_distance = 3;  // more than two edits is not a typo
  for (const std::string_view candidate : words) {
    // Levenshtein's distance, one row at a time.
    std::vector<std::size_t> row(candidate.size() + 1);
    for (std::size_t j = 0; j < row.size(); ++j) row[j] = j;
    for (std::size_t i = 1; i <= word.size(); ++i) {
      std::size_t diagonal = row[0];
      row[0] = i;
      for (std::size_t j = 1; j < row.size(); ++j) {
        const std::size_t change = diagonal + (word[i - 1] == candidate[j - 1] ? 0 : 1);
        diagonal = row[j];
        row[j] = std::min({change, row[j] + 1, row[j - 1] + 1});
      }
    }
    if (row.back() < best_distance && row.back() < word.size()) {
      best_distance = row.back();
      best = candidate;
    }
  }
  return best;
}

}  // namespace scenario
