#include "app/checking/drawn/text/tokens.h"

#include <algorithm>
#include <array>
#include <optional>

#include "app/checking/drawn/text/matching.h"
#include "app/support/characters/shortened.h"
#include "app/support/characters/unicode.h"

namespace drawn {
namespace {

using Codes = std::u32string;
using CodeView = std::u32string_view;

// Stands for removed markup, so that the columns stay.
constexpr char32_t kRemoved = 0x200B;

bool is_digit(char32_t code) { return code >= '0' && code <= '9'; }
bool is_letter(char32_t code) {
  return (code >= 'a' && code <= 'z') || (code >= 'A' && code <= 'Z');
}
bool is_one_of(char32_t code, CodeView codes) { return codes.find(code) != CodeView::npos; }
char32_t code_at(CodeView line, std::size_t at) { return at < line.size() ? line[at] : U' '; }

// Chinese keyboards and word processors have their own kind of most characters.
char32_t plain_code(char32_t code) {
  constexpr char32_t kFullWidth = 0xFF01 - '!';
  if (code >= '!' + kFullWidth && code <= '~' + kFullWidth) return code - kFullWidth;
  if (code >= U'₀' && code <= U'₉') return code - U'₀' + '0';
  if (code >= 0x2000 && code <= 0x200A) return ' ';
  constexpr std::array<std::pair<CodeView, char32_t>, 11> kKinds = {{{U"\r\u00A0\u202F\u3000", ' '},
                                                                     {U"“”„", '"'},
                                                                     {U"‘’`", '\''},
                                                                     {U"、", ','},
                                                                     {U"。", '.'},
                                                                     {U"【", '['},
                                                                     {U"】", ']'},
                                                                     {U"⟨〈", '<'},
                                                                     {U"⟩〉", '>'},
                                                                     {U"│┃║", '|'},
                                                                     {U"–—−•", '-'}}};
  for (const auto& [codes, plain] : kKinds) {
    if (is_one_of(code, codes)) return plain;
  }
  return code >= 0x2500 && code <= 0x257F ? U'=' : code;  // the other lines of a box
}

// Returns the position after the options and arguments of a LaTeX command.
std::size_t after_arguments(CodeView line, std::size_t at, std::size_t count) {
  while (code_at(line, at) == '[' || (count > 0 && code_at(line, at) == '{')) {
    if (line[at] == '{') --count;
    for (int depth = 0; at < line.size();) {
      if (is_one_of(line[at], U"{[")) ++depth;
      if (is_one_of(line[at++], U"}]") && --depth == 0) break;
    }
  }
  return at;
}

// Returns the number of arguments that vanish with the command, or nullopt if it must stay.
std::optional<std::size_t> vanishing_arguments(CodeView name) {
  constexpr std::array<CodeView, 12> kWithOne = {
      U"end",   U"cline",  U"hhline",    U"cmidrule",  U"caption",  U"label",
      U"color", U"hspace", U"textcolor", U"cellcolor", U"rowcolor", U"colorbox"};
  constexpr std::array<CodeView, 14> kWithNone = {
      U"hline", U"toprule", U"midrule", U"bottomrule", U"centering", U"emph",  U"underline",
      U"bf",    U"fbox",    U"boxed",   U"quad",       U"item",      U"small", U"tabularnewline"};
  if (name == U"begin") return 3;
  if (std::count(kWithOne.begin(), kWithOne.end(), name) != 0) return 1;
  if (std::count(kWithNone.begin(), kWithNone.end(), name) != 0 || name.starts_with(U"text") ||
      name.starts_with(U"math"))
    return 0;
  return std::nullopt;
}

void remove_latex(Codes& line) {
  const auto remove = [&line](std::size_t from, std::size_t to) {
    for (; from < std::min(to, line.size()); ++from) line[from] = kRemoved;
  };
  for (std::size_t at = 0; at < line.size(); ++at) {
    if (line[at] == '%') remove(at, line.size());
    if (is_one_of(line[at], U"${}")) line[at] = kRemoved;
    if (line[at] == '~') line[at] = ' ';
    if (line[at] != '\\') continue;
    std::size_t end = at + 1;
    while (is_letter(code_at(line, end))) ++end;
    if (code_at(line, at + 1) == '\\') {
      remove(at, after_arguments(line, at + 2, 0));
    } else if (end == at + 1) {
      line[at] = kRemoved;
    } else if (const auto count =
                   vanishing_arguments(CodeView(line).substr(at + 1, end - at - 1))) {
      remove(at, after_arguments(line, end, *count));
    }
  }
}

// A star between two digits is no markup: 1*3 may mean three entries.
void remove_stars(Codes& line) {
  const Codes before = line;
  const auto beside = [&](std::size_t at) { return code_at(before, at); };
  for (std::size_t at = 0; at < line.size(); ++at) {
    const bool tight = is_digit(beside(at - 1)) && is_digit(beside(at + 1));
    const bool wide = is_digit(beside(at - 2)) && beside(at - 1) == ' ' && beside(at + 1) == ' ';
    if (line[at] == '*' && !tight && !wide) line[at] = kRemoved;
  }
}

void remove_apostrophes(Codes& line) {
  for (std::size_t at = 0; at < line.size(); ++at) {
    // "S1's log"
    if (CodeView(line).substr(at).starts_with(U"'s ")) line[at + 1] = kRemoved;
    if (is_one_of(line[at], U"'\uFEFF")) line[at] = kRemoved;
  }
}

bool only_draws(CodeView line) {
  const auto has = [line](CodeView part) { return line.find(part) != CodeView::npos; };
  const auto consists_of = [line](CodeView codes) {
    return line.find_first_not_of(codes) == CodeView::npos;
  };
  if (consists_of(U"-=+|:_~ \u200B") && (has(U"---") || has(U"==") || has(U"___") || has(U"~~~")))
    return true;
  return (consists_of(U"-+|:") && line.size() > 2) || consists_of(U"{[ ") || consists_of(U"}] ;");
}

Codes plain_line(std::string_view bytes) {
  Codes line;
  for (std::size_t at = 0; at < bytes.size(); at += characters::bytes_at(bytes, at).size()) {
    const characters::Character character = characters::character_at(bytes, at);
    line += character.bytes == 0 ? U'\uFFFD' : plain_code(character.code);
  }
  if (line.find_first_of(U"\\&$%") != Codes::npos) remove_latex(line);
  remove_stars(line);
  remove_apostrophes(line);
  // A full stop may end the line.
  const std::size_t last = line.find_last_not_of(U" \u200B");
  if (last != Codes::npos && line[last] == '.' && code_at(line, last - 1) != '.') line.resize(last);
  return line;
}

// A lone # in a cell stands for "index", and #1 is a name.
bool comment_begins(CodeView line, std::size_t at, bool first) {
  if (line.substr(at).starts_with(U"//")) return true;
  if (line[at] != '#') return false;
  const char32_t next = code_at(line, line.find_first_not_of(' ', at + 1));
  const char32_t after_digit = code_at(line, line.find_first_not_of(' ', at + 2));
  const bool name =
      is_digit(code_at(line, at + 1)) && (is_one_of(after_digit, U":,;\t|&[") ||
                                          (code_at(line, at + 2) == ' ' && is_digit(after_digit)));
  if (name || is_one_of(next, U",;\t|&")) return false;
  return first || code_at(line, at + 1) == ' ';
}

// Returns the sign that begins here, and its length.
std::pair<Sign, std::size_t> sign_in(CodeView rest) {
  if (rest.starts_with(U"->") || rest.starts_with(U"=>")) return {Sign::kColon, 2};
  if (rest.starts_with(U"<-")) return {Sign::kWord, 2};
  constexpr std::array<std::pair<CodeView, Sign>, 6> kSigns = {{{U",", Sign::kComma},
                                                                {U"\t;|&", Sign::kCellEnd},
                                                                {U":=→", Sign::kColon},
                                                                {U"[({<", Sign::kOpen},
                                                                {U"])}>", Sign::kClose},
                                                                {U"0123456789", Sign::kNumber}}};
  for (const auto& [codes, sign] : kSigns) {
    if (is_one_of(rest.front(), codes)) return {sign, 1};
  }
  return {Sign::kWord, 1};
}

Tokens split_line(CodeView line) {
  Tokens tokens;
  std::uint64_t blanks = 0, depth = 0;
  bool quoted = false, apart = true;
  for (std::size_t at = 0; at < line.size();) {
    if (is_one_of(line[at], U" \"\u200B")) {
      if (line[at] == ' ') ++blanks;
      if (line[at] == '"') quoted = !quoted;
      // Markup may stand within a name, as in S_{1}, but it parts two numbers.
      apart = apart || line[at] != kRemoved || tokens.back().sign == Sign::kNumber;
      ++at;
      continue;
    }
    if (apart && comment_begins(line, at, tokens.empty())) break;
    auto [sign, length] = sign_in(line.substr(at));
    const bool after_digit = !apart && tokens.back().sign == Sign::kNumber;
    if (after_digit && line[at] == '.' && is_digit(code_at(line, at + 1))) sign = Sign::kNumber;
    // In Chinese, no blank follows a sentence.
    if (!apart && is_letter(line[at]) && tokens.back().text.ends_with('.')) apart = true;
    if (sign == Sign::kClose && depth > 0) --depth;
    if (apart || sign != tokens.back().sign || (sign != Sign::kWord && sign != Sign::kNumber))
      tokens.push_back({sign, "", at + 1, blanks, quoted || depth > 0});
    if (sign == Sign::kOpen) ++depth;
    for (; length > 0; --length) characters::append_utf8(tokens.back().text, line[at++]);
    blanks = 0;
    apart = false;
  }
  return tokens;
}

// A dash right before a number is a minus, and one right after it joins two numbers.
void mark_dashes(Tokens& tokens) {
  for (std::size_t at = 0; at < tokens.size(); ++at) {
    const bool before = sign_at(tokens, at + 1) == Sign::kNumber && tokens[at + 1].blanks == 0;
    const bool after = sign_at(tokens, at - 1) == Sign::kNumber && tokens[at].blanks == 0;
    if (tokens[at].text.find_first_not_of("-_") == std::string::npos && !before && !after)
      tokens[at].sign = Sign::kDash;
  }
}

}  // namespace

Tokens tokens_of(std::string_view line) {
  // Excel may name its separator in a first line.
  if (line.starts_with("sep=") || line.starts_with("```")) return {};
  const Codes plain = plain_line(line);
  if (only_draws(plain)) return {};
  Tokens tokens = split_line(plain);
  mark_dashes(tokens);
  // Markdown's quotations and lists
  if (!tokens.empty() && tokens.front().text == ">") tokens.erase(tokens.begin());
  if (sign_at(tokens, 0) == Sign::kDash &&
      (sign_at(tokens, 1) == Sign::kWord || sign_at(tokens, 1) == Sign::kOpen))
    tokens.erase(tokens.begin());
  return tokens;
}

bool has_cells(TokenSpan line) {
  return any_in(line, [](const Token& token) { return ends_cell(token, true); });
}

std::string quotation(TokenSpan tokens) {
  constexpr std::size_t kMostQuoted = 40;
  std::string text;
  for (const Token& token : tokens) {
    if (text.size() > kMostQuoted) break;
    if (!text.empty() && token.blanks > 0) text += ' ';
    text += token.text == "\t" ? " " : token.text;
  }
  return characters::shortened(text, kMostQuoted);
}

}  // namespace drawn
