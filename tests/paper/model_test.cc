// The dialect figure-2 against the paper's servers, message by message.
#include <gtest/gtest.h>

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <utility>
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
    const std::uint64_t calm = rng_.below(4);  // so many of four turns only write or repair
    for (int turn = 0; turn < 200; ++turn) {
      const std::string write = "put k" + std::to_string(turn % 3) + " " + std::to_string(turn);
      text += (rng_.chance(calm, 4) ? one_of({write, write, "restart " + node(), "heal"})
                                    : command(write)) +
              "\n";
      text += "tick " + one_of({"0.05", "0.3", "1", "2", "6"}) + "\n";
    }
    return text;
  }

 private:
  std::string one_of(const std::vector<std::string>& all) { return all[rng_.below(all.size())]; }
  std::string node() { return "n" + std::to_string(rng_.between(1, nodes_)); }

  std::string command(const std::string& put) {
    const std::string one = node(), other = node();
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

// RAFTARIUM_SEEDS=1500 judges over a million messages.
TEST(PapersServers, AgreeWithEachMessageOfRandomRuns) {
  Counts counts;
  for (std::uint64_t seed = 1; seed <= seeds_wanted(80); ++seed) {
    RandomRun run(seed);
    const std::string header = run.header(raft::Dialect::kFigure2), commands = run.commands();
    EXPECT_EQ(complaint_about(header, commands, &counts), "") << header << commands;
  }
  std::uint64_t all = 0;
  for (const auto& [type, count] : counts) {
    std::cout << type << ": " << count << "\n";
    all += count;
  }
  std::cout << "in all: " << all << "\n";
  // Both kinds of AppendEntries, RequestVote and InstallSnapshot, each with its reply.
  if (seeds_wanted(80) >= 40) {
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

// Situations that random runs seldom reach, as a header and commands.
std::map<raft::Mistake, std::pair<std::string, std::string>> directed_cases() {
  return {
      // A repeated append is shorter than the first one, and brings a higher leaderCommit.
      {raft::Mistake::kCommitByOwnLast,
       {"",
        "campaign n1\ntick 3\nlinks only none\nput a 1\nput b 2\ntick 2\nmend n1->n3\ntick 2\n"
        "set max-size-per-msg 0\nmend n1->n2\nmend n2->n1\ntick 9\n"}},
      // A success of term 1 reaches the same leader in term 2.
      {raft::Mistake::kStaleAppendReplyCounts,
       {"",
        "campaign n1\ntick 3\nhold n2->n1\nput a 1\ntick 2\ncrash n1\nrestart n1\n"
        "campaign n1\ntick 3\n"
        "deliver append-reply n2->n1\n"}},
      // The snapshot's last entry conflicts with the follower's log.
      {raft::Mistake::kSnapshotKeepsConflict,
       {"boot n1 log=1,2\nboot n2 log=1,2\nboot n3 log=1,1,1,1\n",
        "partition {n3}\ncampaign n1\ntick 3\nput a 1\ntick 3\ncompact n1\nheal\ntick 9\n"}},
  };
}

TEST(PapersServers, RejectEachMistakeThatBreaksTheirRules) {
  using enum raft::Mistake;
  // Figure 2 has no rules about clients or failing disks. kStableWithoutTerm needs bare cores.
  const std::set<raft::Mistake> beyond = {kLocalRead, kNoDedupe, kExpiredSessionIsNew,
                                          kSyncErrorIgnored, kStableWithoutTerm};
  const sim::ClusterConfig config = sim::with_dialect({}, raft::Dialect::kFigure2);
  for (std::uint64_t number = 0; number < raft::kMistakes; ++number) {
    const auto mistake = static_cast<raft::Mistake>(number);
    if (!sim::check_dialect(config, sim::SetMistake{mistake, true, {}}) || beyond.contains(mistake))
      continue;
    const std::string line = "mistake " + std::string(raft::mistake_name(mistake)) + " on\n";
    const auto cases = directed_cases();
    const auto directed = cases.find(mistake);
    const auto complaint = [&](std::uint64_t seed, const std::string& first) {
      if (directed == cases.end())
        return complaint_about_seed(seed, raft::Dialect::kFigure2, first);
      const auto& [boots, commands] = directed->second;
      return complaint_about("nodes 3\ndialect figure-2\nset election-tick 100\n" + boots,
                             "network perfect\n" + first + commands);
    };
    std::uint64_t seed = 1;
    while (seed < 100 && complaint(seed, line).empty()) ++seed;
    EXPECT_NE(complaint(seed, line), "") << line;
    EXPECT_EQ(complaint(seed, ""), "") << line << "seed " << seed;
  }
}

}  // namespace
}  // namespace paper
