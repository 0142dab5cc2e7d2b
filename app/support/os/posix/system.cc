#include "app/support/os/system.h"

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <ctime>

#include "app/support/os/posix/finder.h"
#include "app/support/os/posix/variables.h"

namespace os {
namespace {

// The XDG specification says to ignore relative paths.
std::string absolute_variable(const char* name) {
  std::string_view value = variable(name);
  while (value.size() > 1 && value.ends_with('/')) value.remove_suffix(1);
  return value.starts_with('/') ? std::string(value) : "";
}

std::string xdg_folder(const char* name, const char* in_home) {
  const std::string named = absolute_variable(name), home = home_folder();
  return !named.empty() || home.empty() ? named : home + in_home;
}

std::vector<std::string> xdg_folders(const char* name, std::string_view usual) {
  std::vector<std::string> folders = parts_of_list(variable(name).empty() ? usual : variable(name));
  std::erase_if(folders, [](const std::string& folder) { return !folder.starts_with('/'); });
  return folders;
}

}  // namespace

std::string_view variable(const char* name) {
  const char* const value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): no thread sets one
  return value == nullptr ? "" : value;
}

std::vector<std::string> parts_of_list(std::string_view list) {
  std::vector<std::string> parts;
  while (!list.empty()) {
    const std::size_t end = std::min(list.find(':'), list.size());
    parts.emplace_back(list.substr(0, end));
    list.remove_prefix(std::min(end + 1, list.size()));
  }
  return parts;
}

std::vector<std::string> begin_program(int argc, char** argv) {
  std::vector<std::string> arguments(argv + 1, argv + argc);
  if constexpr (kMacOs) {
    if (is_started_by_finder()) settle_after_finder(arguments);
  }
  return arguments;
}

std::uint64_t process_number() { return static_cast<std::uint64_t>(::getpid()); }

std::uint64_t peak_resident_bytes() {
  rusage usage{};
  ::getrusage(RUSAGE_SELF, &usage);
  constexpr std::uint64_t kUnit = kMacOs ? 1 : 1024;
  return static_cast<std::uint64_t>(usage.ru_maxrss) * kUnit;
}

std::uint64_t cpu_nanoseconds() {
  timespec now{};
  ::clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now);
  return static_cast<std::uint64_t>(now.tv_sec) * 1'000'000'000 +
         static_cast<std::uint64_t>(now.tv_nsec);
}

bool is_terminal(Stream stream) {
  return ::isatty(stream == Stream::kOutput ? STDOUT_FILENO : STDERR_FILENO) == 1;
}

std::string home_folder() { return absolute_variable("HOME"); }
std::string settings_folder() { return xdg_folder("XDG_CONFIG_HOME", "/.config"); }
std::string state_folder() { return xdg_folder("XDG_STATE_HOME", "/.local/state"); }
std::string cache_folder() { return xdg_folder("XDG_CACHE_HOME", "/.cache"); }
std::string data_folder() { return xdg_folder("XDG_DATA_HOME", "/.local/share"); }

std::vector<std::string> shared_settings_folders() {
  return xdg_folders("XDG_CONFIG_DIRS", "/etc/xdg");
}

std::vector<std::string> font_folders() {
  std::vector<std::string> folders = xdg_folders("XDG_DATA_DIRS", "/usr/local/share:/usr/share");
  if (!data_folder().empty()) folders.insert(folders.begin(), data_folder());
  if (std::find(folders.begin(), folders.end(), "/usr/share") == folders.end())
    folders.emplace_back("/usr/share");
  for (std::string& folder : folders) folder += "/fonts";
  return folders;
}

}  // namespace os
