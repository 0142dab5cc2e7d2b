#include "app/support/characters/meant.h"

#include <gtest/gtest.h>

namespace characters {
namespace {

TEST(Meant, SaysWhatWasMeantAndWhere) {
  EXPECT_EQ(named(meant_by(U'“')), "a curly quote “ (U+201C)");
  EXPECT_EQ(first_meant_otherwise("中 a–b"), "column 4 has a dash – (U+2013)");
  EXPECT_EQ(first_meant_otherwise("a\u00A0b"), "column 2 has a no-break space (U+00A0)");
  EXPECT_EQ(first_meant_otherwise("plain, with 中文 and é"), "");
}

TEST(Meant, AWordIsReadAsItWasMeant) {
  EXPECT_EQ(as_meant("Ｎ１"), "n1");
  EXPECT_EQ(as_meant("n1→N2"), "n1->n2");
  EXPECT_EQ(as_meant("\uFEFFtick"), "tick");
  EXPECT_EQ(as_meant("中\xFF"), "中\xFF");
  EXPECT_EQ(with_plain_blanks("put\u3000中\u00A0b"), "put 中 b");
}

TEST(Meant, AMessageNamesWhatItQuotes) {
  EXPECT_EQ(explained("there is no mistake 'vote–twice'; see there"),
            "there is no mistake 'vote–twice'; see there; it has a dash – (U+2013)");
  for (const char* message : {"Q: … is missing", "found 'a long word…'", "a node's – or n's –",
                              "has a dash – (U+2013) '–'", "not 'closed –"}) {
    EXPECT_EQ(explained(message), message);
  }
}

TEST(Meant, ALabelMayHaveOtherLettersAndAnotherColon) {
  for (std::string_view text : {"title: x", "Title： x", "TITLE: x"}) {
    EXPECT_TRUE(take_label(text, "title")) << text;
    EXPECT_EQ(text, " x");
  }
  for (std::string_view text : {"title", "titles: x", "title x", "", "my title: x"}) {
    const std::string_view before = text;
    EXPECT_FALSE(take_label(text, "title")) << text;
    EXPECT_EQ(text, before);
  }
}

TEST(Meant, WhatDoesNotShowIsNoPartOfALine) {
  EXPECT_EQ(shown_part("\u00A0 \u200E\va b\u3000\t\uFEFF"), "a b");
  EXPECT_EQ(shown_part("\u2028 \u200B\f"), "");
  EXPECT_EQ(shown_part(""), "");
  EXPECT_EQ(shown_part(" \xFF "), "\xFF");
}

TEST(Meant, QuotesOfOneKindEncloseEachOther) {
  EXPECT_EQ(unquoted("“a ‘b’ c”"), "a ‘b’ c");
  EXPECT_EQ(unquoted("„a“"), "a");
  EXPECT_EQ(unquoted("'a'"), "a");
  EXPECT_EQ(unquoted("\"a"), "\"a");
  EXPECT_EQ(unquoted("“a” b"), "“a” b");
  std::string_view line = "「my file.md」 5";
  EXPECT_EQ(take_quoted(line), "my file.md");
  EXPECT_EQ(line, " 5");
  EXPECT_EQ(take_quoted(line), "");
}

}  // namespace
}  // namespace characters
