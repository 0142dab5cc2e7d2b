#include "app/addons/own_raft/explaining/source_folder.h"

#include <algorithm>
#include <string_view>
#include <system_error>
#include <utility>

#include "app/support/characters/lines.h"
#include "app/support/characters/unicode.h"
#include "app/support/files/descriptor.h"
#include "app/support/files/text_file.h"
#include "app/support/os/files.h"
#include "app/support/os/paths.h"

namespace step {
namespace {

namespace fs = std::filesystem;

std::string line_for_screen(std::string_view line) {
  constexpr std::size_t kMostBytes = 400, kTab = 4;
  std::string out;
  for (std::size_t at = 0; at < line.size(); at += characters::bytes_at(line, at).size()) {
    if (out.size() > kMostBytes) return out + "…";
    const characters::Character character = characters::character_at(line, at);
    if (character.bytes == 0) {
      out += characters::byte_escape(line[at]);
    } else if (character.code == '\t') {
      out.append(kTab - out.size() % kTab, ' ');
    } else if (characters::is_unseen(character.code)) {
      out += characters::unicode_escape(character.code);
    } else {
      out += characters::bytes_at(line, at);
    }
  }
  out.erase(out.find_last_not_of(' ') + 1);
  return out;
}

// The library for Windows throws at a name that is not UTF-8.
bool is_usable_name(std::string_view name) {
  for (std::size_t at = 0; at < name.size(); at += characters::bytes_at(name, at).size()) {
    const characters::Character character = characters::character_at(name, at);
    if (character.bytes == 0 || character.code == 0) return false;
  }
  return !name.empty();
}

// Windows would ask another computer about such a path.
bool is_on_network(const fs::path& path) { return os::text_of(path).starts_with("//"); }

bool climbs(const fs::path& path) {
  return std::any_of(path.begin(), path.end(), [](const fs::path& part) { return part == ".."; });
}

bool path_ends_with(const fs::path& path, const fs::path& end) {
  return os::text_of(path).ends_with("/" + os::text_of(end));
}

}  // namespace

SourceFolder::SourceFolder(const std::string& folder) {
  std::error_code failed;
  if (is_usable_name(folder) && fs::is_directory(folder, failed)) root_ = os::resolved(folder);
}

std::optional<fs::path> SourceFolder::inside(const fs::path& path) const {
  if (is_on_network(path) && !is_on_network(root_)) return std::nullopt;
  if (os::is_on_other_share(path, root_)) return std::nullopt;
  std::error_code failed;
  fs::path real = os::resolved(path);
  if (!fs::is_regular_file(real, failed)) return std::nullopt;
  const fs::path below = real.lexically_relative(root_);
  return below.empty() || climbs(below) ? std::nullopt : std::optional(std::move(real));
}

std::optional<fs::path> SourceFolder::find(const fs::path& named) const {
  constexpr int kMostDepth = 3, kMostEntries = 5000;
  if (named.has_root_path()) return inside(named);
  if (auto found = inside(root_ / named)) return found;
  // The user may have chosen a folder that the name begins with.
  fs::path above = root_;
  for (int depth = 0; depth < kMostDepth && !os::is_top_folder(above); ++depth) {
    above = above.parent_path();
    if (auto found = inside(above / named)) return found;
  }
  // Or one further up. If two files fit, neither is certain.
  std::vector<fs::path> fitting;
  std::error_code failed;
  fs::recursive_directory_iterator entry(root_, fs::directory_options::skip_permission_denied,
                                         failed);
  for (int seen = 0; !failed && entry != fs::end(entry); entry.increment(failed)) {
    if (++seen > kMostEntries) return std::nullopt;
    if (entry.depth() >= kMostDepth || os::text_of(entry->path().filename()).starts_with('.'))
      entry.disable_recursion_pending();
    if (path_ends_with(entry->path(), named)) fitting.push_back(entry->path());
  }
  return fitting.size() == 1 ? inside(fitting.front()) : std::nullopt;
}

Result<SourceFile> SourceFolder::read(const std::string& named) const {
  constexpr std::uint64_t kMostBytes = 1 << 20;
  const std::optional<fs::path> path =
      root_.empty() || !is_usable_name(named) ? std::nullopt : find(os::normal(named));
  if (!path) return Error{Code::kNotFound, named + " is not below the folder"};
  const files::Descriptor file(os::open_file(os::text_of(*path), os::Opening::kReadNoLink));
  const std::optional<os::FileFacts> facts = file ? os::facts_of(file.get()) : std::nullopt;
  std::string bytes;
  if (!facts || facts->kind != os::FileFacts::Kind::kRegular ||
      files::read_all(file.get(), bytes, kMostBytes) != 0)
    return Error{Code::kIo, named + " cannot be read"};
  if (bytes.size() > kMostBytes) return Error{Code::kInvalidArgument, named + " is too large"};
  const Result<std::string> text = files::rough_text(std::move(bytes));
  if (!text || text->find('\0') != std::string::npos)
    return Error{Code::kInvalidArgument, named + " is no text"};
  SourceFile source{os::text_of(path->lexically_relative(root_)), {}, facts->written};
  for (const std::string_view line : characters::lines_of(*text))
    source.lines.push_back(line_for_screen(line));
  return source;
}

std::string folder_to_offer(const std::string& named, const std::string& near) {
  if (!is_usable_name(named)) return {};
  const fs::path file = os::normal(named);
  std::error_code failed;
  if (is_on_network(file) || climbs(file)) return {};
  if (file.has_root_path()) {
    const fs::path real = os::resolved(file);
    return fs::is_regular_file(real, failed) ? os::text_of(real.parent_path()) : "";
  }
  for (fs::path folder = os::resolved(near); !os::is_top_folder(folder);
       folder = folder.parent_path()) {
    if (fs::is_regular_file(folder / file, failed)) return os::text_of(folder);
  }
  return {};
}

}  // namespace step
