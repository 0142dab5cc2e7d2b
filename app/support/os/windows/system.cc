#include "app/support/os/system.h"

#include "app/support/os/windows/calls.h"
// These need windows.h.
#include <bcrypt.h>
#include <fcntl.h>
#include <io.h>
#include <psapi.h>
#include <shellapi.h>

#include <cstdio>
#include <cstdlib>
#include <iostream>

namespace os {
namespace {

bool is_console(HANDLE handle) {
  DWORD mode = 0;
  return ::GetConsoleMode(handle, &mode) != 0;
}

// A stream that leads to a file or a pipe stays. After a double click there is no console.
void connect_to_console() {
  struct Standard {
    DWORD which;
    std::FILE* stream;
    const char *device, *mode;
  };
  const Standard all[] = {{STD_INPUT_HANDLE, stdin, "CONIN$", "r"},
                          {STD_OUTPUT_HANDLE, stdout, "CONOUT$", "w+"},
                          {STD_ERROR_HANDLE, stderr, "CONOUT$", "w+"}};
  if (::AttachConsole(ATTACH_PARENT_PROCESS) == 0) return;
  for (const Standard& one : all) {
    if (::_fileno(one.stream) < 0 || ::_get_osfhandle(::_fileno(one.stream)) < 0)
      (void)std::freopen(one.device, one.mode, one.stream);
    const HANDLE handle = ::GetStdHandle(one.which);
    DWORD mode = 0;
    if (one.stream != stdin && ::GetConsoleMode(handle, &mode) != 0)
      ::SetConsoleMode(handle, mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
  }
  // raftarium.com puts the old ones back.
  ::SetConsoleCP(CP_UTF8);
  ::SetConsoleOutputCP(CP_UTF8);
}

// Stands behind std::cout, and ends the program in silence when nobody reads its pipe any more.
// On other systems SIGPIPE does that.
class PipeOutput : public std::streambuf {
 public:
  PipeOutput() : pipe_(std::cout.rdbuf(this)) {}
  PipeOutput(const PipeOutput&) = delete;
  PipeOutput& operator=(const PipeOutput&) = delete;
  ~PipeOutput() override { std::cout.rdbuf(pipe_); }

 private:
  static constexpr int kBrokenPipe = 141;  // what a shell reports of SIGPIPE

  std::streamsize xsputn(const char* bytes, std::streamsize count) override {
    if (pipe_->sputn(bytes, count) != count) std::_Exit(kBrokenPipe);
    return count;
  }
  int_type overflow(int_type letter) override {
    const char byte = traits_type::to_char_type(letter);
    if (letter != traits_type::eof()) xsputn(&byte, 1);
    return traits_type::not_eof(letter);
  }
  int sync() override {
    if (pipe_->pubsync() != 0) std::_Exit(kBrokenPipe);
    return 0;
  }

  std::streambuf* pipe_;
};

std::string folder_in(const wchar_t* name) { return narrow_path(variable(name)); }

}  // namespace

std::vector<std::string> begin_program(int /*argc*/, char** /*argv*/) {
  // A call with a closed descriptor fails, as elsewhere, and does not end the program.
  ::_set_invalid_parameter_handler(
      [](const wchar_t*, const wchar_t*, const wchar_t*, unsigned, std::uintptr_t) {});
  connect_to_console();
  ::_set_fmode(_O_BINARY);
  // What goes to a file or a pipe is the same as on other systems.
  if (!is_terminal(Stream::kOutput)) ::_setmode(::_fileno(stdout), _O_BINARY);
  if (!is_terminal(Stream::kErrors)) ::_setmode(::_fileno(stderr), _O_BINARY);
  if (::GetFileType(::GetStdHandle(STD_OUTPUT_HANDLE)) == FILE_TYPE_PIPE) {
    static PipeOutput output;
  }
  int count = 0;
  wchar_t** const words = ::CommandLineToArgvW(::GetCommandLineW(), &count);
  std::vector<std::string> arguments;
  for (int i = 1; i < count; ++i) arguments.push_back(narrow(words[i]));
  ::LocalFree(words);
  return arguments;
}

std::string program_path() {
  std::wstring path(32768, L'\0');
  path.resize(::GetModuleFileNameW(nullptr, path.data(), static_cast<DWORD>(path.size())));
  return narrow_path(path);
}

std::uint64_t process_number() { return ::GetCurrentProcessId(); }

std::uint64_t peak_resident_bytes() {
  PROCESS_MEMORY_COUNTERS memory{};
  ::GetProcessMemoryInfo(::GetCurrentProcess(), &memory, sizeof memory);
  return memory.PeakWorkingSetSize;
}

std::uint64_t cpu_nanoseconds() {
  FILETIME created{}, ended{}, kernel{}, user{};
  ::GetProcessTimes(::GetCurrentProcess(), &created, &ended, &kernel, &user);
  const auto nanoseconds = [](const FILETIME& time) {
    return 100 * (std::uint64_t{time.dwHighDateTime} << 32U | time.dwLowDateTime);
  };
  return nanoseconds(kernel) + nanoseconds(user);
}

std::uint64_t secret_number() {
  std::uint64_t number = 0;
  if (::BCryptGenRandom(nullptr, reinterpret_cast<unsigned char*>(&number), sizeof number,
                        BCRYPT_USE_SYSTEM_PREFERRED_RNG) != 0)
    std::abort();  // a key that can be guessed would be worse
  return number;
}

bool is_terminal(Stream stream) {
  return is_console(
      ::GetStdHandle(stream == Stream::kOutput ? STD_OUTPUT_HANDLE : STD_ERROR_HANDLE));
}

std::string home_folder() { return folder_in(L"USERPROFILE"); }
std::string settings_folder() { return folder_in(L"APPDATA"); }
std::string state_folder() { return folder_in(L"LOCALAPPDATA"); }
std::string cache_folder() { return folder_in(L"LOCALAPPDATA"); }

std::vector<std::string> shared_settings_folders() {
  const std::string folder = folder_in(L"ProgramData");
  return folder.empty() ? std::vector<std::string>{} : std::vector{folder};
}

std::vector<std::string> font_folders() {
  return {state_folder() + "/Microsoft/Windows/Fonts", folder_in(L"SystemRoot") + "/Fonts"};
}

}  // namespace os
