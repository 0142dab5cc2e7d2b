// What a member says must hold when it comes back from a crash: which messages wait for its disk.
// One test for each row of the table in docs/raft.md that is the core's.
#include "tests/raft/harness.h"

namespace raft::test {
namespace {

using M = MessageType;

std::size_t count(const std::vector<Message>& messages, M type) {
  return static_cast<std::size_t>(std::count_if(
      messages.begin(), messages.end(), [type](const Message& m) { return m.type == type; }));
}

// A member that lies on a disk which is slow: nothing is durable before it is said so.
struct Slow {
  explicit Slow(Config config = {}, std::uint64_t voters = 3)
      : storage(MemoryStorage::with_voters(ids(voters))),
        node(make_node(1, storage, nullptr, config)) {}

  void sync() { drain(node, storage); }
  void lead() {
    EXPECT_TRUE(node.campaign());
    sync();
    EXPECT_TRUE(node.step({.type = M::kVoteReply, .from = {2}, .term = node.term()}));
    ASSERT_EQ(node.role(), Role::kLeader);
  }

  MemoryStorage storage;
  RawNode node;
};

void expect_waits(const Ready& ready, M type) {
  EXPECT_EQ(count(ready.messages, type), 0u) << core_name(type) << " leaves too early";
  EXPECT_GT(count(ready.messages_after_sync, type), 0u) << core_name(type) << " is missing";
}

void expect_leaves(const Ready& ready, M type) {
  EXPECT_GT(count(ready.messages, type), 0u) << core_name(type) << " does not leave at once";
}

TEST(CrashSafety, RequestsForVotesWaitForTermVoteAndLog) {
  Slow slow;
  EXPECT_TRUE(slow.node.campaign());
  expect_waits(slow.node.ready(), M::kVote);
  Config asks_first;
  asks_first.pre_vote = true;
  Slow careful(asks_first);
  EXPECT_TRUE(careful.node.campaign());
  expect_waits(careful.node.ready(), M::kPreVote);
}

TEST(CrashSafety, VotesWaitForTermAndVote) {
  for (const auto& [asked, answer] :
       {std::pair{M::kVote, M::kVoteReply}, std::pair{M::kPreVote, M::kPreVoteReply}}) {
    Slow slow;
    EXPECT_TRUE(slow.node.step({.type = asked, .from = {2}, .term = {1}}));
    expect_waits(slow.node.ready(), answer);
  }
}

TEST(CrashSafety, AcknowledgementsWaitForTheEntries) {
  Slow slow;
  EXPECT_TRUE(slow.node.step(
      {.type = M::kAppend, .from = {2}, .term = {1}, .entries = {make_entry(1, 1)}}));
  expect_waits(slow.node.ready(), M::kAppendReply);
  // One that brings nothing new still speaks of the entry that is not durable.
  EXPECT_TRUE(slow.node.step(
      {.type = M::kAppend, .from = {2}, .term = {1}, .entries = {make_entry(1, 1)}}));
  expect_waits(slow.node.ready(), M::kAppendReply);
}

TEST(CrashSafety, AnswersToHeartbeatsWaitForTheTermWhereALeaseRestsOnThem) {
  Config with_leases;
  with_leases.check_quorum = true;
  Slow slow(with_leases);
  EXPECT_TRUE(slow.node.step({.type = M::kHeartbeat, .from = {2}, .term = {1}}));
  const Ready first = slow.node.ready();
  expect_waits(first, M::kHeartbeatReply);
  write(slow.storage, first);
  slow.node.persisted(first.id);
  // The term is durable: no disk holds up the next one, not even one that is busy with entries.
  EXPECT_TRUE(slow.node.step(
      {.type = M::kAppend, .from = {2}, .term = {1}, .entries = {make_entry(1, 1)}}));
  EXPECT_TRUE(slow.node.step({.type = M::kHeartbeat, .from = {2}, .term = {1}}));
  expect_leaves(slow.node.ready(), M::kHeartbeatReply);
  Slow without;
  EXPECT_TRUE(without.node.step({.type = M::kHeartbeat, .from = {2}, .term = {1}}));
  expect_leaves(without.node.ready(), M::kHeartbeatReply);
}

TEST(CrashSafety, ALeadersWordLeavesAtOnce) {
  Slow slow;
  slow.lead();
  const Ready first = slow.node.ready();
  ASSERT_FALSE(first.entries.empty());
  expect_leaves(first, M::kAppend);
  write(slow.storage, first);
  slow.node.persisted(first.id);
  slow.node.tick();
  expect_leaves(slow.node.ready(), M::kHeartbeat);
  EXPECT_TRUE(slow.node.step({.type = M::kAppendReply, .from = {2}, .term = {1}, .index = {1}}));
  slow.sync();
  ASSERT_EQ(slow.node.commit(), Index{1});
  EXPECT_TRUE(slow.node.transfer_leader({2}));
  expect_leaves(slow.node.ready(), M::kTimeoutNow);
}

TEST(CrashSafety, AReadIndexIsOfWhatIsCommitted) {
  Slow slow;
  slow.lead();
  Entry reader;
  reader.data = "r";
  const Message question{
      .type = M::kReadIndex, .from = {3}, .entries = {std::make_shared<const Entry>(reader)}};
  EXPECT_TRUE(slow.node.step(question));
  // Two others hold the leader's first entry. Its own disk does not, and need not.
  for (const std::uint64_t from : {2u, 3u}) {
    EXPECT_TRUE(
        slow.node.step({.type = M::kAppendReply, .from = {from}, .term = {1}, .index = {1}}));
  }
  const Ready asks = slow.node.ready();
  const auto heartbeat =
      std::find_if(asks.messages.begin(), asks.messages.end(), [](const Message& message) {
        return message.type == M::kHeartbeat && !message.context.empty();
      });
  ASSERT_NE(heartbeat, asks.messages.end());
  EXPECT_TRUE(slow.node.step(
      {.type = M::kHeartbeatReply, .from = {2}, .term = {1}, .context = heartbeat->context}));
  const Ready answers = slow.node.ready();
  expect_leaves(answers, M::kReadIndexReply);
}

TEST(CrashSafety, WhatIsPassedOnPromisesNothing) {
  Slow slow;
  EXPECT_TRUE(slow.node.step({.type = M::kHeartbeat, .from = {2}, .term = {1}}));
  EXPECT_TRUE(slow.node.propose("x"));
  EXPECT_TRUE(slow.node.read_index("r"));
  EXPECT_TRUE(slow.node.transfer_leader({3}));
  const Ready ready = slow.node.ready();
  expect_leaves(ready, M::kPropose);
  expect_leaves(ready, M::kReadIndex);
  expect_leaves(ready, M::kTransferLeader);
}

}  // namespace
}  // namespace raft::test
