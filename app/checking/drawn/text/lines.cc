#include "app/checking/drawn/text/lines.h"

#include <algorithm>

#include "app/checking/drawn/text/matching.h"

namespace drawn {
namespace {

struct TextLine {
  scenario::Place place;
  Tokens tokens;
};
using TextLines = std::vector<TextLine>;
using Cells = std::vector<TokenSpan>;

bool is_bar(const Token& token) { return token.text == "|"; }

// If only some lines begin with a bar, it ends an empty first cell.
void remove_border(TextLines& lines) {
  const auto lacks_border = [](const TextLine& line) {
    return !is_bar(line.tokens.front()) && any_in(line.tokens, is_bar);
  };
  if (any_in(lines, lacks_border)) return;
  for (TextLine& line : lines) {
    if (is_bar(line.tokens.front()) && line.tokens.size() > 1)
      line.tokens.erase(line.tokens.begin());
  }
}

// Removes the indentation and the empty columns that all lines have.
void remove_margin(TextLines& lines) {
  const auto margin = [](const TextLine& line) {
    return std::find_if(line.tokens.begin(), line.tokens.end(),
                        [](const Token& token) { return !separates(token.sign); }) -
           line.tokens.begin();
  };
  std::optional<std::ptrdiff_t> least;
  for (const TextLine& line : lines) {
    if (margin(line) < std::ssize(line.tokens))
      least = std::min(least.value_or(margin(line)), margin(line));
  }
  for (TextLine& line : lines) {
    if (margin(line) < std::ssize(line.tokens))
      line.tokens.erase(line.tokens.begin(), line.tokens.begin() + least.value_or(0));
  }
}

// True at "S2:" and "n2 has".
bool log_begins(TokenSpan tokens, std::size_t at) {
  if (sign_at(tokens, at + 1) != Sign::kNumber ||
      expression_at(tokens, at).meaning != Meaning::kNode)
    return false;
  const Sign next = sign_at(tokens, at + 2);
  const Meaning word = expression_at(tokens, at + 2).meaning;
  return next == Sign::kColon || next == Sign::kOpen || word == Meaning::kFiller ||
         word == Meaning::kEmpty;
}

// Splits "S1: 1 2; S2: 1".
void add_parts(TextLines& lines, const scenario::Place& place, TokenSpan tokens) {
  if (tokens.front().text == "{" && tokens.back().text == "}" && log_begins(tokens, 1))
    tokens = tokens.subspan(1, tokens.size() - 2);
  std::vector<std::size_t> starts;
  for (std::size_t at = 0; at < tokens.size(); ++at) {
    const bool parted =
        at == 0 || separates(tokens[at - 1].sign) || tokens[at - 1].text.ends_with('.');
    if (parted && log_begins(tokens, at)) starts.push_back(at);
  }
  // "Leader, S2: 1 1" is one log, but a sentence may stand before one.
  if (starts.size() == 1 && (starts[0] == 0 || !tokens[starts[0] - 1].text.ends_with('.') ||
                             tokens[starts[0] - 1].text == "."))
    starts.clear();
  std::size_t from = 0;
  for (const std::size_t start : starts) {
    Tokens part(tokens.begin() + static_cast<std::ptrdiff_t>(from),
                tokens.begin() + static_cast<std::ptrdiff_t>(start));
    if (!part.empty() && (part.back().text == "." || separates(part.back().sign))) part.pop_back();
    if (!part.empty()) lines.push_back({place, std::move(part)});
    from = start;
  }
  lines.push_back({place, {tokens.begin() + static_cast<std::ptrdiff_t>(from), tokens.end()}});
}

Cells cells_of(TokenSpan tokens) {
  const bool cells = has_cells(tokens);
  Cells found;
  std::size_t from = 0;
  for (std::size_t at = 0; at <= tokens.size(); ++at) {
    if (at < tokens.size() && !ends_cell(tokens[at], cells)) continue;
    found.push_back(tokens.subspan(from, at - from));
    from = at + 1;
  }
  return found;
}

bool has_sign(TokenSpan tokens, Sign sign) {
  return any_in(tokens, [sign](const Token& token) { return token.sign == sign; });
}

// "Log (terms)" becomes "Log".
TokenSpan without_brackets(TokenSpan cell) {
  std::size_t length = std::min<std::size_t>(cell.size(), 1);
  while (length < cell.size() && cell[length].sign != Sign::kOpen) ++length;
  return cell.first(length);
}

// An index, "Entry 1" and an empty cell stand above entries, as "Log" does.
Meaning heading_of(TokenSpan cell) {
  cell = without_brackets(cell);
  const Expression first = expression_at(cell, 0);
  const Expression second = expression_at(cell, first.words);
  if (first.words == 0 || has_sign(cell, Sign::kNumber)) return Meaning::kLog;
  if (first.meaning == Meaning::kIndex || first.meaning == Meaning::kLog) {
    // "Log length" and "Log size" do not.
    return second.words == 0 || second.meaning == Meaning::kLog ? Meaning::kLog : Meaning::kUnknown;
  }
  return first.words == cell.size() ? first.meaning : Meaning::kUnknown;
}

// True for "node | term | log" and "node, commit, 1, 2, 3", but not for a sentence with commas.
bool heads_columns(const TextLine& line, const TextLine& next) {
  const Cells cells = cells_of(line.tokens);
  const auto is_wordy = [](TokenSpan cell) {
    const Meaning meaning = expression_at(cell, 0).meaning;
    return sign_at(cell, 0) == Sign::kWord &&
           (!has_sign(cell, Sign::kNumber) || meaning == Meaning::kIndex ||
            meaning == Meaning::kLog);
  };
  if (cells_of(next.tokens).size() < 2 || !std::any_of(cells.begin() + 1, cells.end(), is_wordy))
    return false;
  // The corner may hold a title, such as "Figure 8".
  const auto is_value = [](TokenSpan cell) {
    return is_field(heading_of(cell)) || heading_of(cell) == Meaning::kValue;
  };
  if ((has_sign(cells[0], Sign::kNumber) || has_sign(line.tokens, Sign::kColon)) &&
      !std::any_of(cells.begin() + 1, cells.end(), is_value))
    return false;
  const Row row = read_row(line.tokens, line.place);
  if (!row.error && row.has_log() &&
      (row.name.letter || row.name.meaning == Meaning::kRole || row.empty))
    return false;
  if (has_cells(line.tokens) || has_cells(next.tokens))
    return has_cells(line.tokens) == has_cells(next.tokens);
  // A program puts no blank after a comma.
  const auto is_known = [](TokenSpan cell) {
    return !cell.empty() && heading_of(cell) != Meaning::kUnknown;
  };
  return any_in(cells, is_known) || cells[1].empty() || cells[1][0].blanks == 0;
}

// Rewrites "S1 | 4 | 1 1" below "node | term | log" as "S1 (term 4) | 1 1".
Tokens with_headings(TokenSpan tokens, const Cells& headings) {
  const Cells cells = cells_of(tokens);
  Tokens head(cells[0].begin(), cells[0].end()), entries;
  for (std::size_t column = 1; column < cells.size(); ++column) {
    const TokenSpan cell = cells[column];
    const Token& separator = *(cell.data() - 1);
    const Meaning heading = heading_of(headings[std::min(column, headings.size() - 1)]);
    if (heading == Meaning::kLog || (column >= headings.size() && !cell.empty())) {
      entries.push_back(separator);
      entries.insert(entries.end(), cell.begin(), cell.end());
    } else if (heading == Meaning::kNode) {
      head.insert(head.begin(), cell.begin(), cell.end());
    } else if (!cell.empty() &&
               (heading == Meaning::kRole || (is_field(heading) && cell[0].sign != Sign::kDash))) {
      head.push_back({Sign::kOpen, "(", separator.column, 1});
      const TokenSpan field = without_brackets(headings[column]);
      if (is_field(heading)) head.insert(head.end(), field.begin(), field.end());
      head.insert(head.end(), cell.begin(), cell.end());
      head.push_back({Sign::kClose, ")", separator.column});
    }
  }
  // A number in the first column is the node's.
  if (cells[0].size() == 1 && head[0].sign == Sign::kNumber &&
      heading_of(headings[0]) != Meaning::kLog)
    head.insert(head.begin() + 1, {Sign::kColon, ":", head[0].column});
  head.insert(head.end(), entries.begin(), entries.end());
  return head;
}

Status apply_headings(TextLines& lines, std::size_t at, Remarks& remarks) {
  const TextLine line = lines[at];
  Cells headings = cells_of(line.tokens);
  while (headings.back().empty()) headings.pop_back();
  const auto heads_entries = [](TokenSpan cell) { return heading_of(cell) == Meaning::kLog; };
  if (std::none_of(headings.begin() + 1, headings.end(), heads_entries)) {
    return error_at(line.place,
                    "these headings do not say which columns hold the entries; give each node a "
                    "row, and put the word log or the indexes above its entries");
  }
  for (const TokenSpan cell : std::span(headings).subspan(1)) {
    const Meaning heading = heading_of(cell);
    if (heading != Meaning::kLog && heading != Meaning::kNode && heading != Meaning::kRole &&
        !is_field(heading))
      remarks.push_back(words::phrase("The column \"{1}\" is skipped.", quotation(cell)));
  }
  // Only the indexes remain of this line.
  Tokens indexes{{Sign::kWord, "index", line.tokens.front().column}};
  for (const TokenSpan cell : std::span(headings).subspan(1)) {
    if (heads_entries(cell) && !cell.empty() && cell.back().sign == Sign::kNumber)
      indexes.insert(indexes.end(), {*(cell.data() - 1), cell.back()});
  }
  lines[at].tokens = indexes.size() > 1 ? indexes : Tokens{};
  for (TextLine& below : std::span(lines).subspan(at + 1)) {
    if (has_cells(below.tokens) == has_cells(line.tokens))
      below.tokens = with_headings(below.tokens, headings);
  }
  return ok();
}

}  // namespace

Result<Rows> rows_of(const std::vector<std::string_view>& lines, std::string_view file,
                     Remarks& remarks) {
  constexpr std::size_t kMostRows = 200;
  TextLines all;
  scenario::Place place{std::string(file), 0, 1};
  for (const std::string_view line : lines) {
    ++place.line;
    if (const Tokens tokens = tokens_of(line); !tokens.empty()) add_parts(all, place, tokens);
    if (all.size() > kMostRows)
      return error_at(place,
                      "this text is too long for a drawing; keep only the lines with the logs");
  }
  remove_border(all);
  remove_margin(all);
  for (std::size_t at = 0; at + 1 < all.size(); ++at) {
    if (heads_columns(all[at], all[at + 1])) {
      RAFT_TRY(apply_headings(all, at, remarks));
      break;
    }
    // Headings stand above the logs.
    const Row row = read_row(all[at].tokens, all[at].place);
    if (!row.error && row.numbers.size() > 1 && row.name.meaning != Meaning::kIndex) break;
  }
  Rows rows;
  for (TextLine& line : all) {
    if (!line.tokens.empty()) rows.push_back(read_row(std::move(line.tokens), line.place));
  }
  return rows;
}

}  // namespace drawn
