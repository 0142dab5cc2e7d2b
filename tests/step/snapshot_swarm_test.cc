// Compares the rows about compaction and snapshots with what the nodes of swarm runs really do.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "app/checking/fuzz/campaign.h"
#include "app/explaining/step/snapshot_rows.h"
#include "app/simulation/decisions/follow.h"
#include "tests/claims/runs.h"

namespace step {
namespace {

struct SnapshotState {
  std::uint64_t first = 1, applied = 0, stabled = 0;
  bool making = false;
};
// By event, then by the node's name.
using SnapshotStates = std::vector<std::map<std::string, SnapshotState>>;

SnapshotStates snapshot_states_of(session::Session& run) {
  SnapshotStates all;
  EXPECT_TRUE(run.seek(session::AtEvent{0}));
  do {
    auto& nodes = all.emplace_back();
    for (const sim::NodeView& node : run.view().nodes)
      nodes["n" + std::to_string(node.id.value)] = {node.first.value, node.applied.value,
                                                    node.durable.value, node.making_snapshot};
  } while (run.in_past() && run.step_event());
  return all;
}

// Returns how many stations it has checked. `index` is that of the snapshot, or 0 if no row has it.
int check_stations(const Way& way, std::uint64_t index, SnapshotStates& states) {
  int checked = 0;
  for (const Station& station : way.stations) {
    if (!station.at) continue;
    const std::string what = station.what.english(), name = what.substr(0, 2);
    const SnapshotState was = states[station.at->events - 1][name];
    const SnapshotState now = states[station.at->events][name];
    SCOPED_TRACE(what + " in event " + std::to_string(station.at->events));
    if (what.ends_with(" begins")) {
      EXPECT_TRUE(now.making);
      EXPECT_TRUE(index == 0 || (was.applied <= index && index <= now.applied)) << index;
    } else if (what.ends_with(" installs")) {
      EXPECT_GT(now.first, was.first);
      EXPECT_TRUE(index == 0 || now.first == index + 1) << index << " against " << now.first;
    } else if (what.ends_with(" saves")) {
      EXPECT_GE(now.stabled + 1, now.first);
    } else {
      continue;
    }
    ++checked;
  }
  return checked;
}

TEST(SnapshotRows, AreTrueOfTheSwarmsRuns) {
  int compactions = 0, stations = 0;
  for (const std::uint64_t seed : claims::seeds_to_play(12)) {
    session::Session run = fuzz::play({seed, 200, fuzz::Profile::kSwarm, std::nullopt}).session;
    SnapshotStates states = snapshot_states_of(run);
    ASSERT_TRUE(run.seek(session::AtEvent{0}));
    while (run.in_past() && run.step_event()) {
      const std::uint64_t event = run.position().events;
      const auto differs = [&](const auto& node) {
        const SnapshotState was = states[event - 1][node.first];
        return was.first != node.second.first || was.making != node.second.making;
      };
      if (event % 16 != 0 && std::none_of(states[event].begin(), states[event].end(), differs))
        continue;
      SCOPED_TRACE("seed " + std::to_string(seed) + ", event " + std::to_string(event));
      const SnapshotRows rows = snapshot_rows(run.decisions(), run.view(), event);
      std::uint64_t index = 0;
      for (const LogRow& row : rows.logs) {
        if (row.kind == LogRow::Kind::kSnapshot) index = row.last.value;
        if (row.kind != LogRow::Kind::kCompaction || !row.is_done) continue;
        const std::string name = row.title.english().substr(0, 2);
        EXPECT_EQ(states[event][name].first, row.last.value + 1);
        if (!row.at) continue;
        EXPECT_EQ(states[row.at->events][name].first, row.last.value + 1);
        EXPECT_LE(states[row.at->events - 1][name].first, row.last.value);
        ++compactions;
      }
      for (const Way& way : rows.ways)
        stations += check_stations(way, &way == rows.ways.data() ? index : 0, states);
      ASSERT_FALSE(HasFailure());
    }
  }
  EXPECT_GT(compactions, 20);
  EXPECT_GT(stations, 20);
}

}  // namespace
}  // namespace step
