// People's words: what they mean, what is never guessed, and that each offered line works.
#include <gtest/gtest.h>

#include <random>

#include "app/simulation/scenario/advice.h"
#include "app/simulation/scenario/other_words.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/session/session.h"

namespace scenario {
namespace {

const std::string kLedByN2 = "campaign n2\nuntil leader n2 and converged\n";

session::Session after_scenario(const std::string& text) {
  const Script script = *parse_script(text, "f");
  session::Session run = *session::Session::start(script.config);
  for (const Statement& statement : script.statements)
    EXPECT_TRUE(run.execute(statement)) << print(statement);
  return run;
}

bool runs_typed(session::Session& run, const std::string& line) {
  const ParsedWords parsed = parse_words(line, &run.view());
  for (const Statement& statement : parsed.statements) {
    if (!run.execute(statement)) return false;
  }
  return !parsed.error;
}

std::string meaning_of(const std::string& line, const sim::ClusterView& view) {
  const ParsedWords parsed = parse_words(line, &view);
  std::string text = parsed.error ? parsed.error->message.english() : "";
  for (const Statement& one : parsed.statements) text += (text.empty() ? "" : "; ") + print(one);
  return text;
}

TEST(Spelling, PeoplesWordsBecomeTheUsualOnes) {
  const std::pair<const char*, const char*> lines[] = {
      {"kill 1", "crash n1"},
      {"Kill the leader!", "crash n2"},
      {"crash S1", "crash n1"},
      {"crash node 1", "crash n1"},
      {"crash n1, n3 and 4 lose=disk",
       "crash n1 lose=disk; crash n3 lose=disk; crash n4 lose=disk"},
      {"crash leader n2", "crash n2"},
      {"pause followers", "pause n1; pause n3; pause n4"},
      {"crash all followers", "crash n1; crash n3; crash n4"},
      {"kill the current leader", "crash n2"},
      {"partition 1, 2 from the rest", "partition {n1 n2}"},
      {"until n3 is the leader", "until leader n3 within 500"},
      {"expect commit n1>=1", "expect commit n1 >= 1"},
      {"restart all nodes", "restart n5"},
      {"revive N5", "restart n5"},
      {"n2 crashes", "crash n2"},
      {"> put x=1", "put x 1"},
      {"PUT Key = Value VIA 1", "put Key Value via n1"},
      {"write leader=all", "put leader all"},
      {"propose x, why?", "put x why?"},
      {"write x=#1", "put x \"#1\""},
      {"put x=\"a b\"", "put x \"a b\""},
      {"put x 'hello world' to leader", "put x \"hello world\" via n2"},
      {"put(x, 1)", "put x 1"},
      {"append x+1", "append x 1"},
      {"append x+=1", "append x 1"},
      {"append x += 1", "append x 1"},
      {"cas x:1→2", "cas x 1 2"},
      {"read \"n2\"", "get n2"},
      {"write user:1 -5", "put user:1 -5"},
      {"Restore all links", "heal"},
      {"read X?", "get X"},
      {"get x from n1, n3 local", "get x read=local via n1; get x read=local via n3"},
      {"del x", "delete x"},
      {"partition 1 2|3 4 5", "partition {n1 n2} {n3 n4 n5}"},
      {"partition {n1, leader}, {n3}", "partition {n1 n2} {n3}"},
      {"split [n1 n2] [n3 n4 n5]", "partition {n1 n2} {n3 n4 n5}"},
      {"partition 1,2 3,4", "partition {n1 n2} {n3 n4}"},
      {"partition leader", "partition {n2}"},
      {"isolate n1, n3", "cut n1 *; cut n3 *"},
      {"Cut n1 off", "cut n1 *"},
      {"cut n1-n2", "cut n1 n2"},
      {"cut n1 <-> n2", "cut n1 n2"},
      {"cut n1→n2", "cut n1->n2"},
      {"n4 → n3 is cut", "cut n4->n3"},
      {"Cut link n1 to n2", "cut n1->n2"},
      {"Cut between n1 and n2", "cut n1 n2"},
      {"Restore the link n2–n5", "mend n2 n5"},
      {"hold leader -> all", "hold n2->*"},
      {"heal n1", "mend n1 *"},
      {"Heal all links", "heal"},
      {"links only 1-2, 2-3", "links only n1-n2 n2-n3"},
      {"sleep 5", "tick 5"},
      {"wait for 5 ticks", "tick 5"},
      {"Event", "step 1"},
      {"snapshot leader", "compact n2"},
      {"transfer to 3", "transfer n3"},
      {"timer 1 3 4", "timer n1 4; timer n3 4"},
      {"add n6, 7", "change +n6 +n7"},
      {"remove leader", "change -n2"},
      {"until leader", "until leader any within 500"},
      {"wait until leader and converged", "until leader any and converged within 500"},
      {"expect LEADER any", "expect leader any"},
      {"expect commit leader ≥ 2?", "expect commit n2 >= 2"},
      {"expect up all", "expect up n1 and up n2 and up n3 and up n4 and up n5"},
      {"set pre-vote true", "set pre-vote on"},
      {"set all PreVote=no", "set pre-vote off"},
      {"set 1, leader election_tick to 20", "set n1 election-tick 20; set n2 election-tick 20"},
      {"say hello (dear) class? # aside", "say \"hello (dear) class?\""},
  };
  session::Session run = after_scenario(kLedByN2 + "crash n5");
  for (const auto& [typed, usual] : lines) {
    EXPECT_EQ(meaning_of(typed, run.view()), usual) << typed;
    EXPECT_TRUE(parse_script(typed, "f")) << typed;
  }
}

TEST(Spelling, ALineThatWorksKeepsItsMeaning) {
  session::Session run = after_scenario(kLedByN2);
  for (const char* line : {"put x, 1", "put x=1 y=2", "get x?", "put x 'a'", "put leader all",
                           "cas x=1 to 2", "set election-tick 1", "compact to 2"})
    EXPECT_EQ(meaning_of(line, run.view()), line);
  EXPECT_FALSE(parse_command("kill 1")) << "a recording has only the usual spelling";
}

TEST(Spelling, AnUnclearLineChangesNothingAndGetsAnOffer) {
  const std::pair<const char*, const char*> lines[] = {
      {"stop n1", "crash n1"},
      {"elect n3", "campaign n3"},
      {"election", "campaign n1"},
      {"next", "step 1"},
      {"compact 1", "compact to 1"},
      {"compact 2", "compact"},
      {"crash follower", "crash n1"},
      {"crash 2 nodes", "crash n2"},
      {"crash followers 1 3", "crash n1"},
      {"shut down 3", "crash n3"},
      {"partition 1 2, 3 4", "partition {n1 n2} {n3 n4}"},
      {"transfer n2 to n3", "transfer n3"},
      {"get x n3", "get x via n3"},
      {"delay n1 n2 5", "link n1->n2 delay=5"},
      {"pre-vote on", "set pre-vote on"},
      {"set sync-latency 2s", "set sync-latency 2"},
      {"crash n1 n5", "crash n1"},
      {"crash n6", "crash n1"},
      {"crsh 3", "crash n3"},
      {"wirte y=2", "put y 2"},
      {"restart", "restart n5"},
      {"resume n5", "restart n5"},
      {"resume all", "pause n1"},
      {"partition n1 n2", "partition {n1 n2}"},
      {"heal n1 n2", "mend n1 n2"},
      {"cut n3", "cut n3 *"},
      {"drop n1->n2", "cut n1->n2"},
      {"put a=b=c", "put a b=c"},
      {"put y", "put y 1"},
      {"put x hello world", "put x \"hello world\""},
      {"write x=1 y=2", "put x 1"},
      {"put x+=1", "append x 1"},
      {"x+=1", "append x 1"},
      {"put y:=2", "put y 2"},
      {"write y =2", "put y 2"},
      {"write n2 y=2", "put y 2 via n2"},
      {"write to n2", "put x 1 via n2"},
      {"read y,z", "get y"},
      {"read leader", "get x via n2"},
      {"read index", "get x read=index"},
      {"read index n2", "read-index n2"},
      {"remove 1", "change -n1"},
      {"add 6 7", "change +n6 +n7"},
      {"timeout 5", "set election-tick 5"},
      {"repair n2", "mend n2 *"},
      {"remove x", "delete x"},
      {"SET X 5", "put X 5"},
      {"y=2", "put y 2"},
      {"set election-timeout 20", "set election-tick 20"},
      {"set pre-vot on", "set pre-vote on"},
      {"get x read=lease", "set check-quorum on"},
      {"set apply-latency n2 5", "set n2 apply-latency 5"},
      {"set n2 apply-latncy 5s", "set n2 apply-latency 5"},
      {"disk full n3", "disk n3 full"},
      {"put via n2 y 3", "put y 3 via n2"},
      {"read x locally", "get x read=local"},
      {"tick 7s", "tick 7"},
      {"mistake vote-twice", "mistake vote-twice on"},
  };
  for (const auto& [typed, offer] : lines) {
    session::Session run = after_scenario(kLedByN2 + "crash n5");
    const std::uint64_t events = run.position().events;
    EXPECT_FALSE(runs_typed(run, typed)) << typed;
    EXPECT_EQ(run.position().events, events) << typed;
    EXPECT_EQ(offer_for(typed, &run.view()), offer) << typed;
    EXPECT_TRUE(runs_typed(run, offer)) << offer;
  }
}

TEST(Spelling, AScenarioLooksNodesUpWhenItGetsThereAndRecordsTheirNames) {
  session::Session run = after_scenario(kLedByN2 + "write x=1\nkill leader, 4\nrestart all");
  std::string recorded;
  for (const session::RecordedCommand& command : run.commands()) recorded += command.line + "; ";
  EXPECT_EQ(recorded, "campaign n2; put x 1; crash n2; crash n4; restart n2; restart n4; ");
  const Status done = run.execute(parse_script("\ncrash leader", "f")->statements.front());
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().message, "f:2:1: no node leads now: name a node; try: crash n1");
}

TEST(Spelling, ABareRestartSaysWhenNoNodeIsDown) {
  session::Session whole = after_scenario(kLedByN2), crashed = after_scenario("crash n4");
  EXPECT_EQ(parse_words("restart", &whole.view()).error->message.english(), "no node is down");
  EXPECT_EQ(parse_words("resume", &crashed.view()).error->message.english(), "no node is paused");
  EXPECT_EQ(offer_for("restart", &crashed.view()), "restart n4");
  EXPECT_EQ(offer_for("restart", nullptr), "restart all");
}

TEST(Spelling, EachCommandHasAnExample) {
  for (const CommandHelp& row : command_help())
    EXPECT_EQ(parse_as_written(example_of(row.word, nullptr)).statement.has_value(), row.in_files)
        << row.word;
}

TEST(Spelling, WhateverIsRefusedTheOfferedLineWorks) {
  LineWords verbs =
      words_of_line("kill stop start write read isolate connect add remove crsh ? > n1 =");
  for (const CommandHelp& row : command_help()) verbs.emplace_back(row.word);
  const LineWords arguments = words_of_line(
      "n1 n2 n7 1 2 leader all x x=1 = , | { } ( ) to via on n1->n2 n1-n3 - ? ' m3 pre-vote \"\" "
      "the");
  std::mt19937 random(1);
  for (const std::string& start :
       {kLedByN2, std::string("nodes 1"), std::string("crash all"), kLedByN2 + "pause leader"}) {
    for (int round = 0; round < 20; ++round) {
      session::Session run = after_scenario(start);
      for (int i = 0; i < 25; ++i) {
        std::string line = verbs[random() % verbs.size()];
        for (auto left = random() % 4; left > 0; --left)
          line += " " + arguments[random() % arguments.size()];
        if (runs_typed(run, line)) continue;
        const std::string offer = offer_for(line, &run.view());
        EXPECT_TRUE(runs_typed(run, offer)) << line << " => " << offer;
      }
    }
  }
}

}  // namespace
}  // namespace scenario
