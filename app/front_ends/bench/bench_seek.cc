// Measures how long a session takes to seek in a long run, and how much memory its checkpoints
// need. The run has five nodes, 64 keys and a write every ten ticks.

#include <algorithm>
#include <string>
#include <vector>

#include "app/front_ends/bench/bench.h"
#include "app/simulation/session/recording.h"
#include "app/simulation/session/session.h"
#include "app/support/os/system.h"
#include "raft/rng.h"

namespace bench {
namespace {

constexpr std::uint64_t kWriteEvery = 10;
constexpr std::uint64_t kKeys = 64;
constexpr std::uint64_t kSeeks = 40;
constexpr std::uint64_t kSteps = 30000;  // enough to cross a checkpoint

// The times are milliseconds of CPU time. A seek waits for nothing, so wall time would only add
// the load of other programs.
void emit_times(const Emit& emit, std::string_view name, std::vector<double> times) {
  std::sort(times.begin(), times.end());
  emit(figure(name, "median_ms", times[times.size() / 2]));
  emit(figure(name, "worst_ms", times.back()));
}

Status write_along(session::Session& session, std::uint64_t ticks) {
  sim::Request put;
  put.operation = sim::Operation::kPut;
  put.value = std::string(16, 'v');
  const sim::Instant start = session.position().at;
  for (std::uint64_t tick = 0; tick < ticks; tick += kWriteEvery) {
    put.key = "k" + std::to_string(tick / kWriteEvery % kKeys);
    RAFT_TRY(session.act(put));
    session.run_until(start + sim::ticks(tick + kWriteEvery));
  }
  return ok();
}

Status measure(const Emit& emit, std::uint64_t ticks, const std::string& name) {
  RAFT_TRY_ASSIGN(session::Session session, session::Session::start({}));
  session.tick(sim::ticks(100));
  const Stopwatch run;
  RAFT_TRY(write_along(session, ticks));
  const double per_tick = run.emit(emit, name + "/run", ticks);

  raft::Rng rng(1, 1);
  const std::uint64_t events = session.position().events;
  std::vector<double> seeks, steps;
  const auto step_back = [&]() -> Status {
    const Stopwatch watch;
    RAFT_TRY(session.back());
    steps.push_back(watch.cpu() / 1e6);
    return ok();
  };
  RAFT_TRY(step_back());
  for (std::uint64_t i = 0; i < kSeeks; ++i) {
    const session::AtEvent target{rng.below(events)};
    const Stopwatch watch;
    RAFT_TRY(session.seek(target));
    seeks.push_back(watch.cpu() / 1e6);
    RAFT_TRY(step_back());
  }
  emit_times(emit, name + "/seek", std::move(seeks));

  RAFT_TRY(session.seek(session::AtEvent{events / 2}));
  for (std::uint64_t i = 0; i < kSteps; ++i) RAFT_TRY(step_back());
  emit_times(emit, name + "/step_back", std::move(steps));

  RAFT_TRY(session.seek(session::AtEnd{}));
  emit(figure(name, "resident_mib", static_cast<double>(os::peak_resident_bytes()) / (1 << 20)));
  emit(figure(name, "checkpoints", static_cast<double>(session.checkpoints())));
  emit(figure(name, "checkpoint_mib", static_cast<double>(session.checkpoint_bytes()) / (1 << 20)));

  const session::Recording recording = session.recording();
  const Stopwatch replay;
  RAFT_TRY_ASSIGN(session::Session again, session::Session::replay(recording));
  const double per_replayed_tick = replay.emit(emit, name + "/replay", ticks);
  emit(figure(name, "replay_to_run", per_replayed_tick / per_tick));
  return ok();
}

}  // namespace

Status run_seek(const Emit& emit) {
  RAFT_TRY(measure(emit, 100'000, "seek/100k"));
  RAFT_TRY(measure(emit, 1'000'000, "seek/1M"));
  // Without commands, a recording grows only by the digests (hashes) of the run.
  RAFT_TRY_ASSIGN(session::Session idle, session::Session::start({}));
  idle.tick(sim::ticks(1'000));
  const std::size_t before = session::encode_recording(idle.recording()).size();
  idle.tick(sim::ticks(100'000));
  const std::size_t after = session::encode_recording(idle.recording()).size();
  emit(figure("seek/recording", "bytes_per_1000_ticks", static_cast<double>(after - before) / 100));
  return ok();
}

}  // namespace bench
