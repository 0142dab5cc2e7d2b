// Measures answers and their searches at the end of a run with clients, and
// answers at the end of a trace of 100,000 lines. The argument is the number of ticks (100,000).
#include <cstdio>
#include <string>

#include "app/addons/own_raft/explaining/trace_answers.h"
#include "app/addons/own_raft/readers/trace_file.h"
#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/explaining/why/way_on.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/characters/json_writer.h"
#include "tests/bench/cpu_time.h"

namespace {

constexpr std::string_view kEnd = R"(
expect leader n1
partition {n1 n2} {n3 n4 n5}
put x 1 via n1
tick 3
)";

constexpr std::uint64_t kTraceLines = 100000;

struct TraceWriter : session::Listener {
  void on_fact(const sim::Fact& fact) override {
    if (lines++ < kTraceLines) text += check::write_trace(fact) + "\n";
  }
  void on_begin(const scenario::Statement& /*statement*/, const sim::Position& /*at*/) override {}
  void on_done(const scenario::Statement& /*statement*/, const sim::Position& /*at*/,
               bool /*done*/) override {}

  std::uint64_t lines = 0;
  std::string text;
};

bool measure_trace() {
  TraceWriter writer;
  session::run_scenario_text("campaign n1\nclients 2\ntick 20\ncrash n3\ntick 9000\n", "why_bench",
                             {std::nullopt, &writer});
  std::int64_t start = cpu_microseconds();
  const Result<explain::TraceRun> trace = explain::TraceRun::read(writer.text, "why_bench");
  if (!trace || trace->lines() != kTraceLines) return false;
  std::puts(json::Object{{"trace_read_cpu_us", cpu_microseconds() - start}}.text().c_str());
  for (const std::string text : {"behind n3", "not applied n3 20", "not committed 9", "no leader",
                                 "not leader n3", "term n2", "commit n2"}) {
    start = cpu_microseconds();
    if (!why::answer(*trace, *why::parse_question(text))) return false;
    std::puts(json::Object{{"trace_question", text}, {"answer_cpu_us", cpu_microseconds() - start}}
                  .text()
                  .c_str());
  }
  return true;
}

}  // namespace

int main(int count, char** arguments) try {
  if (count == 1 && !measure_trace()) return 1;
  const std::string ticks = count > 1 ? arguments[1] : "100000";
  session::RunOutcome run = session::run_scenario_text(
      "campaign n1\nclients 2\ntick " + ticks + std::string(kEnd), "why_bench", {});
  if (run.exit != session::Exit::kOk) {
    std::puts(run.message.c_str());
    return 1;
  }
  session::Session& session = *run.session;
  const std::string last = std::to_string(session.view().node({1})->last.value);
  const std::string request = "r" + std::to_string(session.view().requests.size());
  for (const std::string& text :
       {"not committed " + last, "not applied n4 " + last, "not answered " + request,
        std::string("not leader n2"), std::string("behind n3"), std::string("term n2"),
        std::string("role n1"), std::string("commit n2"), std::string("members n3"),
        std::string("answer r1")}) {
    const std::int64_t start = cpu_microseconds();
    const Result<why::Answer> answer = why::answer(session, *why::parse_question(text));
    if (!answer) return 1;
    const std::int64_t answered = cpu_microseconds();
    const why::WayOn way = why::find_way_on(session, *answer);
    const json::Object line{{"question", text},
                            {"answer_cpu_us", answered - start},
                            {"search_cpu_us", cpu_microseconds() - answered},
                            {"can_happen", way.can_happen}};
    std::puts(line.text().c_str());
  }
  return 0;
} catch (...) {
  std::fputs("why_bench: an exception ended the measurement\n", stderr);
  return 1;
}
