// raftarium core check: tests a user's own Raft program against the rules of Raft.
#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "app/checking/core_check/causes.h"
#include "app/checking/core_check/play.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/system.h"
#include "app/support/characters/json_writer.h"

namespace cli {
namespace {

using core_check::Behaviour;
using core_check::Outcome;

// What became of one behaviour.
struct Row {
  const Behaviour& behaviour;
  const Outcome& outcome;
  std::optional<std::string> stopped_by;  // an earlier behaviour whose failure explains this one
  std::string recording;

  bool fails() const { return !outcome.holds && outcome.checked && !stopped_by; }
};

std::string json_line(const Row& row) {
  const Outcome& outcome = row.outcome;
  const std::string why =
      row.stopped_by ? "not checked: first mend what fails in " + *row.stopped_by : outcome.why;
  json::Object line{{"name", row.behaviour.name},
                    {"part", row.behaviour.part},
                    {"holds", outcome.holds},
                    {"text", row.behaviour.title},
                    {"why", json::text_or_null(why)},
                    {"event", outcome.holds ? nullptr : json::Value(outcome.event)},
                    {"recording", json::text_or_null(row.recording)}};
  if (!outcome.holds && !row.fails()) line.add("checked", false);
  if (row.fails() && outcome.timed_out) line.add("timed_out", true);
  if (!outcome.suspicion.empty()) line.add("suspicion", outcome.suspicion);
  return line.text();
}

std::string plain_line(const Row& row) {
  const std::string& part = row.behaviour.part;
  std::string out = row.fails() ? "FAILS  " : "?      ";
  if (row.outcome.holds) out = "holds  ";
  out += part;
  out.append(part.size() < 5 ? 5 - part.size() : 1, ' ');
  out += row.behaviour.title;
  const std::string suspicion =
      row.outcome.suspicion.empty() ? "" : "; a suspicion: " + row.outcome.suspicion;
  if (row.outcome.holds) return out + suspicion;
  if (row.stopped_by) return out + ": not checked";
  out += ": " + row.outcome.why + suspicion;
  if (row.recording.empty()) return out;
  return out + "; see it: raftarium " + row.recording +
         " --at event:" + std::to_string(row.outcome.event);
}

struct Counts {
  std::size_t hold = 0;
  std::size_t fail = 0;
  std::size_t unchecked = 0;
};

std::string summary(const Counts& counts) {
  std::string out = std::to_string(counts.hold) + " of " +
                    std::to_string(counts.hold + counts.fail + counts.unchecked) +
                    " behaviours hold";
  if (counts.unchecked > 0)
    out += ", and " + std::to_string(counts.unchecked) + " could not be checked";
  if (counts.fail > 0) out += "; begin with the first that fails, since others build on it";
  return out;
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
                                    : "--part expects 2AA, 2AB, 2AC, 2C or 3A");
    }
  }
  Counts counts;
  core_check::Causes causes;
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
    Row row{behaviour, *outcome, causes.add(behaviour, *outcome), {}};
    if (outcome->holds) {
      ++counts.hold;
    } else {
      ++(row.fails() ? counts.fail : counts.unchecked);
    }
    if (row.fails() && !folder.empty()) {
      row.recording =
          (std::filesystem::path(folder) / (behaviour.name + ".raftrec")).generic_string();
      const Status saved = outcome->session->save(row.recording);
      if (!saved) return fail(Exit::kFile, saved.error());
    }
    print_line_now((json ? json_line : plain_line)(row));
  }
  if (!json && !interrupt.came()) print_line(summary(counts));
  return counts.fail == 0 ? Exit::kOk : Exit::kViolated;
}

}  // namespace cli
