#include "app/support/os/process.h"

#include "app/support/os/windows/calls.h"
// These come after windows.h.
#include <io.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdlib>

#include "app/support/os/files.h"

namespace os {
namespace {

constexpr DWORD kPipeBytes = 65536;

// Our end of a pipe. One read or write at a time goes on in the background, and has an event.
class Pipe {
 public:
  Pipe() = default;
  Pipe(const Pipe&) = delete;
  Pipe& operator=(const Pipe&) = delete;
  ~Pipe() { close(); }

  // Returns the other end, which a program can inherit. Only a pipe with a name can work like this.
  Handle open(bool we_write) {
    static std::uint64_t made = 0;
    const std::wstring name = LR"(\\.\pipe\raftarium-)" + std::to_wstring(secret_number()) + L"-" +
                              std::to_wstring(++made);
    const DWORD way = we_write ? PIPE_ACCESS_OUTBOUND : PIPE_ACCESS_INBOUND;
    end_ = Handle(
        ::CreateNamedPipeW(name.c_str(), way | FILE_FLAG_OVERLAPPED | FILE_FLAG_FIRST_PIPE_INSTANCE,
                           PIPE_REJECT_REMOTE_CLIENTS, 1, kPipeBytes, kPipeBytes, 0, nullptr));
    work_.hEvent = event_.get();
    SECURITY_ATTRIBUTES inherited{sizeof inherited, nullptr, TRUE};
    const DWORD access =
        we_write ? GENERIC_READ | FILE_WRITE_ATTRIBUTES : GENERIC_WRITE | FILE_READ_ATTRIBUTES;
    return Handle(::CreateFileW(name.c_str(), access, 0, &inherited, OPEN_EXISTING, 0, nullptr));
  }

  void close() {
    DWORD count = 0;
    if (std::exchange(busy_, false)) {
      ::CancelIoEx(end_.get(), &work_);
      ::GetOverlappedResult(end_.get(), &work_, &count, TRUE);
    }
    end_ = Handle();
  }

  bool is_open() const { return static_cast<bool>(end_); }
  bool is_busy() const { return busy_; }
  HANDLE event() const { return event_.get(); }

  void begin_read() {
    if (!end_ || busy_) return;
    bytes_.resize(kPipeBytes);
    begun(::ReadFile(end_.get(), bytes_.data(), kPipeBytes, nullptr, &work_));
  }
  void begin_write(std::string_view bytes) {
    bytes_ = bytes;
    begun(
        ::WriteFile(end_.get(), bytes_.data(), static_cast<DWORD>(bytes_.size()), nullptr, &work_));
  }
  // Returns the bytes of a read or write that is over. A failure closes the pipe.
  std::string_view finish(bool wait) {
    DWORD count = 0;
    if (!busy_) return {};
    const bool done = ::GetOverlappedResult(end_.get(), &work_, &count, wait ? TRUE : FALSE) != 0;
    if (!done && ::GetLastError() == ERROR_IO_INCOMPLETE) return {};
    busy_ = false;
    if (!done) close();
    return {bytes_.data(), count};
  }

 private:
  void begun(BOOL done) {
    busy_ = done != 0 || ::GetLastError() == ERROR_IO_PENDING;
    if (!busy_) close();
  }

  Handle end_, event_{::CreateEventW(nullptr, TRUE, FALSE, nullptr)};
  OVERLAPPED work_{};
  std::string bytes_;
  bool busy_ = false;
};

// Quotes each word so that the C library of the program gets it back.
std::wstring command_line(const std::vector<std::string>& words) {
  std::string line;
  for (const std::string& word : words) {
    line += line.empty() ? "" : " ";
    if (!word.empty() && word.find_first_of(" \t\n\"") == std::string::npos) {
      line += word;
      continue;
    }
    line += '"';
    std::size_t backslashes = 0;
    for (const char c : word) {
      if (c == '"') line.append(backslashes + 1, '\\');
      backslashes = c == '\\' ? backslashes + 1 : 0;
      line += c;
    }
    line.append(backslashes, '\\') += '"';
  }
  return wide(line);
}

// Empty if there is no such program. Unlike Windows itself, it takes none from the current folder
// unless the name says so: that folder may hold a stranger's files.
std::wstring search_path(const std::string& name) {
  const bool has_folder = name.find_first_of(kSeparators) != std::string::npos;
  const std::wstring folders = has_folder ? L"." : variable(L"PATH"), file = wide_path(name);
  std::wstring found(32768, L'\0');
  for (const std::wstring& candidate : {file + L".exe", file}) {
    const DWORD size = ::SearchPathW(folders.c_str(), candidate.c_str(), nullptr,
                                     static_cast<DWORD>(found.size()), found.data(), nullptr);
    if (size > 0 && (::GetFileAttributesW(found.c_str()) & FILE_ATTRIBUTE_DIRECTORY) == 0)
      return found.substr(0, size);
  }
  return {};
}

// Here Python seldom has the name that the manual uses, or that name only opens Microsoft's store.
std::wstring find_program(const std::string& name) {
  if (name != "python3") return search_path(name);
  for (const char* other : {"python3", "python", "py"}) {
    const std::wstring found = search_path(other);
    if (!found.empty() && found.find(L"WindowsApps") == std::wstring::npos) return found;
  }
  return search_path(name);
}

Handle inheritable_copy(DWORD which) {
  HANDLE copy = nullptr;
  const HANDLE self = ::GetCurrentProcess(), standard = ::GetStdHandle(which);
  if (standard != INVALID_HANDLE_VALUE &&
      ::DuplicateHandle(self, standard, self, &copy, 0, TRUE, DUPLICATE_SAME_ACCESS) != 0)
    return Handle(copy);
  SECURITY_ATTRIBUTES inherited{sizeof inherited, nullptr, TRUE};
  return Handle(::CreateFileW(L"NUL", GENERIC_READ | GENERIC_WRITE,
                              FILE_SHARE_READ | FILE_SHARE_WRITE, &inherited, OPEN_EXISTING, 0,
                              nullptr));
}

// When its job is closed, the program ends with all that it has started.
struct Started {
  Handle process, job;
};

Result<Started> start_in_job(const std::vector<std::string>& words, std::array<HANDLE, 3> streams,
                             DWORD flags) {
  const std::wstring program = find_program(words.front());
  if (program.empty()) return Error{Code::kNotFound, error_text(ENOENT)};
  SIZE_T size = 0;
  ::InitializeProcThreadAttributeList(nullptr, 1, 0, &size);
  std::vector<std::uint64_t> room(size / sizeof(std::uint64_t) + 1);
  STARTUPINFOEXW how{};
  how.StartupInfo.cb = sizeof how;
  how.StartupInfo.dwFlags = STARTF_USESTDHANDLES | STARTF_FORCEOFFFEEDBACK;
  how.StartupInfo.hStdInput = streams[0];
  how.StartupInfo.hStdOutput = streams[1];
  how.StartupInfo.hStdError = streams[2];
  how.lpAttributeList = reinterpret_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(room.data());
  ::InitializeProcThreadAttributeList(how.lpAttributeList, 1, 0, &size);
  ::UpdateProcThreadAttribute(how.lpAttributeList, 0, PROC_THREAD_ATTRIBUTE_HANDLE_LIST,
                              streams.data(), sizeof streams, nullptr, nullptr);
  std::wstring line = command_line(words);
  PROCESS_INFORMATION made{};
  const BOOL done = ::CreateProcessW(program.c_str(), line.data(), nullptr, nullptr, TRUE,
                                     flags | CREATE_SUSPENDED | EXTENDED_STARTUPINFO_PRESENT,
                                     nullptr, nullptr, &how.StartupInfo, &made);
  const DWORD failure = ::GetLastError();
  ::DeleteProcThreadAttributeList(how.lpAttributeList);
  if (done == 0) return Error{Code::kIo, message_of(failure)};
  const Handle thread(made.hThread);
  Started started{Handle(made.hProcess), Handle(::CreateJobObjectW(nullptr, nullptr))};
  JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
  limits.BasicLimitInformation.LimitFlags =
      JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE | JOB_OBJECT_LIMIT_DIE_ON_UNHANDLED_EXCEPTION;
  ::SetInformationJobObject(started.job.get(), JobObjectExtendedLimitInformation, &limits,
                            sizeof limits);
  ::AssignProcessToJobObject(started.job.get(), started.process.get());
  ::ResumeThread(thread.get());
  return started;
}

std::optional<Ending> ending_of(HANDLE process, DWORD millis) {
  constexpr DWORD kFirstException = 0xC0000000;
  DWORD code = 0;
  if (::WaitForSingleObject(process, millis) != WAIT_OBJECT_0) return std::nullopt;
  ::GetExitCodeProcess(process, &code);
  const auto status = static_cast<int>(code);
  if (code < kFirstException || status == -1)
    return Ending{status, 0, "it ended with exit status " + std::to_string(status)};
  std::array<char, 16> digits{};
  std::snprintf(digits.data(), digits.size(), "0x%lX", code);
  return Ending{0, SIGSEGV, "it crashed with the exception " + std::string(digits.data())};
}

}  // namespace

struct Process::State {
  Pipe input, output, errors;
  Started started;

  static Result<Process> start(const std::vector<std::string>& words, bool own_errors) {
    auto state = std::make_unique<State>();
    const Handle input = state->input.open(true), output = state->output.open(false),
                 errors =
                     own_errors ? state->errors.open(false) : inheritable_copy(STD_ERROR_HANDLE);
    if (!input || !output || !errors)
      return Error{Code::kIo, "a pipe cannot be created: " + message_of(::GetLastError())};
    RAFT_TRY_ASSIGN(state->started, start_in_job(words, {input.get(), output.get(), errors.get()},
                                                 CREATE_NO_WINDOW | CREATE_NEW_PROCESS_GROUP));
    return Process(std::move(state));
  }
};

Process::Process(std::unique_ptr<State> state) : state_(std::move(state)) {}
Process::Process(Process&& other) noexcept = default;

Process& Process::operator=(Process&& other) noexcept {
  std::swap(state_, other.state_);
  return *this;
}

// Until the program has ended, it holds its files.
Process::~Process() {
  if (state_ == nullptr) return;
  ::TerminateJobObject(state_->started.job.get(), 1);
  ::TerminateProcess(state_->started.process.get(), 1);
  wait_for_end();
}

Result<Process> Process::start(const std::vector<std::string>& words) {
  return State::start(words, true);
}

Result<Process> Process::start_again(const std::vector<std::string>& arguments) {
  std::vector<std::string> words = {program_path()};
  words.insert(words.end(), arguments.begin(), arguments.end());
  Result<Process> started = State::start(words, false);
  if (started) return started;
  return Error{Code::kIo, "a process cannot be started: " + started.error().message};
}

std::optional<std::size_t> Process::send_some(std::string_view bytes) {
  constexpr std::size_t kMost = 16U << 20U;
  Pipe& input = state_->input;
  input.finish(false);
  if (input.is_busy()) return 0;
  if (input.is_open()) input.begin_write(bytes.substr(0, kMost));
  return input.is_open() ? std::optional(std::min(bytes.size(), kMost)) : std::nullopt;
}

void Process::close_input() {
  state_->input.finish(true);
  state_->input.close();
}

bool Process::receive(Stream stream, std::string& to) {
  Pipe& pipe = stream == Stream::kOutput ? state_->output : state_->errors;
  pipe.begin_read();
  to += pipe.finish(false);
  return pipe.is_open();
}

void Process::wait(std::span<Process* const> all, std::chrono::milliseconds most, bool sends) {
  std::vector<HANDLE> events;
  for (const Process* process : all) {
    State& state = *process->state_;
    if (sends && !state.input.is_busy()) return;
    if (sends) events.push_back(state.input.event());
    for (Pipe* pipe : {&state.output, &state.errors}) {
      if (!pipe->is_open()) continue;
      pipe->begin_read();
      if (!pipe->is_open()) return;
      events.push_back(pipe->event());
    }
  }
  auto millis = static_cast<DWORD>(most.count());
  // The others are looked at often instead.
  if (events.size() > MAXIMUM_WAIT_OBJECTS) {
    events.resize(MAXIMUM_WAIT_OBJECTS);
    millis = 1;
  }
  if (events.empty()) return ::Sleep(millis);
  ::WaitForMultipleObjects(static_cast<DWORD>(events.size()), events.data(), FALSE, millis);
}

std::optional<Ending> Process::ending() { return ending_of(state_->started.process.get(), 0); }

Ending Process::wait_for_end() {
  return ending_of(state_->started.process.get(), INFINITE).value_or(Ending{});
}

int begin_as_child() {
  const int parent = ::_dup(1);
  ::_dup2(2, 1);
  return parent;
}

bool input_has_ended() {
  return ::PeekNamedPipe(::GetStdHandle(STD_INPUT_HANDLE), nullptr, 0, nullptr, nullptr, nullptr) ==
         0;
}

bool has_program(std::string_view name) { return !find_program(std::string(name)).empty(); }

// A process cannot turn into another here. So this one waits, and leaves Ctrl+C to the other.
Error become(const std::vector<std::string>& words, const std::string& name,
             const std::string& value) {
  ::SetEnvironmentVariableW(wide(name).c_str(), wide(value).c_str());
  const Handle input = inheritable_copy(STD_INPUT_HANDLE),
               output = inheritable_copy(STD_OUTPUT_HANDLE),
               errors = inheritable_copy(STD_ERROR_HANDLE);
  const Result<Started> started = start_in_job(words, {input.get(), output.get(), errors.get()}, 0);
  if (!started) return started.error();
  ::SetConsoleCtrlHandler(nullptr, TRUE);
  DWORD code = 1;
  ::WaitForSingleObject(started->process.get(), INFINITE);
  ::GetExitCodeProcess(started->process.get(), &code);
  std::_Exit(static_cast<int>(code));
}

}  // namespace os
