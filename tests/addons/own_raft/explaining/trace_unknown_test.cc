// A trace's unknown terms stay unknown in its view and in its sentences.
#include <gtest/gtest.h>

#include "app/addons/own_raft/trace_run/trace_run.h"

namespace explain {
namespace {

TEST(TraceUnknown, ALeaderWithoutATermDoesNotKeepItsOldOne) {
  const auto run = TraceRun::read(R"({"tick":1,"node":1,"kind":"role","term":3,"role":"leader"}
{"tick":2,"node":2,"kind":"role","term":3,"role":"follower"}
{"tick":3,"node":2,"kind":"role","term":null,"role":"leader"}
)",
                                  "a.jsonl");
  ASSERT_TRUE(run) << run.error().message;
  EXPECT_FALSE(run->view().node({1})->unknown.term);
  EXPECT_TRUE(run->view().node({2})->unknown.term);
  EXPECT_EQ(run->view().leader, raft::NodeId{2});
  EXPECT_EQ(run->words(run->facts().back()).what.english(), "n2 wins the election");
}

}  // namespace
}  // namespace explain
