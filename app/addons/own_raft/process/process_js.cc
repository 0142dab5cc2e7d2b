// Replaces process.cc where JavaScript starts the programs: under Node.js, and in the page that the
// npm package serves. app/front_ends/node/lib/children.js describes the requests and replies.
#include <emscripten.h>

#include <cstdlib>
#include <utility>

#include "app/simulation/own_core/process.h"
#include "app/support/os/process.h"

// These bodies are JavaScript, which the formatter would damage.
// clang-format off
EM_JS(bool, programs_exist, (), { return Boolean(Module.programs); });
EM_JS(bool, programs_are_on_windows, (), { return Boolean(Module.programs && Module.programs.windows); });
// Returns false if the reply comes later.
EM_JS(bool, programs_send, (const char* bytes, int size), {
  return Module.programs.send(HEAPU8.slice(bytes >>> 0, (bytes >>> 0) + size));
});
// The page suspends the program in this call, until the reply is there.
EM_JS(void, programs_pause, (), { return Module.programs.pause(); });
EM_JS(int, programs_reply_size, (), { return Module.programs.reply.length; });
EM_JS(void, programs_copy_reply, (char* to), { HEAPU8.set(Module.programs.reply, to >>> 0); });
// clang-format on

namespace own {
namespace {

struct HostReply {
  char kind = '-';
  std::string text, printed;
};

HostReply exchange_with_host(const std::string& request) {
  if (!programs_send(request.data(), static_cast<int>(request.size()))) programs_pause();
  std::string reply(static_cast<std::size_t>(programs_reply_size()), '\0');
  programs_copy_reply(reply.data());
  const std::size_t end = reply.find('\n');
  if (end == std::string::npos || end == 0) return {'-', "its answer was lost on the way", ""};
  return {reply[0], reply.substr(1, end - 1), reply.substr(end + 1)};
}

}  // namespace

bool starts_programs() { return programs_exist(); }
bool backslash_escapes() { return !programs_are_on_windows(); }

Process::Process(Process&& other) noexcept
    : process_(std::exchange(other.process_, -1)), printing_(std::move(other.printing_)) {}

Process::~Process() { end(); }

void Process::end() {
  if (process_ > 0) exchange_with_host("end " + std::to_string(std::exchange(process_, -1)) + "\n");
}

Result<Process> Process::start(const std::vector<std::string>& words) {
  if (!starts_programs()) return Error{Code::kUnavailable, "a browser starts no programs"};
  std::string request = "start\n";
  for (const std::string& word : words) request += word + '\0';
  request.pop_back();
  const HostReply heard = exchange_with_host(request);
  if (heard.kind != '+') {
    return Error{heard.kind == '?' ? Code::kNotFound : Code::kIo,
                 "'" + words.front() + "' cannot be started: " + heard.text};
  }
  Process out;
  out.process_ = static_cast<int>(std::strtol(heard.text.c_str(), nullptr, 10));
  return out;
}

Process::Reply Process::ask(const std::string& line, const Patience& patience) {
  Reply reply;
  const auto fail = [&](std::string why) {
    if (!printing_.empty()) reply.printed.push_back(std::exchange(printing_, {}));
    end();
    reply.failure = std::move(why);
    return reply;
  };
  const std::string which = std::to_string(process_) + "\n";
  const auto until = std::chrono::steady_clock::now() + kAnswerWithin;
  for (std::string request = "ask " + which + line;; request = "wait " + which) {
    HostReply heard = exchange_with_host(request);
    printing_ += heard.printed;
    os::take_lines(printing_, reply.printed);
    if (heard.kind == '+') {
      reply.line = std::move(heard.text);
      return reply;
    }
    if (heard.kind != '.') return fail(std::move(heard.text));
    if (std::chrono::steady_clock::now() > until) return fail(too_late_text());
    if (patience && !patience()) return fail(kGivenUp);
  }
}

}  // namespace own
