// Runs a scenario file to its end, or to the first statement that fails.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "app/simulation/session/session.h"

namespace session {

// How a run ends. The values are the exit codes of the command line (docs/formats.md).
enum class Exit : int {
  kOk = 0,
  kUsage = 1,            // wrong usage, or a syntax error in a scenario
  kFile = 2,             // a file is unreadable, unwritable or damaged, or there is no display
  kReplay = 3,           // a replay differs
  kViolated = 4,         // a property was violated
  kNotLinearizable = 5,  // no order of the requests explains the answers
  kNoProgress = 6,       // the cluster stopped making progress (liveness)
  kFailed = 7,           // an expectation or a command failed
  kIncomplete = 8,       // a search ended before it had tried everything
};

struct Verdict {
  Exit exit = Exit::kOk;
  std::string text;  // why the run failed, or what is undecided; may be empty
};

// Returns null if the scenario expects them all.
inline const check::Violation* first_unexpected(const std::vector<check::Violation>& violations) {
  for (const check::Violation& violation : violations) {
    if (!violation.expected) return &violation;
  }
  return nullptr;
}

// Decides how the run ended. The earliest unexpected violation takes priority over a later failure
// that stopped the run. `file` names the run in messages.
Verdict conclude(Session& session, std::string_view file);

// What a run finds in its folder of plain files.
struct PlainFolder {
  std::uint64_t nodes = 0;  // 0 if there are no databases
  Exit exit = Exit::kOk;    // otherwise the run is refused
  std::string message{};    // why it is refused
};

struct RunOptions {
  std::optional<std::uint64_t> seed;  // overrides the header's seed
  Listener* listener = nullptr;
  std::string disk_directory = {};  // set by use_plain_files()
  std::string core = {};            // the command of the user's own core; empty: the built-in one
  // Called once there is a session, before its first statement. An error ends the run there.
  std::function<Status(Session&)> begun = {};
  // An own core that an earlier run has used, in place of `core`. It repeats its known answers.
  std::shared_ptr<own::Program> program = {};
  // If set, a `disk-images` line stands for these databases, and its folder is not read.
  std::shared_ptr<const DiskImages> images = {};
  // A pointer, so that a lesson's page in a browser does not load the code for folders.
  PlainFolder (*open_folder)(const std::string& directory) = nullptr;
};

// Keeps the databases as files in this folder (sim::ClusterConfig), which is created if missing.
void use_plain_files(RunOptions& options, std::string directory);

struct RunOutcome {
  Exit exit = Exit::kOk;
  std::string message;                  // why the run failed, beginning with file and line
  std::string note = {};                // an additional remark; may be empty
  std::optional<Session> session = {};  // where the run stopped; none for kUsage and kFile
  std::optional<scenario::Statement> failed = {};  // the statement at which it stopped
  bool condition_failed = false;                   // the reason is its predicate
  Error error = {};                                // why `failed` has failed
};

// Replays a recording up to the target, and then runs the scenario at `path`, which must have no
// header. Its statements extend the active branch, or start a new branch if the target lies before
// the end.
RunOutcome run_scenario_onto(const std::string& path, const std::string& recording,
                             const Target& target, const RunOptions& options);
RunOutcome run_scenario(const std::string& path, const RunOptions& options);
// Like run_scenario(), but takes the text. `file` names it in messages.
RunOutcome run_scenario_text(std::string_view text, std::string_view file,
                             const RunOptions& options);

}  // namespace session
