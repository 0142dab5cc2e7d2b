// Searching a text, and editing its lines, at the edges.
#include <gtest/gtest.h>

#include "app/support/characters/line_edits.h"
#include "app/support/characters/text_search.h"

namespace characters {
namespace {

PlainText text_with(std::string_view words, TextRange selection = {}) {
  PlainText text;
  text.follow(words);
  text.select(selection);
  return text;
}

TEST(TextSearch, TakesEverySignAsItIs) {
  const PlainText text = text_with("a.*b [x] \\n %s\n\n中文 \xFF AAA.*");
  const std::vector<std::pair<std::string, std::size_t>> counts = {
      {".*", 2}, {"[x]", 1},  {"\\n", 1}, {"%s", 1}, {"文", 1}, {"aa", 1},
      {"A", 4},  {"\xFF", 1}, {"(", 0},   {"^a", 0}, {"", 0}};
  TextSearch search;
  for (const auto& [sought, count] : counts) {
    search.follow(text, sought);
    EXPECT_EQ(search.matches().size(), count) << sought;
  }
  search.follow(text, "文");
  EXPECT_EQ(search.matches().front(), (TextRange{{2, 3}, {2, 6}}));
}

TEST(TextSearch, ReplacesAHundredThousandLinesInOneStepUnlessTheTextGetsTooLong) {
  std::string before, after;
  for (int i = 0; i < 100'000; ++i) {
    before += "get x\n";
    after += "get xx\n";
  }
  PlainText text = text_with(before);
  TextSearch search;
  search.follow(text, "x");
  EXPECT_FALSE(search.replace_all(text, "xx", after.size() - 1));
  EXPECT_TRUE(text.text() == before);
  EXPECT_TRUE(search.replace_all(text, "xx", after.size()));
  EXPECT_TRUE(text.text() == after);
  text.undo();
  EXPECT_TRUE(text.text() == before);
}

TEST(LineEdits, KeepTheEndOfTheText) {
  for (const std::string end : {"", "\n"}) {
    PlainText text = text_with("a\nb\nc" + end, {{0, 0}, {2, 0}});
    EXPECT_FALSE(move_lines(text, -1));
    EXPECT_TRUE(move_lines(text, 1));
    EXPECT_FALSE(move_lines(text, 1));
    EXPECT_EQ(text.text(), "c\na\nb" + end);
    duplicate_lines(text, 1);
    EXPECT_EQ(text.text(), "c\na\nb\na\nb" + end);
    delete_lines(text);
    EXPECT_EQ(text.text(), "c\na\nb" + end);
  }
  PlainText empty;
  EXPECT_FALSE(move_lines(empty, 1) || move_lines(empty, -1));
  delete_lines(empty);
  EXPECT_EQ(empty.text(), "");
}

}  // namespace
}  // namespace characters
