#include "app/addons/own_raft/readers/pattern.h"

#include <gtest/gtest.h>

namespace check_test {
namespace {

// What each name caught, by their order in the pattern; "-" for none. Empty: no match.
std::string caught(const std::string& pattern, const std::string& text) {
  const auto compiled = check::Pattern::compile(pattern);
  if (!compiled) return compiled.error().message;
  const auto found = compiled->find(text);
  if (!found) return "";
  std::string out = "yes";
  for (const auto& group : *found) out += " " + std::string(group.value_or("-"));
  return out;
}

TEST(Pattern, CatchesWhatItSays) {
  const std::vector<std::vector<std::string>> cases = {
      {"b+", "aabbb", "yes"},
      {"^b", "ab", ""},
      {"(?<x>a|ab)(?<y>c|bcd)(?<z>d*)", "abcd", "yes a bcd "},
      {"(?<x>.*)(?<y>\\d+)", "a123", "yes a12 3"},
      {"(?<x>.*?)(?<y>\\d+)", "a123", "yes a 123"},
      {"(?:T:?|term )(?<term>\\d+)", "in term 17.", "yes 17"},
      {"(?<n>\\d+)th|term (?<n>\\d+)", "term 4", "yes 4"},
      {"(?<n>\\d+)th|term (?<n>\\d+)", "the 5th", "yes 5"},
      {"x{2}y{1,}z{0,2}$", "xxyyzz", "yes"},
      {"x{3}", "xx", ""},
      {"^(a?){3}a{3}$", "aaa", "yes"},
      {"(?:a*)*b", "aaab", "yes"},
      {"\\bS(?<n>\\d)\\b", "LOGS1 S2", "yes 2"},
      {"[^\\d\\s]+$", "12 ab", "yes"},
      {"[a-c-]+", "-", "yes"},
      {"[]a]", "]", "yes"},
      {"\\{\"x\":\\[(?<list>[^\\]]*)\\]", "{\"x\":[1,2]}", "yes 1,2"},
      {"", "anything", "yes"},
      {"a|", "b", "yes"},
      {"(?i)LEADS (?<n>[[:digit:]]+)", "leads 12", "yes 12"},
      {"^任期.(?<n>\\d)", "任期为7", "yes 7"},
      {"任期[:：](?<n>\\d)", "任期：7", "yes 7"},
      {"任期\\：(?P<n>\\d)", "任期：7", "yes 7"},
      {"[(?<x>)]+(?<y>a)", "(?<x>)a", "yes a"},
      {"\\Q(?<x>\\E(?<y>a)", "(?<x>a", "yes a"},
      {"(?<x>a)?(?<y>b*)", "", "yes - "},
      // Bytes that are not UTF-8, as a log in Latin-1 has them.
      {"^(?<x>.*) 为 (?<y>\\d)$", "gr\xFCn 为 3", "yes gr\xFCn 3"},
      {"gr\xFCn (?<n>\\d)", "gr\xFCn 3", "yes 3"},
      {"gr\xFCn", "gr\xE4n", ""},
  };
  for (const auto& c : cases) EXPECT_EQ(caught(c[0], c[1]), c[2]) << c[0] << " on " << c[1];
}

TEST(Pattern, WhatIsWrongIsSaidWithItsPlace) {
  const std::vector<std::vector<std::string>> cases = {
      {"a(b", "expected ')' (character 4)"},
      {"a)b", "')' without '(' (character 2)"},
      {"*a", "no argument for repetition operator: *"},
      {"a**", "bad repetition operator: **"},
      {"a{2,1}", "invalid repetition size: {2,1}"},
      {"a{1001}", "invalid repetition size: {1001}"},
      {"[ab", "expected ']' (character 4)"},
      {"\\q", "invalid escape sequence: \\q"},
      {"任(?=a)",
       "a pattern cannot look ahead or behind; a `skip` rule can leave lines out (character 2)"},
      {"(?<Term>a)", "a name may have lowercase letters, digits and '_' (character 4)"},
      {"(?<x>?:a)", "nothing to repeat (character 6)"},
      {"(a{1000}){1000}", "invalid repetition size: {1000}"},
      {std::string(60, '('), "the groups are nested too deeply (character 51)"},
  };
  for (const auto& c : cases) EXPECT_EQ(caught(c[0], ""), c[1]) << c[0];
}

// Each of these takes for ever where ways are tried one after the other.
TEST(Pattern, NoPatternTakesForEver) {
  const std::string many(4000, 'a');
  EXPECT_EQ(caught("^(a+)+$", many + "!"), "");
  EXPECT_EQ(caught("(a|a)*b", many), "");
  EXPECT_EQ(caught("(.*)(.*)(.*)(.*)(.*)x$", many), "");
  EXPECT_EQ(caught("^" + std::string(60, '(') + "a", many),
            "the groups are nested too deeply (character 52)");
}

}  // namespace
}  // namespace check_test
