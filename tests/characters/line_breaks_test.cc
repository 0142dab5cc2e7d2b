#include "app/support/characters/line_breaks.h"

#include <gtest/gtest.h>

#include "raft/rng.h"

namespace characters {
namespace {

using Lines = std::vector<std::string>;

float in_columns(std::string_view text) { return static_cast<float>(columns_of(text)); }

Lines texts_of(const Paragraph& paragraph, float room) {
  Lines lines;
  for (const Paragraph::Line line : paragraph.lines(room)) {
    lines.emplace_back();
    for (const Paragraph::Piece& piece : line) lines.back() += piece.text;
  }
  return lines;
}

Paragraph of_runs(const Lines& runs) {
  Paragraph paragraph;
  for (const std::string& run : runs) paragraph.add(run, in_columns);
  return paragraph;
}

TEST(LineBreaks, ABlankAtTheEndNeedsNoRoom) {
  EXPECT_EQ(wrapped("one two three", 7, in_columns), (Lines{"one two", "three"}));
  EXPECT_EQ(lines_with_blanks("one two  three", 7, in_columns), (Lines{"one two  ", "three"}));
  EXPECT_EQ(wrapped(" \n", 7, in_columns), Lines{});
}

TEST(LineBreaks, OptionsAndPathsStayWhole) {
  EXPECT_EQ(wrapped("use --check-quorum a/b/c", 6, in_columns),
            (Lines{"use", "--check-quorum", "a/b/c"}));
}

TEST(LineBreaks, AChangeOfStyleIsNoBreak) {
  EXPECT_EQ(texts_of(of_runs({"ask ", "n1", ", then", " n2"}), 6),
            (Lines{"ask ", "n1, ", "then ", "n2"}));
  EXPECT_EQ(texts_of(of_runs({"三个", "节点", "，好"}), 8), (Lines{"三个节", "点，好"}));
}

TEST(LineBreaks, GluedPiecesComeApartOnlyIfTheyFillALine) {
  EXPECT_EQ(texts_of(of_runs({"a ", "bbb", "ccc", "ddd"}), 7), (Lines{"a ", "bbbccc", "ddd"}));
}

TEST(LineBreaks, ALineEndEndsALine) {
  EXPECT_EQ(texts_of(of_runs({"a\n", "b\nc"}), 80), (Lines{"a", "b", "c"}));
}

TEST(LineBreaks, AWholeTextTakesTheWidthThatItIsGiven) {
  Paragraph paragraph = of_runs({"wait "});
  paragraph.add_whole("5", 4, 1);
  paragraph.add(" ticks", in_columns);
  EXPECT_EQ(texts_of(paragraph, 12), (Lines{"wait 5 ", "ticks"}));
  EXPECT_EQ(paragraph.lines(12).back().front().run, 2U);
}

TEST(LineBreaks, NoByteIsLostAndNoLineIsTooWide) {
  const Lines parts = {"n1 ", "term ", "  ", "节", "点，", "（日", "志）", "\xff "};
  raft::Rng rng(1, 1);
  for (int round = 0; round < 500; ++round) {
    std::string text = "a ";
    for (std::uint64_t count = rng.below(40); count > 0; --count)
      text += parts[rng.below(parts.size())];
    const auto room = static_cast<float>(6 + rng.below(20));
    std::string joined;
    for (const std::string& line : lines_with_blanks(text, room, in_columns)) joined += line;
    EXPECT_EQ(joined, text);
    for (const std::string& line : wrapped(text, room, in_columns))
      EXPECT_LE(in_columns(line), room) << text;
  }
}

}  // namespace
}  // namespace characters
