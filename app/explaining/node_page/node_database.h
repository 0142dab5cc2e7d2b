// What a node's disk really holds. It reads the synced file, and never the run's events, so a disk
// that lies is not believed. It reads again only when that file has changed, and only the rows that
// the caller asks for.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/simulation/cluster/cluster.h"
#include "storage/database_tables.h"

namespace explain {

enum class TableKind : std::uint8_t {
  kLog,
  kKeys,
  kChunks,
  kHardState,
  kMeta,
  kSessions,
  kCoreDisk
};

struct DatabaseTable {
  TableKind kind = TableKind::kLog;
  std::string name{};
  std::vector<std::string> columns{};
  std::uint64_t rows = 0;
  bool more = false;  // counting has stopped at `rows`
  // A table with two copies of one row is turned on its side, so it has a line for each column.
  bool turned = false;
  std::uint64_t lines = 0;
};

struct TableLine {
  std::vector<std::string> cells{};      // long texts are shortened
  std::optional<std::string> key{};      // the whole key, in the table `kv`
  std::optional<std::uint64_t> bytes{};  // the size of an entry's data, in the table `log`
};

// A new commit index is not written on its own, so a file without pending syncs may lack it.
enum class Synced : std::uint8_t { kAll, kAllButCommit, kNotAll, kLied };

class NodeDatabase {
 public:
  static constexpr std::uint64_t kMostCounted = 100;  // see tables()

  NodeDatabase();
  ~NodeDatabase();

  // Call it before the other functions, and after each event. REQUIRES: the node exists.
  void look_at(const sim::Cluster& cluster, raft::NodeId id);

  // After a disk fault, each new content of the file is searched for damage. In a hurry that is put
  // off for a large file, unless damage is known.
  void hurry(bool on);
  bool is_unchecked() const { return unchecked_; }

  // Errors: kNotFound if the disk has no database; else why a node could not read it.
  const Result<storage::StoredState>& stored() const { return stored_; }
  std::uint64_t bytes() const;
  Synced synced() const;
  // Counting a table takes as long as the table is, so without `exact` it stops early.
  const std::vector<DatabaseTable>& tables(bool exact);
  // Line 0 is the first, or with `from_end` the last. A line that cannot be read has no cells.
  TableLine line(const DatabaseTable& table, std::uint64_t place, bool from_end = false);

  // These two REQUIRE stored(). The entry is null, and the term 0, if its row cannot be read.
  raft::EntryPtr stored_entry(raft::Index index);
  raft::Term compacted_term();

  // The entries or keys that the node has in memory, and that the synced file lacks.
  std::uint64_t unsynced_lines(TableKind table);
  TableLine unsynced_line(TableKind table, std::uint64_t place);

  // How often a file was opened so far.
  std::uint64_t readings() const { return readings_; }

 private:
  const sim::NodeView& node() const;
  void read_file();
  raft::Index first_unsynced_entry();
  const std::vector<std::string>& unsynced_keys();

  const sim::Cluster* cluster_ = nullptr;
  raft::NodeId id_;
  // These hold for one moment.
  sim::Cluster::Moment moment_;
  std::optional<raft::Index> first_unsynced_;
  std::optional<std::vector<std::string>> unsynced_keys_;
  // These hold for one content of the file.
  std::unique_ptr<storage::SimDisk> image_;
  std::unique_ptr<storage::DatabaseTables> file_;
  Result<storage::StoredState> stored_ = storage::StoredState{};
  std::vector<DatabaseTable> tables_;
  struct Block {
    TableKind table;
    bool from_end;
    std::uint64_t number;
    auto operator<=>(const Block&) const = default;
  };
  std::map<Block, std::vector<storage::DatabaseTables::Row>> blocks_;
  bool hurried_ = false, unchecked_ = false;
  std::uint64_t readings_ = 0;
};

// True if the node is up or paused. Otherwise its view shows only what its disk holds.
bool has_memory(const sim::NodeView& node);

}  // namespace explain
