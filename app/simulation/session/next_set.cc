#include "app/simulation/session/next_set.h"

#include <charconv>
#include <filesystem>
#include <string_view>
#include <utility>

#include "app/support/files/whole_file.h"
#include "os/paths.h"

namespace session {
namespace {

constexpr std::string_view kSetMagic = "raftarium-set ", kSetVersion = "1";
constexpr std::uint64_t kMostSetHeadBytes = 256;

}  // namespace

std::string next_set_path(const std::string& folder) {
  return os::text_of(std::filesystem::path(folder) / "next-set");
}

std::string next_set_head(const DiskImages& images) {
  std::string head = std::string(kSetMagic) + std::string(kSetVersion);
  for (const std::string& image : images) head += " " + std::to_string(image.size());
  return head + "\n";
}

Result<std::optional<DiskImages>> read_next_set(const std::string& folder) {
  const std::string path = next_set_path(folder);
  std::error_code error;
  if (!std::filesystem::is_regular_file(std::filesystem::symlink_status(path, error)))
    return std::optional<DiskImages>();
  RAFT_TRY_ASSIGN(const std::string bytes,
                  files::read_file(path, kMaxImagesBytes + kMostSetHeadBytes));
  const Error damaged{Code::kCorruption, path +
                                             ": is damaged; without it the databases beside it "
                                             "open, but they may be of different moments"};
  const std::size_t end = bytes.find('\n');
  if (end > kMostSetHeadBytes || !bytes.starts_with(kSetMagic)) return damaged;
  std::string_view head = std::string_view(bytes).substr(0, end).substr(kSetMagic.size());
  if (head.substr(0, head.find(' ')) != kSetVersion)
    return Error{Code::kVersion, path + ": comes from a newer Raftarium; open the folder there"};
  head.remove_prefix(kSetVersion.size());
  std::string_view rest = std::string_view(bytes).substr(end + 1);
  DiskImages images;
  while (head.starts_with(' ') && images.size() < sim::kMaxNodes) {
    std::size_t size = 0;
    const char* const after = std::from_chars(head.data() + 1, head.data() + head.size(), size).ptr;
    if (size == 0 || size > rest.size()) return damaged;
    images.emplace_back(rest.substr(0, size));
    rest.remove_prefix(size);
    head.remove_prefix(static_cast<std::size_t>(after - head.data()));
  }
  if (images.empty() || !head.empty() || !rest.empty()) return damaged;
  return std::optional(std::move(images));
}

}  // namespace session
