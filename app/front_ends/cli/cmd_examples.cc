// raftarium example and raftarium lab: the files that come with the program, wherever it is
// installed.
#include <algorithm>
#include <cctype>
#include <filesystem>
#include <functional>

#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/system.h"
#include "app/simulation/own_core/process.h"
#include "app/simulation/scenario/examples.h"
#include "app/support/files/program_files.h"
#include "app/support/files/whole_file.h"

namespace cli {
namespace {

struct Example {
  std::string folder, name, about;
};

Example lab_example() {
  return {"lab/", "lab.go", "plays the tests of 6.5840 or TinyKV in fake time"};
}

std::vector<Example> all_examples() {
  std::vector<Example> all = {
      {"", "demo.scenario", "a scenario with a crash and a partition"},
      {"", "own-raft.jsonl", "a trace, as your own Raft could print it"},
      {"cores/", "skeleton.py", "the start of a core of your own"},
      {"cores/", "raft.py", "a complete core in Python"},
      {"cores/", "tinykv.go", "makes a core of a solution of TinyKV's lab"},
      {"cores/", "etcd.go", "makes a core of etcd's Raft"},
      {"cores/", "trace.go", "writes a trace from a Raft in Go"},
      lab_example(),
      {"lab/", "setup.sh", "prepares Gradescope for lab.go"},
      {"lab/", "run_autograder", "grades one hand-in on Gradescope"},
  };
  for (const scenario::ShippedExample& one : scenario::kShippedExamples) {
    std::string about = one.title;
    about[0] = static_cast<char>(std::tolower(about[0]));
    all.push_back({"examples/", std::string(one.name) + ".scenario", about});
  }
  return all;
}

constexpr std::uint64_t kMostExampleBytes = 16 << 20;

// Builds lab.go once for each version of it and of Go, and then becomes that program. `go run`
// would link it each time, and turn every exit code into 1. A script also serves Node.js.
constexpr const char* kStartLab = R"sh(
source=$1 version=$2
shift 2
fail() { echo "raftarium: $1" >&2; exit 2; }
build() {
  if [ -t 2 ]; then echo "Building lab.go for its first use." >&2; fi
  go build -trimpath=false -o "$1" "$source" >&2 || fail "lab.go does not build; it needs Go 1.22 or later"
}
command -v go >/dev/null || fail "the labs need Go, but there is no program 'go' on the PATH"
folder=${XDG_CACHE_HOME:-$HOME/.cache}/raftarium-lab
program=$folder/$version-$(go env GOVERSION 2>/dev/null)
if [ -x "$program" ]; then exec "$program" "$@"; fi
if command -p mkdir -p "$folder" 2>/dev/null && [ -w "$folder" ]; then
  build "$program.$$"
  command -p mv -f "$program.$$" "$program" || exit 2
  exec "$program" "$@"
fi
folder=$(command -p mktemp -d) || exit 2
trap 'command -p rm -rf "$folder"' EXIT
trap : INT
build "$folder/lab"
"$folder/lab" "$@"
)sh";

Result<std::string> example_path(const Example& example) {
  const std::string name = example.folder + example.name;
  std::string path = files::program_file("assets/" + name, "examples/" + name);
  if (path.empty()) return file_error("examples/" + name + " is missing; install Raftarium again");
  return path;
}

}  // namespace

Result<Exit> example_command(const Arguments& arguments) {
  const std::vector<Example> examples = all_examples();
  std::vector<std::string_view> names;
  for (const Example& example : examples) names.push_back(example.name);
  if (arguments.rest().empty()) {
    std::size_t column = 0;
    for (const std::string_view one : names) column = std::max(column, one.size() + 2);
    for (const Example& example : examples) {
      print_line(example.name + std::string(column - example.name.size(), ' ') + example.about);
    }
    return Exit::kOk;
  }
  const std::string& name = arguments.rest().front();
  const auto place = std::find(names.begin(), names.end(), name) - names.begin();
  if (place == std::ssize(names)) {
    return usage_error("there is no example '" + name + "'" + did_you_mean(name, names) +
                       " (raftarium example lists them)");
  }
  const std::string& out = arguments.rest().back();
  std::error_code ignored;
  if (std::filesystem::exists(out, ignored))
    return file_error(out + ": exists already; add another name for the copy");
  RAFT_TRY_ASSIGN(const std::string path, example_path(examples[static_cast<std::size_t>(place)]));
  RAFT_TRY_ASSIGN(const std::string bytes,
                  or_file_error(files::read_file(path, kMostExampleBytes)));
  RAFT_TRY(or_file_error(files::write_file(out, bytes)));
  print_line("wrote " + out);
  return Exit::kOk;
}

Result<Exit> lab_command(const Arguments& arguments) {
  RAFT_TRY_ASSIGN(const std::string path, example_path(lab_example()));
  if (!own::backslash_escapes())
    return file_error(
        "Go has no fake time on Windows; run this in WSL, which `wsl --install` sets up");
  RAFT_TRY_ASSIGN(const std::string text, or_file_error(files::read_file(path, kMostExampleBytes)));
  // The program looks for raftarium.html beside its source, so the path counts, too.
  const std::string version = std::to_string(std::hash<std::string>{}(path + text));
  std::vector<std::string> words = {"/bin/sh", "-c", kStartLab, "raftarium", path, version};
  words.insert(words.end(), arguments.rest().begin(), arguments.rest().end());
  const Error failed = become(words, "RAFTARIUM_COMMAND", own_command());
  return file_error("/bin/sh cannot be started: " + failed.message);
}

}  // namespace cli
