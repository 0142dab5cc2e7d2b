// Measures a step with the student's lines in a run of 1,000 ticks of raft.py. The wall time
// includes the wait for the program's process, and the CPU time does not.
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <string>
#include <thread>
#include <vector>

#include "app/explaining/step/account.h"
#include "app/explaining/step/own_lines.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/characters/json_writer.h"
#include "tests/bench/cpu_time.h"
#include "tests/source_tree.h"

namespace {

// Prints the median and the worst time of `work`, which returns false if it has failed.
template <class Work>
bool measure(const char* name, std::size_t count, const Work& work) {
  using Clock = std::chrono::steady_clock;
  std::vector<std::int64_t> times, cpu_times;
  while (times.size() < count) {
    const Clock::time_point start = Clock::now();
    const std::int64_t cpu_start = cpu_microseconds();
    if (!work()) return false;
    cpu_times.push_back(cpu_microseconds() - cpu_start);
    times.push_back((Clock::now() - start) / std::chrono::microseconds(1));
  }
  std::sort(times.begin(), times.end());
  std::sort(cpu_times.begin(), cpu_times.end());
  std::puts(json::Object{{"move", name},
                         {"median_us", times[count / 2]},
                         {"worst_us", times.back()},
                         {"median_cpu_us", cpu_times[count / 2]},
                         {"worst_cpu_us", cpu_times.back()}}
                .text()
                .c_str());
  return true;
}

}  // namespace

int main() {
  const std::string folder = in_source_tree("assets/cores");
  session::RunOptions options;
  options.core = "python3 '" + folder + "/raft.py'";
  session::RunOutcome run =
      session::run_scenario_text("nodes 3\ncampaign n1\ntick 1000\n", "lines_bench", options);
  if (run.exit != session::Exit::kOk) return 1;
  session::Session& session = *run.session;
  step::Accountant accountant;
  step::LineFinder finder;
  std::size_t listings = 0;
  const auto show = [&] {
    const Result<step::Account> account = accountant.latest(session);
    if (!account || account->nodes.empty()) return account.has_value();
    const step::OwnLines lines = finder.latest(session, account->nodes.front().node, folder, 14);
    listings += lines.lack == step::NoLines::kHasLines ? 1U : 0U;
    return true;
  };
  const auto back = [&] { return session.back() && show(); };
  const auto forward = [&] { return session.step_event() && show(); };
  const std::uint64_t events = session.position().events;
  std::uint64_t target = 0;
  const auto seek = [&] {
    target = (target + events * 37 / 100) % (events - 600);
    return session.seek(session::AtEvent{target + 300}).has_value();
  };
  const auto jump = [&] { return seek() && show(); };
  const auto jump_without_lines = [&] { return seek() && accountant.latest(session); };
  // The window looks ahead once in each frame.
  const auto look_ahead = [&] {
    while (finder.look_ahead(session)) std::this_thread::sleep_for(std::chrono::milliseconds(16));
    return true;
  };
  const bool cold = measure("back at the end, without looking ahead", 20, back);
  finder = {};
  const bool done = cold && measure("looking ahead", 1, look_ahead) && measure("jump", 20, jump) &&
                    measure("jump without lines", 20, jump_without_lines) &&
                    measure("back", 250, back) && measure("forward", 250, forward);
  return done && listings > 0 ? 0 : 1;
}
