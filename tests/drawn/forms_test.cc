// Logs as people write them. Each text is read as it is meant, or refused with the reason.
#include <gmock/gmock.h>

#include "app/checking/drawn/answers.h"
#include "app/support/files/text_file.h"
#include "tests/drawn/drawings.h"

namespace drawn {
namespace {

using testing::HasSubstr;
using Texts = std::vector<std::pair<std::string, std::string>>;

struct Outcome {
  std::string logs;  // such as "1 1 4 @7 | 1 | -", with each given term; or the error
  std::string remarks;
};

Outcome outcome_of(const std::string& text) {
  std::vector<words::Phrase> remarks;
  const Result<Drawing> drawing = read_drawing(text, "f", &remarks);
  if (!drawing) return {drawing.error().message, ""};
  Outcome outcome;
  for (const Node& node : *drawing) {
    std::string& logs = outcome.logs;
    logs += logs.empty() ? "" : " |";
    for (const raft::Term term : node.log) logs += " " + std::to_string(term.value);
    if (node.log.empty()) logs += " -";
    if (!node.term_open) logs += " @" + std::to_string(node.term.value);
    if (node.vote) logs += " v" + std::to_string(node.vote->value);
    if (node.commit.value != 0) logs += " c" + std::to_string(node.commit.value);
    if (node.down) logs += " down";
  }
  outcome.logs.erase(0, 1);
  for (const words::Phrase& remark : remarks) outcome.remarks += remark.english() + "\n";
  return outcome;
}

std::string text_in(const std::string& file) {
  const auto text =
      files::read_text_file(in_source_tree("tests/drawn/texts/" + file), kMostTextBytes);
  return text ? *text : text.error().message;
}

TEST(DrawnForms, FilesOfUsers) {
  for (const auto& [file, logs, remark] : std::vector<std::array<std::string, 3>>{
           {"title_with_number.txt", "1 2 | 1 2 | 1",
            "Line 1 is no log, and is skipped: \"Figure 8\""},
           {"title_of_a_part.txt", "1 2 4 | 1 2 | 1 2 | 1 | 1 3", "skipped: \"(c)\""},
           {"commit_index_below.txt", "1 1 2 | 1 1 | 1", "skipped: \"commitIndex: 2\""},
           {"indexes_below.txt", "1 1 2 | 1 1 | 1", ""},
           {"follower_1_cells.tsv", "1 1 2 3 | 1 1 2 | 1 1",
            "Leader = n1, Follower 1 = n2, Follower 2 = n3"},
           {"terms_as_it_prints_them.txt", "1 2 4 @7 | 1 2 @5 | 1 2 @4", ""},
           {"leader_first.txt", "1 1 4 | 1 1 | 1 1 4 6", "do not check which node leads"},
           {"markdown_table.md", "1 2 4 | 1 2 | 1", ""},
           {"latex_rows.tex", "1 2 4 | 1 2 | 1", ""},
           {"box_for_each_entry.txt", "1 1 4 4 | 1 1 4 | 1", ""},
           {"bar_after_name.txt", "1 1 3 | 1 1 | -", ""},
           {"index_and_term.txt", "1 1 4 | 1 1 | 1", ""},
           {"chinese_full_stop.txt", "1 1 3 | 1 1 | 1", ""},
           {"empty_as_it_prints.txt", "1 2 @2 | 1 @2 | - @2", ""}}) {
    const Outcome outcome = outcome_of(text_in(file));
    EXPECT_EQ(outcome.logs, logs) << file;
    EXPECT_THAT(outcome.remarks, HasSubstr(remark)) << file;
    EXPECT_EQ(outcome.remarks.empty(), remark.empty()) << file << ": " << outcome.remarks;
  }
  EXPECT_THAT(outcome_of(text_in("indexes_from_10.txt")).logs,
              HasSubstr("f:1:5: the indexes must be 1, 2, 3"));
}

TEST(DrawnForms, NeedNoRemark) {
  // NOLINTBEGIN(bugprone-suspicious-missing-comma): long tables take several lines
  for (const char* text : {
           "S1: [1][1][4]\nS2: [1][ ][ ]\nS3: [ ]",
           "S1: (1) (1) (4)\nS2: (1)\nS3: ()",
           "[1][1][4]\n[1]\n[]",
           "S1: 1 [1] 4\nS2: [1]\nS3: empty",
           "S1: 1:1 2:1 3:4\nS2: 1:1\nS3: none",
           "S1 1:1, 2:1, 3:4\nS2 1:1\nS3 ∅",
           "1:1 2:1 3:4\n1:1\n-",
           "Server 1 1:1 2:1 3:4\nServer 2 1:1\nServer 3 -",
           "log n1 = 1:1 2:1 3:4\nlog n2 = 1:1\nlog n3 = empty",
           "S1: [(1,1), (2,1), (3,4)]\nS2: [(1,1)]\nS3: []",
           "S1: <1,1> <2,1> <3,4>\nS2: <1,1>\nS3: <empty>",
           "S1: [1:1][2:1][3:4]\nS2: [1:1]\nS3: (empty)",
           "S1: (1, 1, 4)\nS2: (1)\nS3: ()",
           "S1 = {1, 1, 4}\nS2 = {1}\nS3 = {}",
           "S1: t1 t1 t4\nS2: T1\nS3:",
           "Ｓ１：１　１　４\nＳ２：１\nＳ３：空",
           "节点1的日志：【1、1、4】\n节点2的日志：【1】\n节点3的日志：【】",
           "服务器 1：1，1，4；\n服务器 2：1；\n服务器 3：无。",
           "S₁: 1 1 4\nS₂: 1\nS₃: —",
           "S1 -> 1 1 4\nS2 → 1\nS3 => -",
           "S1 - 1 1 4\nS2 - 1\nS3 -",
           "S1:1 1 4\nS2:1\nS3:",
           "Server 1:1 1 4\nServer 2:1\nServer 3:",
           "Server 1 1 1 4\nServer 2 1\nServer 3",
           "Server 1,1,1,4\nServer 2,1,,\nServer 3,,,",
           "Log 1: 1 1 4\nLog 2: 1\nLog 3:",
           "Server #1: 1 1 4\nServer #2: 1\nServer #3: -",
           "#1: 1 1 4\n#2: 1\n#3: -",
           "node-1: 1 1 4\nnode_2: 1\nnode 3: -",
           "S1's log: 1 1 4\nS2's log: 1\nS3's log: -",
           "S1 log: 1 1 4\nLog of S2: 1\nS3 is empty",
           "[S1] 1 1 4\n[S2] 1\n[S3]",
           "1. 1 1 4\n2. 1\n3. -",
           "(1) 1 1 4\n(2) 1\n(3) -",
           "1. S1: 1 1 4\n2. S2: 1\n3. S3: -",
           "1 | 1 1 4\n2 | 1\n3 |",
           "    n1  1 1 4\n(a) n2  1\n(b) n3  -",
           "- **S1**: `1 1 4`\n- **S2**: `1`\n* S3: *empty*",
           "```text\n> S1: 1 1 4\n> S2: 1\n> S3: -\n```",
           "S1: 1 1 4; S2: 1; S3: -",
           "\tS1: 1 1 4\n\tS2: 1\n\tS3: -",
           ",,,,\n,S1,1,1,4\n,S2,1,,\n,S3,,,",
           "{\"S1\": [1, 1, 4], \"S2\": [1], \"S3\": []}",
           "{\n  \"S1\": [1, 1, 4],\n  \"S2\": [1],\n  \"S3\": []\n}",
           "[[1, 1, 4],\n [1],\n []]",
           "{\"name\":\"a\",\"logs\":[[1,1,4],[1],[]]}",
           "S1: 1 1 4 // the newest\nS2: 1\nS3: -",
           "| | 1 | 2 | 3 |\n|:-|:-:|-:|-|\n| **S1** | 1 | 1 | **4** |\n| S2 | 1 | | |\n|S3| | | |",
           "Server | Log\n--- | ---\nS1 | 1 1 4\nS2 | 1\nS3 |",
           "| Node | Log |\n|-|-|\n| 1 | [1, 1, 4] |\n| 2 | [1] |\n| 3 | [] |",
           "| Server | Index 1 | Index 2 | Index 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 4 |\n| S2 "
           "| 1 | - | - |\n| S3 | - | - | - |",
           "| Server \\ Index | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 4 |\n| S2 | 1 | | "
           "|\n| S3 | | | |",
           "   | 1 | 2 | 3\n---+---+---+---\nS1 | 1 | 1 | 4\nS2 | 1 |\nS3 |",
           "+----+---+---+---+\n| S1 | 1 | 1 | 4 |\n+----+---+---+---+\n| S2 | 1 |\n+----+---+\n| "
           "S3 |",
           "   ┌───┬───┬───┐\nS1 │ 1 │ 1 │ 4 │\n   └───┴───┴───┘\nS2 │ 1 │\nS3 │",
           "S1: |1|1|4|\nS2: |1|\nS3: |",
           "server 1 2 3\nS1 1 1 4\nS2 1\nS3 -",
           "i: 1 2 3\nS1: 1 1 4\nS2: 1\nS3: -",
           "1 2 3 log index\nS1: 1 1 4\nS2: 1\nS3: -",
           "log index  1 2 3\nS1:        1 1 4\nS2:        1\nS3:\nlog index  1 2 3",
           "\\begin{table}[h]\n\\centering\n\\begin{tabular}{|l|c|c|c|} \\hline\nIndex & 1 & 2 & 3 "
           "\\\\ \\hline\n"
           "$S_1$ & 1 & 1 & \\textbf{4} \\\\ \\cline{1-2}\n$S_{2}$ & \\cellcolor{gray!20}1 & & "
           "\\\\[2pt] % lags\n"
           "S3 & & & \\\\\n\\hline\n\\end{tabular}\n\\caption{Logs in term 4}\n\\end{table}",
       }) {
    const Outcome outcome = outcome_of(text);
    EXPECT_EQ(outcome.logs, "1 1 4 | 1 | -") << text;
    EXPECT_EQ(outcome.remarks, "") << text;
  }
  // NOLINTEND(bugprone-suspicious-missing-comma)
}

TEST(DrawnForms, OtherLinesAreSkippedByName) {
  for (const char* logs : {"S1: 1 1 4\nS2: 1\nS3: -\n", "S1 1 1 4\nS2 1\nS3 -\n", "1 1 4\n1\n-\n",
                           "A: 1 1 4\nB: 1\nC: -\n", "alice: 1 1 4\nbob: 1\ncarol: -\n",
                           "S1\t1\t1\t4\nS2\t1\nS3\t\n"}) {
    for (const std::string line : {"Figure 8",
                                   "Fig. 8",
                                   "Figure 8 (c)",
                                   "Figure 8c:",
                                   "Figure 7: logs that differ",
                                   "图8",
                                   "第 3 题",
                                   "Question 2b",
                                   "Q3",
                                   "Exercise 3.2",
                                   "Homework 3",
                                   "Raft 2024",
                                   "6.824 Spring 2020",
                                   "Logs:",
                                   "Page 2 of 5",
                                   "2024-03-01",
                                   "Consider the logs of these 3 servers:",
                                   "1. Who can be elected?",
                                   "commitIndex: 2",
                                   "commitIndex = 1",
                                   "commit index 2",
                                   "nextIndex: 4 2 1",
                                   "matchIndex = [3, 1, 0]",
                                   "lastApplied 1",
                                   "Majority: 2",
                                   "Total,4",
                                   "Committed up to index 1",
                                   "Leader: S1",
                                   "AppendEntries(term=4, entries=[1, 4])",
                                   "提交索引：2"}) {
      for (const std::string& text : {line + "\n" + logs, logs + line}) {
        const Outcome outcome = outcome_of(text);
        EXPECT_EQ(outcome.logs, "1 1 4 | 1 | -") << text;
        EXPECT_THAT(outcome.remarks,
                    HasSubstr(" is no log, and is skipped: \"" + line.substr(0, 3)))
            << text;
      }
    }
  }
}

TEST(DrawnForms, RemarksSayHowATextWasRead) {
  for (const auto& [text, remark] : Texts{
           {"(a)\nS1: 1 1 4\nS2: 1\nS3: -", "skipped: \"(a)\""},
           {"(c)\n1 1 4\n1\n-", "skipped: \"(c)\""},
           {"(c)\nA: 1 1 4\nB: 1\nC:", "skipped: \"(c)\""},
           {"S1: 1 1 4\nS2: 1\nS3: -\n(c)", "skipped: \"(c)\""},
           {"Woche 3\nS1 1 1 4\nS2 1\nS3 -", "skipped: \"Woche 3\""},
           {"Blatt3\nS1 1 1 4\nS2 1\nS3 -", "skipped: \"Blatt3\""},
           {"Leader:\nS1: 1 1 4\nFollowers:\nS2: 1\nS3: -", "skipped: \"Followers:\""},
           {"S1: 1 1 4\nS2: 1\nS3: -\nS2 has just restarted", "skipped: \"S2 has just"},
           {"The terms of the entries, from index 1 on. n1 has 1, 1, 4. n2 has 1. n3 has no entry.",
            "skipped: \"The terms"},
           {"S1: 1 1 4\nS2: 1\nS3: -\n    1 2 3", "Line 4 is read as the indexes"},
           {"S1: (1,1) (1,2) (4,3)\nS2: (1,1)\nS3: -", "a term and then an index"},
           {"S1: 1 1 4\nS2 (slow disk): 1\nS3 (not down): -", "In line 3, \"not down\" is skipped"},
           {"node,lag,1,2,3\nS1,0,1,1,4\nS2,2,1,,\nS3,3,,,", "The column \"lag\" is skipped"},
           {"Node\tLog length\tLog\nS1\t3\t1 1 4\nS2\t1\t1\nS3\t0\t",
            "The column \"Log length\" is skipped"},
           {"node,1,2\nS1,1,1,4\nS2,1\nS3,", "Some logs go on after the last index in line 1"},
           {"1 1 4\n\n1\n-", "Line 2 is blank"},
           {"Midterm,,,\n,,,\nServer,1,2,3\nS1,1,1,4\nS2,1,,\nS3,,,", "skipped: \"Midterm"},
           {"P4\nS1: 1 1 4\nS2: 1\nS3: -", "skipped: \"P4\""},
           {"follower 3: -\nleader 1: 1 1 4\nfollower 2: 1", "which node leads"},
           {"S0 1 1 4\nS1 1\nS2 -", "S0 = n1, S1 = n2, S2 = n3"},
           {"Leader 1 1 4\nFollower 1  1\nFollower 2", "Follower 1 = n2, Follower 2 = n3"},
           {"Leader,1,1,4\nFollower 1,1\nFollower 2,,", "Follower 1 = n2, Follower 2 = n3"},
           {"leader 1 1 4\nfollower 1\nfollower -", "follower = n2, follower = n3"},
           {"Leader: 1 1 4\nFollower A: 1\nFollower B:", "Follower A = n2, Follower B = n3"},
           {"S2: 1\nS3: -\nLeader: 1 1 4", "Leader = n1, S2 = n2"},
           {"Follower S2: 1\nLeader (S1): 1 1 4\nS3: - <- follower", "which node leads"},
           {"1 1 4\n(a) 1\n(b) -", "(a) = n2, (b) = n3"},
           {"alice: 1 1 4\nbob: 1\ncarol:", "carol = n3"}}) {
    const Outcome outcome = outcome_of(text);
    EXPECT_EQ(outcome.logs, "1 1 4 | 1 | -") << text;
    EXPECT_THAT(outcome.remarks, HasSubstr(remark)) << text;
  }
  EXPECT_THAT(outcome_of("1 2 3\n1 2\n1").remarks, HasSubstr("Line 1 is read as a log"));
}

TEST(DrawnForms, TermsVotesAndCommitIndexesAreKept) {
  for (const auto& [text, logs] :
       Texts{{"S1 (term 7): 1 4\nS2 (currentTerm=5): 1\nS3: 1", "1 4 @7 | 1 @5 | 1"},
             {"S1: 1 4 (term: 7)\nS2: 1, term 5\nS3 [t=4] 1", "1 4 @7 | 1 @5 | 1 @4"},
             {"S1 term=7 1 4\nS2: term=5, log=[1]\nS3: {term: 4, log: []}", "1 4 @7 | 1 @5 | - @4"},
             {"服务器1（任期7）：1，4\n服务器2 任期 5：1", "1 4 @7 | 1 @5"},
             {"Server 1 in term 7: 1 4\nServer 2 (term 5) 1", "1 4 @7 | 1 @5"},
             {"leader for term 8: 1 4\n(a) 1", "1 4 @8 | 1"},
             {"leader for term 8   1 4\n(a) 1", "1 4 @8 | 1"},
             {"currentTerm: 5\nS1: 1 4\nS2 (term 4): 1", "1 4 @5 | 1 @4"},
             {"1 4\n1\nAll nodes are in term 5.", "1 4 @5 | 1 @5"},
             {"The current term is 5\nS1: 1 4\nS2: 1", "1 4 @5 | 1 @5"},
             {"S1: 1\nLeader (S2, term 6): 1 4", "1 | 1 4 @6"},
             {"Server\tCurrent term (T)\t1\t2\nS1\t7\t1\t4\nS2\t5\t1", "1 4 @7 | 1 @5"},
             {"Figure 8,term,1,2\nS1,7,1,4\nS2,5,1,", "1 4 @7 | 1 @5"},
             {"P: 1 4\nQ: 1\nR: 1", "1 4 | 1 | 1"},
             {"L: 1 4\nF1: 1\nF2: 1", "1 4 | 1 | 1"},
             {"S2 (crashed): 1\nS1: log=[1,4] commitIndex=1 votedFor=S2 term=5",
              "1 4 @5 v2 c1 | 1 down"},
             {"A (term 2, voted for B): 1\nB (term 2, vote none): -", "1 @2 v2 | - @2 v0"},
             {"| node | term | log |\n|---|---|---|\n| S1 | 7 | 1 4 |\n| S2 | 5 | 1 |",
              "1 4 @7 | 1 @5"},
             {"Server,currentTerm,votedFor,1,2,commitIndex\nS1,7,S1,1,4,1\nS2,5,,1,,0",
              "1 4 @7 v1 c1 | 1 @5"},
             {"id,log,term\n1,\"1,4\",7\n2,1,5", "1 4 @7 | 1 @5"},
             {"Node\tRole\tTerm\tLog\nS1\tleader\t7\t1\t4\nS2\tfollower\t5\t1", "1 4 @7 | 1 @5"},
             {"n1 in term 112: 112\nn2 in term 112: 11", "112 @112 | 11 @112"},
             {"S1: [12]\nS2: [11]", "12 | 11"},
             {"S1: (1,1,2)\nS2: (1,1)", "1 1 2 | 1 1"},
             {"S1: [1,1]\nS2: [1,2]", "1 1 | 1 2"},
             {"Leader 1 1 2 3\nFollower 1 1 1 2\nFollower 2 1 1", "1 1 2 3 | 1 1 2 | 1 1"},
             {"Leader 1 1 2 3\nFollower 1 1 2", "1 1 2 3 | 1 1 2"}}) {
    EXPECT_EQ(outcome_of(text).logs, logs) << text;
  }
}

TEST(DrawnForms, WhatIsAmbiguousIsRefused) {
  for (const auto& [text, error] : Texts{
           {"S1: 112\nS2: 11\nS3: 1", "f:1:5: these digits can be one term, or several entries"},
           {"S1: (1,1)\nS2: (1,2)",
            "f:1:1: these brackets can hold two entries, or one with its index"},
           {"[1] [1] [2]", "f:1:1: these brackets can hold one log, or several"},
           {"[1,3] [1] [2]", "f:1:1: these brackets hold neither"},
           {"S1: 10:3 11:3\nS2: 10:3", "f:1:5: expected the index 1"},
           {"S1: (1,1) (3,4)\nS2: -", "f:1:12: expected the index 2"},
           {"S1: 1:1 2 3\nS2: 1", "f:1:1: write either all entries as index:term"},
           {"S1: 1*3 2\nS2: 1", "f:1:5: expected a term from 1 to 1000, found '1*3'"},
           {"S1: 1 x3\nS2: 1", "f:1:7: expected a term from 1 to 1000, found 'x3'"},
           {"S1: 1(3) 2\nS2: 1", "f:1:6: expected a term"},
           {"S1: 1 1 ... 4\nS2: 1", "f:1:9: expected a term from 1 to 1000, found '...'"},
           {"S1: 1-1-4\nS2: 1", "f:1:5: expected a term"},
           {"S1: 1.5\nS2: 1", "f:1:5: expected a term from 1 to 1000, found '1.5'"},
           {"S1: 1 1\nS2: 1\nS3: ?", "f:3:5: expected a term"},
           {"S1: 1 1\nS2: 1\nS3 knows nothing", "f:3:4: expected a term"},
           {"S1: [term 1]\nS2: 1", "f:1:5: expected a term"},
           {"S1 (4): 1 1\nS2 (4): 1", "f:1:7: expected the end of the line"},
           {"S1 term 4 1 1\nS2 term 4 1", "f:1:4: expected a term"},
           {"S1 (was leader in term 2): 1 2\nS2: 1",
            "f:1:5: these words may change what the number means"},
           {"S1 (commit 3): 1 2\nS2: 1", "f:1:12: this commit index lies beyond the log"},
           {"S1 (vote S4): 1 2\nS2: 1", "f:1:10: no log is named 'S4'"},
           {"S1: 1 2\nterm: 3\nS2: 1\nterm: 2", "f:2:1: this row is no log"},
           {"S1 | 4 | 1 1 2\nS2 | 4 | 1", "f:1:1: one cell holds several numbers"},
           {"Server Term Log\nS1 4 1 1\nS2 4 1", "f:1:1: these headings need cells"},
           {"node,index,term\nn1,1,1\nn1,2,1", "f:"},
           {"node,term\nn1,4\nn2,4", "f:1:1: these headings do not say"},
           {"index\tS1\tS2\n1\t1\t1\n2\t2\t", "f:1:"},
           {"index S1 S2\n1 1 1\n2 2 2", "f:1:"},
           {"S1 S2 S3\n1 1 1\n2 2", "f:1:4: expected a term"},
           {"A B C\n1 1 1\n2 2", "f:1:"},
           {"Follower 1 1\nFollower 2 2", "f:1:10: this number can belong to the name"},
           {"S1: 1 1\nS2: 1\nS3: 1\nLeader: 3", "f:4:1: this line can be a log, or name the node"},
           {"S1: 1 1\nS2: 1\nSpare: 1 1", "f:3:1: 'Spare' can be a node, or something else"},
           {"S1: 1 1\nS2: 1\nGrenze: 2", "f:3:1: 'Grenze' can be a node, or something else"},
           {"n = 3\nS1: 1 1\nS2: 1", "f:1:1: 'n' can be a node, or something else"},
           {"A: 1 1\nB: 1\nx = 3", "f:3:1: 'x' can be a node, or something else"},
           {"S1: 1 1\nS2: 1\nRound 2: 5", "f:3:1: 'Round 2' can be a node, or something else"},
           {"S1: 1 1\nS2: (same as above)", "f:2:1: this line does not give the node's log"},
           {"A: 1\nB: 1\nThe leader that was cut off: 1 1 2", "f:3:"},
           {"S1: 1 1\nS2: down", "f:2:1: this line does not give the node's log"},
           {"    (a)   (b)\nS1  1 2   1 2\nS2  1     1 2",
            "f:1:5: several drawings stand side by side"},
           {"S1: 1 1 2\n    2 2\nS2: 1", "f:2:5: this line has no name"},
           {"S1: 1 1 2\nS2: 1\n7", "f:3:1: this line has no name"},
           {"(a)\nS1: 1\nS2: 1\n(b)\nS1: 1 2\nS2: 1", "f:5:1: this node has a log already"},
           {"1 1\n1\nLater\n1 1 2\n1", "f:3:1: this line stands between the logs"},
           {"A: 1 1\nB: 1\nA: 1", "f:3:1: this node has a log already"},
           {"1 2 3 4\n1 1 2 2\n1 1", "f:1:1: this row can be a log, or the indexes"},
           {"1 1 1 2\n2 1 1\n3 1", "f:1:1: the first column can be the nodes' numbers"},
           {"    0 1 2\nS1: 1 1 2\nS2: 1", "f:1:5: the indexes must be 1, 2, 3"},
           {"    1 2 3\nS1: 1 1 2\nS2:     2", "f:3:9: a log has no gaps"},
           {"    1 2 3\nS1: 1   2\nS2: 1", "f:2:9: a log has no gaps"},
           {"S1: 1 1\nS2: - 1", "f:2:7: a log has no gaps"},
           {"S1 & \\multicolumn{2}{c}{1} & 4 \\\\\nS2 & 1 \\\\", "f:1:6: expected a term"},
           {"[[1, 0], [1]]", "f:1:1: expected up to 9 lists"},
           {"{\"logs\": [[1], [1]], \"terms\": [1]}",
            "f:1:1: the field terms needs a value for each log"},
           {"nodes 3\ntick 30\ncrash n1", "f:1:1: this is a scenario without boot lines"}}) {
    EXPECT_THAT(outcome_of(text).logs, testing::StartsWith(error)) << text;
  }
}

TEST(DrawnForms, ACrashThatNamesNoNodeIsNotDrawnAsACrashOfTheFirst) {
  for (const auto& [lines, down] :
       {std::pair{"crash all", 3}, {"crash n2\ncrash followers", 3}, {"crash leader", 0}}) {
    const Drawing drawing = drawn_as(std::string("nodes 3\nboot n1 term=1 log=1\n") + lines);
    EXPECT_EQ(
        std::count_if(drawing.begin(), drawing.end(), [](const auto& node) { return node.down; }),
        down)
        << lines;
  }
}

TEST(DrawnForms, TheAnswersToFilesOfUsers) {
  const Answers open = answers_for(drawn_as(text_in("no_terms_given.txt")));
  EXPECT_EQ(open.occurrence.can, true);
  EXPECT_THAT(open.occurrence.reason.english(),
              testing::StartsWith("These logs can occur from term 4 on."));
  const Answers part = answers_for(drawn_as(text_in("leader_and_one_follower.txt")));
  EXPECT_EQ(part.occurrence.can, false);
  EXPECT_THAT(part.occurrence.reason.english(),
              HasSubstr("as part of a larger one: add n3 with an empty log."));
}

TEST(DrawnForms, AnEmptyLogNeedsNoNameAmongNamedOnes) {
  for (const auto& [text, logs] :
       Texts{{"leader: 1 1 2 2\n(a) 1 1 2\n-\n-\n", "1 1 2 2 | 1 1 2 | - | -"},
             {"S1: 1 1\n-\nS3: 1", "1 1 | - | 1"},
             {"-\nn2: 1\n[]\nempty", "- | 1 | - | -"},
             {"1 1 4\n-\n(b) 1 1", "1 1 4 | - | 1 1"},
             {"alice: 1 1\n-\n-", "1 1 | - | -"},
             {"alice: 1 2 3\n-\n-", "1 2 3 | - | -"},
             {"Week 3\n1 1\n-", "1 1 | -"},
             {"S1: 1 1\n-----\nS2: 1", "1 1 | 1"},
             {"S1,1,1\n,,\nS2,1,", "1 1 | 1"}})
    EXPECT_EQ(outcome_of(text).logs, logs) << text;
  EXPECT_THAT(outcome_of("S1: 1\nS2:\n-").logs, HasSubstr("f:3:1: this line has no name"));
}

}  // namespace
}  // namespace drawn
