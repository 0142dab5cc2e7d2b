// A node's memory beside its disk, against what the node has after a crash in a copy of the run.
#include "app/explaining/node_page/node_page.h"

#include <gmock/gmock.h>

#include "app/simulation/session/run_scenario.h"

namespace explain {
namespace {

using testing::HasSubstr;

struct NodePageOfN2 {
  explicit NodePageOfN2(const std::string& rest)
      : run(*session::run_scenario_text(
                 "nodes 3\nnetwork perfect\ncampaign n1\nuntil converged\ntick 2\n" + rest, "t", {})
                 .session) {
    look();
  }
  void look() { database.look_at(run.cluster(), {2}); }
  // Memory, then disk. Brackets stand for a dashed outline.
  std::string value(NodeField field) {
    for (const NodeValue& one : node_values(run.view(), *run.view().node({2}), &database)) {
      if (one.field == field)
        return (one.unsynced ? "[" + one.memory.text + "]" : one.memory.text) + " " + one.disk.text;
    }
    return "";
  }
  std::string table(TableKind kind) {
    const DatabaseTable& found = database.tables(true).at(static_cast<std::size_t>(kind));
    const auto text = [](const TableLine& line) {
      return line.cells.at(0) + " " + line.cells.at(1) + " " + line.cells.at(2);
    };
    std::string all;
    for (std::uint64_t i = 0; i < found.lines; ++i) all += text(database.line(found, i)) + ";";
    for (std::uint64_t i = 0; i < database.unsynced_lines(kind); ++i)
      all += "[" + text(database.unsynced_line(kind, i)) + "]";
    return all;
  }

  session::Session run;
  NodeDatabase database;
};

TEST(NodePage, DoesNotBelieveADiskThatLies) {
  for (const std::string repair : {"", "disk n2 ok\n"}) {
    NodePageOfN2 page("put x 1\ntick 4\ndisk n2 lie\nput y 2\ntick 4\ndelete x\ntick 4\n" + repair);
    ASSERT_EQ(page.run.view().node({2})->durable.value, 4U);
    EXPECT_EQ(page.value(NodeField::kLast), "[4] 2");
    EXPECT_EQ(page.table(TableKind::kLog), "1 1 no-op;2 1 x=1;[3 1 y=2][4 1 del x]");
    EXPECT_EQ(page.table(TableKind::kKeys), "x 1 2;[x (deleted) ][y 2 3]");
    EXPECT_EQ(synced_words(page.database), "the disk has lied");
  }
}

TEST(NodePage, NamesTheTermOfAnEntryThatIsReplacedOnlyInMemory) {
  NodePageOfN2 page(
      "campaign n2\ntick 3\npartition {n2}\nput x 1 via n2\ncampaign n1\ntick 3\n"
      "disk n2 lie\nheal\nuntil log n2 = 1:1 2:2 3:3\n");
  EXPECT_EQ(page.value(NodeField::kLast), "[3:3] 3:2");
  EXPECT_EQ(page.table(TableKind::kLog), "1 1 no-op;2 2 no-op;3 2 x=1;[3 3 no-op]");
}

TEST(NodePage, CountsDownToTheHeartbeatByTheLeadersClock) {
  NodePageOfN2 page(
      "set heartbeat-tick 3\ncampaign n2\ntick 5\nclock n2 1/2\n"
      "until in-flight heartbeat n2->n1 = 0\nuntil in-flight heartbeat n2->n1 = 1\ntick 1.5\n");
  EXPECT_EQ(page.value(NodeField::kTimer), "4.5 ticks not stored");
}

TEST(NodePage, DoesNotSayAllSyncedBesideADashedCommitIndex) {
  NodePageOfN2 page("set apply-latency 20\nput x 1\ntick 5\n");
  EXPECT_EQ(page.value(NodeField::kCommit), "[2] 1");
  EXPECT_EQ(synced_words(page.database), "commit not stored yet");
}

TEST(NodePage, ANodeThatIsDownHasOnlyItsDisk) {
  EXPECT_EQ(NodePageOfN2("crash n2\n").value(NodeField::kVote), "lost n1");
  NodePageOfN2 empty("crash n2 lose=disk\n");
  EXPECT_EQ(empty.value(NodeField::kTerm), "lost no file");
  EXPECT_TRUE(empty.database.tables(true).empty());
}

TEST(NodePage, SeesDamageBeforeTheNodeDoes) {
  NodePageOfN2 entry("put x 1\ntick 4\ndisk n2 rot log 2\ndisk n2 ok\n");
  EXPECT_EQ(entry.value(NodeField::kLast), "[2] 1");
  EXPECT_THAT(damage_words(entry.database), HasSubstr("table log: row 2"));
  EXPECT_EQ(synced_words(NodePageOfN2("put x 1\ntick 4\ndisk n2 rot kv x\n").database), "damaged");
  EXPECT_EQ(NodePageOfN2("disk n2 rot vote\n").value(NodeField::kVote), "n1 n1");
  EXPECT_EQ(NodePageOfN2("disk n2 rot vote\ndisk n2 rot vote\n").value(NodeField::kVote),
            "n1 damaged");
}

TEST(NodePage, ShowsWhatACrashLeavesAtEachEvent) {
  for (const std::string fault :
       {"", "disk n2 lie\n", "disk n2 full\n", "disk n2 misdirect after=9\n",
        "disk n2 sync-error after=4\n", "set apply-latency 1\n"}) {
    NodePageOfN2 page(fault + "clients 2 keys=3\n");
    int compared = 0;
    for (int event = 0; event < 250 && page.run.step_event(); ++event) {
      page.look();
      const sim::NodeView& node = *page.run.view().node({2});
      if (node.pending_epochs > 0) continue;  // a crash may keep the sync that is under way
      sim::Cluster copy = page.run.cluster().clone();
      if (has_memory(node)) {
        ASSERT_TRUE(copy.execute(sim::Crash{{2}}));
      }
      const sim::NodeView& down = *copy.nodes_view().node({2});
      const auto& stored = page.database.stored();
      ++compared;
      ASSERT_EQ(stored ? stored->last : raft::Index{}, down.last) << fault << event;
      if (!damage_words(page.database).empty()) continue;
      ASSERT_EQ(stored->hard_state, (raft::HardState{down.term, down.vote, down.commit}));
      std::string keys;
      for (const auto& [key, row] : *down.rows)
        keys += key + " " + row.value + " " + std::to_string(row.index.value) + ";";
      const std::string shown = page.table(TableKind::kKeys);
      ASSERT_EQ(shown.substr(0, shown.find('[')), keys) << fault << event;
    }
    EXPECT_GT(compared, 10) << fault;
  }
}

TEST(NodePage, ReadsAgainOnlyWhenTheSyncedFileHasChanged) {
  NodePageOfN2 page("put x 1\ntick 5\n");
  const sim::Digest before = page.run.cluster().digest();
  EXPECT_EQ(page.table(TableKind::kKeys), "x 1 2;");
  EXPECT_EQ(page.run.cluster().digest(), before);
  for (int event = 0; event < 100 && page.run.step_event(); ++event) page.look();
  EXPECT_EQ(page.database.readings(), 1U);
  ASSERT_TRUE(page.run.seek(session::AtEvent{1}));
  page.look();
  EXPECT_EQ(page.table(TableKind::kKeys), "");
}

TEST(NodePage, SaysThatItPutsOffTheCheckOfALargeFile) {
  NodePageOfN2 page("disk n2 lie\nput x " + std::string(3000, 'v') +
                    "\ntick 4\ndisk n2 ok\nput y " + std::string(3000, 'w') + "\n");
  page.database.hurry(true);
  page.run.tick(sim::ticks(5));
  page.look();
  EXPECT_EQ(synced_words(page.database), "pause to check it");
  page.database.hurry(false);
  EXPECT_EQ(synced_words(page.database), "all synced");
}

TEST(NodePage, CountsALongTableOnlyOnRequest) {
  std::string writes;
  for (int i = 100; i < 230; ++i)
    writes += "put k" + std::to_string(i) + " a-value-that-takes-some-room\n";
  NodePageOfN2 page(writes + "tick 60\n");
  EXPECT_EQ(rows_words(page.database.tables(false).at(1)), "over 100 rows");
  const DatabaseTable keys = page.database.tables(true).at(1);
  EXPECT_EQ(rows_words(keys), "130 rows");
  EXPECT_EQ(page.database.line(keys, 77).key, "k177");
  EXPECT_EQ(page.database.line(keys, 0, true).key, "k229");
}

}  // namespace
}  // namespace explain
