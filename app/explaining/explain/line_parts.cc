#include "app/explaining/explain/line_parts.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "app/explaining/explain/part_words.h"
#include "app/simulation/scenario/lexer.h"

namespace explain {
namespace {

// `matters` is false inside an `and` or `or` that is as the line wants it.
void collect_parts(const scenario::Predicate& predicate, bool wanted, bool matters,
                   const sim::ClusterView& view, std::vector<LinePart>& parts) {
  if (const auto* negated = std::get_if<scenario::Not>(&predicate.what))
    return collect_parts(*negated->operand, !wanted, matters, view, parts);
  const bool holds = scenario::evaluate(predicate, view) == wanted;
  const auto* all = std::get_if<scenario::And>(&predicate.what);
  const auto* any = std::get_if<scenario::Or>(&predicate.what);
  if (all == nullptr && any == nullptr) {
    parts.push_back({predicate, wanted, holds, matters && !holds});
    return describe_part(parts.back(), view);
  }
  for (const scenario::PredicatePtr& operand : all != nullptr ? all->operands : any->operands)
    collect_parts(*operand, wanted, matters && !holds, view, parts);
}

// Returns the offset of each character, and then the size of the line.
std::vector<std::size_t> character_offsets(std::string_view line) {
  std::vector<std::size_t> offsets;
  for (std::size_t i = 0; i < line.size(); ++i) {
    if ((static_cast<unsigned char>(line[i]) & 0xC0U) != 0x80U) offsets.push_back(i);
  }
  offsets.push_back(line.size());
  return offsets;
}

// The parts lie between the words that join them. If another spelling has a different number of
// them, no part gets a place.
void locate_parts(std::string_view line, std::vector<LinePart>& parts) {
  using scenario::TokenKind;
  const scenario::LexedLine lexed = scenario::lex(line);
  const std::vector<scenario::Token>& tokens = lexed.tokens;
  const std::vector<std::size_t> offsets = character_offsets(line);
  const auto offset_of = [&](std::size_t token) {
    const std::uint64_t column = token < tokens.size() ? tokens[token].column : lexed.end_column;
    return offsets[std::min(static_cast<std::size_t>(column), offsets.size()) - 1];
  };
  const auto is_word = [&](std::size_t token, std::string_view word) {
    return tokens[token].kind == TokenKind::kWord && tokens[token].text == word;
  };
  const auto ends_condition = [&](std::size_t token) {
    return token >= tokens.size() || is_word(token, "within") || is_word(token, "for");
  };
  const auto ends_part = [&](std::size_t token) {
    return ends_condition(token) || is_word(token, "and") || is_word(token, "or") ||
           tokens[token].kind == TokenKind::kOpenParen ||
           tokens[token].kind == TokenKind::kCloseParen;
  };
  std::vector<std::pair<std::size_t, std::size_t>> spans;
  for (std::size_t at = 1; !ends_condition(at);) {
    const std::size_t first = at;
    while (at < tokens.size() && is_word(at, "not")) ++at;
    if (ends_part(at)) {
      ++at;
      continue;
    }
    // In `value n1 K = V`, the key and the value may be any word.
    if (is_word(at, "value") && at + 4 < tokens.size() && is_word(at + 3, "=")) at += 5;
    while (!ends_part(at)) ++at;
    spans.emplace_back(offset_of(first), line.find_last_not_of(" \t", offset_of(at) - 1) + 1);
  }
  if (spans.size() != parts.size()) return;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    parts[i].begin = spans[i].first;
    parts[i].end = spans[i].second;
  }
}

void collect_parts(const scenario::Statement& statement, const sim::ClusterView& view,
                   std::vector<LinePart>& parts) {
  if (const auto* expect = std::get_if<scenario::Expect>(&statement.what))
    collect_parts(expect->predicate, true, true, view, parts);
  if (const auto* until = std::get_if<scenario::Until>(&statement.what))
    collect_parts(until->predicate, true, true, view, parts);
  if (const auto* never = std::get_if<scenario::Never>(&statement.what))
    collect_parts(never->predicate, false, true, view, parts);
}

}  // namespace

std::vector<LinePart> parts_of(const scenario::Statement& statement, const sim::ClusterView& view,
                               std::string_view line) {
  std::vector<LinePart> parts;
  if (statement.unresolved.empty()) collect_parts(statement, view, parts);
  if (!parts.empty()) locate_parts(line, parts);
  return parts;
}

const LinePart* first_to_blame(const std::vector<LinePart>& parts) {
  const auto found =
      std::find_if(parts.begin(), parts.end(), [](const LinePart& part) { return part.to_blame; });
  return found == parts.end() ? nullptr : &*found;
}

}  // namespace explain
