#include "app/simulation/session/child.h"

#include <array>
#include <cerrno>
#include <cstdlib>
#include <utility>

#include "app/simulation/session/job_entry.h"
#include "app/support/files/descriptor.h"
#include "app/support/os/files.h"
#include "app/support/os/process.h"

namespace session {
namespace {

// Each message has its size in front. A child's message begins with one of these.
constexpr char kToldMessage = '.', kJobDone = '+', kJobFailed = '-';
constexpr std::chrono::milliseconds kLookAgain{100};

const JobKind* last_job_kind = nullptr;

std::string framed(std::string_view message) {
  return packed(std::uint64_t{message.size()}).append(message);
}

// Removes the first message from `bytes`, if it is whole.
std::optional<std::string> take_message(std::string_view& bytes) {
  std::uint64_t size = 0;
  if (bytes.size() < sizeof size) return std::nullopt;
  Parcel(std::string(bytes.substr(0, sizeof size)))(size);
  if (bytes.size() - sizeof size < size) return std::nullopt;
  std::string message(bytes.substr(sizeof size, size));
  bytes.remove_prefix(sizeof size + size);
  return message;
}

std::optional<std::string> listen_to_parent(std::string& received) {
  std::array<char, 65536> buffer{};
  while (true) {
    std::string_view rest = received;
    if (std::optional<std::string> message = take_message(rest)) {
      received.erase(0, received.size() - rest.size());
      return message;
    }
    const std::int64_t count = os::read_some(0, buffer);
    if (count == 0 || (count < 0 && errno != EINTR)) return std::nullopt;
    if (count > 0) received.append(buffer.data(), static_cast<std::size_t>(count));
  }
}

void do_job(std::string_view name) {
  const JobKind* kind = last_job_kind;
  while (kind != nullptr && kind->name != name) kind = kind->earlier;
  if (kind == nullptr) return;
  const int to = os::begin_as_child();
  // A write fails only if the parent is gone.
  const auto say = [to](char what, const std::string& text) {
    (void)files::write_all(to, framed(what + text));
  };
  std::string received;
  const Parent parent{[&](const std::string& text) { say(kToldMessage, text); },
                      [] { return !os::input_has_ended(); },
                      [&] { return listen_to_parent(received); }};
  if (std::optional<std::string> bytes = parent.listen()) {
    Parcel job(*std::move(bytes));
    const Status done = kind->work(job, parent);
    say(done ? kJobDone : kJobFailed, done ? "" : packed(done.error().code, done.error().message));
  }
  std::_Exit(0);
}

}  // namespace

JobKind::JobKind(const char* its_name, Work its_work, Stopping how) noexcept
    : name(its_name), work(its_work), stopping(how), earlier(std::exchange(last_job_kind, this)) {
  job_entry = do_job;
}

struct Child::State {
  os::Process process;
  JobKind::Stopping stopping = JobKind::Stopping::kKilled;
  std::string received{};  // the bytes that poll() has not returned yet
  std::optional<Status> outcome{};
  int signal = 0;
};

Child::Child(std::unique_ptr<State> state) : state_(std::move(state)) {}
Child::Child(Child&& other) noexcept = default;

Child& Child::operator=(Child&& other) noexcept {
  std::swap(state_, other.state_);
  return *this;
}

Child::~Child() {
  if (state_ == nullptr || state_->stopping == JobKind::Stopping::kKilled) return;
  state_->process.close_input();
  for (std::string unread; state_->process.receive(os::Stream::kOutput, unread); unread.clear())
    state_->process.wait(kLookAgain, false);
}

Result<Child> Child::start(const JobKind& kind, const Parcel& job) {
  RAFT_TRY_ASSIGN(os::Process process,
                  os::Process::start_again({std::string(kJobOption), kind.name}));
  Child child(std::make_unique<State>(State{std::move(process), kind.stopping}));
  child.send(job.bytes());
  return child;
}

// If the child has died, poll() shows that.
void Child::send(std::string_view message) {
  const std::string bytes = framed(message);
  for (std::string_view rest = bytes; !rest.empty();) {
    const std::optional<std::size_t> sent = state_->process.send_some(rest);
    if (!sent) return;
    rest.remove_prefix(*sent);
    if (!rest.empty()) state_->process.wait(kLookAgain, true);
  }
}

std::vector<std::string> Child::poll(bool& runs) {
  std::string& received = state_->received;
  runs = true;
  for (std::size_t before = std::string::npos; runs && before != received.size();) {
    before = received.size();
    runs = state_->process.receive(os::Stream::kOutput, received);
  }
  if (!runs) state_->signal = state_->process.wait_for_end().signal;
  std::vector<std::string> told;
  std::string_view rest = received;
  while (const std::optional<std::string> message = take_message(rest)) {
    if (message->starts_with(kToldMessage)) told.push_back(message->substr(1));
    if (message->starts_with(kJobDone)) state_->outcome = ok();
    if (!message->starts_with(kJobFailed)) continue;
    Error error{Code::kIo, ""};
    Parcel(message->substr(1))(error.code, error.message);
    state_->outcome = std::move(error);
  }
  received.erase(0, received.size() - rest.size());
  return told;
}

const std::optional<Status>& Child::outcome() const { return state_->outcome; }
int Child::signal() const { return state_->signal; }

void Child::wait(std::span<Child* const> all, std::chrono::milliseconds most) {
  std::vector<os::Process*> processes;
  for (Child* child : all) processes.push_back(&child->state_->process);
  os::Process::wait(processes, most, false);
}

}  // namespace session
