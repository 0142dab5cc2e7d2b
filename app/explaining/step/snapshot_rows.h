// The rows under Step's table: a compaction, a snapshot, and its way to each follower. They are
// read from the decisions near one event, so their cost does not grow with the run.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace decisions {
class Reader;
}

namespace step {

// A compaction or a snapshot. Both cover the entries from 1 to `last`.
struct LogRow {
  enum class Kind : std::uint8_t { kCompaction, kSnapshot };
  Kind kind = Kind::kCompaction;
  raft::Index last{};
  raft::Term term{};                  // of a snapshot's last entry; 0: not known
  words::Phrase title{}, state{};     // "n1's compaction", and "done"
  std::optional<sim::Position> at{};  // when it has reached that state
  bool is_done = true;                // false: it is only proposed, or still being made
  std::string values{};               // the first keys of a snapshot, if they are known
  words::Phrase what{}, why{}, why_in_short{};
};

struct Station {
  words::Phrase what{};
  std::optional<sim::Position> at{};  // empty: the recorded run does not get there
  words::Phrase then{};               // what goes on until the next station
  bool is_setback = false;
  bool is_latest = false;  // it is the last one that has happened
};

struct Way {
  words::Phrase title{};
  std::vector<Station> stations{};
};

struct SnapshotRows {
  std::vector<LogRow> logs;
  std::vector<Way> ways;  // a way on which the event is a station comes first
};

// `view` is the moment after the event. The rows are empty unless the event proposes or carries out
// a compaction, or a snapshot is under way.
SnapshotRows snapshot_rows(decisions::Reader reader, const sim::ClusterView& view,
                           std::uint64_t event);

}  // namespace step
