#include "app/explaining/explain/printed_log.h"

#include <gtest/gtest.h>

#include "app/simulation/teller/note.h"

namespace explain {
namespace {

session::Printed printed(std::uint64_t event, std::uint64_t node, std::string lines) {
  return {{{event * 10}, event}, {node}, std::move(lines), {}};
}

std::vector<std::uint64_t> events(const PrintedLog& log, const std::vector<session::Printed>& all) {
  std::vector<std::uint64_t> out;
  for (const PrintedLog::Row& row : log.rows()) out.push_back(all[row.place].at.events);
  return out;
}

TEST(PrintedLog, KeepsWhatIsWanted) {
  const std::vector<session::Printed> all = {printed(3, 1, "vote? from=2"), printed(5, 2, "start"),
                                             printed(9, 1, "yes,\nVOTED for 2")};
  PrintedLog log;
  log.update(all, {});
  EXPECT_EQ(events(log, all), (std::vector<std::uint64_t>{3, 5, 9}));
  PrintedFilter filter;
  filter.node = {1};
  log.update(all, filter);
  EXPECT_EQ(events(log, all), (std::vector<std::uint64_t>{3, 9}));
  filter.text = "voted";
  log.update(all, filter);
  EXPECT_EQ(events(log, all), (std::vector<std::uint64_t>{9}));
}

TEST(PrintedLog, LeavesOutTheMiddleOfLongTextsUntilAsked) {
  const std::vector<session::Printed> all = {printed(3, 1, "1\n2\n3\n4\n5\n6\n7"),
                                             printed(5, 1, "one")};
  PrintedLog log;
  log.update(all, {});
  EXPECT_EQ(log.rows()[0].lines, PrintedLog::kFolded);
  EXPECT_EQ(log.rows()[1].before, PrintedLog::kFolded);
  PrintedFilter filter;
  filter.whole = {3};
  log.update(all, filter);
  EXPECT_EQ(log.rows()[0].lines, 7u);
  EXPECT_EQ(log.rows()[1].before, 7u);
}

TEST(PrintedLog, TheNewestMayGrow) {
  std::vector<session::Printed> all = {printed(3, 1, "a"), printed(5, 1, "b")};
  PrintedLog log;
  log.update(all, {});
  all.back().lines += "\nc";
  all.push_back(printed(6, 2, "d"));
  log.update(all, {});
  ASSERT_EQ(events(log, all), (std::vector<std::uint64_t>{3, 5, 6}));
  EXPECT_EQ(log.rows()[1].lines, 2u);
  EXPECT_EQ(log.rows()[2].before, 3u);
}

TEST(PrintedLog, SaysWhatTheNodeWasAt) {
  session::Printed vote = printed(3, 3, "x");
  vote.during = {sim::FactKind::kReceive, "vote", {{2}}, {4}};
  EXPECT_EQ(occasion_words(vote).english(), "n2 asks n3 for its vote, term 4");
  EXPECT_EQ(occasion_words(printed(3, 3, "x")).english(), "n3's clock ticks");
}

TEST(PrintedLines, HaveNoSignsForTerminals) {
  using Lines = std::vector<std::string>;
  EXPECT_EQ(words::printed_lines("\x1b[1;31mno\x1b[0m\tvote\r\nyes"), (Lines{"no  vote", "yes"}));
  EXPECT_EQ(words::printed_lines("cut\x1b["), (Lines{"cut"}));
  EXPECT_EQ(words::printed_lines(""), (Lines{""}));
}

TEST(PrintedLines, AreFoldedWhereTheyAreTooLong) {
  using Lines = std::vector<std::string>;
  EXPECT_EQ(lines_within("n4 refuses n1: the vote is n4's", 16),
            (Lines{"n4 refuses n1:", "  the vote is", "  n4's"}));
  // Letters count, not bytes; what has no blank is cut.
  EXPECT_EQ(lines_within("ääääääääääääää", 12), (Lines{"ääääääääääää", "  ää"}));
  EXPECT_EQ(lines_within("as it was printed", 0), (Lines{"as it was printed"}));
}

TEST(PrintedFinder, PutsTheLinesOfAnEventTogether) {
  const auto fact = [](std::uint64_t event, sim::FactKind kind, std::string lines = {}) {
    sim::Fact out;
    out.event = event;
    out.node = {2};
    out.kind = kind;
    if (!lines.empty())
      out.detail = kv::Note{.kind = kv::NoteKind::kPrinted, .why = std::move(lines)};
    return out;
  };
  session::PrintedFinder finder;
  finder.see(fact(4, sim::FactKind::kReceive));
  finder.see(fact(4, sim::FactKind::kNote, "a"));
  finder.see(fact(4, sim::FactKind::kVote));
  finder.see(fact(4, sim::FactKind::kNote, "b"));
  finder.see(fact(7, sim::FactKind::kNote, "c"));
  ASSERT_EQ(finder.list().size(), 2u);
  EXPECT_EQ(finder.list()[0].lines, "a\nb");
  EXPECT_EQ(finder.list()[0].during.kind, sim::FactKind::kReceive);
  EXPECT_EQ(finder.list()[1].during.kind, sim::FactKind::kNote);
  EXPECT_EQ(finder.up_to({{}, 5}).list().size(), 1u);
}

}  // namespace
}  // namespace explain
