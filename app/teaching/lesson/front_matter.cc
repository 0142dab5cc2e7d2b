#include "app/teaching/lesson/front_matter.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>

#include "app/simulation/scenario/cursor.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/shortened.h"
#include "app/support/characters/unicode.h"
#include "app/teaching/lesson/lines.h"

namespace lesson {
namespace {

constexpr std::uint64_t kMostMinutes = 600;
constexpr std::array<std::string_view, 10> kKeys = {
    "title", "goal", "minutes", "needs", "short", "idea", "picture", "names", "beats", "close-ups"};

// Returns a hint if a line looks like `---` but has other dashes, as word processors write them.
std::string other_dashes(const std::vector<std::string_view>& lines, std::size_t begin) {
  for (std::size_t i = begin; i < lines.size(); ++i) {
    const std::string other = characters::first_meant_otherwise(lines[i]);
    const std::string meant = characters::as_meant(trimmed(lines[i]));
    const bool dashes = !meant.empty() && meant.find_first_not_of('-') == std::string::npos;
    if (dashes && !other.empty()) return "; line " + std::to_string(i + 1) + ", " + other;
  }
  return {};
}

// Reads a value in quotes as YAML does, with a comment after it. Between single quotes, '' is a
// quote. Between double quotes, \" is a quote and \\ a backslash. Returns nullopt for anything
// else.
std::optional<std::string> quoted_value_in(std::string_view written) {
  if (!written.starts_with('"') && !written.starts_with('\'')) return std::nullopt;
  const char quote = written.front(), escape = quote == '"' ? '\\' : quote;
  std::string value;
  for (std::size_t i = 1; i < written.size(); ++i) {
    const std::string_view rest = written.substr(i + 1);
    if (written[i] == escape && (rest.starts_with(quote) || rest.starts_with(escape))) {
      ++i;
    } else if (written[i] == quote) {
      const bool ends = rest.empty() || (rest.front() == ' ' && trimmed(rest).starts_with("# "));
      return ends ? std::optional(value) : std::nullopt;
    }
    value += written[i];
  }
  return std::nullopt;
}

std::string value_in(std::string_view written) {
  return quoted_value_in(written).value_or(std::string(characters::unquoted(written)));
}

struct Reader {
  std::vector<Complaint>& complaints;
  FrontMatter out;
  std::set<std::string, std::less<>> seen;

  void complain(std::size_t line, std::string what) {
    complaints.emplace_back(line, std::move(what));
  }

  void needs(std::size_t line, std::string_view value) {
    const auto fail = [&] {
      complain(line, "needs expects numbers of lessons, such as [01, 03], or []; found '" +
                         std::string(characters::beginning(value, 40)) + "'");
    };
    if (!value.starts_with('[') || !value.ends_with(']')) return fail();
    const std::string_view list = trimmed(value.substr(1, value.size() - 2));
    if (list.empty()) return;
    for (const std::string_view item : split_at_commas(list)) {
      const auto number = scenario::to_number(item);
      if (!number) return fail();
      out.needs.push_back(*number);
    }
  }

  // A name must fit into its node's circle.
  void names(std::size_t line, std::string_view value) {
    constexpr std::size_t kLongestName = 3;
    while (!value.empty()) {
      std::string name(take_word(value));
      if (characters::columns_of(name) > kLongestName ||
          std::count(out.names.begin(), out.names.end(), name) > 0)
        return complain(line,
                        "names expects different names of at most 3 letters, as in: S1 S2 S3");
      out.names.push_back(std::move(name));
    }
  }

  void picture(std::size_t line, std::string_view value) {
    const std::string_view view = take_word(value);
    const auto step = scenario::to_number(value);
    if ((view != "ring" && view != "logs") || !step || *step == 0)
      return complain(line, "picture expects ring or logs and the number of a step, as in: ring 3");
    out.card.logs = view == "logs";
    out.card.step = static_cast<std::size_t>(std::min<std::uint64_t>(*step, UINT16_MAX));
  }

  void line(std::size_t number, std::string_view raw) {
    const std::string whole = characters::with_plain_blanks(raw);
    const std::string_view text = trimmed(whole);
    if (text.empty() || text.front() == '#') return;
    std::string_view behind = text;
    std::string key;
    for (const std::string_view known : kKeys) {
      if (key.empty() && characters::take_label(behind, known)) key = known;
    }
    if (key.empty()) {
      const std::size_t colon = text.find(':');
      if (colon == std::string_view::npos)
        return complain(number, "expected KEY: VALUE with the key title, goal, minutes or needs");
      key = characters::in_small_letters(trimmed(text.substr(0, colon)));
      behind = text.substr(colon + 1);
    }
    const std::string value(trimmed(value_in(trimmed(behind))));
    if (!seen.insert(key).second) {
      complain(number, key + " was given before");
    } else if (key == "title") {
      out.title = value;
    } else if (key == "goal") {
      out.goal = value;
    } else if (key == "minutes") {
      const auto minutes = scenario::to_number(value);
      if (!minutes || *minutes == 0 || *minutes > kMostMinutes) {
        return complain(number, "minutes expects a number from 1 to " +
                                    std::to_string(kMostMinutes) + ", found '" +
                                    characters::shortened(value, 40) + "'");
      }
      out.minutes = *minutes;
    } else if (key == "needs") {
      needs(number, value);
    } else if (key == "short") {
      out.card.title = value;
    } else if (key == "idea") {
      out.card.idea = value;
    } else if (key == "picture") {
      picture(number, value);
    } else if (key == "names") {
      names(number, value);
    } else if (key == "beats" || key == "close-ups") {
      const std::string word = characters::in_small_letters(value);
      if (word != "yes" && word != "no") return complain(number, key + " expects yes or no");
      (key == "beats" ? out.beats : out.close_ups) = word == "yes";
    } else {
      std::string what = "there is no key '" + characters::shortened(key, 40) +
                         "'; there is title, goal, minutes, needs, short, idea, picture, names, "
                         "beats, close-ups";
      const std::string_view near = scenario::nearest_word(key, {kKeys.begin(), kKeys.end()});
      if (!near.empty()) what += "; did you mean " + std::string(near) + "?";
      return complain(number, what);
    }
    if (value.empty()) complain(number, key + " says nothing");
  }
};

}  // namespace

std::vector<std::string> errors_of(const std::string& file, std::vector<Complaint> complaints) {
  std::stable_sort(complaints.begin(), complaints.end(),
                   [](const Complaint& a, const Complaint& b) { return a.first < b.first; });
  std::vector<std::string> out;
  for (const auto& [line, what] : complaints) {
    const bool column = !what.empty() && what[0] >= '0' && what[0] <= '9';
    out.push_back(file + ":" + std::to_string(line) + (column ? ":" : ": ") +
                  characters::explained(what));
  }
  return out;
}

FrontMatter read_front_matter(std::string_view text, std::vector<Complaint>& complaints) {
  Reader reader{complaints, {}, {}};
  const std::vector<std::string_view> lines = lines_of(text);
  std::size_t begin = 0;
  while (begin < lines.size() && trimmed(lines[begin]).empty()) ++begin;
  if (begin == lines.size() || trimmed(lines[begin]) != "---") {
    const std::string other =
        begin == lines.size() ? "" : characters::first_meant_otherwise(lines[begin]);
    reader.complain(
        begin == lines.size() ? 1 : begin + 1,
        "expected --- and then title, goal, minutes and needs: every lesson begins with them" +
            (other.empty() ? "" : "; " + other));
    return reader.out;
  }
  std::size_t end = begin + 1;
  while (end < lines.size() && trimmed(lines[end]) != "---") ++end;
  if (end == lines.size()) {
    reader.complain(begin + 1, "the header that begins here has no closing ---" +
                                   other_dashes(lines, begin + 1));
    return reader.out;
  }
  reader.out.lines = end + 1;
  for (std::size_t i = begin + 1; i < end; ++i) reader.line(i + 1, lines[i]);
  for (const std::string_view key : {"title", "goal", "minutes"}) {
    if (!reader.seen.contains(key)) reader.complain(begin + 1, std::string(key) + " is missing");
  }
  return reader.out;
}

}  // namespace lesson
