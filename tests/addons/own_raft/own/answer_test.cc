#include "app/simulation/own_core/answer.h"

#include <gtest/gtest.h>

#include "app/simulation/own_core/process.h"

namespace own {
namespace {

// One that prints for ever is given up like one that is silent.
TEST(Process, PrintingIsNoAnswer) {
  auto process = Process::start({"sh", "-c", "exec yes words 3>&1 >&2"});
  ASSERT_TRUE(process.has_value()) << process.error().message;
  int looks = 0;
  const Process::Reply reply = process->ask("{}", [&looks] { return ++looks < 4; });
  EXPECT_EQ(reply.failure, "nobody waited any longer for its answer");
  ASSERT_FALSE(reply.printed.empty());
  EXPECT_EQ(reply.printed.front(), "words");
  EXPECT_LT(reply.printed.size(), 250'000u);  // of 6 bytes each, a MiB is kept
}

using Words = std::vector<std::string>;

Words split(std::string_view command) {
  const auto words = split_command(command);
  return words ? *words : Words{words.error().message};
}

TEST(SplitCommand, AsAShellDoes) {
  EXPECT_EQ(split("  go   run ./core "), (Words{"go", "run", "./core"}));
  EXPECT_EQ(split(R"(python3 'my raft.py' "a \"b\" \n" c\ d '' x"y"'z')"),
            (Words{"python3", "my raft.py", R"(a "b" \n)", "c d", "", "xyz"}));
  EXPECT_EQ(split("a; b $HOME `c` > d"), (Words{"a;", "b", "$HOME", "`c`", ">", "d"}));
  EXPECT_EQ(split("python3 'raft.py"), (Words{"the command has a ' that is not closed"}));
  EXPECT_EQ(split(" "), (Words{"the command names no program"}));
}

// A command is often copied from a page or a chat.
TEST(SplitCommand, NamesWhatAWordProcessorMadeOfIt) {
  EXPECT_EQ(split("python3\u00A0raft.py"), (Words{"python3", "raft.py"}));
  EXPECT_EQ(split("“my raft”"),
            (Words{"the command has a curly quote “ (U+201C) where \" was meant"}));
  EXPECT_EQ(split("raft —debug"),
            (Words{"the command has a dash — (U+2014) where - or -- was meant"}));
  EXPECT_EQ(split("raft 'a “b” – c' x–y"), (Words{"raft", "a “b” – c", "x–y"}));
}

TEST(ReadAnswer, WhatIsLeftOutIsZeroOrUnknown) {
  const auto answer = read_answer(
      R"({"ready":{"hard_state":{"term":2},"entries":[{"index":1,"term":2,"data":"eA=="}]},
          "status":{"term":2,"role":"Leader","progress":{"2":{"match":5,"next":6}}}})",
      Numbers::kTinyKv);
  ASSERT_TRUE(answer.has_value()) << answer.error().message;
  EXPECT_EQ(answer->ready->hard_state, (raft::HardState{{2}, {0}, {0}}));
  EXPECT_EQ(*answer->ready->entries.at(0), (raft::Entry{{2}, {1}, raft::EntryType::kNormal, "x"}));
  EXPECT_EQ(answer->status->role, raft::Role::kLeader);
  EXPECT_EQ(answer->status->progress.at({2}).match, raft::Index{5});
  EXPECT_FALSE(answer->status->vote.has_value());
  EXPECT_FALSE(answer->status->timer.has_value());
}

TEST(ReadAnswer, MessagesAreSortedByReceiverAndKeepWhatOthersDoNotKnow) {
  const auto answer = read_answer(
      R"({"ready":{"messages":[{"msg_type":12,"to":3,"from":1},
          {"msg_type":"MsgAppend","to":2,"from":1,"conflict":{"term":7}},{"msg_type":8,"to":3}]}})",
      Numbers::kTinyKv);
  ASSERT_TRUE(answer.has_value()) << answer.error().message;
  const auto& messages = answer->ready->messages;
  ASSERT_EQ(messages.size(), 3u);
  EXPECT_EQ(messages[0].type, raft::MessageType::kAppend);
  EXPECT_EQ(messages[1].type, raft::MessageType::kTimeoutNow);
  EXPECT_EQ(messages[2].type, raft::MessageType::kHeartbeat);
  EXPECT_EQ(
      call_step(messages[0]),
      R"({"call":"step","message":{"conflict":{"term":7},"from":1,"msg_type":"MsgAppend","to":2}})");
}

TEST(ReadAnswer, TheAnswerToStartSaysWhoseNumbersItHas) {
  const char* line = R"({"numbers":"etcd","ready":{"messages":[{"msg_type":14,"to":2}]}})";
  const auto etcd = read_answer(line, Numbers::kTinyKv);
  ASSERT_TRUE(etcd.has_value());
  EXPECT_EQ(etcd->numbers, Numbers::kEtcd);
  EXPECT_EQ(etcd->ready->messages.at(0).type, raft::MessageType::kTimeoutNow);
  const auto tinykv =
      read_answer(R"({"ready":{"messages":[{"msg_type":14,"to":2}]}})", Numbers::kTinyKv);
  ASSERT_FALSE(tinykv.has_value());
  EXPECT_EQ(tinykv.error().message,
            "sends a message of the type 14, which nodes do not send to each other");
}

TEST(ReadAnswer, SaysWhatIsWrong) {
  const auto wrong = [](std::string_view line) {
    const auto answer = read_answer(line, Numbers::kTinyKv);
    return answer ? "nothing" : answer.error().message;
  };
  EXPECT_EQ(wrong("[]"), "is no JSON object");
  EXPECT_EQ(wrong("{\"ready\":[]}"), "has in 'ready' no object, but []");
  EXPECT_EQ(wrong(R"({"ready":{"entries":[{"data":"***"}]}})"),
            "has in 'data' no bytes in base64, but \"***\"");
  EXPECT_EQ(wrong(R"({"status":{"role":7}})"),
            "has in 'role' 7; there are 0 follower, 1 candidate, 2 leader");
  EXPECT_EQ(wrong(R"({"status":{"progress":{"n2":{}}}})"),
            "has in 'progress' something else than nodes: 'n2'");
}

}  // namespace
}  // namespace own
