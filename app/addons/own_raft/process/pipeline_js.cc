// Replaces pipeline.cc where JavaScript starts the programs. There each call waits for its answer.
#include <deque>
#include <utility>

#include "app/addons/own_raft/process/pipeline.h"
#include "app/simulation/own_core/process.h"

namespace own {
namespace {

class HostPipeline final : public Pipeline {
 public:
  explicit HostPipeline(Process process) : process_(std::move(process)) {}

  void add(const std::string& call) override { unsent_.push_back(call); }

  bool exchange(std::vector<std::string>& answers, std::chrono::milliseconds /*most*/) override {
    Process::Reply reply = process_.ask(unsent_.front(), {});
    unsent_.pop_front();
    if (!reply.failure.empty()) return false;
    answers.push_back(std::move(reply.line));
    return true;
  }

 private:
  Process process_;
  std::deque<std::string> unsent_;
};

}  // namespace

Result<std::unique_ptr<Pipeline>> Pipeline::start(const std::vector<std::string>& words) {
  RAFT_TRY_ASSIGN(Process process, Process::start(words));
  return std::unique_ptr<Pipeline>(std::make_unique<HostPipeline>(std::move(process)));
}

}  // namespace own
