// Measures the time per call to a core that is a separate program, first through the pipe alone and
// then as a node of a simulated cluster. `sed` serves as the core, and answers each call with an
// empty object.
#include <string>

#include "app/front_ends/bench/bench.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/session.h"

namespace bench {
namespace {

constexpr std::uint64_t kCalls = 20'000;
constexpr const char* kCommand = "sed -u s/.*/{}/";

Status measure_process(const Emit& emit) {
  RAFT_TRY_ASSIGN(const std::vector<std::string> words, own::split_command(kCommand));
  RAFT_TRY_ASSIGN(own::Process process, own::Process::start(words));
  const std::string call = "{\"call\":\"tick\"}";
  const Stopwatch asking;
  for (std::uint64_t i = 0; i < kCalls; ++i) {
    const own::Process::Reply reply = process.ask(call, {});
    if (!reply.failure.empty()) return Error{Code::kIo, kCommand + (": " + reply.failure)};
  }
  asking.emit(emit, "own-pipe", kCalls);
  return ok();
}

}  // namespace

Status run_own(const Emit& emit) {
  if (!own::starts_programs()) return ok();  // without the add-on, there is nothing to measure
  RAFT_TRY(measure_process(emit));
  sim::ClusterConfig config;
  config.nodes = 1;
  RAFT_TRY_ASSIGN(config.program, own::Program::of_command(kCommand));
  const auto program = config.program;
  RAFT_TRY_ASSIGN(session::Session session, session::Session::start(std::move(config)));
  const Stopwatch ticking;
  session.tick(sim::ticks(kCalls));
  ticking.emit(emit, "own-call", kCalls);
  if (program->steps().size() > kCalls) return ok();
  return Error{Code::kIo, session.cluster().nodes_view().nodes.front().reason};
}

}  // namespace bench
