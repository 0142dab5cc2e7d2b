// Measures the account of an event in a run of 100,000 ticks with clients, and the search for
// stops. Then it does the same for a trace of 100,000 lines.
#include <algorithm>
#include <cstdio>

#include "app/addons/own_raft/explaining/trace_answers.h"
#include "app/addons/own_raft/readers/trace_file.h"
#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/explaining/step/account.h"
#include "app/explaining/step/stops.h"
#include "app/simulation/decisions/follow.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/characters/json_writer.h"
#include "tests/bench/cpu_time.h"

namespace {

// Prints the median and the worst time of a move and its account.
template <class Move>
bool measure(const char* name, const Move& move) {
  constexpr std::size_t kTimes = 200;
  std::vector<std::int64_t> times;
  while (times.size() < kTimes) {
    const std::int64_t start = cpu_microseconds();
    if (!move()) return false;
    times.push_back(cpu_microseconds() - start);
  }
  std::sort(times.begin(), times.end());
  std::puts(json::Object{
      {"move", name}, {"median_cpu_us", times[kTimes / 2]}, {"worst_cpu_us", times.back()}}
                .text()
                .c_str());
  return true;
}

bool measure_trace(const session::Session& session) {
  constexpr std::size_t kLines = 100'000;
  struct Writer final : sim::FactSink {
    void on_fact(const sim::Fact& fact) override {
      if (lines++ < kLines) text += check::write_trace(fact) + "\n";
    }
    std::string text;
    std::size_t lines = 0;
  } writer;
  sim::Cluster copy = session.checkpoint(0)->clone();
  copy.set_fact_sink(&writer);
  while (writer.lines < kLines) {
    if (!step::play_next(session, copy)) return false;
  }
  std::int64_t start = cpu_microseconds();
  Result<explain::TraceRun> trace = explain::TraceRun::read(writer.text, "step_bench");
  if (!trace) return false;
  const std::int64_t read = cpu_microseconds() - start;
  start = cpu_microseconds();
  step::HitFinder finder;
  finder.follow(*trace, [] { return true; });
  std::puts(
      json::Object{{"trace_read_cpu_us", read}, {"trace_stops_cpu_us", cpu_microseconds() - start}}
          .text()
          .c_str());
  const auto go = [&](auto nearest) {
    decisions::Reader reader = trace->decisions();
    const decisions::Decision* found =
        nearest(reader, trace->position(), decisions::Rank::kRoutine);
    if (found != nullptr) trace->seek(found->id.event);
    return found != nullptr && step::latest_line(*trace);
  };
  trace->seek(kLines - 1000);
  return measure("back in a trace", [&] { return go(decisions::previous_decision); }) &&
         measure("forward in a trace", [&] { return go(decisions::next_decision); });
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
  const auto forward = [&] { return session.step_event() && accountant.latest(session); };
  const auto back = [&] { return session.back() && accountant.latest(session); };
  if (!measure("forward at the end", forward) || !measure("back at the end", back) ||
      !session.seek(session::AtEvent{session.position().events / 2}) ||
      !measure("forward in the middle", forward) || !measure("back in the middle", back))
    return 1;
  start = cpu_microseconds();
  step::HitFinder finder;
  finder.follow(session, {}, [] { return true; });
  std::puts(json::Object{{"run_cpu_us", played}, {"stops_cpu_us", cpu_microseconds() - start}}
                .text()
                .c_str());
  return measure_trace(session) ? 0 : 1;
}
