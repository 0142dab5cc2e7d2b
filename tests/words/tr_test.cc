#include "app/support/words/tr.h"

#include <gtest/gtest.h>

namespace words {
namespace {

TEST(Tr, EnglishIsItself) {
  EXPECT_EQ(tr("Logs"), "Logs");
  EXPECT_EQ(tr("term {1}, {2}", 4, "n2"), "term 4, n2");
}

TEST(Tr, ChineseOrdersAsItLikes) {
  const LanguageScope chinese(Language::kChinese);
  EXPECT_EQ(tr("Logs"), "日志");
  EXPECT_EQ(tr("{1}, {2} of term {3}", "n2", "领导者", 4), "n2，任期 4 的领导者");
  EXPECT_EQ(tr("not in the table"), "not in the table");
}

TEST(Tr, WhatIsPutInStaysAsItIs) {
  // A key of somebody's that looks like a place, or like a word of the table.
  EXPECT_EQ(tr("saved {1}", "{1}{2}"), "saved {1}{2}");
  const LanguageScope chinese(Language::kChinese);
  EXPECT_EQ(tr("saved {1}", "Logs"), "已保存 Logs");
}

TEST(Tr, TheScopeGivesBackWhatWas) {
  {
    const LanguageScope chinese(Language::kChinese);
    EXPECT_EQ(language(), Language::kChinese);
  }
  EXPECT_EQ(language(), Language::kEnglish);
  EXPECT_EQ(find_language("zh"), Language::kChinese);
  EXPECT_EQ(find_language("de"), std::nullopt);
  EXPECT_EQ(language_name(*find_language("en")), "en");
}

}  // namespace
}  // namespace words
