#include "app/simulation/session/disk_images.h"

#include <filesystem>
#include <optional>
#include <set>

#include "app/simulation/cluster/config.h"
#include "app/simulation/session/folder_boot.h"
#include "app/simulation/session/folder_writer.h"
#include "app/simulation/session/next_set.h"
#include "app/support/files/named_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"
#include "kv/command.h"
#include "raft/node_name.h"
#include "storage/database_check.h"
#include "storage/folder_lock.h"
#include "storage/plain_database.h"
#include "storage/schema.h"

namespace session {
namespace {

// As in any history, each write with an unknown outcome gets a client of its own.
constexpr std::uint64_t kNextUnknownClient = 1'000'000;

std::optional<check::HistoryOp> write_of(kv::Op op) {
  switch (op) {
    case kv::Op::kPut:
      return check::HistoryOp::kPut;
    case kv::Op::kDelete:
      return check::HistoryOp::kDelete;
    case kv::Op::kCas:
      return check::HistoryOp::kCas;
    case kv::Op::kAppend:
      return check::HistoryOp::kAppend;
    case kv::Op::kRead:
    case kv::Op::kScan:
    case kv::Op::kBatch:
    case kv::Op::kCompact:
      break;
  }
  return std::nullopt;
}

// Locks the folder of `file` against writers. It is no error if the folder does not support locks:
// no run can write there, and opening the file reports any other problem.
Result<std::optional<storage::FolderLock>> look_beside(const std::string& file) {
  const std::string folder = os::text_of(std::filesystem::path(file).parent_path());
  auto looking = storage::FolderLock::look(folder.empty() ? "." : folder);
  if (looking) return std::optional(*std::move(looking));
  if (looking.error().code == Code::kUnavailable) return looking.error();
  return std::optional<storage::FolderLock>();
}

// Reads the file as SQLite would see it between two transactions. This works even if another tool
// has it open, or a program crashed while writing it.
Result<std::string> read_settled(const std::string& file, std::uint64_t limit) {
  RAFT_TRY_ASSIGN(const auto looking, storage::DatabaseLook::look(file));
  RAFT_TRY_ASSIGN(std::string bytes, files::read_file(file, limit));
  const std::string journal_file = file + "-journal";
  std::error_code error;
  const bool has_journal =
      std::filesystem::is_regular_file(std::filesystem::symlink_status(journal_file, error));
  if (!has_journal || !looking.nobody_writes()) return bytes;
  RAFT_TRY_ASSIGN(const std::string journal, files::read_file(journal_file, limit));
  if (journal.empty() || journal.front() == 0) return bytes;  // the transaction has finished
  auto before = storage::rolled_back(bytes, journal);
  if (before) return before;
  return Error{Code::kCorruption, file +
                                      ": a program died while it wrote there, and its journal does "
                                      "not undo that: " +
                                      before.error().message};
}

}  // namespace

std::string database_path(const std::string& folder, std::size_t node) {
  return os::text_of(std::filesystem::path(folder) / (raft::node_name({node}) + ".sqlite"));
}

std::string file_names(const std::vector<std::string>& paths) {
  std::string names;
  for (const std::string& path : paths)
    names += (names.empty() ? "" : ", ") + os::text_of(std::filesystem::path(path).filename());
  return names;
}

Result<std::string> read_database(const std::string& file) {
  RAFT_TRY_ASSIGN(const auto looking, look_beside(file));
  return read_settled(file, storage::kMaxDatabaseBytes);
}

Status write_database(const std::string& file, std::string_view bytes) {
  if (const auto folder = folder_of_database(file)) RAFT_TRY(finish_next_set(*folder));
  RAFT_TRY_ASSIGN(const auto looking, look_beside(file));
  RAFT_TRY(files::write_file(file, bytes));
  // SQLite would roll the old database's journal back into the new one.
  std::error_code error;
  std::filesystem::remove(file + "-journal", error);
  if (error) return Error{Code::kIo, file + "-journal: " + error.message()};
  return ok();
}

bool folder_has_images(const std::string& scenario, const std::string& name,
                       const DiskImages& images) {
  const Result<std::string> folder = files::named_by(scenario, name);
  if (!folder) return false;
  const Result<DiskImages> there = read_disk_images(*folder);
  return there && *there == images;
}

std::string folder_for_images(const std::string& scenario, const DiskImages& images) {
  const std::string stem = os::text_of(std::filesystem::path(scenario).stem()) + "-disks";
  std::error_code ignored;
  for (int number = 1;; ++number) {
    std::string name = number == 1 ? stem : stem + "-" + std::to_string(number);
    if (images.empty() || !std::filesystem::exists(os::beside(scenario, name), ignored) ||
        folder_has_images(scenario, name, images))
      return name;
  }
}

Result<std::string> write_images_beside(const std::string& scenario, const DiskImages& images) {
  std::string name = folder_for_images(scenario, images);
  const std::string folder = os::beside(scenario, name);
  std::error_code failed;
  const bool is_new = !images.empty() && std::filesystem::create_directory(folder, failed);
  if (failed) return Error{Code::kIo, folder + ": " + failed.message()};
  for (std::size_t i = 0; is_new && i < images.size(); ++i)
    RAFT_TRY(write_database(database_path(folder, i + 1), images[i]));
  return name;
}

Result<DiskImages> read_disk_images(const std::string& folder) {
  std::error_code error;
  const auto kind = std::filesystem::status(folder, error).type();
  if (kind == std::filesystem::file_type::not_found) {
    return Error{Code::kNotFound, folder + ": there is no such folder"};
  }
  if (kind != std::filesystem::file_type::directory) {
    return Error{Code::kIo, folder + ": is not a folder, or cannot be read"};
  }
  // Lock the folder. A database that a run is writing could be read half old and half new.
  RAFT_TRY_ASSIGN(const auto looking, storage::FolderLock::look(folder));
  RAFT_TRY_ASSIGN(std::optional<NextSet> next, read_next_set(folder));
  if (next && !next->foreign.empty()) return trouble_of(*next).error_in(folder);
  if (next) return std::move(next->images);
  DiskImages images;
  std::size_t missing = 0;  // the first node without a file
  std::uint64_t bytes = 0;
  for (std::size_t node = 1; node <= sim::kMaxNodes; ++node) {
    const std::string file = database_path(folder, node);
    const auto status = std::filesystem::symlink_status(file, error);
    if (status.type() == std::filesystem::file_type::not_found) {
      if (missing == 0) missing = node;
      continue;
    }
    if (missing != 0) {
      return Error{Code::kNotFound, database_path(folder, missing) + ": is missing, though " +
                                        raft::node_name({node}) + ".sqlite is there"};
    }
    if (status.type() == std::filesystem::file_type::symlink) {
      return Error{Code::kIo, file + ": is a link to another file; put the database itself there"};
    }
    RAFT_TRY_ASSIGN(std::string image, read_settled(file, kMaxImagesBytes));
    if (image.empty())
      return Error{Code::kCorruption, file + ": is empty, so it is not a database"};
    bytes += image.size();
    if (bytes > kMaxImagesBytes) {
      return Error{Code::kIo, folder + ": its databases have more than " +
                                  std::to_string(kMaxImagesBytes >> 20) + " MiB together"};
    }
    images.push_back(std::move(image));
  }
  if (images.empty()) {
    return Error{Code::kNotFound, database_path(folder, 1) +
                                      ": is missing; expected n1.sqlite, "
                                      "n2.sqlite and so on, one for each node"};
  }
  return images;
}

Status check_disk_images(const DiskImages& images) {
  for (std::size_t i = 0; i < images.size(); ++i) {
    const Status usable = storage::usable_database(images[i]);
    if (usable) continue;
    return Error{Code::kCorruption,
                 "the database of " + raft::node_name({i + 1}) + ": " + usable.error().message};
  }
  return ok();
}

std::vector<check::Operation> earlier_writes(const sim::ClusterView& booted) {
  std::vector<check::Operation> out;
  const sim::NodeView* newest = nullptr;
  for (const sim::NodeView& node : booted.nodes) {
    if (newest == nullptr || node.applied > newest->applied) newest = &node;
  }
  if (newest == nullptr) return out;
  for (const auto& [key, row] : *newest->rows) {
    check::Operation write;
    write.op = check::HistoryOp::kPut;
    write.key = key;
    write.value = row.value;
    write.effect = check::Effect::kDone;
    out.push_back(std::move(write));
  }
  // Entries that no node has applied yet become writes with an unknown outcome.
  std::set<std::pair<raft::Index, raft::Term>> seen;
  for (const sim::NodeView& node : booted.nodes) {
    raft::Index at = std::max(node.first, raft::next_index(newest->applied));
    for (; at <= node.last; at = raft::next_index(at)) {
      const raft::EntryPtr entry = node.log->entry(at);
      if (entry->type != raft::EntryType::kNormal || entry->data.empty()) continue;
      const auto command = kv::decode(entry->data);
      if (!command || !seen.emplace(entry->index, entry->term).second) continue;
      const auto op = write_of(command->op);
      if (!op) continue;
      check::Operation write;
      write.client = kNextUnknownClient * seen.size();
      write.op = *op;
      write.key = command->key;
      write.value = command->value;
      write.expect = command->expect;
      out.push_back(std::move(write));
    }
  }
  return out;
}

check::History history_of(Session& session) {
  check::History history = check::history_of(session.view().requests);
  const std::vector<check::Operation>& earlier = session.held_at_boot();
  history.operations.insert(history.operations.begin(), earlier.begin(), earlier.end());
  return history;
}

sim::ClusterConfig with_dialect_of(const DiskImages& images, sim::ClusterConfig config) {
  for (const std::string& image : images) {
    if (const auto dialect = storage::dialect_of_database(image))
      return sim::with_dialect(std::move(config), *dialect);
  }
  return config;
}

}  // namespace session
