// raftarium bench: prints measurements as JSON lines.
#include "app/front_ends/bench/bench.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/window/window.h"

namespace cli {
namespace {

// Runs the window's benchmarks. They are started here because the benchmark library must not depend
// on the window.
Exit run_window_group() {
#ifdef RAFTARIUM_HAS_PICTURES
  const ui::BenchEmit emit = [](const std::string& name, const std::string& metric, double value,
                                const std::string& peer) {
    print_line_now(bench::figure(name, metric, value, peer));
  };
  const Status frames = ui::bench_frames(emit);
  if (!frames) return fail(Exit::kFailed, "ui: " + frames.error().message);
#ifdef RAFTARIUM_HAS_WINDOW
  const Status window = ui::bench_window(emit);
  // The window's benchmark needs a display. If it fails, the other measurements still count.
  if (!window) message("ui: " + window.error().message);
#endif
  return Exit::kOk;
#else
  return fail(Exit::kUsage, "this build has no window");
#endif
}

Exit run_group(const bench::Group& group) {
  if (group.run == nullptr) return run_window_group();
  const Status done = group.run(print_line_now);  // minutes may pass between two lines
  if (!done) return fail(Exit::kFailed, std::string(group.name) + ": " + done.error().message);
  return Exit::kOk;
}

}  // namespace

Result<Exit> bench_command(const Arguments& arguments) {
  if (arguments.rest().empty()) {
    for (const bench::Group& group : bench::groups()) {
      if (const Exit exit = run_group(group); exit != Exit::kOk) return exit;
    }
    return Exit::kOk;
  }
  const std::string& name = arguments.rest().front();
  std::vector<std::string_view> names;
  for (const bench::Group& group : bench::groups()) {
    if (group.name == name) return run_group(group);
    names.push_back(group.name);
  }
  std::string hint = did_you_mean(name, names);
  if (hint.empty()) hint = "; there are " + joined({names.begin(), names.end()}, ", ");
  return usage_error("there is no benchmark '" + name + "'" + hint);
}

}  // namespace cli
