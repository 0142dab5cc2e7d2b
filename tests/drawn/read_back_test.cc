// Whatever the program prints of logs, it reads back the same. RAFTARIUM_SEEDS says how many
// random drawings.
#include "app/checking/drawn/witness.h"
#include "app/support/characters/lines.h"
#include "app/support/words/tr.h"
#include "app/teaching/exercises/sheets.h"
#include "raft/rng.h"
#include "tests/drawn/drawings.h"

namespace drawn {
namespace {

// Most of these cannot occur. Short logs of low terms look most like names and indexes.
Drawing any_drawing(raft::Rng& rng) {
  Drawing drawing(static_cast<std::size_t>(1 + rng.below(9)));
  const std::uint64_t terms = rng.chance(1, 4) ? 1000 : 12,
                      longest = rng.chance(1, 20) ? 100 : rng.below(5);
  for (Node& node : drawing) {
    const bool counts = rng.chance(1, 4);
    for (std::uint64_t left = rng.below(longest + 1); left > 0; --left)
      node.log.push_back({counts ? node.log.size() + 1 : 1 + rng.below(terms)});
    node.term = {rng.below(terms + 1)};
    if (rng.chance(1, 3)) node.vote = raft::NodeId{rng.below(drawing.size() + 1)};
    if (rng.chance(1, 3)) node.commit = {rng.below(node.log.size() + 1)};
    node.down = rng.chance(1, 5);
  }
  return drawing;
}

std::vector<Log> logs_in(const Drawing& drawing) {
  std::vector<Log> logs;
  for (const Node& node : drawing) logs.push_back(node.log);
  return logs;
}

TEST(ReadBack, PrintedLogsAreTheSameLogs) {
  for (std::uint64_t seed = 1; seed <= 20 * seeds_wanted(20); ++seed) {
    raft::Rng rng(seed);
    const Drawing drawing = any_drawing(rng);
    SCOPED_TRACE(log_lines(drawing));
    std::vector<words::Phrase> remarks;
    const Result<Drawing> read = read_drawing(log_lines(drawing), "f", &remarks);
    ASSERT_TRUE(read) << read.error().message;
    ASSERT_EQ(*read, drawing);
    ASSERT_TRUE(remarks.empty());
    ASSERT_EQ(drawn_as(boot_lines(drawing)), drawing);
    // These have only the logs.
    ASSERT_EQ(logs_in(drawn_as(exercises::logs_in_words({.drawing = drawing}).english())),
              logs_in(drawing));
    {
      const words::LanguageScope chinese(words::Language::kChinese);
      ASSERT_EQ(logs_in(drawn_as(exercises::logs_in_words({.drawing = drawing}).text())),
                logs_in(drawing));
    }
    const std::string witness = past_witness(with_logs(logs_in(drawing)), {});
    std::string predicates;
    for (const std::string_view line : characters::lines_of(witness)) {
      if (line.starts_with("expect log"))
        predicates += std::string(line.substr(line.find("log"))) + "\n";
    }
    ASSERT_EQ(logs_in(drawn_as(predicates)), logs_in(drawing));
  }
}

TEST(ReadBack, DamagedTextIsReadOrRefusedWithItsPlace) {
  const std::vector<std::string> pieces = {
      "S1",  "n2",    "Server ", "Leader", "term", "vote", "commit",  "log", "index",
      "(a)", "empty", "t",       "1",      "2",    " 3",   " ",       "\n",  "\n",
      "\t",  ",",     ":",       "|",      "&",    "-",    ".",       "[",   "]",
      "(",   ")",     "{",       "}",      "\\",   "\\\\", "\\begin", "*",   "#",
      "\"",  "。",    "\xff",    ">",      "="};
  for (std::uint64_t seed = 1; seed <= 500 * seeds_wanted(20); ++seed) {
    raft::Rng rng(seed);
    std::string text = seed % 2 == 0 ? "" : "node,term,1,2\nS1,2,1,2\nS2,2,1,\n";
    for (std::uint64_t left = 1 + rng.below(12); left > 0; --left)
      text.insert(rng.chance(1, 2) ? text.size() : rng.below(text.size() + 1),
                  pieces[rng.below(pieces.size())]);
    const Result<Drawing> read = read_drawing(text, "f");
    if (read) {
      ASSERT_EQ(drawn_as(log_lines(*read)), all_terms_given(*read)) << text;
    } else {
      ASSERT_TRUE(read.error().message.starts_with("f:")) << text;
    }
  }
}

}  // namespace
}  // namespace drawn
