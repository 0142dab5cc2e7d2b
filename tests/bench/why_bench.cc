// Measures answers and their searches at the end of a run of 100,000 ticks with clients.
#include <cstdio>
#include <string>

#include "app/explaining/why/way_on.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/characters/json_writer.h"
#include "tests/bench/cpu_time.h"

namespace {

constexpr std::string_view kRun = R"(campaign n1
clients 2
tick 100000
expect leader n1
partition {n1 n2} {n3 n4 n5}
put x 1 via n1
tick 3
)";

}  // namespace

int main() {
  session::RunOutcome run = session::run_scenario_text(kRun, "why_bench", {});
  if (run.exit != session::Exit::kOk) {
    std::puts(run.message.c_str());
    return 1;
  }
  session::Session& session = *run.session;
  const std::string last = std::to_string(session.view().node({1})->last.value);
  const std::string request = "r" + std::to_string(session.view().requests.size());
  for (const std::string& text :
       {"not committed " + last, "not applied n4 " + last, "not answered " + request,
        std::string("not leader n2"), std::string("behind n3"), std::string("term n2")}) {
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
}
