#include "app/addons/own_raft/explaining/lab_way.h"

#include <algorithm>
#include <string>

#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/checking/readers/json_lines.h"

namespace step {
namespace {

constexpr const char* kAttachToDelve = R"({
  "version": "0.2.0",
  "configurations": [{
    "name": "Raftarium: this event",
    "type": "go",
    "request": "attach",
    "mode": "remote",
    "host": "127.0.0.1",
    "port": 2345
  }]
}
)";

bool is_test_name(const std::string& name) {
  constexpr std::size_t kLongest = 200;
  const auto is_plain = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
  };
  return name.starts_with("Test") && name.size() <= kLongest &&
         std::all_of(name.begin(), name.end(), is_plain);
}

// Returns the options that make lab.go play this run again, or "".
std::string options_of_run(const explain::TraceRun& trace) {
  if (trace.lines() == 0) return {};
  const std::string& first = trace.line(1).json;
  if (first.find("lab_seed") == std::string::npos) return {};
  const Result<check::JsonValue> line = check::parse_json_object(first);
  if (!line) return {};
  const std::string& test = (*line)["lab_test"].text;
  const Result<std::uint64_t> seed = (*line)["lab_seed"].number("lab_seed");
  if (!seed || !is_test_name(test)) return {};
  const bool tests_only = (*line)["lab_tests_only"].is(check::JsonValue::Kind::kTrue);
  return "-run " + test + " -seed " + std::to_string(*seed) + (tests_only ? " -tests-only" : "");
}

}  // namespace

bool names_its_seed(const explain::TraceRun& trace) { return !options_of_run(trace).empty(); }

std::optional<DebuggerWay> way_to_lab_debugger(const explain::TraceRun& trace) {
  const std::string options = options_of_run(trace);
  if (options.empty() || trace.position() == 0) return std::nullopt;
  const check::TraceRecord& line = trace.line(trace.position());
  const bool of_code = line.of_tester ? line.bookmark && !line.reason.starts_with("Note")
                                      : line.known != sim::FactKind::kCrash;
  // lab.go's ids count the lines of the file, which may hold several runs.
  if (!line.id || !of_code) return std::nullopt;
  return DebuggerWay{
      .debugger = "Delve",
      .command = "raftarium lab debug " + options + " -at " + std::to_string(*line.id),
      .vs_code = kAttachToDelve,
      .hint = words::phrase("Run it in the folder of your labs. Without Raftarium, begin it with "
                            "go run lab.go debug. "
                            "For VS Code or GoLand, add -listen 127.0.0.1:2345, and then attach.")};
}

}  // namespace step
