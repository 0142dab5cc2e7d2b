#include "app/simulation/own_core/process.h"

#include <chrono>
#include <thread>
#include <utility>

#include "app/support/os/process.h"

namespace own {
namespace {

// The interval at which ask() calls `patience` while it waits.
constexpr std::chrono::milliseconds kAskEvery{50};
constexpr std::size_t kLineBytesMax = 64 << 20;
constexpr std::size_t kPrintedBytesMax = 1 << 20;  // the most bytes of standard error kept per call

// The process may exit a moment after its pipe closes.
std::string why_silent(os::Process& program) {
  constexpr int kTries = 20;
  constexpr std::chrono::milliseconds kBetween{5};
  for (int tries = 0; tries < kTries; ++tries) {
    if (const std::optional<os::Ending> ending = program.ending()) return ending->text;
    std::this_thread::sleep_for(kBetween);
  }
  return "it closed its standard output";
}

}  // namespace

bool starts_programs() { return true; }
bool backslash_escapes() { return !os::kWindows; }

Process::Process(Process&& other) noexcept = default;
Process::~Process() = default;

void Process::end() { program_.reset(); }

Result<Process> Process::start(const std::vector<std::string>& words) {
  Result<os::Process> started = os::Process::start(words);
  if (!started) {
    return Error{started.error().code,
                 "'" + words.front() + "' cannot be started: " + started.error().message};
  }
  Process out;
  out.program_ = std::make_shared<os::Process>(*std::move(started));
  return out;
}

// Reads the program's standard error. The number of reads is limited, so that endless output cannot
// prevent the timeout. Output beyond the size limit is discarded.
void Process::read_printed(std::vector<std::string>& printed) {
  constexpr int kReadsAtATime = 4;
  for (int reads = 0; reads < kReadsAtATime; ++reads) {
    std::string more;
    program_->receive(os::Stream::kErrors, more);
    if (more.empty()) break;
    if (printed_bytes_ < kPrintedBytesMax) printing_ += more;
    printed_bytes_ += more.size();
  }
  os::take_lines(printing_, printed);
}

Process::Reply Process::ask(const std::string& line, const Patience& patience) {
  Reply reply;
  if (program_ == nullptr) return {"", {}, "it has ended"};
  const auto fail = [&](const std::string& why) {
    read_printed(reply.printed);
    if (!printing_.empty()) reply.printed.push_back(std::exchange(printing_, {}));
    reply.failure = why.empty() ? why_silent(*program_) : why;
    end();
    return reply;
  };

  printed_bytes_ = 0;
  const std::string whole = line + "\n";
  std::string_view rest = whole;
  std::string heard;
  program_->receive(os::Stream::kOutput, heard);
  if (!heard.empty()) return fail("it wrote a line before it was asked");
  const auto begun = std::chrono::steady_clock::now();
  auto asks_next = begun + kAskEvery;
  while (true) {
    const std::optional<std::size_t> sent = rest.empty() ? 0 : program_->send_some(rest);
    if (!sent) return fail({});
    rest.remove_prefix(*sent);
    program_->wait(kAskEvery, !rest.empty());
    // Check the time on every pass: with endless output, the wait never times out.
    const auto now = std::chrono::steady_clock::now();
    if (now > begun + kAnswerWithin) return fail(too_late_text());
    if (now >= asks_next) {
      if (patience && !patience()) return fail(kGivenUp);
      asks_next = now + kAskEvery;
    }
    const std::size_t known = heard.size();
    if (!program_->receive(os::Stream::kOutput, heard)) return fail({});
    read_printed(reply.printed);
    const std::size_t end = heard.find('\n', known);
    if (end == std::string::npos) {
      if (heard.size() > kLineBytesMax) return fail("its answer has more than 64 MiB");
      continue;
    }
    if (end + 1 < heard.size()) return fail("it answered one call with more than one line");
    std::vector<std::string> lines;
    os::take_lines(heard, lines);
    reply.line = std::move(lines.front());
    return reply;
  }
}

}  // namespace own
