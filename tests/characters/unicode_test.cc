#include "app/support/characters/unicode.h"

#include <gtest/gtest.h>
#include "app/support/characters/shortened.h"

namespace characters {
namespace {

TEST(Unicode, EveryCodePointReadsBackAsItWasWritten) {
  std::size_t wrong = 0;
  for (char32_t code = 0; code <= 0x10FFFF; ++code) {
    if (code >= 0xD800 && code <= 0xDFFF) continue;
    std::string text;
    append_utf8(text, code);
    const Character character = character_at(text, 0);
    if (character.code != code || character.bytes != text.size()) ++wrong;
  }
  EXPECT_EQ(wrong, 0u);
  std::string text;
  append_utf8(text, U'é');
  append_utf8(text, U'中');
  append_utf8(text, U'🎉');
  EXPECT_EQ(text, "é中🎉");
}

TEST(Unicode, WhatIsNoUtf8IsTakenByteByByte) {
  for (const std::string_view text : {
           "\x80",              // goes on with what nothing began
           "\xC0\xAF",          // overlong
           "\xE0\x80\xAF",      // overlong
           "\xED\xA0\x80",      // a surrogate
           "\xF4\x90\x80\x80",  // behind the last
           "\xF8\x88\x80\x80",  // of five bytes
           "\xE4\xB8",          // cut off
           "\xE4\xB8z",         // goes on with a letter
       }) {
    EXPECT_EQ(character_at(text, 0).bytes, 0u)
        << unicode_escape(static_cast<unsigned char>(text[0]));
    EXPECT_EQ(bytes_at(text, 0), text.substr(0, 1));
  }
  EXPECT_EQ(bytes_at("a中b", 1), "中");
}

TEST(Unicode, MarksOfDirectionAreUnseen) {
  for (const char32_t code : std::initializer_list<char32_t>{
           0x07, 0x7F, 0x9B, 0x061C, 0x200E, 0x200F, 0x2028, 0x202E, 0x2066, 0x206F, 0xFEFF}) {
    EXPECT_TRUE(is_unseen(code)) << unicode_escape(code);
  }
  for (const char32_t code : U"a é中“") EXPECT_TRUE(code == 0 || !is_unseen(code));
  EXPECT_EQ(unicode_escape(0x202E), "\\u202e");
}

TEST(Unicode, SmallLettersAreThoseOfAscii) {
  EXPECT_EQ(in_small_letters("AZ az 09 É"), "az az 09 É");
}

TEST(Unicode, ABeginningHasWholeCharacters) {
  EXPECT_EQ(beginning("abc", 2), "ab");
  EXPECT_EQ(beginning("a\u4e2db", 3), "a");
  EXPECT_EQ(beginning("a\u4e2db", 4), "a\u4e2d");
  EXPECT_EQ(beginning("a", 40), "a");
}

TEST(Shortened, CutsBetweenCharacters) {
  const std::string text = "aé中😀";
  std::string all;
  for (std::size_t bytes = 0; bytes <= text.size(); ++bytes) all += shortened(text, bytes) + " ";
  EXPECT_EQ(all, "… a… a… aé… aé… aé… aé中… aé中… aé中… aé中… aé中😀 ");
  EXPECT_EQ(shortened("ab\x80\x80\x80\x80\x80\x80", 7), "a…") << "digests depend on this";
}

}  // namespace
}  // namespace characters
