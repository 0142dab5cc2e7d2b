#include "app/simulation/scenario/lexer.h"

#include <gtest/gtest.h>

#include "app/simulation/scenario/text.h"

namespace scenario {
namespace {

// Tokens as "word|"quoted"|{", to be read at a glance.
std::string shown(std::string_view line) {
  const LexedLine lexed = lex(line);
  if (lexed.error) {
    return std::to_string(lexed.error->column) + ": " + lexed.error->message.english();
  }
  std::string out;
  for (const Token& token : lexed.tokens) {
    if (!out.empty()) out += "|";
    out += token.kind == TokenKind::kQuoted ? scenario::in_quotes(token.text) : token.text;
  }
  return out;
}

std::uint64_t error_column(std::string_view line) {
  const LexedLine lexed = lex(line);
  return lexed.error ? lexed.error->column : 0;
}

TEST(Lexer, SplitsAtBlanks) {
  EXPECT_EQ(shown("  put\tx   1 "), "put|x|1");
  EXPECT_EQ(shown(""), "");
  EXPECT_EQ(shown(" \t "), "");
}

TEST(Lexer, TakesOneTrailingCarriageReturnAsLineEnd) {
  EXPECT_EQ(shown("tick 5\r"), "tick|5");
  EXPECT_EQ(error_column("tick\r5"), 5u);
}

TEST(Lexer, CommentsBeginAtLineStartOrBehindABlank) {
  EXPECT_EQ(shown("# all"), "");
  EXPECT_EQ(shown("tick # rest \"unclosed"), "tick");
  EXPECT_EQ(shown("put a#b 1"), "put|a#b|1");
  EXPECT_EQ(shown("say \"# no comment\""), "say|\"# no comment\"");
}

TEST(Lexer, BracketsAreTokensOfTheirOwn) {
  EXPECT_EQ(shown("{n1 n2}{n3}"), "{|n1|n2|}|{|n3|}");
  EXPECT_EQ(shown("not(leader any)"), "not|(|leader|any|)");
  EXPECT_EQ(shown("\"{\" \")\""), "\"{\"|\")\"");
  EXPECT_EQ(shown("(\"v\")"), "(|\"v\"|)");
}

TEST(Lexer, ReadsEscapes) {
  const LexedLine lexed = lex(R"(put "\"\\\n\t\x00\xfF" "")");
  ASSERT_EQ(lexed.tokens.size(), 3u);
  EXPECT_EQ(lexed.tokens[1].text, std::string("\"\\\n\t\0\xFF", 6));
  EXPECT_EQ(lexed.tokens[2].text, "");
  EXPECT_EQ(lexed.tokens[2].kind, TokenKind::kQuoted);
}

TEST(Lexer, CountsColumnsInCharacters) {
  const LexedLine lexed = lex("put \"日本語\" x");
  ASSERT_EQ(lexed.tokens.size(), 3u);
  EXPECT_EQ(lexed.tokens[1].column, 5u);
  EXPECT_EQ(lexed.tokens[2].column, 11u);
  EXPECT_EQ(lexed.end_column, 12u);
  EXPECT_EQ(error_column("put 日本\"x"), 7u);
}

TEST(Lexer, NamesTheErrorsAndTheirPlaces) {
  struct Case {
    std::string_view line;
    std::string_view error;
  };
  for (const Case& c : {
           Case{"put a\"b 1", "6: a quote inside a bare word; quote the whole word: \"…\""},
           Case{"put a\\b 1", "6: a backslash inside a bare word; quote the whole word: \"…\""},
           Case{"put \\x41 1", "5: a backslash inside a bare word; quote the whole word: \"…\""},
           Case{"put \"a\"b 1", "8: expected a space after the closing quote"},
           Case{"put \"a\"\"b\" 1", "8: expected a space after the closing quote"},
           Case{"say \"a\"# c", "8: expected a space before the comment"},
           Case{"partition {n1}# c", "15: expected a space before the comment"},
           Case{"expect (up n1)# c", "15: expected a space before the comment"},
           Case{"say \"a", "5: this quote is not closed on its line"},
           Case{"say \"a\\\"", "5: this quote is not closed on its line"},
           Case{"say \"\\q\"", "6: expected \\\", \\\\, \\n, \\t or \\xHH"},
           Case{"say \"\\x4\"", "6: expected two hexadecimal digits after \\x"},
           Case{"put \xFF 1",
                "5: this byte is not UTF-8; write it as \\xHH inside quotes, or save the file in "
                "UTF-8"},
           Case{"say \"\xC0\x80\"",
                "6: this byte is not UTF-8; write it as \\xHH inside quotes, or save the file in "
                "UTF-8"},
       }) {
    EXPECT_EQ(shown(c.line), c.error) << c.line;
  }
}

// As word processors, web pages and Chinese keyboards have them.
TEST(Lexer, BlanksOfAllKindsPartWords) {
  EXPECT_EQ(shown("put\u00A0x\u3000\u2009 1\u202F# c"), "put|x|1");
  EXPECT_EQ(shown("put \"a\u00A0b\" 1"), "put|\"a\u00A0b\"|1");
}

TEST(Lexer, WhatLooksLikeAnotherCharacterStandsInQuotes) {
  struct Case {
    std::string_view line;
    std::string_view error;
  };
  for (
      const Case& c : {
          Case{
              "put x “a b”",
              "7: a curly quote “ (U+201C) in a bare word; write \" or, if it belongs there, quote "
              "the whole word: \"…\""},
          Case{
              "put x don’t",
              "10: a curly quote ’ (U+2019) in a bare word; write ' or, if it belongs there, quote "
              "the whole word: \"…\""},
          Case{"put x –5",
               "7: a dash – (U+2013) in a bare word; write - or, if it belongs there, quote the "
               "whole word: \"…\""},
          Case{"put x １",
               "7: a full-width character １ (U+FF11) in a bare word; write 1 or, if it belongs "
               "there, quote the whole word: \"…\""},
          Case{"put x a\u200Bb",
               "8: a zero-width space (U+200B) in a bare word; delete it, or quote the word"},
          Case{"put x a\u202Eb",
               "8: a character that does not show (U+202E) in a bare word; delete it, or quote the "
               "word"},
          Case{"say \"a”",
               "5: this quote is not closed on its line; a curly quote ” (U+201D) does not end it, "
               "write \""},
      }) {
    EXPECT_EQ(shown(c.line), c.error) << c.line;
  }
  EXPECT_EQ(shown("say \"“a” – don’t\""), "say|\"“a” – don’t\"");
  // Punctuation of other languages is text as any other.
  EXPECT_EQ(shown("put 问候 你好，世界！"), "put|问候|你好，世界！");
}

// What an earlier version took for a word and wrote down, it stays.
TEST(Lexer, RecordedLinesReadAsTheyWereWritten) {
  const LexedLine lexed = lex("put “a\u00A0b” –1", Written::kByUs);
  ASSERT_FALSE(lexed.error);
  ASSERT_EQ(lexed.tokens.size(), 3u);
  EXPECT_EQ(lexed.tokens[1].text, "“a\u00A0b”");
  EXPECT_EQ(lexed.tokens[2].text, "–1");
}

// Whatever bytes: what is printed reads back, as one token.
TEST(Text, PrintedValuesReadBack) {
  std::vector<std::string> texts = {"", "a", "absent", "#a", "a#", "a b", "}", "é", "\xC3", "true"};
  for (int byte = 0; byte < 256; ++byte) {
    texts.push_back(std::string(1, static_cast<char>(byte)));
    texts.push_back("x" + std::string(1, static_cast<char>(byte)) + "é");
  }
  for (const std::string_view other :
       {"“", "a’b", "–", "\u00A0", "\u200B", "\u0085", "\u202E", "\uFEFF", "１", "→", "，", "😀"}) {
    texts.emplace_back(other);
  }
  for (const std::string& text : texts) {
    const LexedLine lexed = lex("put " + printed_value(text));
    ASSERT_FALSE(lexed.error) << printed_value(text);
    ASSERT_EQ(lexed.tokens.size(), 2u) << printed_value(text);
    EXPECT_EQ(lexed.tokens[1].text, text);
  }
  EXPECT_EQ(printed_value("absent"), "\"absent\"");
}

TEST(Text, NothingUnseenIsPrinted) {
  EXPECT_EQ(printable("a\x1b[31m\n\t\x7f\xff é"), "a\\x1b[31m\\x0a\\x09\\u007f\\xff é");
  EXPECT_EQ(printable("a\u009Bb\u202Ec\u2066d\u2028e\uFEFF"),
            "a\\u009bb\\u202ec\\u2066d\\u2028e\\ufeff");
  EXPECT_EQ(printable_lines("a\n\tb\r\u0085\n"), "a\n\tb\\x0d\\u0085\n");
  EXPECT_EQ(in_quotes("\u202E"), "\"\\xe2\\x80\\xae\"");
  EXPECT_EQ(printable("语 “” – 😀"), "语 “” – 😀");
}

}  // namespace
}  // namespace scenario
