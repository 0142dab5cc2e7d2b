#include "app/simulation/session/next_set.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <filesystem>
#include <utility>

#include "app/simulation/session/disk_images.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"
#include "storage/cow_file.h"
#include "storage/crc32c.h"
#include "storage/database_check.h"
#include "storage/plain_update.h"

namespace session {
namespace {

constexpr std::string_view kSetMagic = "raftarium-set ", kSetVersion = "2", kUnlistedVersion = "1";
constexpr std::size_t kSumDigits = 8;
constexpr std::uint64_t kMostSetHeadBytes =
    256 + sim::kMaxNodes * (storage::kMaxDatabaseBytes / storage::kChunkBytes * kSumDigits + 1);

std::optional<std::string_view> take_set_line(std::string_view& rest) {
  const std::size_t end = rest.find('\n');
  if (end == std::string_view::npos) return std::nullopt;
  return std::exchange(rest, rest.substr(end + 1)).substr(0, end);
}

// Returns no images if the sizes do not fit the bytes.
DiskImages split_by_sizes(std::string_view sizes, std::string_view bytes) {
  DiskImages images;
  while (sizes.starts_with(' ') && images.size() < sim::kMaxNodes) {
    std::size_t size = 0;
    const char* after = std::from_chars(sizes.data() + 1, sizes.data() + sizes.size(), size).ptr;
    if (size == 0 || size > bytes.size()) return {};
    images.emplace_back(bytes.substr(0, size));
    bytes.remove_prefix(size);
    sizes.remove_prefix(static_cast<std::size_t>(after - sizes.data()));
  }
  if (!sizes.empty() || !bytes.empty()) return {};
  return images;
}

// True if an update from `old` to `next` passes through `now`. All three are page_sums().
bool is_on_the_way(std::string_view now, std::string_view old, std::string_view next) {
  if (now.size() < std::min(old.size(), next.size())) return false;
  for (std::size_t at = 0; at < now.size(); at += kSumDigits) {
    const auto has_page = [&](std::string_view sums) {
      return at < sums.size() && sums.substr(at, kSumDigits) == now.substr(at, kSumDigits);
    };
    if (!has_page(old) && !has_page(next)) return false;
  }
  return true;
}

bool was_written_after(const std::string& file, const std::string& other) {
  // A copy of the whole folder writes its files in any order.
  constexpr std::chrono::milliseconds kCopyTakes{200};
  std::error_code failed, other_failed;
  const auto time = std::filesystem::last_write_time(file, failed);
  const auto other_time = std::filesystem::last_write_time(other, other_failed);
  return !failed && !other_failed && time > other_time + kCopyTakes;
}

// Finds the set's foreign and doubtful files. `replaced` is nullopt for version 1.
void compare_with_files(NextSet& set, const std::string& folder,
                        const std::optional<ReplacedFiles>& replaced) {
  std::vector<std::string> waiting;  // the files that the update has not touched
  bool begun = false;
  for (std::size_t node = 1; node <= sim::kMaxNodes; ++node) {
    const std::string path = database_path(folder, node);
    const Result<std::string> bytes = files::read_file(path, storage::kMaxDatabaseBytes);
    if (bytes ? bytes->empty() : bytes.error().code == Code::kNotFound) continue;
    const std::string now = bytes ? page_sums(*bytes) : "unreadable";
    const std::string next = node <= set.images.size() ? page_sums(set.images[node - 1]) : "";
    const std::string& old = replaced ? (*replaced)[node - 1] : now;
    if (old == kAlreadyReplaced) {
      begun = true;
      if (now != next) set.foreign.push_back(path);
    } else if (now == old) {
      if (now == next) continue;
      (was_written_after(path, next_set_path(folder)) ? set.foreign : waiting).push_back(path);
    } else if (is_on_the_way(now, old, next)) {
      begun = true;
      // The update goes from node to node, so it had replaced the earlier files too.
      for (std::string& earlier : std::exchange(waiting, {}))
        set.foreign.push_back(std::move(earlier));
    } else {
      set.foreign.push_back(path);
    }
  }
  std::sort(set.foreign.begin(), set.foreign.end());
  if (!begun) set.doubtful = std::move(waiting);
}

}  // namespace

std::string next_set_path(const std::string& folder) {
  return os::text_of(std::filesystem::path(folder) / "next-set");
}

std::string page_sums(std::string_view database) {
  std::string sums;
  for (std::size_t at = 0; at < database.size(); at += storage::kChunkBytes) {
    const std::string_view page = database.substr(at, storage::kChunkBytes);
    const std::uint32_t sum = at == 0 ? storage::crc32c(0, storage::without_change_counter(page))
                                      : storage::crc32c(0, page);
    for (std::size_t digit = kSumDigits; digit-- > 0;)
      sums += "0123456789abcdef"[sum >> (4 * digit) & 15U];
  }
  return sums;
}

std::string next_set_head(const DiskImages& images, const ReplacedFiles& replaced) {
  std::string head = std::string(kSetMagic) + std::string(kSetVersion);
  for (const std::string& image : images) head += " " + std::to_string(image.size());
  for (const std::string& sums : replaced) head += "\n" + sums;
  return head + "\n";
}

Result<std::optional<NextSet>> read_next_set(const std::string& folder) {
  const std::string path = next_set_path(folder);
  std::error_code error;
  if (!std::filesystem::is_regular_file(std::filesystem::symlink_status(path, error)))
    return std::optional<NextSet>();
  RAFT_TRY_ASSIGN(const std::string bytes,
                  files::read_file(path, kMaxImagesBytes + kMostSetHeadBytes));
  const Error damaged{Code::kCorruption, path +
                                             ": is damaged; without it the databases beside it "
                                             "open, but they may be of different moments"};
  std::string_view rest = bytes;
  std::string_view head = take_set_line(rest).value_or("");
  if (!head.starts_with(kSetMagic)) return damaged;
  head.remove_prefix(kSetMagic.size());
  const std::string_view version = head.substr(0, head.find(' '));
  std::optional<ReplacedFiles> replaced;
  if (version == kSetVersion) {
    for (std::string& sums : replaced.emplace()) {
      const std::optional<std::string_view> line = take_set_line(rest);
      if (!line) return damaged;
      sums = *line;
    }
  } else if (version != kUnlistedVersion) {
    return Error{Code::kVersion, path + ": comes from a newer Raftarium; open the folder there"};
  }
  NextSet set{split_by_sizes(head.substr(version.size()), rest)};
  if (set.images.empty()) return damaged;
  compare_with_files(set, folder, replaced);
  return std::optional(std::move(set));
}

FolderTrouble trouble_of(const NextSet& set) {
  const std::string names = file_names(set.foreign);
  return {FolderTrouble::Kind::kTwoSets,
          words::phrase("The file next-set has an unfinished update of the databases. Since then, "
                        "another program has replaced {1}.",
                        names),
          "To use the .sqlite files, move next-set out of the folder. To use the update, move " +
              names + " out instead."};
}

}  // namespace session
