#include "app/addons/own_raft/process/pipeline.h"

#include <optional>
#include <utility>

#include "app/support/os/process.h"

namespace own {
namespace {

class SystemPipeline final : public Pipeline {
 public:
  explicit SystemPipeline(os::Process process) : process_(std::move(process)) {}

  void add(const std::string& call) override { unsent_.append(call).push_back('\n'); }

  bool exchange(std::vector<std::string>& answers, std::chrono::milliseconds most) override {
    constexpr std::size_t kMostAnswerBytes = 64 << 20;
    constexpr std::chrono::seconds kMostSilence{10};
    // If its input is closed, its last answers can still be read.
    const std::optional<std::size_t> sent = unsent_.empty() ? 0 : process_.send_some(unsent_);
    unsent_.erase(0, sent.value_or(unsent_.size()));
    const auto begun = std::chrono::steady_clock::now();
    process_.wait(most, !unsent_.empty());
    std::string printed;
    process_.receive(os::Stream::kErrors, printed);
    const std::size_t known = heard_.size();
    const bool open = process_.receive(os::Stream::kOutput, heard_);
    if (heard_.find('\n', known) != std::string::npos) {
      os::take_lines(heard_, answers);
      silence_ = {};
    } else {
      // The time between two exchanges does not count, since the program may have waited for us.
      silence_ += std::chrono::steady_clock::now() - begun;
      if (most.count() == 0) silence_ += kBetweenLooks;
    }
    return open && heard_.size() <= kMostAnswerBytes && silence_ < kMostSilence;
  }

 private:
  // An exchange that does not wait counts this much, so that it also gives up at last.
  static constexpr std::chrono::milliseconds kBetweenLooks{1};

  os::Process process_;
  std::string unsent_, heard_;
  std::chrono::steady_clock::duration silence_{};
};

}  // namespace

Result<std::unique_ptr<Pipeline>> Pipeline::start(const std::vector<std::string>& words) {
  RAFT_TRY_ASSIGN(os::Process process, os::Process::start(words));
  return std::unique_ptr<Pipeline>(std::make_unique<SystemPipeline>(std::move(process)));
}

}  // namespace own
