// raftarium example: the files that come with the program, wherever it is installed.
#include <algorithm>
#include <cctype>
#include <filesystem>

#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/scenario/examples.h"
#include "app/support/files/program_files.h"
#include "app/support/files/whole_file.h"

namespace cli {
namespace {

struct Example {
  std::string folder, name, about;
};

std::vector<Example> all_examples() {
  std::vector<Example> all = {
      {"", "demo.scenario", "a scenario with a crash and a partition"},
      {"", "own-raft.jsonl", "a trace, as your own Raft could print it"},
      {"cores/", "skeleton.py", "the start of a core of your own"},
      {"cores/", "raft.py", "a complete core in Python"},
      {"cores/", "tinykv.go", "makes a core of a solution of TinyKV's lab"},
      {"cores/", "etcd.go", "makes a core of etcd's Raft"},
      {"cores/", "trace.go", "writes a trace from a Raft in Go"},
      {"lab/", "lab.go", "plays the tests of 6.5840 or TinyKV in fake time"},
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

}  // namespace

Result<ExampleFile> read_example(const std::string& name) {
  std::string path = files::program_file("assets/" + name, "examples/" + name);
  if (path.empty()) return file_error("examples/" + name + " is missing; install Raftarium again");
  constexpr std::uint64_t kMostBytes = 16 << 20;
  RAFT_TRY_ASSIGN(std::string bytes, or_file_error(files::read_file(path, kMostBytes)));
  return ExampleFile{std::move(path), std::move(bytes)};
}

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
  const Example& example = examples[static_cast<std::size_t>(place)];
  RAFT_TRY_ASSIGN(const ExampleFile file, read_example(example.folder + example.name));
  RAFT_TRY(or_file_error(files::write_file(out, file.bytes)));
  print_line("wrote " + out);
  return Exit::kOk;
}

}  // namespace cli
