#include "app/addons/own_raft/process/build.h"

#include <utility>

#include "app/simulation/own_core/process.h"
#include "app/support/os/process.h"

namespace own {
namespace {

class RunningBuild final : public Build {
 public:
  explicit RunningBuild(os::Process process) : process_(std::move(process)) {
    process_.close_input();
  }

  std::optional<Outcome> poll() override {
    const std::optional<os::Ending> ending = process_.ending();
    read(os::Stream::kErrors, errors_);
    read(os::Stream::kOutput, output_);
    if (!ending) return std::nullopt;
    Outcome outcome;
    if (ending->status != 0 || ending->signal != 0) outcome.failure = ending->text;
    // Most compilers report on standard error, so that comes first.
    std::string text = errors_ + "\n" + output_ + "\n";
    os::take_lines(text, outcome.printed);
    std::erase(outcome.printed, "");
    return outcome;
  }

 private:
  void read(os::Stream stream, std::string& to) {
    constexpr int kMostReads = 16;
    constexpr std::size_t kMostBytes = 1U << 16;
    for (int reads = 0; reads < kMostReads; ++reads) {
      std::string more;
      process_.receive(stream, more);
      if (more.empty()) return;
      if (to.size() < kMostBytes) to += more;
    }
  }

  os::Process process_;
  std::string errors_, output_;
};

}  // namespace

Result<std::unique_ptr<Build>> Build::start(const std::string& command) {
  RAFT_TRY_ASSIGN(const std::vector<std::string> words, split_command(command));
  Result<os::Process> started = os::Process::start(words);
  if (!started) {
    return Error{started.error().code,
                 "'" + words.front() + "' cannot be started: " + started.error().message};
  }
  return std::unique_ptr<Build>(std::make_unique<RunningBuild>(*std::move(started)));
}

}  // namespace own
