#include "app/simulation/session/stored_set.h"

#include <cstdint>
#include <string>
#include <utility>

#include "storage/database_check.h"
#include "storage/stored_database.h"

namespace session {
namespace {

// The check reads every row. A larger database gets it only if something may have damaged it.
constexpr std::uint64_t kAlwaysCheckedBytes = 64 << 10;

}  // namespace

DiskImages images_of(const StoredSet& set) {
  DiskImages images;
  for (const StoredPages& pages : set) {
    std::string& image = images.emplace_back();
    image.reserve(pages.size() * sizeof(storage::Chunk));
    for (const auto& page : pages) image.append(page->data(), page->size());
  }
  return images;
}

void StoredSetCopier::Database::follow(storage::CowFile now, bool suspect) {
  bool changed = pages.empty() || now.size() != file.size();
  pages.resize(static_cast<std::size_t>(now.chunk_count()));
  for (std::size_t page = 0; page < pages.size(); ++page) {
    if (pages[page] != nullptr && now.same_chunk(file, page)) continue;
    pages[page] = std::make_shared<const storage::Chunk>(now.chunk(page));
    changed = true;
  }
  file = std::move(now);
  if (changed && (suspect || !sound || file.size() <= kAlwaysCheckedBytes))
    sound = storage::check_database(file.bytes()).problems.empty();
}

words::Phrase StoredSetCopier::copy_node(const sim::Cluster& cluster, raft::NodeId node) {
  Database& database = databases_[static_cast<std::size_t>(node.value - 1)];
  const sim::NodeView* view = cluster.nodes_view().node(node);
  const storage::SimDisk* disk = view == nullptr ? nullptr : &cluster.disk(node);
  if (disk != nullptr && disk->has_lied())
    return words::phrase("The disk of {1} has not stored what it promised.", node);
  // A cluster boots with all nodes up to its last, so an id that was skipped needs a file too.
  auto file = disk == nullptr ? storage::unused_database(cluster.boot_configuration())
                              : storage::stored_database(*disk);
  if (!file && file.error().code == Code::kNotFound)
    return words::phrase("{1} has lost its database.", node);
  if (file) {
    database.follow(*std::move(file),
                    disk != nullptr && (disk->may_be_damaged() || !view->mistakes.empty() ||
                                        cluster.config().program != nullptr));
    if (database.sound) return {};
  }
  return words::phrase("The database of {1} is damaged.", node);
}

words::Phrase StoredSetCopier::copy(const sim::Cluster& cluster) {
  databases_.resize(static_cast<std::size_t>(cluster.nodes_view().nodes.back().id.value));
  StoredSet set;
  std::uint64_t bytes = 0;
  for (const Database& database : databases_) {
    if (words::Phrase why = copy_node(cluster, {set.size() + 1}); !why.empty()) return why;
    set.push_back(database.pages);
    bytes += database.file.size();
  }
  if (bytes > kMaxImagesBytes)
    return words::phrase("The databases exceed {1} MiB together.", kMaxImagesBytes >> 20);
  set_ = std::move(set);
  return {};
}

}  // namespace session
