// Measures the three answers for nine logs of up to twelve entries, and the run of a witness.
#include <algorithm>
#include <cstdio>

#include "app/checking/drawn/fates.h"
#include "app/checking/drawn/occurrence.h"
#include "app/checking/drawn/witness.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/characters/json_writer.h"
#include "raft/rng.h"
#include "tests/bench/cpu_time.h"

namespace {

// The logs have a good shape, so each answer needs the search. Many of them cannot occur.
drawn::Drawing forked_logs(raft::Rng& rng) {
  constexpr std::size_t kLongest = 12;
  std::vector<drawn::Log> tree{{}}, logs;
  for (std::uint64_t term = 1; term <= 12; ++term) {
    if (rng.chance(1, 4)) continue;
    drawn::Log log = tree[rng.below(tree.size())];
    log.resize(std::min<std::size_t>(log.size() - rng.below(log.size() / 2 + 1), kLongest - 1));
    log.resize(std::min<std::size_t>(kLongest, log.size() + 1 + rng.below(6)), {term});
    tree.push_back(log);
  }
  while (logs.size() < 9) logs.push_back(tree[rng.below(tree.size())]);
  return drawn::with_logs(logs);
}

void print_times(const char* name, std::vector<std::int64_t> times) {
  std::sort(times.begin(), times.end());
  std::puts(json::Object{{"measured", name},
                         {"count", times.size()},
                         {"median_cpu_us", times[times.size() / 2]},
                         {"p99_cpu_us", times[times.size() * 99 / 100]},
                         {"worst_cpu_us", times.back()}}
                .text()
                .c_str());
}

}  // namespace

int main() {
  std::vector<std::int64_t> answers, witnesses;
  raft::Rng rng(1);
  while (answers.size() < 2000) {
    const drawn::Drawing drawing = forked_logs(rng);
    std::int64_t start = cpu_microseconds();
    const drawn::Occurrence found = drawn::can_occur(drawing);
    const drawn::Fates fates(drawing);
    std::size_t safe = drawn::electable(drawing).size();
    for (const drawn::Entry entry : drawn::entries_of(drawing))
      safe += fates.of(entry) == drawn::Fate::kSafe ? 1U : 0U;
    answers.push_back(cpu_microseconds() - start);
    if (safe == 0) return 1;
    if (found.can != true || witnesses.size() == 50) continue;
    start = cpu_microseconds();
    const std::string witness = drawn::past_witness(drawing, found.reigns);
    if (session::run_scenario_text(witness, "witness", {}).exit != session::Exit::kOk) return 1;
    witnesses.push_back(cpu_microseconds() - start);
  }
  print_times("three answers", answers);
  print_times("witness", witnesses);
  return 0;
}
