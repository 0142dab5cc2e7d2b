// raftarium core check: tests a user's own Raft program against the rules of Raft.
#include <filesystem>

#include "app/checking/core_check/play.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/system.h"
#include "app/simulation/session/state_json.h"

namespace cli {
namespace {

using core_check::Behaviour;
using core_check::Outcome;

std::string json_line(const Behaviour& behaviour, const Outcome& outcome,
                      const std::string& recording) {
  return "{\"name\":" + session::json_string(behaviour.name) +
         ",\"part\":" + session::json_string(behaviour.part) +
         ",\"holds\":" + (outcome.holds ? "true" : "false") +
         ",\"text\":" + session::json_string(behaviour.title) +
         ",\"why\":" + json_or_null(outcome.why) +
         ",\"event\":" + (outcome.holds ? "null" : std::to_string(outcome.event)) +
         ",\"recording\":" + json_or_null(recording) + "}";
}

std::string plain_line(const Behaviour& behaviour, const Outcome& outcome,
                       const std::string& recording) {
  std::string out = (outcome.holds ? "holds  " : "FAILS  ") + behaviour.part;
  out.append(behaviour.part.size() < 5 ? 5 - behaviour.part.size() : 1, ' ');
  out += behaviour.title;
  if (outcome.holds) return out;
  out += ": " + outcome.why;
  if (recording.empty()) return out;
  return out + "; see it: raftarium " + recording + " --at event:" + std::to_string(outcome.event);
}

}  // namespace

Result<Exit> core_check_command(const Arguments& arguments) {
  const std::string& command = arguments.rest().front();
  if (arguments.rest().size() > 1) {
    return fail(Exit::kUsage, "put quotes around a command of several words: \"" + command + " " +
                                  arguments.rest()[1] + "\"");
  }
  RAFT_TRY_ASSIGN(const std::string folder, arguments.path("--out", "folder"));
  if (!folder.empty()) RAFT_TRY(make_folder(folder));
  const bool json = arguments.has("--json");
  // Delay Ctrl+C until the processes of the user's program have ended.
  const Interrupt interrupt;
  StatusLine progress;
  const bool lab = arguments.has("--lab");
  std::vector<Behaviour> behaviours =
      core_check::all(lab ? core_check::Course::kMit : core_check::Course::kTinyKv);
  if (const auto part = arguments.value("--part")) {
    std::erase_if(behaviours, [&part](const Behaviour& one) { return one.part != *part; });
    if (behaviours.empty()) {
      return fail(Exit::kUsage, lab ? "with --lab, --part expects 3A, 3B, 3C or 3D"
                                    : "--part expects 2AA, 2AB, 2AC or 3A");
    }
  }
  std::size_t failures = 0;
  for (std::size_t i = 0; i < behaviours.size() && !interrupt.came(); ++i) {
    const Behaviour& behaviour = behaviours[i];
    progress.show(std::to_string(i + 1) + " of " + std::to_string(behaviours.size()) + ": " +
                  behaviour.title);
    const auto outcome =
        core_check::play(behaviour, command, [&interrupt] { return !interrupt.came(); });
    progress.hide();
    if (interrupt.came()) break;
    if (!outcome) return fail(Exit::kUsage, outcome.error());
    if (!outcome->answers) {
      return fail(Exit::kFile, "'" + command + "' does not answer as a core: " + outcome->why +
                                   "; a copy of skeleton.py does (docs/own-core.md)");
    }
    std::string recording;
    if (!outcome->holds) {
      ++failures;
      if (!folder.empty()) {
        recording = (std::filesystem::path(folder) / (behaviour.name + ".raftrec")).string();
        const Status saved = outcome->session->save(recording);
        if (!saved) return fail(Exit::kFile, saved.error());
      }
    }
    print_line_now((json ? json_line : plain_line)(behaviour, *outcome, recording));
  }
  if (!json && !interrupt.came()) {
    print_line(
        std::to_string(behaviours.size() - failures) + " of " + std::to_string(behaviours.size()) +
        " behaviours hold" +
        (failures == 0 ? "" : "; begin with the first that fails, since others build on it"));
  }
  return failures == 0 ? Exit::kOk : Exit::kViolated;
}

}  // namespace cli
