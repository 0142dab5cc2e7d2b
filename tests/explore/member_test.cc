// A node of a search, and one of an interaction file, store what a server stores.
#include "app/checking/explore/member.h"

#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "app/checking/interact/run.h"

namespace explore {
namespace {

// The first append of n1 to n2 in term 1, or the one after it.
raft::Message append(std::uint64_t index, std::uint64_t commit) {
  raft::Message out;
  out.type = raft::MessageType::kAppend;
  out.from = {1};
  out.to = {2};
  out.term = {1};
  out.log_term = {index - 1};
  out.index = {index - 1};
  out.commit = {commit};
  raft::Entry entry;
  entry.term = {1};
  entry.index = {index};
  out.entries.push_back(std::make_shared<const raft::Entry>(entry));
  return out;
}

// While n2 writes entry 1, it learns that this entry is committed. Then it stores entry 2, and
// crashes. It had applied nothing when its writes began, so only the hard state has the commit.
std::uint64_t commit_after_crash(std::uint64_t rules) {
  Bounds bounds;
  bounds.rules = rules;
  const auto nowhere = raft::MemoryStorage::with_voters({});
  Member member({2}, bounds, nowhere);
  Effects effects;
  for (const raft::Message& message : {append(1, 0), append(1, 1), append(2, 1)}) {
    member.act(MoveKind::kDeliver, 0, &message, effects);
  }
  EXPECT_EQ(member.writes(), 2U);
  while (member.writes() > 0) member.sync(effects);
  member.act(MoveKind::kCrash, 0, nullptr, effects);
  EXPECT_EQ(effects.broken, std::nullopt);
  EXPECT_EQ(member.core().last_index().value, 2U);
  return member.core().commit().value;
}

TEST(Member, TheNextWriteStoresADelayedCommitIndex) {
  EXPECT_EQ(commit_after_crash(8), 1U);
  EXPECT_EQ(commit_after_crash(7), 0U);
}

// The same steps as above. Returns what the file prints.
std::string restart_in_a_file(const std::string& options) {
  std::string file = "add-nodes 3 as-server=true voters=(1,2,3)" + options + "\n----\n\n";
  for (const char* fields : {"Log:0/0 Entries:[1/1 EntryNormal \"\"]", "Log:1/1 Commit:1",
                             "Log:1/1 Commit:1 Entries:[1/2 EntryNormal \"\"]"}) {
    file += std::string("step 2 1->2 MsgApp Term:1 ") + fields + "\n----\n\n";
    file += "process-ready 2\n----\n\n";
  }
  file += "process-append-thread 2\n----\n\nprocess-append-thread 2\n----\n\n";
  file += "crash 2\n----\n\nrestart 2\n----\n";
  std::string out;
  EXPECT_TRUE(interact::run(file, [&out](std::string_view part) { out += part; }));
  return out;
}

TEST(Member, ANodeOfAnInteractionFileStoresTheSame) {
  const auto npos = std::string::npos;
  EXPECT_NE(restart_in_a_file("").find("commit: 1, applied: 0, lastindex: 2"), npos);
  EXPECT_NE(restart_in_a_file(" rules=7").find("commit: 0, applied: 0, lastindex: 2"), npos);
  EXPECT_NE(restart_in_a_file(" rules=4").find("rules expects 5 to "), npos);
}

}  // namespace
}  // namespace explore
