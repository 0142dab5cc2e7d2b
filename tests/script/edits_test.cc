// Inserting and omitting lines, and the position across an edit.
#include <gtest/gtest.h>

#include <random>

#include "app/explaining/script/expectations.h"
#include "app/explaining/script/spot.h"
#include "app/simulation/scenario/text.h"
#include "app/support/characters/lines.h"
#include "tests/claims/untidy.h"
#include "tests/script/played_text.h"

namespace script {
namespace {

std::string crashed_within(const std::string& text, std::uint64_t ticks, std::uint64_t events = 0) {
  PlayedText run(text);
  return run.with(run.into(1, ticks, events), "crash n3");
}

TEST(Insert, SplitsAWaitAndKeepsItsSpellingCommentAndLineEnd) {
  EXPECT_EQ(crashed_within("tick 30\nheal\n", 24), "tick 24\ncrash n3\ntick 6\nheal\n");
  EXPECT_EQ(crashed_within("\xEF\xBB\xBF  wait\t30  # é 30\r\n\nheal", 24),
            "\xEF\xBB\xBF  wait\t24  # é 30\r\ncrash n3\r\n  wait\t6\r\n\nheal");
  EXPECT_EQ(crashed_within("never (halted n1) for 9", 4),
            "never (halted n1) for 4\ncrash n3\nnever (halted n1) for 5");
  PlayedText checked("set tick-phase aligned\nnever halted n1 for 9\n");
  EXPECT_EQ(checked.with(checked.into(2, 2, 2), "heal"),
            "set tick-phase aligned\nnever halted n1 for 2\nstep 2\nnever halted n1 for "
            "0\nheal\nnever halted n1 for 7\n");
  EXPECT_EQ(crashed_within("until leader # soon\n", 4),
            "tick 4\ncrash n3\nuntil leader within 496 # soon\n");
  EXPECT_EQ(crashed_within("step 10\n", 0, 3), "step 3\ncrash n3\nstep 7\n");
  EXPECT_EQ(crashed_within("pause 1, 2 # two\n", 0, 1), "pause n1 # two\ncrash n3\npause n2\n");
  PlayedText aligned("set tick-phase aligned\ntick 5\n");
  EXPECT_EQ(aligned.with(aligned.into(2, 2, 3), "heal"),
            "set tick-phase aligned\ntick 2\nstep 3\nheal\ntick 3\n");
}

TEST(Insert, TheRestOfAWaitKeepsTheNodeThatItMeant) {
  PlayedText run("campaign n2\ntick 5\nnever halted leader for 9\n");
  EXPECT_EQ(run.with(run.into(3, 4), "crash n2"),
            "campaign n2\ntick 5\nnever halted n2 for 4\ncrash n2\nnever halted n2 for 5\n");
}

TEST(Insert, StaysOutOfTheHeader) {
  const PlayedText run("# title\nseed 2\nset pre-vote on\n\n# first\nheal\n");
  EXPECT_EQ(run.with({}, "set wire on"),
            "# title\nseed 2\nset pre-vote on\ntick 0\nset wire on\n\n# first\nheal\n");
  EXPECT_FALSE(insert_lines(run.text, run.played, {}, {"nodes 3"}));
  EXPECT_FALSE(insert_lines(run.text, run.played, {}, {"heal\nheal"}));
  EXPECT_EQ(PlayedText("").with({}, "heal"), "heal\n");
  EXPECT_EQ(PlayedText("# title").with({}, "heal"), "# title\nheal");
}

TEST(Insert, FollowsTheChecksOfItsMomentUnlessALineIsNamed) {
  const PlayedText run("tick 2\nexpect up n1\nexpect leader any\n");
  EXPECT_EQ(run.with(run.verdict().end, "heal"), "tick 2\nexpect up n1\nheal\nexpect leader any\n");
  EXPECT_EQ(run.with(run.verdict().end, "heal", 1),
            "tick 2\nheal\nexpect up n1\nexpect leader any\n");
}

TEST(Insert, RunsAlsoAfterTheEndOrAFailure) {
  EXPECT_EQ(crashed_within("tick 2 # a\n", 5), "tick 5 # a\ncrash n3\n");
  EXPECT_EQ(crashed_within("heal\n", 5), "heal\ntick 5\ncrash n3\n");
  EXPECT_EQ(crashed_within("expect leader any\nheal\n", 2),
            "tick 2\ncrash n3\nexpect leader any\nheal\n");
  EXPECT_EQ(crashed_within("until leader any within 3\n", 3),
            "tick 3\ncrash n3\nuntil leader any within 3\n");
  const PlayedText trap("crash n1 at=snapshot-chunk:1\ntick 60\n");
  EXPECT_TRUE(trap.with(trap.verdict().end, "heal").starts_with("No line runs after tick 50,"));
}

TEST(Split, WaitsAfterTheEndDoNotPileUp) {
  std::string text = "campaign n1\n";
  for (int i = 0; i < 12; ++i) {
    PlayedText run(text);
    run.session().step_event();
    text = cut_at(text, run.played, run.session().position());
    EXPECT_EQ(PlayedText(text).verdict().digest, run.session().cluster().digest()) << text;
    EXPECT_LE(characters::lines_of(text).size(), 3U) << text;
  }
}

TEST(Renumber, ChangesOnlyMentionsOfLaterRequests) {
  const std::string end = " = pending and result r1 = pending or value n1 r2 = r2 # result r2\n";
  const PlayedText run("put a 1\nput result r2\nexpect Result R2" + end);
  EXPECT_EQ(run.with(*run.line(1).to, "get a via n1, n2"),
            "put a 1\nget a via n1, n2\nput result r2\nexpect Result R4" + end);
}

TEST(Renumber, NoOtherRequestTakesThePlaceOfAnOmittedOne) {
  const PlayedText run(" put a 1\r\nput b 2\nuntil result r2 = ok\nexpect result r1 = ok");
  const LeftOut left = leave_out(run.text, run.played, 1);
  EXPECT_EQ(left.text, " # put a 1\r\nput b 2\nuntil result r1 = ok\nexpect result r999 = ok");
  EXPECT_EQ(left.orphan, 4U);
}

TEST(Renumber, FollowsARequestAmongThoseOfAWorkload) {
  const std::string start = "campaign n1\nclients 3 think=1..2\ntick 20\nappend mine yes\n";
  const std::uint64_t id = PlayedText(start).line(4).requests.at(0);
  PlayedText run(start + "until result r" + std::to_string(id) + " = ok yes within 60\n");
  for (const std::string& text :
       {run.with(run.into(3, 5), "crash n1"), leave_out(run.text, run.played, 2).text}) {
    EXPECT_EQ(text.find("r" + std::to_string(id)), std::string::npos) << text;
    EXPECT_EQ(PlayedText(text).verdict().message, "") << text;
  }
}

TEST(Renumber, ALaterLineStillFindsItsMessage) {
  const PlayedText run("campaign n1\ndup m2\ndelay m5 2 # copy\n");
  EXPECT_EQ(run.with({}, "put x 1"),
            "put x 1\ncampaign n1\ndup vote n1->n3\ndelay vote n1->n3 2 nth=2 # copy\n");
  EXPECT_EQ(run.with({}, "expect up n1"), "expect up n1\n" + run.text);
}

TEST(WithSeed, ChangesOrAddsOneLine) {
  EXPECT_EQ(with_seed("nodes 3\r\nSeed  7 # 7\r\n", 12), "nodes 3\r\nSeed  12 # 7\r\n");
  EXPECT_EQ(with_seed("# seed 1\nput seed 1", 2), "# seed 1\nseed 2\nput seed 1");
  EXPECT_EQ(with_seed("", 2), "seed 2\n");
}

TEST(LineMap, FollowsTypedSplitAndDeletedLines) {
  const LineMap map("heal\ntick 30\nput x 1\nget x\nexpect result r2 = ok\n",
                    "\nhea\ntick 27\ncrash n1\ntick 3\n# get x\nexpect result r1 = ok\n");
  EXPECT_EQ(map.now(1), 2U);
  EXPECT_EQ(map.now(2), 3U);
  EXPECT_EQ(map.now(4), 6U);
  EXPECT_EQ(map.was(7), 5U);
  EXPECT_EQ(LineMap("a\nb\nc\n", "a\nc\n").now(2), 0U);
  EXPECT_EQ(LineMap("a\nb\nc\n", "a\nc\n").now(3), 2U);
}

TEST(LineMap, FollowsALongTextThatChangesAtBothEnds) {
  for (const int kinds : {2, 100'000}) {
    std::string lines;
    for (int i = 0; i < 100'000; ++i) lines += "tick " + std::to_string(i % kinds) + "\n";
    const LineMap map("heal\n" + lines + "get x\n", "get y\nget z\n" + lines);
    for (const std::size_t line : {2U, 50'000U, 100'001U}) EXPECT_EQ(map.now(line), line + 1);
    EXPECT_EQ(map.now(100'002), 0U);
  }
}

TEST(Spot, StaysOnItsLineAsFarAsItFits) {
  PlayedText old("tick 1\nheal\ntick 10\n");
  const auto after_edit = [&](std::uint64_t ticks, const std::string& text) {
    const Spot spot = moved(spot_at(old.played, old.into(3, ticks)), LineMap(old.text, text));
    const SpotInRun found = position_of(spot, PlayedText(text).played);
    return std::to_string(found.line) + " at " + sim::short_text({found.at.at.millis});
  };
  EXPECT_EQ(after_edit(6, "# new\ntick 3\nheal\ntick 10\n"), "4 at 9");
  EXPECT_EQ(after_edit(6, "tick 1\nheal\ntick 4\ntick 9\n"), "3 at 5");
  EXPECT_EQ(after_edit(10, "tick 1\nheal\ntick 12\n"), "3 at 13");
  EXPECT_EQ(after_edit(6, "tick 1\nheal\n"), "2 at 1");
  EXPECT_EQ(after_edit(6, "tick 1\nrestart n1\nheal\ntick 10\n"), "2 at 1");
  EXPECT_EQ(after_edit(6, ""), "0 at 0");
}

// Returns an untidy run with comments, mixed line ends, every kind of wait, and often a failure.
std::string untidy_text(std::uint64_t seed, std::mt19937_64& random) {
  constexpr const char* kEndings[] = {"",
                                      "until term n1 > 999 within 2\nheal",
                                      "put q 1\nnever in-flight request *->* = 0 for 9\n",
                                      "expect up n9\n",
                                      "crash all\n",
                                      "crash n9\n"};
  const std::string plain =
      claims::untidy_run(seed, seed % 3 == 0 ? "set tick-phase aligned\n" : "").scenario +
      "heal\nstep 9\nclock all 1\nnever up n9 for 2\nput z 1\nuntil applied all >= 2 within 9\n";
  std::string text;
  for (const std::string_view line : characters::lines_of(plain)) {
    text += (random() % 4 == 0 ? "\t" : "") + std::string(line);
    if (random() % 3 == 0) text += " # note " + std::to_string(text.size()) + ".";
    text += random() % 4 == 0 ? "\r\n\n" : "\n";
  }
  return text + kEndings[seed % std::size(kEndings)];
}

// Takes the start of a line, one of its events, or a moment between two events.
sim::Position go_somewhere(PlayedText& run, std::mt19937_64& random) {
  std::vector<Line> lines;
  for (const Line& line : run.played.lines) {
    if (line.from) lines.push_back(line);
  }
  const std::size_t among =
      random() % 2 == 0 ? std::min<std::size_t>(8, lines.size()) : lines.size();
  const Line& line = lines[lines.size() - 1 - random() % among];
  session::Session& session = run.session();
  EXPECT_TRUE(session.seek(session::AtPosition{*line.from}));
  if (random() % 3 == 0) {
    session.tick({random() % ((line.to->at - line.from->at).millis + 1)});
  } else {
    for (auto left = random() % (line.to->events - line.from->events + 1); left > 0; --left)
      session.step_event();
  }
  return session.position();
}

TEST(UntidyEdits, TheSplitAloneKeepsTheDigest) {
  for (const std::uint64_t seed : claims::seeds_to_play(12)) {
    std::mt19937_64 random(seed);
    PlayedText run(untidy_text(seed, random));
    ASSERT_TRUE(run.verdict().began) << run.verdict().message;
    for (int round = 0; round < 6; ++round) {
      const bool beyond = round == 5;
      if (beyond) run.session().run_until(run.verdict().end.at + sim::Duration{random() % 3 * 700});
      const sim::Position at = beyond ? run.session().position() : go_somewhere(run, random);
      const sim::Digest here = run.session().cluster().digest();
      // `tick 0` does nothing, but makes the later lines name their messages by link.
      const auto split = insert_lines(run.text, run.played, at, {"tick 0"});
      if (!split && !run.session().cluster().traps().empty()) continue;
      ASSERT_TRUE(split) << split.error().message;
      SCOPED_TRACE("seed " + std::to_string(seed) + "\n" + split->text);
      const PlayedText again(split->text);
      ASSERT_EQ(again.line(split->first).from, at);
      EXPECT_EQ(std::count(again.text.begin(), again.text.end(), '#'),
                std::count(run.text.begin(), run.text.end(), '#'));
      const auto cut = session::run_scenario_text(cut_at(run.text, run.played, at), "cut", {});
      ASSERT_EQ(cut.session->cluster().digest(), here);
      // At a failure or after the end, the action makes the run longer.
      if (!session::is_before(at, run.verdict().end)) continue;
      ASSERT_EQ(again.verdict().digest, run.verdict().digest);
      EXPECT_EQ(again.verdict().exit, run.verdict().exit);
      EXPECT_EQ(position_of(spot_at(run.played, at), run.played).at, at);
    }
  }
}

TEST(UntidyEdits, WhatIsExpectedHoldsWhereItIsInserted) {
  for (const std::uint64_t seed : claims::seeds_to_play(12)) {
    std::mt19937_64 random(seed);
    PlayedText run(untidy_text(seed, random));
    const sim::Position at = go_somewhere(run, random);
    std::vector<std::string> lines;
    for (const sim::NodeView& node : run.session().view().nodes) {
      lines.push_back("expect " + role_predicate(node));
      lines.push_back("expect " + value_predicate(node, "no such key"));
      for (const auto& row : *node.rows)
        lines.push_back("expect " + value_predicate(node, row.first));
      for (std::uint8_t field = 0; field < 9; ++field)
        lines.push_back("expect " + field_predicate(node, explain::NodeField{field}));
    }
    std::erase(lines, "expect ");
    const auto inserted = insert_lines(run.text, run.played, at, lines);
    if (!inserted && !run.session().cluster().traps().empty()) continue;
    ASSERT_TRUE(inserted) << inserted.error().message;
    const PlayedText again(inserted->text);
    EXPECT_EQ(again.line(inserted->last).state, LineState::kHeld) << again.verdict().message;
  }
}

TEST(ExpectedValue, HoldsForAnyKeyAndValueAndFailsWithoutTheWrite) {
  std::vector<std::string> texts = {"",  "absent", "and", "not",    "=",    "a b",
                                    "é", "“x”",    "'a'", "leader", "a #b", std::string(5000, 'v')};
  for (int byte = 0; byte < 256; ++byte) texts.emplace_back(1, static_cast<char>(byte));
  std::string scenario = "nodes 1\ncampaign n1\ntick 1\n";
  for (const std::string& text : texts) {
    scenario += "put " + scenario::in_quotes(text.substr(0, 200)) + " " +
                scenario::in_quotes(text) + "\ntick 1\n";
  }
  PlayedText run(scenario + "until converged\n"), empty("nodes 1\n");
  ASSERT_EQ(run.verdict().message, "");
  std::string checks;
  for (const std::string& text : texts) {
    const std::string key = text.substr(0, 200);
    checks += "expect " + value_predicate(run.session().view().nodes[0], key) + " and not " +
              value_predicate(empty.session().view().nodes[0], key) + "\n";
  }
  EXPECT_EQ(session::run_scenario_text(run.text + checks, "checks", {}).message, "");
}

}  // namespace
}  // namespace script
