#include "os/system.h"

#include <sys/resource.h>

#include <climits>
#include <cstdlib>

#ifdef __APPLE__
#include <mach-o/dyld.h>
#endif

namespace os {

#ifdef __EMSCRIPTEN__

// The npm package sets this. A browser has no such file.
std::string program_path() {
  const char* const path = std::getenv("RAFTARIUM_PROGRAM");
  return path == nullptr ? "" : path;
}

#else

std::string program_path() {
#ifdef __APPLE__
  char link[PATH_MAX];
  std::uint32_t size = sizeof link;
  if (::_NSGetExecutablePath(link, &size) != 0) return "";
#else
  const char* const link = "/proc/self/exe";
#endif
  char path[PATH_MAX];
  return ::realpath(link, path) == nullptr ? "" : path;
}

#endif

std::uint64_t peak_resident_bytes() {
  rusage usage{};
  ::getrusage(RUSAGE_SELF, &usage);
  constexpr std::uint64_t kUnit = kMacOs ? 1 : 1024;
  return static_cast<std::uint64_t>(usage.ru_maxrss) * kUnit;
}

}  // namespace os
