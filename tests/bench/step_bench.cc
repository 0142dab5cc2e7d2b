// Measures the account of an event in a run of 100,000 ticks with clients, and the search for
// stops.
#include <algorithm>
#include <cstdio>

#include "app/explaining/step/account.h"
#include "app/explaining/step/stops.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/characters/json_writer.h"
#include "tests/bench/cpu_time.h"

namespace {

// Prints the median and the worst time of a move and its account.
template <class Move>
bool measure(const char* name, session::Session& session, step::Accountant& accountant,
             const Move& move) {
  constexpr std::size_t kTimes = 200;
  std::vector<std::int64_t> times;
  while (times.size() < kTimes) {
    const std::int64_t start = cpu_microseconds();
    if (!move() || !accountant.latest(session)) return false;
    times.push_back(cpu_microseconds() - start);
  }
  std::sort(times.begin(), times.end());
  std::puts(json::Object{
      {"move", name}, {"median_cpu_us", times[kTimes / 2]}, {"worst_cpu_us", times.back()}}
                .text()
                .c_str());
  return true;
}

}  // namespace

int main() {
  std::int64_t start = cpu_microseconds();
  session::RunOutcome run =
      session::run_scenario_text("campaign n1\nclients 2\ntick 100000\n", "step_bench", {});
  if (run.exit != session::Exit::kOk) return 1;
  const std::int64_t played = cpu_microseconds() - start;
  session::Session& session = *run.session;
  step::Accountant accountant;
  const auto forward = [&] { return session.step_event(); };
  const auto back = [&] { return session.back().has_value(); };
  if (!measure("forward at the end", session, accountant, forward) ||
      !measure("back at the end", session, accountant, back) ||
      !session.seek(session::AtEvent{session.position().events / 2}) ||
      !measure("forward in the middle", session, accountant, forward) ||
      !measure("back in the middle", session, accountant, back))
    return 1;
  start = cpu_microseconds();
  step::HitFinder finder;
  finder.follow(session, {}, [] { return true; });
  std::puts(json::Object{{"run_cpu_us", played}, {"stops_cpu_us", cpu_microseconds() - start}}
                .text()
                .c_str());
  return 0;
}
