#include "app/simulation/own_core/process.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <utility>

#include "os/process.h"

namespace own {
namespace {

// The interval at which ask() calls `patience` while it waits.
constexpr int kAskEveryMillis = 50;
constexpr std::size_t kLineBytesMax = 64 << 20;
constexpr std::size_t kPrintedBytesMax = 1 << 20;  // the most bytes of standard error kept per call

void close_end(int& end) {
  if (end >= 0) ::close(end);
  end = -1;
}

// Closes our copies of the child's descriptors, whether the child starts or not.
struct ChildsEnds : os::Streams {
  ~ChildsEnds() {
    for (int* const end : {&in, &out, &errors}) close_end(*end);
  }
};

// Turns a status from waitpid() into a clause, such as "it ended with exit status 1".
std::string ending_of(int status) {
  if (WIFEXITED(status)) return "it ended with exit status " + std::to_string(WEXITSTATUS(status));
  if (WIFSIGNALED(status)) {
    return std::string("it was ended by a signal (") + ::strsignal(WTERMSIG(status)) + ")";
  }
  return {};
}

}  // namespace

bool starts_programs() { return true; }
bool backslash_escapes() { return true; }

Process::Process(Process&& other) noexcept
    : process_(std::exchange(other.process_, -1)),
      in_(std::exchange(other.in_, -1)),
      out_(std::exchange(other.out_, -1)),
      errors_(std::exchange(other.errors_, -1)),
      printing_(std::move(other.printing_)) {}

Process::~Process() { end(); }

void Process::end() {
  close_end(in_);
  close_end(out_);
  close_end(errors_);
  if (process_ > 0) {
    const bool gone = ::waitpid(process_, nullptr, WNOHANG) == process_;
    // Kill the whole process group, so that the program's children end too.
    ::kill(-process_, SIGKILL);
    if (!gone) os::wait_for(process_);
  }
  process_ = -1;
}

Result<Process> Process::start(const std::vector<std::string>& words) {
  Process out;
  ChildsEnds theirs;
  RAFT_TRY_ASSIGN(const os::Pipe calls, os::make_quiet_pipe());
  out.in_ = calls.write;
  theirs.in = calls.read;
  RAFT_TRY_ASSIGN(const os::Pipe answers, os::make_pipe());
  out.out_ = answers.read;
  theirs.out = answers.write;
  RAFT_TRY_ASSIGN(const os::Pipe errors, os::make_pipe());
  out.errors_ = errors.read;
  theirs.errors = errors.write;
  const Result<pid_t> started = os::spawn(words, theirs);
  if (!started) {
    return Error{started.error().code,
                 "'" + words.front() + "' cannot be started: " + started.error().message};
  }
  out.process_ = *started;
  ::fcntl(out.out_, F_SETFL, O_NONBLOCK);
  ::fcntl(out.errors_, F_SETFL, O_NONBLOCK);
  return out;
}

// Reads the program's standard error. The number of reads is limited, so that endless output cannot
// prevent the timeout. Output beyond the size limit is discarded.
void Process::read_printed(std::vector<std::string>& printed) {
  std::array<char, 4096> buffer{};
  constexpr int kReadsAtATime = 64;
  for (int reads = 0; reads < kReadsAtATime; ++reads) {
    const ssize_t count = ::read(errors_, buffer.data(), buffer.size());
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0) break;
    const bool had_room = printed_bytes_ < kPrintedBytesMax;
    printed_bytes_ += static_cast<std::size_t>(count);
    if (had_room) printing_.append(buffer.data(), static_cast<std::size_t>(count));
  }
  os::take_lines(printing_, printed);
}

Process::Reply Process::ask(const std::string& line, const Patience& patience) {
  Reply reply;
  const auto fail = [&](std::string why) {
    read_printed(reply.printed);
    if (!printing_.empty()) reply.printed.push_back(std::exchange(printing_, {}));
    // The process may exit a moment after its pipe closes.
    for (int tries = 0; tries < 20 && why.empty(); ++tries) {
      int status = 0;
      if (::waitpid(process_, &status, WNOHANG) == process_) {
        why = ending_of(status);
        ::kill(-process_, SIGKILL);
        process_ = -1;
      } else {
        ::poll(nullptr, 0, 5);
      }
    }
    end();
    reply.failure = why.empty() ? "it closed its standard output" : std::move(why);
    return reply;
  };

  printed_bytes_ = 0;
  const std::string whole = line + "\n";
  std::string_view rest = whole;
  pollfd early{out_, POLLIN, 0};
  if (::poll(&early, 1, 0) > 0 && (early.revents & POLLIN) != 0) {
    return fail("it wrote a line before it was asked");
  }
  const auto begun = std::chrono::steady_clock::now();
  const auto until = begun + kAnswerWithin;
  auto asks_next = begun + std::chrono::milliseconds(kAskEveryMillis);
  std::array<char, 16384> buffer{};
  std::string heard;
  bool writes = true;
  while (true) {
    // Write before polling, since the whole line usually fits in one write.
    if (writes) {
      const ssize_t count = os::send_some(in_, rest);
      if (count > 0) rest.remove_prefix(static_cast<std::size_t>(count));
      if (count < 0 && errno != EAGAIN && errno != EINTR) return fail({});
      writes = false;
    }
    std::array<pollfd, 3> ends{{{out_, POLLIN, 0}, {errors_, POLLIN, 0}, {in_, POLLOUT, 0}}};
    if (rest.empty()) ends[2].fd = -1;
    const int ready = ::poll(ends.data(), ends.size(), kAskEveryMillis);
    if (ready < 0 && errno != EINTR) return fail(std::strerror(errno));
    // Check the time on every pass: with endless output, poll() never times out.
    const auto now = std::chrono::steady_clock::now();
    if (now > until) return fail(too_late_text());
    if (now >= asks_next) {
      if (patience && !patience()) return fail(kGivenUp);
      asks_next = now + std::chrono::milliseconds(kAskEveryMillis);
    }
    if (ready <= 0) continue;
    if ((ends[1].revents & (POLLIN | POLLHUP)) != 0) {
      read_printed(reply.printed);
      // A closed standard error would wake poll() forever.
      if ((ends[1].revents & POLLIN) == 0) close_end(errors_);
    }
    writes = (ends[2].revents & (POLLOUT | POLLERR | POLLHUP)) != 0;
    if ((ends[0].revents & (POLLIN | POLLHUP)) == 0) continue;
    const ssize_t count = ::read(out_, buffer.data(), buffer.size());
    if (count == 0) return fail({});
    if (count < 0) continue;
    const std::size_t known = heard.size();
    heard.append(buffer.data(), static_cast<std::size_t>(count));
    const std::size_t end = heard.find('\n', known);
    if (end == std::string::npos) {
      if (heard.size() > kLineBytesMax) return fail("its answer has more than 64 MiB");
      continue;
    }
    if (end + 1 < heard.size()) return fail("it answered one call with more than one line");
    reply.line = heard.substr(0, end);
    return reply;
  }
}

}  // namespace own
