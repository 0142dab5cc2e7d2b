// The errors and colours of a text while it is typed.
#include "app/explaining/script/text_check.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

#include "app/explaining/script/inks.h"
#include "app/simulation/scenario/parser.h"
#include "app/support/characters/lines.h"

namespace script {
namespace {

// Returns the underlined part, the message, the offer and the mended line.
std::string shown_error(const std::string& line) {
  TextCheck check;
  check.set_text("tick 1\n" + line + "\n");
  const LineError* const error = check.error_of(2);
  if (error == nullptr) return "";
  return line.substr(error->begin, error->end - error->begin) + "|" + error->message.english() +
         "|" + error->offer + "|" + error->mended;
}

TEST(LineErrors, AnOfferLosesNoNodeAndNoComment) {
  TextCheck check;
  check.set_text("partition 1 2 / 3 4 5# notes\nheal#now\npartition 1 2 / 3 4 five5\n");
  check.go_on();
  EXPECT_EQ(check.error_of(1)->mended, "partition 1 2 / 3 4 5 # notes");
  EXPECT_EQ(check.error_of(2)->mended, "heal #now");
  EXPECT_EQ(check.error_of(3)->mended, "");
}

TEST(TextCheck, UnderlinesTheWordAndOffersAMend) {
  EXPECT_EQ(shown_error("  heel # é\r"),
            "heel|Expected a command. Did you mean heal?|heal|  heal # é");
  EXPECT_EQ(shown_error("expect value n1 é = 1 and convergd"),
            "convergd|Expected a predicate.|converged|expect value n1 é = 1 and converged");
  EXPECT_EQ(shown_error("set pre-vot on"),
            "pre-vot|There is no such option.|pre-vote|set pre-vote on");
  EXPECT_EQ(shown_error("restart"),
            "restart|Expected the node to restart, n1 to n9.|restart all|restart all");
  EXPECT_EQ(shown_error("seed 3"),
            "seed 3|seed is a header line: put it before the first command.||");
  EXPECT_EQ(shown_error("kill 1, 2"), "");
}

TEST(TextCheck, AnOfferKeepsWhatWasTyped) {
  const std::pair<std::string, std::string> lines[] = {
      {"set apply-latency n2 5", "set n2 apply-latency 5"},
      {"set apply-latency 5 n2", "set n2 apply-latency 5"},
      {"n2 set pre-vote on", "set n2 pre-vote on"},
      {"set n2 wire on", "set wire on"},
      {"set pre-vote", "set pre-vote on"},
      {"mistake n2 vote-twice on", "mistake vote-twice on n2"},
      {"mistake vote-twic on", "mistake vote-twice on"},
      {"timer 3 n2", "timer n2 3"},
      {"expect n3 commit = 2", "expect commit n3 = 2"},
      {"expect value x n3 = 1", "expect value n3 x = 1"},
      {"expect value n3 x 1", "expect value n3 x = 1"},
      {"expect x = 1", "expect value n1 x = 1"},
      {"expect result r1 = refused not-leder", "expect result r1 = refused not-leader"},
      {"never no leader within 5", "never no leader for 5"},
      {"until converged for 5", "until converged within 5"},
      {"untill converged", "until converged"},
      {"crsh leader", "crash leader"},
      {"crash n2 lose=dsk", "crash n2 lose=disk"},
      {"network lossi", "network lossy"},
      {"say \"a b", "say \"a b\""},
      {"put x “a b”", "put x \"a b\""},
      {"expect up n1 and what ever", ""},
      {"crash n12", ""},
      {"set n7 pre-vote on", ""},
      {"zzz qqq", ""}};
  for (const auto& [typed, mended] : lines) {
    const std::string shown = shown_error(typed);
    EXPECT_TRUE(shown.ends_with("|" + mended)) << typed << ": " << shown;
  }
}

TEST(TextCheck, MarksEveryWrongLine) {
  TextCheck check;
  check.set_text("set n4 pre-vote on\nnodes 3\nnodes 3\nheel\nheal\nseed 1\nset read-mode lease\n");
  EXPECT_EQ(check.wrong_lines(), (std::vector<std::size_t>{1, 3, 4, 6, 7}));
}

TEST(TextCheck, AgreesWithTheParserAfterAnyEdit) {
  const std::vector<std::string> pieces = {"seed 2\n",
                                           "nodes 3\n",
                                           "set n4 pre-vote on\n",
                                           "change +n4\n",
                                           "boot n4 log=1\n",
                                           "heal\r\n",
                                           "set check-quorum on\n",
                                           "set read-mode lease\n",
                                           "set leader pre-vote on\n",
                                           "disk-images d\n",
                                           "expect (up n1)\n",
                                           "# é\n",
                                           "\n",
                                           "\"",
                                           "\xEF\xBB\xBF",
                                           "\r",
                                           "\\",
                                           " n2 "};
  std::mt19937 random(1);
  TextCheck check;
  std::string text;
  int good = 0;
  for (int round = 0; round < 800; ++round) {
    if (!check.parses() && random() % 2 == 0) text.clear();
    std::size_t at = random() % (text.size() + 1);
    const bool inside = random() % 5 == 0;
    if (!inside) at = text.rfind('\n', at) + 1;
    text.replace(at, inside ? random() % 9 : 0, pieces[random() % pieces.size()]);
    check.set_text(text);
    const auto script = scenario::parse_script(text, "");
    ASSERT_EQ(check.parses(), script.has_value()) << text;
    good += script ? 1 : 0;
    if (script) continue;
    ASSERT_NE(check.error_of(std::stoul(script.error().message.substr(1))), nullptr) << text;
    for (const std::size_t line : check.wrong_lines()) {
      const LineError& error = *check.error_of(line);
      EXPECT_LT(error.begin, error.end) << text;
      EXPECT_LE(error.end, characters::lines_of(text)[line - 1].size()) << text;
      EXPECT_FALSE(scenario::parse_words(error.mended, nullptr).error) << error.mended;
    }
  }
  EXPECT_GT(good, 150);
}

TEST(TextCheck, APasteIsCheckedInSlicesAndAKeyAtOnce) {
  std::string text;
  for (int i = 0; i < 100'000; ++i) text += "heal\n";
  TextCheck check;
  check.set_text(text);
  EXPECT_FALSE(check.go_on([] { return false; }));
  EXPECT_FALSE(check.parses());
  EXPECT_TRUE(check.go_on());
  check.set_text(text.insert(text.size() / 2, "x"));
  EXPECT_TRUE(check.done());
  EXPECT_EQ(check.wrong_lines(), std::vector<std::size_t>{50'001});
}

TEST(Inks, TellCommandsTextsAndCommentsApart) {
  const auto inked = [](std::string_view line) {
    std::string letters;
    for (const InkSpan& span : inks_of(line))
      letters.append(span.end - span.begin, ".Cq#"[static_cast<int>(span.ink)]);
    return letters;
  };
  EXPECT_EQ(inked(R"( put a#b "\" #" # c)"), ".CCC.....qqqqqq.###");
  EXPECT_EQ(inked("Kill "), "CCCC.");
  EXPECT_EQ(inked("heel \"a"), ".....qq");
}

}  // namespace
}  // namespace script
