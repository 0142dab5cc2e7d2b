#include "app/explaining/script/line_error.h"

#include <algorithm>
#include <string>
#include <vector>

#include "app/explaining/script/completion.h"
#include "app/explaining/script/written_line.h"
#include "app/simulation/scenario/advice.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/other_words.h"
#include "app/simulation/scenario/parser.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"

namespace script {
namespace {

using words::phrase;

// A missing word is reported at the last one that is there.
std::string_view word_at_column(const WrittenWords& written, std::uint64_t column) {
  if (written.words.empty()) return written.line;
  if (column == 0) return written.code;
  std::size_t at = 0;
  for (; column > 1 && at < written.line.size(); --column)
    at += characters::bytes_at(written.line, at).size();
  for (const std::string_view word : written.words) {
    if (at < written.offset_of(word) + word.size()) return word;
  }
  return written.words.back();
}

bool is_good_line(const std::string& line) {
  return first_statement(line) && scenario::parse_script(line, "", sim::kMaxNodes);
}

// Returns the key of a `set` line if no option has that name. Empty otherwise.
std::string_view unknown_option_in(const WrittenWords& written) {
  const auto statement = first_statement(written.line);
  const auto* const set =
      statement ? std::get_if<sim::SetOption>(std::get_if<sim::Command>(&statement->what))
                : nullptr;
  if (set == nullptr) return {};
  for (const sim::OptionValue& option : sim::option_values({}, raft::kNoNode)) {
    if (option.key == set->key) return {};
  }
  const auto key = std::find(written.words.begin(), written.words.end(), set->key);
  return key == written.words.end() ? written.code : *key;
}

// Replaces the wrong word by a similar one that fits there. Returns "" if that does not help.
std::string with_typo_mended(const WrittenWords& written, std::string_view wrong) {
  const std::size_t at = written.offset_of(wrong);
  const Completion fits = complete(written.line.substr(0, at), {.in_file = true});
  std::vector<std::string_view> known;
  for (const std::string_view candidate : fits.candidates) {
    // Any node's name is close to any other.
    if (candidate.find_first_of("123456789") == std::string_view::npos)
      known.push_back(candidate.substr(at - fits.start));
  }
  const std::string_view near = scenario::nearest_word(wrong, known);
  const std::string mended = written.with(wrong, near);
  return !near.empty() && is_good_line(mended) ? mended : "";
}

// Replaces look-alikes such as curly quotes by what was meant.
std::string with_plain_signs(std::string_view code) {
  std::string plain;
  for (std::size_t at = 0; at < code.size(); at += characters::bytes_at(code, at).size()) {
    const characters::Meant meant = characters::meant_by(characters::character_at(code, at).code);
    plain += meant.name.empty() ? characters::bytes_at(code, at) : meant.ascii;
  }
  return plain;
}

// Puts a blank before a comment that touches the last word. Returns "" if that does not help.
std::string with_comment_apart(const WrittenWords& written) {
  const std::size_t sign = written.code.find('#');
  if (sign == std::string_view::npos || !is_good_line(std::string(written.code.substr(0, sign))))
    return "";
  return std::string(written.line).insert(written.offset_of(written.code) + sign, " ");
}

std::size_t words_with_digits(std::string_view code) {
  const WrittenWords written(code);
  return static_cast<std::size_t>(
      std::count_if(written.words.begin(), written.words.end(), [](std::string_view word) {
        return word.find_first_of("0123456789") != std::string_view::npos;
      }));
}

std::string mended_line(const WrittenWords& written, std::string_view wrong) {
  constexpr std::size_t kLongestMended = 2000;
  if (written.words.empty() || written.line.size() > kLongestMended) return "";
  const std::string code(written.code);
  // The line is only in the wrong place.
  if (is_good_line(code)) return "";
  if (std::string apart = with_comment_apart(written); !apart.empty()) return apart;
  std::vector<std::string> guesses;
  if (scenario::lex(code).error) {
    guesses = {with_plain_signs(code), code + "\""};
  } else if (wrong.data() != written.code.data()) {
    if (std::string mended = with_typo_mended(written, wrong); !mended.empty()) return mended;
  } else if (const std::string verb = scenario::mistyped_verb(std::string(wrong));
             !verb.empty() && scenario::usual_verb(std::string(wrong)).doubt.empty()) {
    guesses = {verb + code.substr(wrong.size())};
  }
  // An offer may drop the wrong word, but no further node or number.
  if (const std::string likely = scenario::likely_meaning(code, nullptr);
      words_with_digits(likely) + 1 >= words_with_digits(code))
    guesses.push_back(likely);
  if (written.words.size() == 1) guesses.push_back(scenario::example_of(code, nullptr));
  const auto good = std::find_if(guesses.begin(), guesses.end(), is_good_line);
  return good == guesses.end() ? "" : written.with(written.code, *good);
}

// Returns the new word if only `wrong` has changed, and otherwise the whole new line.
std::string_view changed_part(const WrittenWords& written, std::string_view wrong,
                              const WrittenWords& mended) {
  for (const std::string_view word : mended.words) {
    if (written.with(wrong, word) == mended.line) return word;
  }
  return mended.code;
}

bool lacks_command(const WrittenWords& written) {
  if (written.words.empty() || scenario::lex(written.line).error) return false;
  const scenario::UsualWords verb = scenario::usual_verb(characters::as_meant(written.words[0]));
  return verb.doubt.empty() && scenario::example_of(verb.text, nullptr).empty();
}

}  // namespace

LineError line_error(std::string_view line, const scenario::SyntaxError& error) {
  if (line.size() > 1 && line.ends_with('\r')) line.remove_suffix(1);
  const WrittenWords written(line);
  const std::string_view option = unknown_option_in(written),
                         wrong = option.empty() ? word_at_column(written, error.column) : option;
  LineError out{.begin = written.offset_of(wrong), .mended = mended_line(written, wrong)};
  out.end = out.begin + wrong.size();
  out.offer = changed_part(written, wrong, WrittenWords(out.mended));
  const bool one_word = !out.offer.empty() && out.offer.find(' ') == std::string::npos;
  if (!out.mended.empty() && out.mended == with_comment_apart(written)) {
    out.message = phrase("A comment needs a blank before its #.");
    out.offer = std::string(WrittenWords(out.mended).words.back()) + " #";
  } else if (!option.empty()) {
    out.message = phrase("There is no such option.");
  } else if (!error.expected.empty()) {
    out.message = phrase("Expected {1}.", error.expected);
  } else if (error.column != 0 && wrong.data() == written.code.data() && lacks_command(written) &&
             (one_word || out.offer.empty())) {
    out.message = one_word ? phrase("Expected a command. Did you mean {1}?", out.offer)
                           : phrase("Expected a command, such as tick, put, crash or expect.");
  } else {
    out.message = error.is_question() ? error.message : phrase("{1}.", error.message);
    // A message may begin with a word of the line, which keeps its spelling.
    const std::string english = error.message.english(),
                      first = english.substr(0, english.find_first_of(" :"));
    if (std::count(written.words.begin(), written.words.end(), first) == 0)
      out.message = out.message.capitalised();
  }
  return out;
}

}  // namespace script
