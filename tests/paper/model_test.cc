// The dialect figure-2 against the paper's servers, message by message.
#include <gtest/gtest.h>

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/simulation/cluster/dialect.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/script_errors.h"
#include "raft/rng.h"
#include "tests/paper/judge.h"
#include "tests/seeds.h"
#include "tests/source_tree.h"

namespace paper {
namespace {

using Counts = std::map<std::string, std::uint64_t>;

// Draws a cluster, and then faults and writes for it.
class RandomRun {
 public:
  explicit RandomRun(std::uint64_t seed)
      : seed_(seed),
        rng_(seed, 1),
        nodes_(std::stoull(one_of({"1", "2", "3", "3", "3", "4", "5", "5"}))) {}

  std::string header(raft::Dialect dialect) {
    std::string text = "seed " + std::to_string(seed_) + "\nnodes " + std::to_string(nodes_) +
                       "\ndialect " + std::string(sim::dialect_name(dialect));
    text += "\nset fast-backtracking off\nset election-tick " + one_of({"4", "6", "10"});
    text += "\nset heartbeat-tick " + one_of({"1", "1", "3"});
    text += "\nset sync-latency " + one_of({"0", "0.1", "0.5", "1"});
    text += "\nset apply-latency " + one_of({"0", "0", "2"});
    text += "\nset max-size-per-msg " + one_of({"0", "60", "1000000"});
    text += "\nset max-committed-size " + one_of({"0", "30"});
    text += "\nset log-gc-count " + one_of({"0", "3", "8"});
    return text + "\nset snapshot-chunk " + one_of({"24", "65536"}) + "\n";
  }

  std::string commands() {
    std::string text =
        "network " + one_of({"perfect", "lan", "wan", "lossy", "adversarial"}) + "\n";
    for (int turn = 0; turn < 120; ++turn) {
      text += command(turn) + "\n";
      text += "tick " + one_of({"0.05", "0.3", "1", "2", "6"}) + "\n";
    }
    return text;
  }

 private:
  std::string one_of(const std::vector<std::string>& all) { return all[rng_.below(all.size())]; }
  std::string node() { return "n" + std::to_string(rng_.between(1, nodes_)); }

  std::string command(int turn) {
    const std::string one = node(), other = node();
    const std::string put = "put k" + std::to_string(turn % 3) + " " + std::to_string(turn);
    const std::string link = one + "->" + (one == other ? "*" : other);
    return one_of(
        {put,
         put + " via " + one,
         put + " via " + one,
         put + " via " + one,
         "get k0 via " + one,
         "crash " + one,
         "crash " + one + " at=before-sync",
         "crash " + one + " at=after-sync",
         "crash " + one + " at=io:" + std::to_string(rng_.between(1, 20)) + " lose=nothing",
         "restart " + one,
         "restart " + one,
         "restart " + one,
         "restart " + one,
         "restart " + one,
         "restart " + one,
         "campaign " + one,
         "compact " + one,
         "partition {" + one + "}",
         "cut " + link,
         "hold " + link,
         "heal",
         "heal"});
  }

  std::uint64_t seed_;
  raft::Rng rng_;
  std::uint64_t nodes_;
};

// Returns the first complaint, or an empty string.
std::string complaint_about(const std::string& header, const std::string& commands,
                            Counts* counts = nullptr) {
  Judge judge(scenario::parse_script(header, "header")->config);
  try {
    judge.play(commands);
  } catch (const Complaint& complaint) {
    return std::string(complaint.what()) + ", in event " +
           std::to_string(judge.cluster().position().events);
  }
  for (const auto& [type, count] : counts != nullptr ? judge.messages() : Counts())
    (*counts)[type] += count;
  return "";
}

std::string complaint_about_seed(std::uint64_t seed, raft::Dialect dialect,
                                 const std::string& first, Counts* counts = nullptr) {
  RandomRun run(seed);
  const std::string header = run.header(dialect);
  return complaint_about(header, first + run.commands(), counts);
}

// Splits a scenario after its header.
std::string complaint_about_scenario(const std::string& text) {
  std::size_t end = 0;
  for (std::size_t next = 0; (next = text.find('\n', end)) != std::string::npos; end = next + 1) {
    const auto line = scenario::parse_line(text.substr(end, next - end)).statement;
    if (line && !scenario::is_only_for_header(*line) && text.compare(end, 4, "set ") != 0) break;
  }
  return complaint_about(text.substr(0, end), text.substr(end));
}

// RAFTARIUM_SEEDS=800 judges over a million messages.
TEST(PapersServers, AgreeWithEachMessageOfRandomRuns) {
  Counts counts;
  for (std::uint64_t seed = 1; seed <= seeds_wanted(60); ++seed)
    ASSERT_EQ(complaint_about_seed(seed, raft::Dialect::kFigure2, "", &counts), "")
        << "seed " << seed;
  std::uint64_t all = 0;
  for (const auto& [type, count] : counts) {
    std::cout << type << ": " << count << "\n";
    all += count;
  }
  std::cout << "in all: " << all << "\n";
  // Both kinds of AppendEntries, RequestVote and InstallSnapshot, each with its reply.
  if (seeds_wanted(60) >= 60) {
    EXPECT_EQ(counts.size(), 8U);
  }
}

TEST(PapersServers, AgreeWithThePapersFigures) {
  int figures = 0;
  for (const auto& file : std::filesystem::directory_iterator(in_source_tree("tests/scenarios"))) {
    if (!file.path().filename().string().starts_with("paper_")) continue;
    std::ifstream in(file.path());
    EXPECT_EQ(complaint_about_scenario({std::istreambuf_iterator<char>(in), {}}), "")
        << file.path();
    ++figures;
  }
  EXPECT_GE(figures, 6);
}

TEST(PapersServers, AreOwedNoReplyOnceTheDisksAreDone) {
  Judge judge(sim::with_dialect({}, raft::Dialect::kFigure2));
  judge.play("campaign n1\ntick 3\nput x 1\ntick 3\nlinks only none\ntick 1\n");
  EXPECT_GT(judge.messages().at("append-reply"), 0U);
  EXPECT_FALSE(judge.is_owed_replies());
}

TEST(PapersServers, RejectEtcd) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed)
    EXPECT_NE(complaint_about_seed(seed, raft::Dialect::kEtcd, ""), "") << "seed " << seed;
}

// Situations that random runs seldom reach. Each must pass without its mistake.
const std::map<raft::Mistake, std::string> kDirected = {
    // The commit index of a leader that sends one entry at a time lies beyond that entry.
    {raft::Mistake::kCommitByOwnLast,
     "nodes 3\nset max-size-per-msg 0\nset election-tick 100\nboot n1 log=1,2,2\nboot n2 "
     "log=1,2,2\nboot n3 log=1,1,1\n"
     "cut n1->n3\ncampaign n1\ntick 3\nput x 1\ntick 3\nheal\ntick 10\n"},
    // The disk fails while it stores a vote.
    {raft::Mistake::kSyncErrorIgnored, ""},
};

TEST(PapersServers, RejectEachMistakeThatBreaksTheirRules) {
  // These break what figure 2 does not describe: the rules about clients, and about a failing disk.
  const std::vector<raft::Mistake> beyond = {raft::Mistake::kLocalRead, raft::Mistake::kNoDedupe,
                                             raft::Mistake::kExpiredSessionIsNew,
                                             raft::Mistake::kSyncErrorIgnored};
  const sim::ClusterConfig config = sim::with_dialect({}, raft::Dialect::kFigure2);
  for (std::uint64_t number = 0; number < raft::kMistakes; ++number) {
    const auto mistake = static_cast<raft::Mistake>(number);
    if (!sim::check_dialect(config, sim::SetMistake{mistake, true, {}}) ||
        std::count(beyond.begin(), beyond.end(), mistake) > 0)
      continue;
    const std::string name(raft::mistake_name(mistake)), line = "mistake " + name + " on\n";
    std::string complaint;
    std::uint64_t seed = 1;
    for (; seed <= 100 && complaint.empty(); ++seed)
      complaint = complaint_about_seed(seed, raft::Dialect::kFigure2, line);
    EXPECT_NE(complaint, "") << name;
    std::cout << name << ": " << seed - 1 << " " << complaint << "\n";
  }
}

}  // namespace
}  // namespace paper
