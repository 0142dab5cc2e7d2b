#include "app/teaching/lesson/front_matter.h"

#include <array>
#include <set>

#include "app/simulation/scenario/cursor.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"
#include "app/teaching/lesson/lines.h"

namespace lesson {
namespace {

constexpr std::uint64_t kMostMinutes = 600;
constexpr std::array<std::string_view, 4> kKeys = {"title", "goal", "minutes", "needs"};

// "; line 6 has a dash — (U+2014)": a word processor makes one of three.
std::string other_dashes(const std::vector<std::string_view>& lines, std::size_t begin) {
  for (std::size_t i = begin; i < lines.size(); ++i) {
    const std::string other = characters::first_meant_otherwise(lines[i]);
    const std::string meant = characters::as_meant(trimmed(lines[i]));
    const bool dashes = !meant.empty() && meant.find_first_not_of('-') == std::string::npos;
    if (dashes && !other.empty()) return "; line " + std::to_string(i + 1) + ", " + other;
  }
  return {};
}

struct Reader {
  std::vector<Complaint>& complaints;
  FrontMatter out;
  std::set<std::string, std::less<>> seen;

  void complain(std::size_t line, std::string what) {
    complaints.emplace_back(line, std::move(what));
  }

  void needs(std::size_t line, std::string_view value) {
    const std::string expected =
        "needs expects numbers of lessons, such as [01, 03], or []; found '" +
        std::string(characters::beginning(value, 40)) + "'";
    if (value.size() < 2 || value.front() != '[' || value.back() != ']') {
      complain(line, expected);
      return;
    }
    value = value.substr(1, value.size() - 2);
    if (trimmed(value).empty()) return;
    while (true) {
      const std::size_t comma = value.find(',');
      const auto number = scenario::to_number(trimmed(value.substr(0, comma)));
      if (!number) {
        complain(line, expected);
        return;
      }
      out.needs.push_back(*number);
      if (comma == std::string_view::npos) return;
      value.remove_prefix(comma + 1);
    }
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
    const std::size_t colon = text.find(':');
    if (key.empty() && colon == std::string_view::npos) {
      complain(number, "expected KEY: VALUE with the key title, goal, minutes or needs");
      return;
    }
    if (key.empty()) {
      key = characters::in_small_letters(trimmed(text.substr(0, colon)));
      behind = text.substr(colon + 1);
    }
    const std::string value(trimmed(characters::unquoted(trimmed(behind))));
    if (!seen.insert(key).second) {
      complain(number, key + " was given before");
    } else if (key == "title") {
      out.title = value;
    } else if (key == "goal") {
      out.goal = value;
    } else if (key == "minutes") {
      const auto minutes = scenario::to_number(value);
      if (!minutes || *minutes == 0 || *minutes > kMostMinutes) {
        complain(number, "minutes expects a number from 1 to " + std::to_string(kMostMinutes) +
                             ", found '" + value.substr(0, 40) + "'");
        return;
      }
      out.minutes = *minutes;
    } else if (key == "needs") {
      needs(number, value);
    } else {
      std::string what =
          "there is no key '" + key.substr(0, 40) + "'; there is title, goal, minutes, needs";
      const std::string_view near = scenario::nearest_word(key, {kKeys.begin(), kKeys.end()});
      if (!near.empty()) what += "; did you mean " + std::string(near) + "?";
      complain(number, what);
      return;
    }
    if (value.empty()) complain(number, key + " says nothing");
  }
};

}  // namespace

FrontMatter read_front_matter(std::string_view text, std::vector<Complaint>& complaints) {
  Reader reader{complaints, {}, {}};
  const std::vector<std::string_view> lines = lines_of(text);
  std::size_t begin = 0;
  while (begin < lines.size() && trimmed(lines[begin]).empty()) ++begin;
  if (begin == lines.size() || trimmed(lines[begin]) != "---") {
    const std::string other =
        begin == lines.size() ? "" : characters::first_meant_otherwise(lines[begin]);
    reader.complain(begin == lines.size() ? 1 : begin + 1,
                    "expected --- and then title, goal, minutes and needs: a lesson begins so" +
                        (other.empty() ? "" : "; " + other));
    return reader.out;
  }
  std::size_t end = begin + 1;
  while (end < lines.size() && trimmed(lines[end]) != "---") ++end;
  if (end == lines.size()) {
    reader.complain(begin + 1,
                    "no second --- ends what begins here" + other_dashes(lines, begin + 1));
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
