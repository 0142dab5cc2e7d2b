#include "storage/spares.h"

#include <algorithm>
#include <cstring>
#include <utility>

namespace storage {
namespace {

constexpr std::size_t kMostSpares = 16;

// Places in the first page; see https://www.sqlite.org/fileformat.html.
constexpr std::size_t kChangeCounterAt = 24;
constexpr std::size_t kPageCountAt = 28;
constexpr std::size_t kSchemaCookieAt = 40;
constexpr std::size_t kValidForAt = 92;
constexpr std::size_t kPageTypeAt = 100;
constexpr char kLeafPage = 13;

std::uint64_t number_at(const Chunk& page, std::size_t at) {
  std::uint64_t number = 0;
  for (std::size_t i = at; i < at + 4; ++i)
    number = number << 8 | static_cast<unsigned char>(page[i]);
  return number;
}

}  // namespace

std::string NodeStore::Spares::kind_of(const SimDisk& disk, Use use) {
  const CowFile* file = disk.file(kFileName);
  const CowFile* journal = disk.file(kJournalName);
  if (file == nullptr || disk.powered_off() || disk.faults().reads) return {};
  // SQLite recovers from a journal unless its first byte is 0.
  if (journal != nullptr && journal->chunk(0).front() != 0) return {};
  const Chunk& page = file->chunk(0);
  const bool whole = number_at(page, kChangeCounterAt) == number_at(page, kValidForAt) &&
                     number_at(page, kPageCountAt) * kChunkBytes == file->size();
  // In a leaf, the first page holds the whole schema.
  if (!whole || page[kPageTypeAt] != kLeafPage) return {};
  std::string kind(page.data(), page.size());
  // SQLite reads these numbers anew for each transaction.
  std::memset(&kind[kChangeCounterAt], 0, kSchemaCookieAt - kChangeCounterAt);
  std::memset(&kind[kValidForAt], 0, 4);
  kind[kChangeCounterAt] = static_cast<char>(use);
  kind[kValidForAt] = disk.identity().power_safe_overwrite ? 1 : 0;
  return kind;
}

void NodeStore::Spares::keep(std::unique_ptr<Database>& database, const SimDisk& disk) {
  if (database->made_for.empty() || !database->connection.is_idle()) return;
  // The schema may have changed since, by a new table or by damage.
  const auto use = static_cast<Use>(database->made_for[kChangeCounterAt]);
  if (database->made_for != kind_of(disk, use)) return;
  sqlite3_file* const file = database->connection.forget_pages();
  if (file == nullptr) return;
  move_file(file, nullptr, kFileName);
  if (all().size() == kMostSpares) all().erase(all().begin());
  all().push_back(std::move(database));
}

std::unique_ptr<NodeStore::Database> NodeStore::Spares::take(SimDisk& disk, Use use) {
  const std::string kind = kind_of(disk, use);
  const auto found = std::find_if(all().rbegin(), all().rend(),
                                  [&](const auto& spare) { return spare->made_for == kind; });
  if (found == all().rend()) return nullptr;
  std::unique_ptr<Database> database = std::move(*found);
  all().erase(std::next(found).base());
  sqlite3_file* const file = database->connection.forget_pages();
  if (file == nullptr) return nullptr;
  move_file(file, &disk, kFileName);
  return database;
}

std::vector<std::unique_ptr<NodeStore::Database>>& NodeStore::Spares::all() {
  // It is never destroyed, because a store may end later than any static object.
  static auto& spares = *new std::vector<std::unique_ptr<Database>>;
  return spares;
}

}  // namespace storage
