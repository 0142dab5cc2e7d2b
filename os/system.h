// What the running program can learn about itself and its desktop.
#pragma once

#include <cstdint>
#include <string>

namespace os {

#ifdef __APPLE__
inline constexpr bool kMacOs = true;
#else
inline constexpr bool kMacOs = false;
#endif

// The program that opens a file as a double click would.
inline constexpr const char* kOpener = kMacOs ? "open" : "xdg-open";

// The file of this program, with links resolved. Empty: the system does not say.
std::string program_path();

// The most memory that this process has held so far.
std::uint64_t peak_resident_bytes();

}  // namespace os
