// Measures the CPU time from an edit of a scenario to all its results, beside one plain run of the
// same text. It also measures the longest piece of work that cannot be paused.
#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <string>
#include <vector>

#include "app/explaining/script/inquiry.h"
#include "app/explaining/script/runner.h"
#include "app/simulation/session/replace_branch.h"
#include "app/support/characters/json_writer.h"
#include "tests/bench/cpu_time.h"

namespace {

std::string repeated(const std::string& lines, int times) {
  std::string text;
  for (int i = 0; i < times; ++i) text += lines;
  return text;
}

// Ten lines take 60 ticks, with a change of leader.
std::string scenario_of(int lines) {
  return repeated(
      "put x 1\ntick 25\ncrash leader\nappend y a\ntick 20\nrestart all\nget x\nnever halted n1 "
      "for 10\nexpect up n1\ntick 5\n",
      lines / 10);
}

std::int64_t median(std::vector<std::int64_t> times) {
  std::sort(times.begin(), times.end());
  return times[times.size() / 2];
}

bool measure_edit(const char* name, const std::string& text, const std::string& edited) {
  constexpr int kRounds = 7;
  script::Runner first(text, {});
  first.work();
  session::Session shown = *first.take_session();
  std::vector<std::int64_t> reruns, showings, plays;
  for (int round = 0; round < kRounds; ++round) {
    const std::int64_t start = cpu_microseconds();
    script::Runner runner(edited, {}, &first.run());
    runner.work([] { return true; });
    reruns.push_back(cpu_microseconds() - start);
    session::replace_branch(shown, *runner.take_session(), {});
    if (shown.facts().empty()) return false;
    const std::int64_t showing = cpu_microseconds();
    showings.push_back(showing - start);
    const session::RunOutcome whole = session::run_scenario_text(edited, name, {});
    plays.push_back(cpu_microseconds() - showing);
    if (whole.exit != session::Exit::kOk ||
        whole.session->cluster().digest() != runner.run().verdict->digest) {
      std::fprintf(stderr, "%s: the run fails or differs: %s\n", name, whole.message.c_str());
      return false;
    }
  }
  std::puts(json::Object{{"case", name},
                         {"ticks", shown.position().at.millis / 1000},
                         {"results_cpu_us", median(reruns)},
                         {"ready_to_show_cpu_us", median(showings)},
                         {"plain_run_cpu_us", median(plays)}}
                .text()
                .c_str());
  return true;
}

// From an edit to the first sentence of Result, and to its whole explanation.
void measure_result(const char* name, const std::string& text) {
  constexpr int kRounds = 7;
  std::vector<std::int64_t> titles, reasons;
  for (int round = 0; round < kRounds; ++round) {
    const std::int64_t start = cpu_microseconds();
    script::Runner runner(text, {});
    runner.work([] { return true; });
    script::Inquiry inquiry(runner.session()->recording(), runner.run());
    titles.push_back(cpu_microseconds() - start);
    inquiry.work([] { return true; });
    reasons.push_back(cpu_microseconds() - start);
  }
  std::puts(json::Object{{"case", name},
                         {"first_sentence_cpu_us", median(titles)},
                         {"explanation_cpu_us", median(reasons)}}
                .text()
                .c_str());
}

void measure_pauses(const char* name, const std::string& text) {
  constexpr std::int64_t kLimitMicroseconds = 2'000'000;
  script::Runner runner(text, {});
  const std::int64_t start = cpu_microseconds();
  std::int64_t last = start, longest = 0;
  runner.work([&] {
    const std::int64_t now = cpu_microseconds();
    longest = std::max(longest, now - last);
    last = now;
    return now - start < kLimitMicroseconds;
  });
  std::puts(json::Object{{"case", name}, {"longest_piece_cpu_us", longest}}.text().c_str());
}

}  // namespace

int main() try {
  const std::string small = scenario_of(50), large = scenario_of(500);
  if (!measure_edit("50 lines, first line edited", small,
                    "put x 2" + small.substr(small.find('\n'))) ||
      !measure_edit("500 lines, last line edited", large,
                    large.substr(0, large.rfind("tick")) + "tick 6\n"))
    return 1;
  measure_result("50 lines that fail", small + "expect value n1 x = absent or term n1 = 1\n");
  measure_pauses("tick 999999999", "tick 999999999\n");
  measure_pauses("100,000 lines", scenario_of(100000));
  measure_pauses("a hard history",
                 "campaign n1\nclients 60 keys=2 think=0..1 ops=put,get,cas,delete "
                 "read=local\ntick 15\ncrash n1\ntick 35\n");
} catch (...) {
  std::fputs("rerun_bench: an exception ended the measurement\n", stderr);
  return 1;
}
