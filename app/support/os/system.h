// What the running program can learn about itself and its system. All paths here use '/'.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace os {

enum class System : std::uint8_t { kLinux, kMacOs, kWindows, kWebAssembly };
#if defined(__EMSCRIPTEN__)
inline constexpr System kSystem = System::kWebAssembly;
#elif defined(_WIN32)
inline constexpr System kSystem = System::kWindows;
#elif defined(__APPLE__)
inline constexpr System kSystem = System::kMacOs;
#else
inline constexpr System kSystem = System::kLinux;
#endif
inline constexpr bool kMacOs = kSystem == System::kMacOs, kWindows = kSystem == System::kWindows,
                      kWebAssembly = kSystem == System::kWebAssembly;

// The characters that end a folder's name in a path that a user has written.
inline constexpr std::string_view kSeparators = kWindows ? "/\\" : "/";

// main() calls this first. Returns the arguments in UTF-8, without the program's name. On Windows
// it also connects the standard streams to the terminal that started the program.
std::vector<std::string> begin_program(int argc, char** argv);

// The file of this program, with links resolved. Empty: the system does not say.
std::string program_path();
std::uint64_t process_number();
// The most memory that this process has held so far.
std::uint64_t peak_resident_bytes();
std::uint64_t cpu_nanoseconds();
// A number from the system's own generator, which is fit for keys. Any thread may call it.
std::uint64_t secret_number();

enum class Stream : std::uint8_t { kOutput, kErrors };
bool is_terminal(Stream stream);

// The user's own folders, in which all programs keep their files. Empty: there is none.
std::string home_folder();
std::string settings_folder();
std::string state_folder();
std::string cache_folder();
// Where an administrator puts settings for all users. The first folder counts most.
std::vector<std::string> shared_settings_folders();
// The user's folder comes first.
std::vector<std::string> font_folders();

}  // namespace os
