// Measures how a class waits for an election that is 20,000 ticks away, with Play and with "What
// happens next". Frames come 60 times a second, or later if their CPU time is longer.
#include <algorithm>
#include <cstdio>

#include "app/presenting/controls.h"
#include "app/presenting/movement.h"
#include "app/presenting/play.h"
#include "app/presenting/sight.h"
#include "app/simulation/scenario/parser.h"
#include "tests/bench/cpu_time.h"

namespace {

Status measure(std::uint64_t nodes, const char* fault, const char* button) {
  constexpr std::int64_t kShareOfFrame = 8000;  // microseconds, as in the window
  sim::ClusterConfig config;
  config.nodes = nodes;
  for (sim::NodeOptions& options : config.options) options.election_tick = 20'000;
  presenting::SceneRun scene;
  RAFT_TRY_ASSIGN(scene.session, session::Session::start(config));
  presenting::OwnVenue venue;
  RAFT_TRY(venue.take(std::move(scene)));
  session::Session& run = *venue.session();
  // Play skips nothing in the first five ticks after a command.
  for (const char* line : {"campaign n1", "until converged", fault, "tick 5"})
    RAFT_TRY(run.execute(*scenario::parse_statement(line)));
  bool playing = false;
  presenting::Controls controls;
  presenting::IdleSkip skip;
  presenting::PlayPace pace;
  presenting::Stage stage;
  presenting::LiveSight sight;
  RAFT_TRY(controls.press({venue, nullptr, playing}, button));
  double total = 0, longest = 0, frame = 0;
  while (run.view().term.value == 1 && (playing || controls.moving())) {
    const std::int64_t start = cpu_microseconds();
    const auto has_time = [start] { return cpu_microseconds() < start + kShareOfFrame; };
    const auto advance = [&](sim::Duration by) {
      run.run(run.position().at + by, has_time);
      return has_time();
    };
    controls.pass({venue, nullptr, playing}, frame, has_time);
    if (playing)
      presenting::play_frame(run, pace, skip, {presenting::PlayStyle::kForClass, frame, 1},
                             advance);
    stage.show(run);
    sight.show(stage, {.seconds = frame, .ticks_per_second = 1, .session = &run});
    const double used = static_cast<double>(cpu_microseconds() - start) / 1e6;
    longest = std::max(longest, used);
    frame = std::max(used, 1.0 / 60);
    total += frame;
  }
  std::printf("%d nodes, %-15s %s: %d ticks in %.2f s, longest frame %.1f ms\n",
              static_cast<int>(nodes), fault, button,
              static_cast<int>(run.position().at.millis / 1000), total, longest * 1000);
  return ok();
}

}  // namespace

int main() {
  for (const std::uint64_t nodes : {5U, 9U}) {
    // A leader that is cut off sends heartbeats all the time.
    for (const char* fault : {"crash n1", "partition {n1}"}) {
      for (const char* button : {"play", "next"}) {
        if (const Status done = measure(nodes, fault, button); !done) {
          std::fprintf(stderr, "%s\n", done.error().message.c_str());
          return 1;
        }
      }
    }
  }
}
