#include "app/explaining/script/completion.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

#include "app/simulation/scenario/parser.h"
#include "app/support/characters/lines.h"
#include "tests/claims/untidy.h"
#include "tests/script/played_text.h"
#include "tests/script/wrong_belief.h"

namespace script {
namespace {

// Lists the candidates. The true ones end with "!".
std::string offered_after(std::string_view text, const Surroundings& around = {3}) {
  const Completion found = complete(text, around);
  std::string list;
  for (std::size_t i = 0; i < found.candidates.size(); ++i)
    list += (i == 0 ? "" : ", ") + found.candidates[i] + (i < found.true_ones ? "!" : "");
  return list;
}

TEST(Completion, FollowsTheLanguage) {
  const std::pair<const char*, const char*> rows[] = {
      {"par", "partition"},
      {"crash ", "n1, n2, n3"},
      {"kill n1 lose=n", "lose=nothing"},
      {"partition {n1 n2} {n", "n3"},
      {"set w", "wire"},
      {"set n2 w", ""},
      {"set  n2  pre-vote ", "on, off"},
      {"put x ", ""},
      {"get x via ", "n1, n2, n3"},
      {"drop vote n2", "n2->n1, n2->n3"},
      {"heal ", ""},
      {"# cra", ""},
      {"say \"a n", ""},
      {"until no le", "leader"},
      {"until leader any ", "and, or, within"},
      {"never (up n1 ", "and, or"},
      {"never result r1 = ok f", "for"},
      {"expect no ", "leader, violations"},
      {"expect first violation elec", "election-safety"},
      {"ba", "back"}};
  for (const auto& [typed, words] : rows) EXPECT_EQ(offered_after(typed), words) << typed;
  EXPECT_EQ(offered_after("ba", {.in_file = true}), "");
  EXPECT_TRUE(complete("crash ", {}).usage.starts_with("crash"));
  EXPECT_TRUE(complete("", {}).usage.empty());
  EXPECT_EQ(complete("expect role n1 ", {}).rest_of("expect role n1 "), "= ");
  EXPECT_EQ(common_prefix({"lose=unsynced", "lose=nothing"}), "lose=");
  EXPECT_EQ(common_prefix({"aé", "aè"}), "a");
  EXPECT_EQ(common_prefix({}), "");
}

TEST(Completion, ReadsTheLinesAboveIfTheyHaveNotRun) {
  const Surroundings around{.above = {"untill converged", "write x=2", "get y", "put x 1"}};
  EXPECT_EQ(offered_after("expect value n1 ", around), "x, y");
  EXPECT_EQ(offered_after("expect value n1 x = ", around), "2, 1, absent");
  EXPECT_EQ(offered_after("until result ", around), "r3, r2, r1");
  EXPECT_EQ(complete("expect up n1 and value n1 ", around).usage, "value nX KEY = VALUE|absent");
  EXPECT_TRUE(complete("until up n1 ", around).usage.starts_with("until"));
  EXPECT_TRUE(complete("expect first violation ", around).usage.starts_with("expect"));
}

TEST(Completion, ExplainsAnOption) {
  PlayedText run("tick 1\nset election-tick 20\nset n2 max-inflight 3\n");
  const Surroundings around{.view = &run.session().view(), .in_file = true};
  for (const char* typed : {"set elec", "set n1 election-tick "})
    EXPECT_EQ(complete(typed, around).notes.at(0).english(),
              "The election timeout, in ticks. So far it is 20.");
  EXPECT_EQ(complete("set max-inflight ", around).notes.at(0).english(), "The default is 256.");
}

TEST(Completion, KnowsTheValuesAtItsLine) {
  const PlayedText run(wrong_belief());
  const auto cluster = cluster_before(run.played, 12);
  const sim::ClusterView view = cluster->view();
  Surroundings around{.view = &view, .played = &run.played};
  const std::pair<const char*, const char*> rows[] = {
      {"expect result r2 = ref",
       "refused stale-command!, refused not-leader, refused epoch-not-match, refused "
       "store-not-match, refused too-large, refused session-expired"},
      {"expect result r2 = refused n", "refused not-leader"},
      {"expect value n3 x = ", "1!, 2, absent"},
      {"expect not value n3 x = ", "2!, absent!, 1"},
      {"expect no leader and value n3 x = ", "1, 2, absent"},
      {"expect (commit n3 >= ", "3!"},
      {"expect log n1 = ", "1:1 2:1 3:3!, empty"},
      {"expect voters = {n1 ", "{n1 n2 n3 n4 n5}!"},
      {"expect leader n", "n3!, n1, n2, n4, n5"},
      {"get ", "x"},
      {"expect result ", "r2, r1"}};
  for (const auto& [typed, words] : rows) EXPECT_EQ(offered_after(typed, around), words) << typed;
  EXPECT_EQ(complete(rows[0].first, around).note.english(), "r2 is the write of line 8.");
  EXPECT_FALSE(cluster_before(run.played, 13));
}

// The lines above the caret, run by themselves, are the second opinion.
TEST(UntidyCompletion, WhatItSaysAboutALineIsTrue) {
  int true_ones = 0, notes = 0;
  for (const std::uint64_t seed : claims::seeds_to_play(8)) {
    std::mt19937_64 random(seed);
    const PlayedText run(claims::untidy_run(seed).scenario);
    const auto lines = characters::lines_of(run.text);
    const auto run_up_to = [&](std::size_t end) {
      std::string text;
      for (std::size_t i = 0; i < end; ++i) text += std::string(lines[i]) + "\n";
      return *session::run_scenario_text(text, "above", {}).session;
    };
    const std::size_t above = lines.size() - random() % (lines.size() / 3);
    session::Session there = run_up_to(above);
    const auto cluster = cluster_before(run.played, above + 1);
    const sim::ClusterView view = cluster->view();
    const Surroundings around{.view = &view, .played = &run.played};
    std::string line;
    for (int word = 0; word < 200; ++word) {
      if (line.empty() || line.size() > 50) line = "expect ";
      const Completion found = complete(line, around);
      line.resize(found.start);
      for (std::size_t i = 0; i < found.true_ones; ++i, ++true_ones)
        EXPECT_TRUE(there.execute(*scenario::parse_statement(line + found.candidates[i]))) << line;
      const auto& all = found.candidates;
      line = all.empty() ? "" : line + all[random() % all.size()] + " ";
    }
    const words::Phrase note = complete("expect result ", around).note;
    if (note.empty()) continue;
    ++notes;
    const std::size_t id = std::stoul(note.arguments()[0].english()),
                      named = std::stoul(note.arguments()[1].english());
    EXPECT_EQ(run_up_to(named - 1).cluster().request_count() + 1, id);
    EXPECT_EQ(run_up_to(named).cluster().request_count(), id);
    const std::string_view verb = lines[named - 1].substr(0, lines[named - 1].find(' '));
    EXPECT_EQ(note.english().find("read") != std::string::npos,
              verb == "get" || verb == "scan" || verb == "read-index");
  }
  EXPECT_GT(true_ones, 0);
  EXPECT_GT(notes, 0);
}

}  // namespace
}  // namespace script
