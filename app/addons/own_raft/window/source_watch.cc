#include "app/addons/own_raft/window/source_watch.h"

#include <deque>
#include <filesystem>
#include <functional>
#include <string_view>
#include <utility>

#include "app/simulation/own_core/process.h"
#include "app/support/files/descriptor.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"

namespace ui {
namespace {

constexpr std::string_view kCompiledEndings =
    " .c .cc .cpp .cr .cs .cxx .fs .go .h .hh .hpp .hs .java .kt .ml .mli .nim .pas .rs .scala"
    " .swift .zig ";

bool is_listed_in(std::string_view list, const std::string& word) {
  return list.find(" " + word + " ") != std::string_view::npos;
}

// Logs, recordings and an editor's backups must not count, so only known endings do.
bool names_source(const std::filesystem::path& path) {
  constexpr std::string_view kOtherEndings =
      " .cjs .clj .cmake .dart .erl .ex .exs .gradle .groovy .jl .js .kts .lisp .lua .mjs .mod .php"
      " .pl .proto .ps1 .py .r .rb .rkt .scm .sh .toml .ts ";
  const std::string name = os::text_of(path.filename()), ending = files::ending_of(name);
  return !name.starts_with('.') &&
         (is_listed_in(kCompiledEndings, ending) || is_listed_in(kOtherEndings, ending) ||
          is_listed_in(" Makefile CMakeLists.txt pom.xml ", name));
}

bool may_hold_source(const std::string& folder) {
  return !folder.starts_with('.') &&
         !is_listed_in(" __pycache__ _build build dist node_modules obj target venv ", folder);
}

std::vector<std::string> words_of_command(const std::string& command) {
  Result<std::vector<std::string>> words = own::split_command(command);
  return words ? *std::move(words) : std::vector<std::string>{};
}

bool is_source_file(const std::string& word) {
  return names_source(word) && files::stamp_of_file(word).exists;
}

// A program without a folder in its name comes from PATH.
bool is_program_file(const std::string& word) {
  return word.find_first_of(os::kSeparators) != std::string::npos &&
         files::stamp_of_file(word).exists;
}

std::string folder_around(const std::string& file) {
  return os::text_of(std::filesystem::path(os::normal(os::absolute(file))).parent_path());
}

}  // namespace

std::string source_folder_of(const std::string& command, const std::string& build) {
  std::error_code ignored;
  for (const std::string& word : words_of_command(build + " " + command)) {
    if (is_source_file(word)) return folder_around(word);
    // A bare word, as in `go build`, is more likely a subcommand than a folder.
    if (word.find_first_of(os::kSeparators) != std::string::npos &&
        may_hold_source(os::text_of(std::filesystem::path(word).filename())) &&
        std::filesystem::is_directory(word, ignored))
      return os::resolved(word);
  }
  const std::vector<std::string> words = words_of_command(command);
  std::string here = os::current_folder();
  if (words.empty() || !is_program_file(words.front())) return here;
  const std::string there = folder_around(words.front());
  return there.starts_with(here + "/") ? here : there;
}

bool needs_build(const std::string& command, const std::vector<std::string>& saved) {
  bool outdated = false;
  for (const std::string& file : saved) {
    if (is_listed_in(kCompiledEndings, files::ending_of(file))) outdated = true;
    if (!names_source(file)) return false;  // this is the program itself
  }
  if (!outdated) return false;
  const std::vector<std::string> words = words_of_command(command);
  for (const std::string& word : words) {
    if (is_source_file(word) || is_listed_in(" -c make run ", word)) return false;
  }
  if (words.empty() || !is_program_file(words.front())) return true;
  const files::Descriptor file(os::open_file(words.front(), os::Opening::kReadAtOnce));
  std::string head(2, ' ');
  return !file || os::read_some(file.get(), head) < 0 || head != "#!";
}

SourceWatch::SourceWatch(std::string folder, const std::string& command)
    : folder_(std::move(folder)) {
  const std::vector<std::string> words = words_of_command(command);
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (is_source_file(words[i]) || words[i].ends_with(".jar") ||
        (i == 0 && is_program_file(words[i])))
      named_.push_back(os::normal(os::absolute(words[i])));
  }
  known_ = seen_ = scan();
}

// The folder may be a whole home, so the scan is limited, and takes the nearest files first.
SourceWatch::Stamps SourceWatch::scan() const {
  constexpr int kMostEntries = 2000;
  Stamps found;
  for (const std::string& file : named_) found[file] = files::stamp_of_file(file);
  int entries = 0;
  for (std::deque<std::string> folders{folder_}; !folders.empty(); folders.pop_front()) {
    std::error_code failed, ignored;
    std::filesystem::directory_iterator entry(folders.front(), failed);
    for (; !failed && entry != std::filesystem::directory_iterator(); entry.increment(failed)) {
      if (++entries > kMostEntries) return found;
      const std::string path = os::text_of(entry->path());
      if (entry->is_symlink(ignored) || !entry->is_directory(ignored)) {
        if (names_source(entry->path())) found[path] = files::stamp_of_file(path);
      } else if (may_hold_source(os::text_of(entry->path().filename()))) {
        folders.push_back(path);
      }
    }
  }
  return found;
}

std::vector<std::string> SourceWatch::look() {
  const Stamps before = std::exchange(seen_, scan());
  if (before != seen_ || seen_ == known_) return {};
  std::vector<std::string> changed;
  for (const auto& [path, stamp] : seen_) {
    if (known_[path] != stamp) changed.push_back(path);
  }
  for (const auto& [path, stamp] : known_) {
    if (!seen_.contains(path)) changed.push_back(path);
  }
  for (const std::string& path : changed) contents_.erase(path);
  known_ = seen_;
  return changed;
}

bool SourceWatch::catch_up() {
  constexpr std::uint64_t kMostBytes = 16U << 20;
  bool differs = false;
  seen_ = scan();
  for (const auto& [path, stamp] : seen_) {
    if (known_[path] == stamp || !names_source(path)) continue;
    const Result<std::string> bytes = files::read_file(path, kMostBytes);
    const std::size_t content = std::hash<std::string>()(bytes ? *bytes : "");
    if (std::exchange(contents_[path], content) != content) differs = true;
  }
  known_ = seen_;
  return differs;
}

}  // namespace ui
