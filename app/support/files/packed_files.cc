#include "app/support/files/packed_files.h"

#include <algorithm>
#include <charconv>
#include <filesystem>

#include "app/support/files/deflate.h"
#include "app/support/files/new_file.h"
#include "app/support/os/files.h"
#include "app/support/os/paths.h"

namespace files {
namespace {

// A pack is a line with its name, and then for each file three lines and the bytes: its path, its
// size, the size of its deflated bytes, and these.
std::string_view take_line(std::string_view& rest) {
  const std::string_view line = rest.substr(0, rest.find('\n'));
  rest.remove_prefix(std::min(line.size() + 1, rest.size()));
  return line;
}

std::size_t take_size(std::string_view& rest) {
  const std::string_view line = take_line(rest);
  std::size_t size = 0;
  std::from_chars(line.data(), line.data() + line.size(), size);
  return size;
}

// A sync for each file would make the first start slow. The next start sees from a file's size
// whether a crash has cut it short.
Status write_unsynced(const std::string& path, std::string_view bytes) {
  RAFT_TRY(make_private_folder(os::text_of(std::filesystem::path(path).parent_path())));
  RAFT_TRY_ASSIGN(NewFile file, NewFile::begin(path));
  RAFT_TRY(file.write(bytes));
  const Result<Descriptor> placed = file.place_and_keep_open();
  return placed ? ok() : Status(placed.error());
}

}  // namespace

Result<std::string> unpack(std::string_view pack, const std::string& parent) {
  std::string folder = parent + "/" + std::string(take_line(pack));
  while (!pack.empty()) {
    const std::string path = folder + "/" + std::string(take_line(pack));
    const std::size_t size = take_size(pack);
    const std::size_t stored = take_size(pack);
    const std::string_view deflated_bytes = pack.substr(0, stored);
    pack.remove_prefix(deflated_bytes.size());
    if (const auto there = os::facts_of(path); there && there->size == size) continue;
    const std::optional<std::string> bytes = inflated(deflated_bytes, size);
    if (!bytes) return Error{Code::kCorruption, "the program's file is damaged; download it again"};
    RAFT_TRY(write_unsynced(path, *bytes));
  }
  return folder;
}

}  // namespace files
