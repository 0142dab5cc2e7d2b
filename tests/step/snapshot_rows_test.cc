// The rows about compaction and snapshots, the reasons for a compaction's index, and their stops.
#include "app/explaining/step/snapshot_rows.h"

#include <algorithm>
#include <set>
#include <string>

#include "app/explaining/step/account.h"
#include "app/explaining/step/stops.h"
#include "app/simulation/decisions/record.h"
#include "tests/step/runs.h"

namespace step {
namespace {

// n3 is down while n1 compacts twice. Event 254 is n3's refusal, and the run ends at the install.
constexpr const char* kAbsent =
    "nodes 3\nset log-gc-count 4\ncampaign n1\nuntil leader n1 and converged\ncrash n3\n"
    "put a 1\nput b 2\nput c 3\nput d 4\ntick 6\nrestart n3\nuntil converged\n";
constexpr const char* kCompacted =
    "network perfect\ncampaign n1\nuntil converged\ncrash n3\nput a 1\nput b 2\ntick 5\n"
    "compact n1\ntick 5\n";

Account account_after(session::Session& session, std::uint64_t event) {
  EXPECT_TRUE(session.seek(session::AtEvent{event}));
  return *Accountant().latest(session);
}

std::string decided(const Account& account) {
  return deciding(account.nodes.front().rules)->values.sentence.english();
}

// "n1 begins 9.875 > made 10.693 …". The sign > follows the latest station.
std::string way_text(const Way& way) {
  std::string text;
  for (const Station& station : way.stations) {
    text += station.what.english() + (station.at ? " " + sim::screen_text(station.at->at) : "") +
            (station.is_latest ? " > " : ", ");
  }
  return text;
}

// Returns the different ways that the run shows, each by the names of its stations.
std::set<std::string> ways_in(const std::string& scenario) {
  session::Session session = run_of(scenario);
  std::set<std::string> all;
  EXPECT_TRUE(session.seek(session::AtEvent{0}));
  while (session.in_past() && session.step_event()) {
    const std::uint64_t event = session.position().events;
    for (const Way& way : snapshot_rows(session.decisions(), session.view(), event).ways) {
      std::string names;
      for (const Station& station : way.stations)
        names += station.what.english() + (station.at ? ", " : "?, ");
      all.insert(names);
    }
  }
  return all;
}

// Returns the reasons of all compactions that the run proposes.
std::string reasons_in(const std::string& scenario) {
  session::Session session = run_of(scenario);
  std::string all;
  session.decisions().each({0, UINT64_MAX}, {}, [&all](const decisions::Decision& one) {
    if (one.rule == AnyRule(kv::Rule::kLogTooLong) ||
        one.rule == AnyRule(kv::Rule::kCompactsOnOrder))
      all += decisions::values_of(one.rule, one.seen).sentence.english() + "\n";
  });
  return all;
}

TEST(SnapshotRows, StabledIsWhatTheDiskHas) {
  session::Session session = run_of(kAbsent);
  const Account installed = *Accountant().latest(session);
  EXPECT_EQ(installed.nodes.front().log.last, raft::Index{7});
  EXPECT_EQ(installed.nodes.front().log.stabled, raft::Index{1});
  EXPECT_EQ(session.view().node({3})->durable, raft::Index{1});
  for (const Change& change : installed.nodes.front().changes) EXPECT_NE(change.name, "stabled");
  EXPECT_EQ(
      installed.snapshot_rows.logs.back().what.english(),
      "Until n3 has saved it, it is pending (TinyKV's pendingSnapshot), so stabled is still 1.");
  // The run ends here, so the last station has no time.
  EXPECT_TRUE(way_text(installed.snapshot_rows.ways.at(0)).ends_with("11.211 > n3 saves, "));
}

TEST(SnapshotRows, ALostRepeatOfAnInstalledSnapshotHasNoWay) {
  session::Session session = run_of(std::string(kAbsent) + "partition {n1} {n2 n3}\ntick 8\n");
  const sim::NodeView& leader = *session.view().node({1});
  ASSERT_TRUE(std::any_of(leader.progress.begin(), leader.progress.end(), [](const auto& peer) {
    return peer.progress.state == raft::ProgressState::kSnapshot;
  })) << "n1 has not heard that n3 has the snapshot";
  EXPECT_TRUE(Accountant().latest(session)->snapshot_rows.ways.empty());
}

TEST(SnapshotRows, ACompactionSaysWhyItEndsAtItsIndex) {
  session::Session session = run_of(kAbsent);
  const std::string why =
      "5 applied entries have reached log-gc-count 4. n3's match is 1, but a leader keeps at most "
      "half of these entries for it, rounded up: 3. So it compacts up to 2.";
  const Account proposed = account_after(session, 146);
  EXPECT_EQ(decided(proposed), why);
  ASSERT_EQ(proposed.snapshot_rows.logs.size(), 1U);
  EXPECT_FALSE(proposed.snapshot_rows.logs[0].is_done);
  EXPECT_EQ(proposed.snapshot_rows.logs[0].last, raft::Index{2});
  EXPECT_TRUE(account_after(session, 147).snapshot_rows.logs.empty());

  const Account done = account_after(session, 171);
  EXPECT_EQ(decided(done), "An applied entry says “compact to 2”, so first becomes 3.");
  ASSERT_EQ(done.snapshot_rows.logs.size(), 1U);
  EXPECT_EQ(done.snapshot_rows.logs[0].why.english(), why);
  EXPECT_TRUE(done.snapshot_rows.ways.empty());
}

TEST(SnapshotRows, EachWayToAnIndexHasItsReason) {
  const std::string led = "nodes 3\nnetwork perfect\ncampaign n1\nuntil converged\n";
  const std::string writes = "put a 1\ntick 3\nput b 2\ntick 3\n";
  EXPECT_EQ(reasons_in(led + writes + "compact n1 to 1\ncompact n1\n"),
            "The command names entry 1.\n"
            "The command names no entry, so all before applied 3 go: up to 2.\n");
  EXPECT_TRUE(
      reasons_in(led + writes + "set log-gc-bytes 1\ntick 1\n")
          .starts_with("3 applied entries have reached log-gc-bytes. The proposal spares 3, "
                       "the leader's last applied entry. So it compacts up to 2.\n"));
  EXPECT_TRUE(reasons_in(led + writes + "crash n3\n" + "put c 3\nput d 4\nuntil commit n1 = 5\n" +
                         "set log-gc-count 5\ntick 1\n")
                  .starts_with("5 applied entries have reached log-gc-count 5. n3's match is 3, so "
                               "the later entries stay for it. So it compacts up to 3."));
}

TEST(SnapshotRows, ShowASnapshotFromItsStartUntilItIsSaved) {
  session::Session session = run_of(std::string(kAbsent) + "tick 1\n");
  EXPECT_TRUE(account_after(session, 253).snapshot_rows.ways.empty());
  const SnapshotRows rows = account_after(session, 254).snapshot_rows;
  ASSERT_EQ(rows.logs.size(), 2U);
  EXPECT_EQ(rows.logs[0].last, raft::Index{4});
  EXPECT_EQ(rows.logs[0].at.value().events, 210U);
  EXPECT_EQ(rows.logs[1].last, raft::Index{7});
  EXPECT_EQ(rows.logs[1].state.english(), "being made");
  EXPECT_EQ(rows.logs[1].values, "a=1 b=2 c=3 d=4");
  EXPECT_EQ(way_text(rows.ways.at(0)),
            "n1 begins 9.875 > made 10.693, n1 sends 10.826, n3 receives 11.111, n3 installs "
            "11.211, n3 saves 11.311, ");
  EXPECT_EQ(rows.ways[0].stations[0].then.english(), "making takes 0.818 ticks");
  const std::uint64_t saved = rows.ways[0].stations.back().at.value().events;
  for (std::uint64_t event = 254; event <= saved; ++event) {
    EXPECT_EQ(account_after(session, event).snapshot_rows.ways.size(), 1U) << event;
    EXPECT_EQ(session.view().node({3})->durable, raft::Index{event < saved ? 1U : 7U}) << event;
  }
  EXPECT_TRUE(account_after(session, saved + 1).snapshot_rows.logs.empty());
}

TEST(SnapshotRows, ShowWhatGoesWrongOnTheWay) {
  using Ways = std::set<std::string>;
  const std::string sent =
      std::string("nodes 3\n") + kCompacted + "restart n3\nuntil in-flight snapshot n1->n3 = 1\n";
  EXPECT_EQ(ways_in(sent + "drop snapshot n1->n3\ntick 12\n"),
            Ways{"n1 begins, made, n1 sends, lost, n3 receives, n3 installs, n3 saves, "});
  EXPECT_EQ(ways_in(sent + "until first n3 > 1\ncrash n3\ntick 1\n"),
            Ways{"n1 begins, made, n1 sends, n3 receives, n3 installs, n3 stops, "});
  EXPECT_TRUE(ways_in(sent + "partition {n1 n2} {n3}\ntick 60\n").begin()->ends_with("gives up, "));
  const Ways two = ways_in(std::string("nodes 5\ncrash n4\nset snapshot-chunk 20\n") + kCompacted +
                           "restart n3\nrestart n4\ntick 12\n");
  ASSERT_EQ(two.size(), 2U);
  for (const std::string& way : two) EXPECT_TRUE(way.ends_with(" saves, ")) << way;
}

TEST(SnapshotRows, CompactingAndSendingAreStops) {
  const session::Session session = run_of(kAbsent);
  HitFinder finder;
  finder.follow(session, {}, [] { return true; });
  const auto events_of = [&finder](const char* name) {
    const Stops stops = find_stop(name)->stops;
    std::vector<std::uint64_t> events;
    for (const Hit& hit : finder.hits()) {
      if (hit.counts_for(stops)) events.push_back(hit.at.events);
    }
    return events;
  };
  EXPECT_EQ(events_of("compaction"), (std::vector<std::uint64_t>{171, 187, 210, 217}));
  EXPECT_EQ(events_of("snapshot-sent"), std::vector<std::uint64_t>{262});
}

}  // namespace
}  // namespace step
