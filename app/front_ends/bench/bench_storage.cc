// Measures a node's database on a plain file, and on a simulated disk that syncs at once.

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "app/front_ends/bench/bench.h"
#include "app/support/files/descriptor.h"
#include "app/support/files/scratch_folder.h"
#include "app/support/os/files.h"
#include "storage/node_store.h"

namespace bench {
namespace {

constexpr std::uint64_t kTransactions = 5'000;
constexpr std::uint64_t kOpens = 200;
constexpr std::uint64_t kSyncs = 400;

raft::ConfState members() { return {{{1}, {2}, {3}, {4}, {5}}, {}, {}, {}, false}; }

struct Database {
  storage::SimDisk disk;
  std::unique_ptr<storage::NodeStore> store;
  raft::Index last;

  Status create() {
    RAFT_TRY_ASSIGN(store, storage::NodeStore::create(disk, members(), {}));
    return ok();
  }
  // Appends `count` entries of 16 bytes in one transaction.
  Status append(std::uint64_t count) {
    kv::LogWrite write;
    for (std::uint64_t i = 0; i < count; ++i) {
      last = raft::next_index(last);
      write.entries.push_back(std::make_shared<const raft::Entry>(
          raft::Entry{{1}, last, raft::EntryType::kNormal, std::string(16, 'v')}));
    }
    RAFT_TRY(store->write_log(write));
    disk.complete_all();
    return ok();
  }
};

Status appends(const Emit& emit, std::uint64_t entries) {
  Database database;
  RAFT_TRY(database.create());
  RAFT_TRY(database.append(entries));
  const std::uint64_t transactions = kTransactions / (entries == 1 ? 1 : 10);
  const Stopwatch watch;
  for (std::uint64_t i = 0; i < transactions; ++i) RAFT_TRY(database.append(entries));
  watch.emit(emit, "storage-append-16B-" + std::to_string(entries), transactions);
  return ok();
}

Status applies(const Emit& emit) {
  Database database;
  RAFT_TRY(database.create());
  RAFT_TRY(database.append(kTransactions));
  const Stopwatch watch;
  for (std::uint64_t i = 1; i <= kTransactions; ++i) {
    kv::ApplyWrite write;
    write.applied = {i};
    write.applied_term = {1};
    write.rows = {{"k" + std::to_string(i % 8), kv::Row{std::string(16, 'v'), {i}}}};
    RAFT_TRY(database.store->write_apply(write));
    database.disk.complete_all();
  }
  watch.emit(emit, "storage-apply-16B", kTransactions);
  return ok();
}

Status opens(const Emit& emit) {
  Database database;
  RAFT_TRY(database.create());
  RAFT_TRY(database.append(1000));
  const Stopwatch watch;
  for (std::uint64_t i = 0; i < kOpens; ++i) {
    storage::SimDisk copy = database.disk;
    RAFT_TRY_ASSIGN(const auto store, storage::NodeStore::open(copy, {}));
    if (store->last_index() != database.last) return Error{Code::kCorruption, "entries are lost"};
  }
  watch.emit(emit, "storage-open-1000", kOpens);
  return ok();
}

Status creates(const Emit& emit) {
  const Stopwatch watch;
  for (std::uint64_t i = 0; i < kOpens; ++i) {
    Database database;
    RAFT_TRY(database.create());
  }
  watch.emit(emit, "storage-create", kOpens);
  return ok();
}

// Measures the least that a durable write can cost: writing and syncing one page. Returns
// nanoseconds per sync.
Result<double> raw_syncs(const Emit& emit, const std::string& folder) {
  const files::Descriptor file(os::open_file(folder + "/raw", os::Opening::kAnyPrivate));
  if (!file) return Error{Code::kIo, folder + "/raw cannot be written"};
  const std::string page(4096, 'p');
  bool done = true;
  const Stopwatch watch;
  for (std::uint64_t i = 0; i < kSyncs; ++i) {
    done = done && os::seek_to(file.get(), 0) == 0 && files::write_all(file.get(), page) == 0 &&
           os::sync_data(file.get()) == 0;
  }
  watch.emit(emit, "storage-file-fdatasync", kSyncs);
  const double each = watch.wall() / static_cast<double>(kSyncs);
  if (!done) return Error{Code::kIo, folder + "/raw cannot be synced"};
  return each;
}

// Writes one entry at a time, and syncs after each `group` of them. Returns nanoseconds per entry.
Result<double> file_appends(const Emit& emit, const std::string& folder, std::uint64_t group) {
  const std::string path = folder + "/n" + std::to_string(group) + ".sqlite";
  RAFT_TRY_ASSIGN(const auto store, storage::NodeStore::create(path, members(), {}));
  store->hold_commits();
  std::uint64_t index = 0;
  const std::uint64_t rounds = kSyncs / 4;
  const Stopwatch watch;
  for (std::uint64_t i = 0; i < rounds; ++i) {
    for (std::uint64_t j = 0; j < group; ++j) {
      kv::LogWrite write;
      write.entries.push_back(std::make_shared<const raft::Entry>(
          raft::Entry{{1}, {++index}, raft::EntryType::kNormal, std::string(16, 'v')}));
      RAFT_TRY(store->write_log(write));
    }
    RAFT_TRY(store->flush());
  }
  watch.emit(emit, "storage-file-append-16B-group-" + std::to_string(group), index);
  return watch.wall() / static_cast<double>(index);
}

Status files(const Emit& emit) {
  // The system's temporary folder may be in memory, where a sync costs nothing.
  RAFT_TRY_ASSIGN(const files::ScratchFolder folder,
                  files::ScratchFolder::make("raftarium-bench-", "."));
  RAFT_TRY_ASSIGN(const double sync, raw_syncs(emit, folder.path()));
  RAFT_TRY_ASSIGN(const double one, file_appends(emit, folder.path(), 1));
  RAFT_TRY_ASSIGN(const double grouped, file_appends(emit, folder.path(), 64));
  emit(figure("storage-file-append-16B-group-1", "fdatasyncs", one / sync));
  emit(figure("storage-file-append-16B-group-64", "fdatasyncs", grouped / sync));
  emit(figure("storage-file-append-16B-group-64", "times_faster", one / grouped));
  return ok();
}

}  // namespace

Status run_storage(const Emit& emit) {
  RAFT_TRY(appends(emit, 1));
  RAFT_TRY(appends(emit, 64));
  RAFT_TRY(run_stored_cores(emit));
  RAFT_TRY(applies(emit));
  RAFT_TRY(opens(emit));
  RAFT_TRY(creates(emit));
  return files(emit);
}

}  // namespace bench
